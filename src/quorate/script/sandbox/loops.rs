//! Corrects the line number that is reported for an infinite loop.
//!
//! QuickJS records no line number for jumps. If it is interrupted while jumping back to the top of a loop, it
//! reports the last call or assignment before the loop.

/// The line of the loop that directly follows `line`, or else `line` itself.
pub(super) fn line_of_loop(source: &str, line: u32) -> u32 {
    let Some(skipped) = (line as usize).checked_sub(1) else { return line };
    for (text, number) in source.lines().skip(skipped).zip(line..) {
        let code = text.split("//").next().unwrap_or_default();
        if has_loop(code) {
            return number;
        }
        let leaves_function = code.starts_with('}');
        if number > line && (leaves_function || code.contains('(')) {
            break;
        }
    }
    line
}

fn has_loop(code: &str) -> bool {
    let dense: String = code.split_whitespace().collect();
    ["while(", "for(", "do{"].iter().any(|head| dense.contains(head))
}
