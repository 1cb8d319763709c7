//! What real clusters survive.

mod degraded_failover;
mod degraded_quorums;
mod input;
mod judgement;
mod oracle;
mod privacy;
mod real_patroni;
mod real_redis;
