//! Facts, which are the trace's compact encoding of messages and rules, and their formatting as localised sentences.
//!
//! A fact is a code and up to four `u32` arguments, so that a run with a million events stays small. The tables in
//! a [`super::Spec`] turn it into a sentence only when it is displayed.

use super::{
    Ballot, ClientId, ClientOperation, Index, Key, Lang, NodeId, NodeSet, Op, Path, Term, Text, Value,
    Weight, said,
};
use std::fmt::{self, Write as _};

/// The type of a message or protocol rule argument that is packed into a `u32` in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgKind {
    /// A node; `u32::MAX` for none.
    Node,
    /// A count, term, index or weight.
    Number,
    /// A [`Ballot`].
    Ballot,
    /// A [`Value`]; `u32::MAX` for none.
    Value,
    /// A [`Key`].
    Key,
    /// A boolean, packed as 0 or 1.
    Flag,
    /// A signed number in thousandths: the bits of a [`Milli`].
    Milli,
}

/// A displayable value, such as an argument of a sentence.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Arg {
    /// A packed `u32` argument and its type.
    Packed(ArgKind, u32),
    /// A set of nodes.
    Nodes(NodeSet),
    /// The operation of a command: shown as the value it writes, or described if it writes none.
    Op(Op),
    /// A fixed text.
    Word(Text),
    /// A number beyond 32 bits, or a time in µs.
    Wide(u64),
    /// The name of a register or a lock.
    Key(Key),
    /// A path in the simulated file system.
    Path(Path),
    /// A client.
    Client(ClientId),
    /// A client's request and how it ended.
    Deed(ClientOperation),
    /// A signed number in billionths.
    Nano(i64),
    /// A version vector, as the event counts of its first [`DISPLAYED_VECTOR_ENTRIES_MAX`] nodes and the number of
    /// omitted entries.
    Vector([(NodeId, u32); DISPLAYED_VECTOR_ENTRIES_MAX], u8),
}

/// The maximum number of a version vector's entries that are displayed.
pub const DISPLAYED_VECTOR_ENTRIES_MAX: usize = 5;

impl Arg {
    /// Converts a version vector, truncating it for display.
    #[must_use]
    pub fn vector(vector: &super::VersionVector) -> Self {
        let mut shown = [(NodeId(0), 0); DISPLAYED_VECTOR_ENTRIES_MAX];
        for (place, known) in shown.iter_mut().zip(vector.counts()) {
            *place = *known;
        }
        let left_out =
            vector.counts().len().saturating_sub(DISPLAYED_VECTOR_ENTRIES_MAX) + vector.beyond().len();
        Self::Vector(shown, u8::try_from(left_out).unwrap_or(u8::MAX))
    }
}

/// A type that can be packed into a `u32`, to be stored in the trace as an argument of a message or protocol rule.
pub trait Packed: Copy {
    /// How the packed value is interpreted.
    const KIND: ArgKind;
    /// Packs the value into a `u32`.
    fn pack(self) -> u32;
}

/// A signed number in thousandths, such as a mean or a share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Milli(pub i32);

impl Packed for Milli {
    const KIND: ArgKind = ArgKind::Milli;
    fn pack(self) -> u32 {
        self.0 as u32
    }
}

impl Packed for u32 {
    const KIND: ArgKind = ArgKind::Number;
    fn pack(self) -> u32 {
        self
    }
}

impl Packed for Term {
    const KIND: ArgKind = ArgKind::Number;
    fn pack(self) -> u32 {
        self.0
    }
}

impl Packed for Index {
    const KIND: ArgKind = ArgKind::Number;
    fn pack(self) -> u32 {
        self.0
    }
}

impl Packed for Weight {
    const KIND: ArgKind = ArgKind::Number;
    fn pack(self) -> u32 {
        self.0
    }
}

impl Packed for bool {
    const KIND: ArgKind = ArgKind::Flag;
    fn pack(self) -> u32 {
        u32::from(self)
    }
}

impl Packed for NodeId {
    const KIND: ArgKind = ArgKind::Node;
    fn pack(self) -> u32 {
        u32::from(self.0)
    }
}

