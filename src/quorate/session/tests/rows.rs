//! Watching the run of a row of a cluster's table.

use super::*;
use crate::model::Lang;
use crate::survive::{self, CLUSTER_PRESETS};

#[test]
fn the_run_of_a_row_is_at_its_point_within_15_seconds() {
    let mut slow = Vec::new();
    for ready in CLUSTER_PRESETS {
        let cluster = survive::Cluster::from_json(ready.document).expect("a cluster");
        for row in cluster.survey().rows {
            let Ok(run) = cluster.run(&row.steps, row.leader) else { continue };
            let (point, mut session) = (survive::steady_state_time(&run), Session::new(run, None));
            session.compute_to_completion();
            session.apply(Playback::Play);
            let mut watched_ms = 0;
            while session.frame().at < point && watched_ms < 60_000 {
                session.tick(50.0, || true);
                watched_ms += 50;
            }
            let told = Lang::ALL.iter().map(|lang| session.telling_seconds(*lang)).max();
            if watched_ms > 15_000 || told > Some(15) {
                slow.push(format!("{}, {}: {watched_ms} ms, {told:?}", ready.id, row.lost.en));
            }
        }
    }
    assert!(slow.is_empty(), "{slow:#?}");
}

#[test]
fn the_run_of_a_row_says_that_its_property_broke() {
    let ready = CLUSTER_PRESETS.iter().find(|ready| ready.id == "three-sentinels").expect("a cluster");
    let run = survive::Cluster::from_json(ready.document).expect("a cluster").initial_scenario(None);
    let mut session = Session::new(run, None);
    session.compute_to_completion();
    session.apply(Playback::Tell(1));
    session.compute_to_completion();
    let small = session.telling(Lang::En).expect("a stop").caption.small;
    assert!(small.starts_with("“Acknowledged writes survive” was violated at"), "{small}");
}
