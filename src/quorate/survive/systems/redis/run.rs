//! Simulates Redis with timeouts short enough to expire between two failure steps.

use super::rule::Redis;
use crate::model::SettingValue::{Number, Switch};
use crate::scenario::{Scenario, Words};
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, priorities, reason};
use crate::survive::systems::failover::run::ms;
use crate::survive::systems::failover::{Failover, run};

pub(super) fn of(cluster: &Cluster, cast: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let primaries = Failover::new(cluster, Redis::new).map_err(reason)?.primaries(steps);
    let mut run = run::of(cluster, cast, steps, &primaries)?;
    let redis = Redis::new(cluster).map_err(reason)?;
    // Scale the lag by the same factor as `down-after-milliseconds`, because their ratio decides whether the old
    // primary stops before the failover.
    let lag = u64::from(redis.max_lag_s) * 1_000 * 300 / u64::from(redis.down_after_ms);
    let settings = [
        ("sentinels", Number(redis.sentinels)),
        ("quorum", Number(redis.quorum)),
        ("min-replicas-to-write", Number(redis.min_replicas)),
        ("min-replicas-max-lag", ms(lag.clamp(30, 700))),
        ("appendonly", Switch(redis.appends)),
        ("wait", Number(redis.wait)),
        ("down-after-milliseconds", ms(300)),
        ("failover-timeout", ms(150)),
        ("repl-timeout", ms(1_000)),
        ("repl-ping-replica-period", ms(100)),
    ];
    settings.into_iter().for_each(|(id, value)| run.settings.set(id, value));
    run::set_priorities(&mut run, cast, &priorities(cluster));
    Ok(run)
}
