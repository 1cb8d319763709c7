//! Prints tables with aligned columns.

use super::CliError;
use std::io::Write;

/// Prints a table whose first row is the header. The first `names` columns are left-aligned.
pub(crate) fn print(rows: &[Vec<String>], names: usize, out: &mut impl Write) -> Result<(), CliError> {
    let columns = rows.first().map_or(0, Vec::len);
    let widths: Vec<usize> = (0..columns)
        .map(|column| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0))
        .collect();
    for row in rows {
        let cells = row.iter().zip(&widths).enumerate().map(|(column, (cell, width))| {
            let space = " ".repeat(width - cell.chars().count());
            if column < names { format!("{cell}{space}") } else { format!("{space}{cell}") }
        });
        writeln!(out, "{}", cells.collect::<Vec<_>>().join("  ").trim_end())?;
    }
    Ok(())
}