impl Packed for Option<NodeId> {
    const KIND: ArgKind = ArgKind::Node;
    fn pack(self) -> u32 {
        self.map_or(u32::MAX, NodeId::pack)
    }
}

impl Packed for Ballot {
    const KIND: ArgKind = ArgKind::Ballot;
    fn pack(self) -> u32 {
        self.bits()
    }
}

impl Packed for Key {
    const KIND: ArgKind = ArgKind::Key;
    fn pack(self) -> u32 {
        u32::from(self.0)
    }
}

impl Packed for Value {
    const KIND: ArgKind = ArgKind::Value;
    fn pack(self) -> u32 {
        self.0
    }
}

impl Packed for Option<Value> {
    const KIND: ArgKind = ArgKind::Value;
    fn pack(self) -> u32 {
        self.map_or(u32::MAX, Value::pack)
    }
}

/// References pack like their values, so that pattern bindings can be used directly.
impl<T: Packed> Packed for &T {
    const KIND: ArgKind = T::KIND;
    fn pack(self) -> u32 {
        T::pack(*self)
    }
}

/// The trace's compact encoding of a message or a rule, as a code and up to four arguments. The tables in a
/// [`Spec`](super::Spec) turn it into text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub struct Fact {
    /// The index of the message or protocol rule in the corresponding list of the protocol's [`super::Spec`].
    pub code: u8,
    /// The packed arguments. The metadata of the message or protocol rule gives the type of each.
    pub args: [u32; 4],
}

impl Fact {
    /// Creates the trace encoding of a message or protocol rule from its code and up to four packed arguments.
    #[must_use]
    #[inline]
    pub fn of(code: u8, words: &[u32]) -> Self {
        let mut args = [0; 4];
        args[..words.len()].copy_from_slice(words);
        Self { code, args }
    }
}

impl<T: Packed> From<T> for Arg {
    fn from(value: T) -> Self {
        Self::Packed(T::KIND, value.pack())
    }
}

impl From<Text> for Arg {
    fn from(text: Text) -> Self {
        Self::Word(text)
    }
}

impl From<NodeSet> for Arg {
    fn from(nodes: NodeSet) -> Self {
        Self::Nodes(nodes)
    }
}

/// The ballot, or the word "none" if there is none.
impl From<Option<Ballot>> for Arg {
    fn from(ballot: Option<Ballot>) -> Self {
        ballot.filter(|ballot| *ballot != Ballot::ZERO).map_or(Self::Word(text!("none")), Self::from)
    }
}

/// How important a protocol event is to someone who watches the run, from a routine heartbeat to a highlight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NoticeLevel {
    /// Happens all the time, such as a heartbeat.
    Routine,
    /// An ordinary step of the protocol.
    Step,
    /// A highlight, such as an elected leader or a chosen value. The keys `n` and `p` jump here.
    Notable,
}

/// The metadata of a protocol rule: its name, its citation and the sentence that explains it.
#[derive(Clone, Copy, Debug)]
pub struct RuleSpec {
    /// The rule's name in the trace, such as `GrantVote`.
    pub name: &'static str,
    /// The section of the paper that defines the rule, such as `Raft §5.4.1`.
    pub cite: &'static str,
    /// How important the rule is to a viewer.
    pub notice: NoticeLevel,
    /// The names and kinds of the rule's arguments.
    pub args: &'static [(&'static str, ArgKind)],
    /// The sentence's template, with `{me}` for the node and `{name}` for each argument.
    pub text: Text,
}

