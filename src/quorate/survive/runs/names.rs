//! Shortens node names for the diagram, which has less space than a table.

/// Names are only shortened if one has more than this many characters.
const UNSHORTENED_CHARS_MAX: usize = 10;
/// The minimum length of a shortened name.
const SHORTENED_BYTES_MIN: usize = 4;
const WORD_SEPARATORS: [char; 5] = ['-', '_', '.', ':', ' '];

/// Removes the leading and trailing words that all names share, if the names are long. For example,
/// `etcd-prod-dub-01.internal` becomes `dub-01`.
pub(super) fn strip_common_affixes(mut names: Vec<&str>) -> Vec<&str> {
    let is_long = |names: &[&str]| {
        names.len() > 1 && names.iter().any(|name| name.chars().count() > UNSHORTENED_CHARS_MAX)
    };
    while is_long(&names) {
        let first = names[0];
        let without_end = first
            .rfind(WORD_SEPARATORS)
            .and_then(|at| try_strip_all(&names, |name| name.strip_suffix(&first[at..])));
        let without_start =
            || try_strip_all(&names, |name| name.strip_prefix(&first[..=first.find(WORD_SEPARATORS)?]));
        let Some(shorter) = without_end.or_else(without_start) else { break };
        names = shorter;
    }
    names
}

/// Applies `strip` to every name, or returns `None` if any result is not a usable name.
fn try_strip_all<'a>(names: &[&'a str], strip: impl Fn(&'a str) -> Option<&'a str>) -> Option<Vec<&'a str>> {
    let is_name = |name: &&str| name.len() >= SHORTENED_BYTES_MIN && name.contains(char::is_alphabetic);
    names.iter().map(|name| strip(name).filter(is_name)).collect()
}

#[cfg(test)]
mod tests {
    use super::strip_common_affixes;

    #[test]
    fn only_what_all_long_names_share_is_left_out() {
        assert_eq!(
            strip_common_affixes(vec!["etcd-prod-dub-01", "etcd-prod-lon-01"]),
            ["prod-dub", "prod-lon"]
        );
        assert_eq!(strip_common_affixes(vec!["etcd-prod-dub-01", "etcd-prod-lon-02"]), ["dub-01", "lon-02"]);
        assert_eq!(
            strip_common_affixes(vec!["etcd-0.etcd.svc.local", "etcd-1.etcd.svc.local"]),
            ["etcd-0", "etcd-1"]
        );
        assert_eq!(
            strip_common_affixes(vec!["production-10", "production-11"]),
            ["production-10", "production-11"]
        );
        assert_eq!(strip_common_affixes(vec!["db-east-1", "db-west-1"]), ["db-east-1", "db-west-1"]);
        assert_eq!(strip_common_affixes(vec!["etcd-prod-dub-01"]), ["etcd-prod-dub-01"]);
    }
}
