//! Advice states what it makes worse.

use crate::survive::{Answer, CLUSTER_PRESETS, Cluster};

#[test]
fn requiring_a_replica_makes_either_of_two_servers_essential() {
    let mut cluster = Cluster::from_json(super::ready("three-sentinels")).expect("a cluster");
    cluster.nodes.remove(2);
    let text = cluster.survey().data_advice.expect("advice").text.en;
    assert!(text.contains("a single failure can then stop writes: redis-1, redis-2"), "{text}");
}

#[test]
fn failsafe_mode_is_recommended_if_the_store_is_a_single_point_of_failure() {
    let advice =
        Cluster::from_json(super::ready("two-standbys")).expect("a cluster").survey().advice.expect("advice");
    assert!(advice.text.en.starts_with("Set failsafe_mode to true"), "{advice:?}");
    assert!(advice.cluster.survey().weakness.en.starts_with("No single failure stops writes"));
}

#[test]
fn a_row_that_gets_worse_is_always_mentioned() {
    let mut worse = 0;
    for cluster in CLUSTER_PRESETS.iter().map(|ready| Cluster::from_json(ready.document).expect(ready.id)) {
        let survey = cluster.survey();
        for advice in survey.advice.iter().chain(&survey.data_advice) {
            let mut survived = survey.rows.iter().filter(|row| row.outcome.writes == Answer::Yes);
            if survived.any(|row| advice.cluster.after(&row.steps).writes != Answer::Yes) {
                assert!(advice.text.en.contains("However, "), "{advice:?}");
                worse += 1;
            }
        }
    }
    assert!(worse > 0);
}