/// Formats a value for display and appends it to `out`.
pub fn write_arg(out: &mut String, arg: Arg, lang: Lang) {
    let none = || text!("none").get(lang);
    // Writing to a String cannot fail.
    let _ = match arg {
        Arg::Packed(ArgKind::Node | ArgKind::Value, u32::MAX) => out.write_str(none()),
        Arg::Packed(ArgKind::Node, node) => write!(out, "{}", NodeId(node as u8)),
        Arg::Packed(ArgKind::Number, number) => write!(out, "{number}"),
        Arg::Packed(ArgKind::Ballot, bits) => write!(out, "{}", Ballot::from_bits(bits)),
        Arg::Packed(ArgKind::Value, value) => write!(out, "{}", Value(value)),
        Arg::Packed(ArgKind::Key, key) => write!(out, "{}", Key(key as u8)),
        Arg::Packed(ArgKind::Flag, flag) => out.write_str(match flag != 0 {
            true => text!("yes").get(lang),
            false => text!("no").get(lang),
        }),
        Arg::Packed(ArgKind::Milli, bits) => {
            let (milli, sign) = (bits as i32, if (bits as i32) < 0 { "−" } else { "" });
            let size = milli.unsigned_abs();
            write!(out, "{sign}{}.{:03}", size / 1_000, size % 1_000)
        }
        Arg::Nodes(set) if set.is_empty() => out.write_str(none()),
        Arg::Nodes(set) => {
            for (i, node) in set.iter().enumerate() {
                let _ = write!(out, "{}{node}", if i == 0 { "" } else { ", " });
            }
            fmt::Result::Ok(())
        }
        Arg::Op(Op::Write { value, .. } | Op::Cas { value, .. }) => write!(out, "{value}"),
        Arg::Op(Op::Noop) => out.write_str(text!("a no-op").get(lang)),
        Arg::Op(Op::Read { key }) => out.write_str(&said!(lang, "a read of {key}", key)),
        Arg::Op(
            op @ (Op::ReadAt { .. }
            | Op::Acquire { .. }
            | Op::Prolong { .. }
            | Op::Release { .. }
            | Op::Pair { .. }
            | Op::Reweigh { .. }
            | Op::Clock { .. }
            | Op::End { .. }
            | Op::Tree(_)),
        ) => write!(out, "{op}"),
        Arg::Word(text) => out.write_str(text.get(lang)),
        Arg::Wide(number) => write!(out, "{number}"),
        Arg::Key(key) => write!(out, "{key}"),
        Arg::Path(path) => write!(out, "{path}"),
        Arg::Client(client) => write!(out, "c{}", client.0 + 1),
        Arg::Deed(deed) => out.write_str(&deed.describe(super::KeyValueLiterals::NONE, false, lang)),
        Arg::Vector(counts, left_out) => {
            let counts = counts.iter().filter(|(_, count)| *count > 0).enumerate();
            for (place, (node, count)) in counts {
                let _ = write!(out, "{}{node}:{count}", if place == 0 { "" } else { " " });
            }
            if left_out > 0 { write!(out, " +{left_out}") } else { fmt::Result::Ok(()) }
        }
        Arg::Nano(nano) => {
            let (sign, size) = (if nano < 0 { "−" } else { "" }, nano.unsigned_abs());
            let parts = format!("{:09}", size % 1_000_000_000);
            let parts = parts.trim_end_matches('0');
            let point = if parts.is_empty() { "" } else { "." };
            write!(out, "{sign}{}{point}{parts}", size / 1_000_000_000)
        }
    };
}

/// Plural phrases that can follow a number, with their singular forms. Longer phrases must come before their prefixes.
const PLURAL_TO_SINGULAR: [(&str, &str); 25] = [
    (" votes have", " vote has"),
    (" votes follow", " vote follows"),
    (" votes store", " vote stores"),
    (" votes are", " vote is"),
    (" votes", " vote"),
    (" are needed", " is needed"),
    (" are enough", " is enough"),
    (" slots are", " slot is"),
    (" slots", " slot"),
    (" entries", " entry"),
    (" transactions", " transaction"),
    (" registers", " register"),
    (" versions", " version"),
    (" commands", " command"),
    (" requests", " request"),
    (" operations", " operation"),
    (" clients", " client"),
    (" nodes", " node"),
    (" members", " member"),
    (" replicas", " replica"),
    (" runs", " run"),
    (" files", " file"),
    (" claims", " claim"),
    (" steps", " step"),
    (" other sets", " other set"),
];

/// If `value` is `1` and `rest` starts with a phrase in `PLURAL_TO_SINGULAR`, returns the phrase's singular form
/// and the remaining text.
fn singularize_prefix<'a>(value: &str, rest: &'a str) -> Option<(&'static str, &'a str)> {
    let counted = || PLURAL_TO_SINGULAR.iter().find_map(|(many, one)| Some((*one, rest.strip_prefix(many)?)));
    if value == "1" { counted() } else { None }
}

