//! Assigns each term, ballot or epoch a colour that is shared by the diagram, the timeline lanes and the logs.

use crate::model::{ArgKind, Ballot};

/// The number of colours before they repeat.
pub const HUES: u8 = 6;

/// The colour of each node's first ballot. Most runs begin with a ballot from S1, and this order gives the next
/// ballot a different colour whichever node starts it.
const FIRST_BALLOT_HUES: [u32; HUES as usize] = [0, 2, 3, 4, 1, 5];

/// The colour of an epoch, from 1 to [`HUES`]; 0 stands for no colour, before the first epoch. Consecutive
/// epochs have different colours, as have ballots of the same round and consecutive ballots of the same node.
///
/// ```
/// use quorate::model::ArgKind;
/// use quorate::view::hue;
/// assert_eq!(hue(ArgKind::Number, 0), 0);
/// assert_eq!(hue(ArgKind::Number, 1), 1);
/// assert_eq!(hue(ArgKind::Number, 8), 2);
/// ```
#[must_use]
pub const fn hue(kind: ArgKind, epoch: u32) -> u8 {
    if epoch == 0 {
        return 0;
    }
    let hue_index = match kind {
        ArgKind::Ballot => {
            let ballot = Ballot::from_bits(epoch);
            FIRST_BALLOT_HUES[ballot.node().0 as usize % HUES as usize] + ballot.round().saturating_sub(1)
        }
        ArgKind::Node | ArgKind::Number | ArgKind::Value | ArgKind::Key | ArgKind::Flag | ArgKind::Milli => {
            epoch - 1
        }
    };
    (hue_index % HUES as u32) as u8 + 1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::NodeId;

    #[test]
    fn terms_take_colours_in_turn() {
        let hues: Vec<u8> = (1..=7).map(|term| hue(ArgKind::Number, term)).collect();
        assert_eq!(hues, [1, 2, 3, 4, 5, 6, 1]);
    }

    #[test]
    fn rivals_of_a_round_differ_and_so_do_rounds_of_one_node() {
        let of = |round, node| hue(ArgKind::Ballot, Ballot::new(round, NodeId(node)).bits());
        for node in 0..5 {
            assert_ne!(of(3, node), of(4, node));
            assert_ne!(of(1, 0), of(2, node), "after S1 comes anybody");
            assert!((0..node).all(|rival| of(3, rival) != of(3, node)));
        }
        assert_eq!((of(1, 0), of(2, 0), of(1, 3)), (1, 2, 5));
        assert_eq!(hue(ArgKind::Ballot, Ballot::ZERO.bits()), 0);
    }
}
