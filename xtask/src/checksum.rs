//! Verifies downloads with the system's checksum tool, because xtask has no dependencies.

use std::path::Path;
use std::process::Command;

use crate::process::{XtaskError, XtaskResult, capture_stdout};

/// Fails unless the file has the expected SHA-256 checksum, given in lowercase hexadecimal.
pub fn verify_sha256(file: &Path, expected: &str) -> XtaskResult {
    let report = capture_stdout(Command::new("sha256sum").arg(file))
        .or_else(|| capture_stdout(Command::new("shasum").args(["-a", "256"]).arg(file)))
        .or_else(|| capture_stdout(Command::new("certutil").arg("-hashfile").arg(file).arg("SHA256")));
    let file = file.display();
    match report {
        Some(report) if report.split(|c: char| !c.is_ascii_hexdigit()).any(|word| word == expected) => Ok(()),
        Some(_) => Err(XtaskError::new(format!("{file} does not have the SHA-256 checksum {expected}."))),
        None => Err(XtaskError::new(format!("Cannot verify {file} with sha256sum, shasum or certutil."))),
    }
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    #[test]
    fn a_changed_or_missing_file_is_rejected() {
        let file = env::temp_dir().join(format!("quorate-checksum-{}", process::id()));
        let checksum = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        for (text, is_valid) in [("abc", true), ("abd", false)] {
            fs::write(&file, text).expect("a file");
            assert_eq!(super::verify_sha256(&file, checksum).is_ok(), is_valid, "{text}");
        }
        fs::remove_file(&file).expect("a file");
        assert!(super::verify_sha256(&file, checksum).is_err());
    }
}
