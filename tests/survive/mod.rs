//! What real clusters survive.

mod oracle;
mod real_patroni;
mod real_redis;
