//! The alternating-bit protocol over two queues that lose messages.
//!
//! States with longer queues than the constants allow count as generated, but are not explored.

use super::{Specification, VALUE_COUNT, format_set, indexed_name};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::symmetry::SymmetryPermutations;
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::{Lang, PropertySpec};

pub(super) const MODEL: Specification = Specification {
    id: "alternating-bit",
    name: text!("Alternating bit"),
    summary: text!("A sender transmits a sequence of values to a receiver over lossy channels."),
    source: "L. Lamport, Specifying Systems: AlternatingBit.tla with MCAlternatingBit.tla",
    constants: &[
        Constant { id: "data", help: text!("values that may be sent"), ..VALUE_COUNT },
        Constant {
            id: "msgqlen",
            help: text!("maximum length of the message queue"),
            least: 0,
            most: 8,
            default: 2,
        },
        Constant {
            id: "ackqlen",
            help: text!("maximum length of the acknowledgement queue"),
            least: 0,
            most: 8,
            default: 2,
        },
    ],
    quorums: &[],
    symmetry: Some(text!("values")),
    build_system: |constants| Box::new(AlternatingBit::new(constants)),
};

/// Every acknowledged message was received.
static ACKED_VALUES_RECEIVED: PropertySpec = PropertySpec {
    id: "acknowledged-received",
    name: text!("Acknowledged values were received"),
    statement: text!("the sender can send a new value only after the receiver has received the previous one"),
};

const ACTION_NAMES: [&str; 7] =
    ["SndNewValue", "ReSndMsg", "RcvMsg", "SndAck", "RcvAck", "LoseMsg", "LoseAck"];

struct AlternatingBit {
    value_count: usize,
    layout: BitLayout,
    s_bit: BitField,
    s_ack: BitField,
    r_bit: BitField,
    sent: BitField,
    rcvd: BitField,
    /// The message queue, front first. An entry is 0 if it is empty, and 1 + 2 · value + bit otherwise.
    msg_q: Vec<BitField>,
    /// The acknowledgement queue, front first. An entry is 0 if it is empty, and 1 + bit otherwise.
    ack_q: Vec<BitField>,
    permutations: SymmetryPermutations,
}

impl AlternatingBit {
    fn new(constants: &Constants) -> Self {
        let count = |id| constants.get(id) as usize;
        let value_count = count("data");
        let mut layout = BitLayout::default();
        Self {
            value_count,
            s_bit: layout.add_field(1),
            s_ack: layout.add_field(1),
            r_bit: layout.add_field(1),
            sent: layout.add_field(value_count as u64 - 1),
            rcvd: layout.add_field(value_count as u64 - 1),
            msg_q: layout.add_fields(count("msgqlen"), 2 * value_count as u64),
            ack_q: layout.add_fields(count("ackqlen"), 2),
            permutations: SymmetryPermutations::new(value_count, 0, |_| true),
            layout,
        }
    }
}

fn queue_len(queue: &[BitField], state: &[u64]) -> usize {
    queue.iter().take_while(|place| place.get(state) != 0).count()
}

/// Removes the item at index `from` of a queue.
fn remove(queue: &[BitField], state: &mut [u64], from: usize) {
    for place in from..queue.len() {
        let behind = queue.get(place + 1).map_or(0, |field| field.get(state));
        queue[place].set(state, behind);
    }
}

/// Adds a successor with one more item at the end of a queue, unless the queue would be too long.
fn append<'a>(
    queue: &[BitField],
    state: &[u64],
    item: u64,
    action: Action,
    out: &'a mut SuccessorBuffer,
) -> Option<&'a mut [u64]> {
    let Some(end) = queue.get(queue_len(queue, state)) else {
        out.outside();
        return None;
    };
    let next = out.step(action, state);
    end.set(next, item);
    Some(next)
}

