//! The book's table of real systems agrees with the gallery and its search.

use quorate::lookup::{search, system_named_in_query};
use quorate::model::Lang;
use quorate::scenario::find;

const TABLES: [(Lang, &str); 2] = [
    (Lang::En, include_str!("../../docs/book/en/systems.md")),
    (Lang::Zh, include_str!("../../docs/book/zh/systems.md")),
];

/// The system of each row, with the title and the id of its story.
fn rows(page: &str) -> Vec<(&str, &str, &str)> {
    let lines = page.lines().filter(|line| line.starts_with('|')).skip(2);
    lines
        .map(|line| {
            let cells: Vec<&str> = line.split('|').map(str::trim).collect();
            let (title, id) = cells[3].trim_matches(['[', ')']).split_once("](/#scenario=").expect("a link");
            (cells[1], title, id)
        })
        .collect()
}

#[test]
fn searching_for_a_system_finds_its_story() {
    for (lang, page) in TABLES {
        for (system, title, id) in rows(page) {
            let scenario = find(id).unwrap_or_else(|| panic!("no scenario {id}"));
            assert!(!scenario.story.is_empty(), "{system}: {id}");
            assert_eq!(search(system, lang)[0].name, id, "{system}");
            assert_eq!(system_named_in_query(system, scenario), Some(system));
            assert_eq!(scenario.title.get(lang), title, "{system}");
        }
    }
}

#[test]
fn both_languages_list_the_same_systems_and_stories() {
    let [en, zh] = TABLES.map(|(_, page)| rows(page).iter().map(|row| (row.0, row.2)).collect::<Vec<_>>());
    assert_eq!(en, zh);
    assert!(en.len() >= 12, "{en:?}");
}

#[test]
fn a_system_is_known_by_its_first_five_letters() {
    let named = |query| system_named_in_query(query, find(&search(query, Lang::En).first()?.name)?);
    assert_eq!(
        [named("postgres failover"), named("consensus"), named("red")],
        [Some("PostgreSQL"), None, None]
    );
}
