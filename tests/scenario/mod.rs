//! Documents, links, claims, stories and recordings.

mod acts;
mod ambiguity;
mod anchors;
mod answers;
mod badge;
mod causes;
mod checkpoints;
mod claims;
mod disk_stalls;
mod documents;
mod elections;
mod evidence;
mod fault_variants;
mod fields;
mod figure_words;
mod figures;
mod fuzz;
mod gallery;
mod goals;
mod keeping;
mod labels;
mod legible;
mod levels;
mod liars;
mod lookup;
mod mechanisms;
mod names;
mod narration_cases;
mod opponents;
mod parameters;
mod pictures;
mod quorum_figures;
mod ranges;
mod recordings;
mod refusals;
mod rounds;
mod sandbox;
mod schema;
mod second_opinions;
mod sequence;
mod sequence_figures;
mod sequence_truth;
mod sequence_whole;
mod session;
mod sites;
mod small_diagrams;
mod states;
mod stories;
mod summaries;
mod summary_properties;
mod time;
mod typed_json;
mod verdicts;
mod what_changed;

/// Returns the introductory story of each protocol.
fn first_stories() -> Vec<&'static quorate::scenario::Scenario> {
    let all = quorate::scenario::gallery().iter().map(|(_, scenario)| scenario);
    let mut stories: Vec<_> = all.filter(|scenario| !scenario.story.is_empty()).collect();
    stories.dedup_by_key(|scenario| scenario.spec().id);
    stories
}

#[test]
fn every_protocol_has_a_story() {
    let with_story: Vec<_> = first_stories().iter().map(|story| story.spec().id).collect();
    let all: Vec<_> = quorate::catalogue::PROTOCOLS.iter().map(|entry| entry.id).collect();
    assert_eq!(with_story, all);
}
