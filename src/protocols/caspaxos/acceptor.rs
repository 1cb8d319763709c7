//! The acceptor: each register's highest promised ballot and last accepted state, all on disk.

use super::{Accept, Accepted, Durable, Nack, Prepare, Promise, StepContext, Why, Write};
use crate::model::{Ballot, NodeId};

/// Handles `Prepare` by promising the ballot and reporting the last accepted state.
pub(super) fn on_prepare(ctx: &mut StepContext<'_>, disk: &mut Durable, from: NodeId, request: &Prepare) {
    let Prepare { key, ballot } = *request;
    let register = disk.register(key);
    let promised = register.promised;
    if ballot == register.accepted.ballot {
        // This is a late duplicate, because this acceptor has already accepted the ballot in phase 2.
        ctx.because(Why::LatePrepare { key, ballot });
        return;
    }
    if ballot < promised {
        ctx.because(Why::RefusePrepare { key, ballot, promised });
        return maybe_send_nack(ctx, from, Nack { key, ballot, promised });
    }
    let accepted = register.accepted;
    if ballot == promised {
        ctx.because(Why::PromiseAgain { key, ballot });
    } else {
        ctx.persist(disk, Write::Promised(key, ballot));
        ctx.because(Why::Promise { key, ballot, earlier: accepted.ballot, value: accepted.value });
    }
    ctx.send(from, Promise { key, ballot, accepted });
}

/// Handles `Accept`. Unless a higher ballot has been promised, accepts the state and promises the proposer's next
/// ballot.
pub(super) fn on_accept(ctx: &mut StepContext<'_>, disk: &mut Durable, from: NodeId, request: &Accept) {
    let Accept { key, state, next } = *request;
    let register = disk.register(key);
    let (ballot, value, promised) = (state.ballot, state.value, register.promised);
    if register.accepted == state {
        ctx.because(Why::AcceptAgain { key, ballot, value });
    } else if ballot < promised {
        ctx.because(Why::RefuseAccept { key, ballot, promised, value });
        return maybe_send_nack(ctx, from, Nack { key, ballot, promised });
    } else {
        // Keep the promise at the accepted or the next ballot instead of erasing it, so that the acceptor rejects
        // all lower ballots.
        ctx.persist(disk, Write::Accepted(key, state, ballot.max(next)));
        ctx.because(Why::Accept { key, ballot, value, next });
    }
    // A higher ballot may have been promised to another proposer in the meantime.
    let kept = if disk.register(key).promised == next { next } else { Ballot::ZERO };
    ctx.send(from, Accepted { key, ballot, next: kept });
}

/// Sends a `Nack` if they are enabled. This is an optimisation, because the proposer would otherwise time out.
fn maybe_send_nack(ctx: &mut StepContext<'_>, to: NodeId, nack: Nack) {
    if ctx.config.settings.nack {
        ctx.send(to, nack);
    }
}
