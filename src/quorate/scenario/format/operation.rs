//! The JSON format of the operations in manual client requests.

use super::form::*;
use crate::model::{Key, Op, Path, TreeOp, Value};
use crate::sim::ManualAction;

variants! {
    /// An operation.
    pub(in crate::scenario) struct OperationForm: Op, |run|
    [Op::Write { key, value }] => {
        /// Sets a register.
        write {
            /// The register.
            key: KeyForm.or(Key(0));
            /// The new value. Without it, the first client sends the write, with its next value.
            value: ValueForm.or_dynamic_default(Value::NEXT);
        }
    }
    [Op::Read { key }] => {
        /// Reads a register.
        read {
            /// The register.
            key: KeyForm.or(Key(0));
        }
    }
    [Op::Cas { key, expect, value }] => {
        /// Sets a register if it holds the expected value.
        cas {
            /// The register.
            key: KeyForm.or(Key(0));
            /// The expected value.
            expect: ValueForm;
            /// The new value.
            value: ValueForm;
        }
    }
    [Op::Noop] => {
        /// Does nothing.
        noop: LiteralTrueForm, get ();
    }
    [Op::ReadAt { key, version }] => {
        /// Reads a register from an earlier version of the store.
        read_at {
            /// The register.
            key: KeyForm.or(Key(0));
            /// The store version, which is the number of commands that had modified the store at that point.
            version: IntegerForm(0, u32::MAX);
        }
    }
    [Op::Acquire { key }] => {
        /// Acquires a lock.
        acquire {
            /// The lock.
            key: KeyForm.or(Key(0));
        }
    }
    [Op::Release { key, token }] => {
        /// Releases a lock.
        release {
            /// The lock.
            key: KeyForm.or(Key(0));
            /// The fencing token issued when the lock was granted.
            token: IntegerForm(0, u32::MAX);
        }
    }
    [Op::Pair { a, b, value }] => {
        /// Sets two registers in one transaction.
        pair {
            /// The first register.
            a: KeyForm;
            /// The second register.
            b: KeyForm;
            /// The new value of both registers.
            value: ValueForm;
        }
    }
    [Op::Tree(TreeOp::Make(path))] => {
        /// Creates an empty file.
        make {
            /// The new file.
            path: PathForm;
        }
    }
    [Op::Tree(TreeOp::MakeDir(path))] => {
        /// Creates a directory.
        mkdir {
            /// The new directory.
            path: PathForm;
        }
    }
    [Op::Tree(TreeOp::Put(path, value))] => {
        /// Writes a value into an existing file.
        put {
            /// The file.
            path: PathForm;
            /// The new value.
            value: ValueForm;
        }
    }
    [Op::Tree(TreeOp::Move(from, to))] => {
        /// Moves a file, or a directory with its contents.
        move {
            /// The old path.
            from: PathForm;
            /// The new path.
            to: PathForm;
        }
    }
    [Op::Tree(TreeOp::Remove(path))] => {
        /// Removes a file or an empty directory.
        remove {
            /// The file or directory.
            path: PathForm;
        }
    }
    [Op::Tree(TreeOp::List(path))] => {
        /// Lists the names in a directory.
        list {
            /// The directory.
            path: PathForm;
        }
    }
    // None of these can be proposed by hand.
    else Op::Reweigh { .. } | Op::Prolong { .. } | Op::Clock { .. } | Op::End { .. } => Self.write(&Op::Noop, run);
}

/// Parses a client value. A custom name takes precedence over a built-in value name.
pub(super) fn parse_value(word: &str, run: &Scenario) -> Option<Value> {
    run.named_values()
        .iter()
        .find(|(_, name)| *name == word)
        .map(|(value, _)| *value)
        .or_else(|| Value::parse(word))
}

/// Formats a client value for a scenario file. The custom name of a manually written value is used only while a
/// manual request defines it.
pub(super) fn format_value(value: Value, run: &Scenario) -> String {
    let introduces = |action: &ManualAction| {
        matches!(action, ManualAction::Propose { op, .. }
            if op.value() == Some(value) || matches!(op, Op::Cas { expect, .. } if *expect == value))
    };
    let exists = |name: &str| {
        !run.vocabulary.manual_values.iter().any(|own| own == name)
            || run.manual_actions.iter().any(introduces)
    };
    let named = run.named_values().into_iter().find(|(own, name)| *own == value && exists(name));
    named.map_or_else(|| format!("{value:#}"), |(_, name)| name.to_owned())
}

forms! {
    /// A key: `x`, `y`, `z`, `k3`…
    pub(in crate::scenario) struct KeyForm: Key {
        read(place, _) => Key::parse(place.str_or_empty())
            .ok_or_else(|| place.error(words!("a key (x, y, z, k3, k4… k255)")));
        write(key, _) => key.to_string().into();
        schema(_) => schema::pattern("^([xyz]|k[1-9][0-9]{0,2})$");
    }

    /// A value: its name, or `a` to `z`, `aa`…
    pub(in crate::scenario) struct ValueForm: Value {
        read(place, run) => parse_value(place.str_or_empty(), run).ok_or_else(|| place.error(words!(
            "{name}, that a client or a manual request writes", name = super::vocabulary::describe_valid_value_name()
        )));
        write(value, run) => format_value(*value, run).into();
        schema(run) => super::vocabulary::ClientValueForm.schema(run);
    }

    /// A path: `/`, `/a`, `/a/b`…
    struct PathForm: Path {
        read(place, _) => Path::parse(place.str_or_empty())
            .ok_or_else(|| place.error(words!("a path with up to four components named `a` to `o`, such as /, /a or /a/b")));
        write(path, _) => path.to_string().into();
        schema(_) => schema::pattern("^/([a-o](/[a-o]){0,3})?$");
    }

    /// The value of a tag that needs no other.
    struct LiteralTrueForm: () {
        read(place, _) => if place.read_bool()? { Ok(()) } else { Err(place.error(words!("true"))) };
        write(_, _) => true.into();
        schema(_) => json!({ "const": true });
    }
}