/// Appends `template` to `out`, calling `put` to write the value of each `{name}` placeholder.
pub fn fill_template(out: &mut String, template: &str, lang: Lang, put: &dyn Fn(&mut String, &str)) {
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        out.push_str(before);
        let Some((name, tail)) = after.split_once('}') else {
            rest = after;
            break;
        };
        let start = out.len();
        put(out, name);
        // Templates put spaces between Chinese text and placeholders. Remove them if the value is also Chinese.
        let joins = |tail: &&str| tail.starts_with(is_cjk);
        let after = tail.strip_prefix(' ').filter(|tail| out[start..].ends_with(is_cjk) && joins(tail));
        rest = after.unwrap_or(tail);
        if let Some((one, tail)) = singularize_prefix(&out[start..], tail).filter(|_| lang == Lang::En) {
            // In “servers with 1 vote have”, the verb belongs to the servers.
            let is_attribute = ["with ", "with at least "].iter().any(|word| out[..start].ends_with(word));
            let (one, tail) = rest
                .strip_prefix(" votes")
                .filter(|_| is_attribute)
                .map_or((one, tail), |tail| (" vote", tail));
            out.push_str(one);
            rest = tail;
        }
        let before = out[..start].strip_suffix(' ');
        if out[start..].starts_with(is_cjk) && before.is_some_and(|before| before.ends_with(is_cjk)) {
            out.remove(start - 1);
        }
    }
    out.push_str(rest);
}

/// Lists items within a sentence: `S1, S2 and S3`.
#[must_use]
pub fn join_with_and(items: &[String], lang: Lang) -> String {
    match items.split_last() {
        None => String::new(),
        Some((only, [])) => only.clone(),
        Some((last, rest)) => said!(lang, "{rest} and {last}", rest = rest.join(lang.marks().list), last),
    }
}

/// Appends the value of a template placeholder to `out`, or the literal `{name}` if the value is missing.
pub(super) fn write_placeholder_value(out: &mut String, name: &str, value: Option<Arg>, lang: Lang) {
    match value {
        // Join nodes with "and", except inside parentheses.
        Some(Arg::Nodes(set)) if set.len() > 1 && !out.ends_with(['(', '（']) => {
            let names: Vec<String> = set.iter().map(|node| node.to_string()).collect();
            out.push_str(&join_with_and(&names, lang));
        }
        // In quotation marks, a command without a value is written as it appears in a log.
        Some(Arg::Op(op @ (Op::Noop | Op::Read { .. }))) if out.ends_with('“') => {
            let _ = write!(out, "{op}");
        }
        Some(arg) => write_arg(out, arg, lang),
        None => {
            let _ = write!(out, "{{{name}}}");
        }
    }
}

/// Whether a character belongs to a script written without spaces.
const fn is_cjk(c: char) -> bool {
    c >= '\u{2e80}'
}

/// The pronoun that replaces a node's name when a sentence mentions that node again.
const ITSELF: Text = text!("itself");
/// Replacements that fix the grammar around "itself" in English.
const ITSELF_GRAMMAR_FIXES: [(&str, &str); 6] = [
    ("because itself ", "because it "),
    ("itself's", "its own"),
    ("that itself", "that it"),
    ("what itself", "what it"),
    (": itself", ": it"),
    ("; itself", "; it"),
];

impl RuleSpec {
    /// Formats the sentence for one firing of the rule at node `me`. If `me` also appears as a later argument, a
    /// pronoun is used instead.
    #[must_use]
    pub fn sentence(&self, me: NodeId, fact: &Fact, lang: Lang) -> String {
        self.describe_with_commands(me, fact, &[], lang)
    }