impl System for AlternatingBit {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn initial(&mut self, out: &mut SuccessorBuffer) {
        let nothing = vec![0; self.width()];
        for bit in 0..2 {
            for sent in 0..self.value_count as u64 {
                for rcvd in 0..self.value_count as u64 {
                    let state = out.step(0, &nothing);
                    [self.s_bit, self.s_ack, self.r_bit].iter().for_each(|field| field.set(state, bit));
                    self.sent.set(state, sent);
                    self.rcvd.set(state, rcvd);
                }
            }
        }
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        let (s_bit, sent) = (self.s_bit.get(state), self.sent.get(state));
        if self.s_ack.get(state) == s_bit {
            for value in 0..self.value_count as u64 {
                let bit = 1 - s_bit;
                if let Some(next) = append(&self.msg_q, state, 1 + 2 * value + bit, value << 8, out) {
                    self.sent.set(next, value);
                    self.s_bit.set(next, bit);
                }
            }
        } else {
            append(&self.msg_q, state, 1 + 2 * sent + s_bit, 1, out);
        }
        let front = self.msg_q.first().map_or(0, |field| field.get(state));
        if front != 0 {
            let next = out.step(2, state);
            remove(&self.msg_q, next, 0);
            self.r_bit.set(next, (front - 1) % 2);
            self.rcvd.set(next, (front - 1) / 2);
        }
        append(&self.ack_q, state, 1 + self.r_bit.get(state), 3, out);
        let front = self.ack_q.first().map_or(0, |field| field.get(state));
        if front != 0 {
            let next = out.step(4, state);
            remove(&self.ack_q, next, 0);
            self.s_ack.set(next, front - 1);
        }
        for (queue, action) in [(&self.msg_q, 5), (&self.ack_q, 6)] {
            for place in 0..queue_len(queue, state) {
                remove(queue, out.step(action | (place as u64) << 8, state), place);
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&ACKED_VALUES_RECEIVED)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        // In the initial states all bits are equal, so the property holds although nothing was sent.
        let agreed = self.s_ack.get(state) == self.s_bit.get(state);
        u32::from(agreed && self.r_bit.get(state) != self.s_bit.get(state))
    }

    fn symmetry(&self) -> Symmetry {
        self.permutations.symmetry()
    }

    fn renamed(&self, which: usize, state: &[u64], out: &mut [u64]) {
        let values = self.permutations.get(which).0;
        let value = |value: u64| u64::from(values[value as usize]);
        out.copy_from_slice(state);
        self.sent.set(out, value(self.sent.get(state)));
        self.rcvd.set(out, value(self.rcvd.get(state)));
        for field in &self.msg_q {
            let item = field.get(state);
            if item != 0 {
                field.set(out, 1 + 2 * value((item - 1) / 2) + (item - 1) % 2);
            }
        }
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (name, place) = (ACTION_NAMES[(action & 0xff) as usize % ACTION_NAMES.len()], action >> 8);
        match action & 0xff {
            0 => format!("{name}({})", indexed_name('d', place as usize)),
            5 | 6 => format!("{name}({})", place + 1),
            _ => name.into(),
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let items = |queue: &[BitField]| -> Vec<u64> {
            queue.iter().map(|place| place.get(state)).take_while(|item| *item != 0).collect()
        };
        let message =
            |item: &u64| format!("<{}, {}>", (item - 1) % 2, indexed_name('d', ((item - 1) / 2) as usize));
        let msg_q = format_set(items(&self.msg_q).iter().map(message).collect());
        let ack_q = format_set(items(&self.ack_q).iter().map(|item| (item - 1).to_string()).collect());
        let [s_bit, s_ack, r_bit] = [self.s_bit, self.s_ack, self.r_bit].map(|field| field.get(state));
        let [sent, rcvd] = [self.sent, self.rcvd].map(|field| indexed_name('d', field.get(state) as usize));
        format!(
            "msgQ = {msg_q}, ackQ = {ack_q}, sBit = {s_bit}, sAck = {s_ack}, rBit = {r_bit}, sent = \
             {sent}, rcvd = {rcvd}"
        )
    }
}