    /// Like `sentence`, but replaces the named arguments with the operations in `commands`. This is needed because
    /// an argument can only hold a written value, which other operations lack.
    #[must_use]
    pub fn describe_with_commands(
        &self,
        me: NodeId,
        fact: &Fact,
        commands: &[(&str, super::Op)],
        lang: Lang,
    ) -> String {
        let text = self.text.get(lang);
        let own = Arg::Packed(NodeId::KIND, me.pack());
        let named = text.find("{me}").unwrap_or(text.len());
        let mut out = String::new();
        let value = |name: &str| {
            if name == "me" {
                return Some(own);
            } else if let Some((_, command)) = commands.iter().find(|(own, _)| *own == name) {
                return Some(Arg::Op(*command));
            }
            let place = self.args.iter().position(|(known, _)| *known == name)?;
            let arg = Arg::Packed(self.args[place].1, fact.args[place]);
            let is_after = || text.find(&format!("{{{name}}}")).is_some_and(|place| place > named);
            Some(if arg == own && is_after() { Arg::Word(ITSELF) } else { arg })
        };
        let quote = fact.quote();
        fill_template(&mut out, text, lang, &|out, name| match &quote {
            Some(quote) if name == "quote" => out.push_str(quote),
            _ => write_placeholder_value(out, name, value(name), lang),
        });
        if lang == Lang::En && quote.is_none() && out.contains(ITSELF.en) {
            return ITSELF_GRAMMAR_FIXES.iter().fold(out, |out, (form, right)| out.replace(form, right));
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_vote_is_no_votes() {
        let filled = |template: &str, number| {
            let mut out = String::new();
            fill_template(&mut out, template, Lang::En, &|out, _| {
                write_arg(out, Arg::Wide(number), Lang::En)
            });
            out
        };
        assert_eq!(filled("it has {n} votes, and {n} are needed.", 1), "it has 1 vote, and 1 is needed.");
        assert_eq!(
            filled("it has {n} votes, and {n} are needed.", 11),
            "it has 11 votes, and 11 are needed."
        );
    }

    #[test]
    fn a_quoted_no_op_uses_the_notation_of_the_log() {
        let (mut out, noop) = (String::new(), Some(Arg::Op(Op::Noop)));
        fill_template(&mut out, "“{op}” is {op}.", Lang::En, &|out, name| {
            write_placeholder_value(out, name, noop, Lang::En)
        });
        assert_eq!(out, "“∅” is a no-op.");
    }

    #[test]
    fn a_chinese_value_stands_without_spaces_and_a_latin_one_with_them() {
        let filled = |lang, arg| {
            let mut out = String::new();
            let text = Text::new("{who} holds {what} now.", "{who} 此刻持有 {what} 一项。");
            let value = |name: &str| if name == "who" { Arg::Packed(NodeId::KIND, 0) } else { arg };
            fill_template(&mut out, text.get(lang), lang, &|out, name| write_arg(out, value(name), lang));
            out
        };
        let word = Arg::Word(Text::new("a lock", "一把锁"));
        assert_eq!(filled(Lang::Zh, word), "S1 此刻持有一把锁一项。");
        assert_eq!(filled(Lang::Zh, Arg::Wide(3)), "S1 此刻持有 3 一项。");
        assert_eq!(filled(Lang::En, word), "S1 holds a lock now.");
    }

    #[test]
    fn a_node_that_has_to_do_with_itself_is_named_once() {
        let rule = |en, zh| RuleSpec {
            name: "Rule",
            cite: "",
            notice: NoticeLevel::Step,
            args: &[("from", ArgKind::Node)],
            text: Text::new(en, zh),
        };
        let said = |rule: RuleSpec, from: u32, lang| rule.sentence(NodeId(0), &Fact::of(0, &[from]), lang);
        let counts = || rule("{me} counts {from}'s promise; {from} has a vote.", "{me} 计入 {from} 的承诺。");
        assert_eq!(said(counts(), 1, Lang::En), "S1 counts S2's promise; S2 has a vote.");
        assert_eq!(said(counts(), 0, Lang::En), "S1 counts its own promise; it has a vote.");
        assert_eq!(said(counts(), 0, Lang::Zh), "S1 计入自己的承诺。");
        let hears = || rule("{from} tells {me} that {from} leads.", "");
        assert_eq!(said(hears(), 0, Lang::En), "S1 tells S1 that S1 leads.", "it is named before");
    }
}
