//! Converts quorum rules, requests, replies and values to and from the JSON that scripts use.

use super::QUORUM_PHASE;
use super::defect::Defect;
use crate::model::{ClientId, Expr, Key, NodeId, Op, Outcome, RequestId, Rule, Value};
use serde_json::{Value as Json, json};

/// Parses JSON written by the JavaScript driver.
pub(super) fn parse(text: &str) -> Result<Json, Defect> {
    let cause = text!("a value is nested more than 127 levels deep or contains invalid text: {detail}");
    serde_json::from_str(text).map_err(|_| Defect::new(cause, text))
}

/// Encodes the node weights as JSON, followed by the quorum threshold or the quorum expression that replaces it.
pub(super) fn encode_quorum_rule(rule: &Rule) -> String {
    let weights = NodeId::all(rule.nodes()).map(|node| json!([node.to_string(), rule.weight_of(node).0]));
    let decides = rule
        .phase_expr(QUORUM_PHASE)
        .map_or_else(|| rule.threshold(QUORUM_PHASE).0.into(), encode_quorum_expr);
    json!([weights.collect::<Json>(), decides]).to_string()
}

fn encode_quorum_expr(rule: &Expr) -> Json {
    match rule {
        Expr::Node(node) => node.to_string().into(),
        Expr::Choose(least, of) => json!([least, of.iter().map(encode_quorum_expr).collect::<Json>()]),
    }
}

/// Encodes the arguments of a script's `request` handler, or returns `None` if scripts do not support the
/// operation. The ID includes the operation's name, because the meaning of a reply depends on it and any node may
/// reply.
pub(super) fn encode_request(id: RequestId, op: Op) -> Option<String> {
    let (f, rest) = match (op, op.key()?) {
        (Op::Read { .. }, _) => ("read", String::new()),
        (Op::Write { value, .. }, _) => ("write", format!(r#","value":"{value}""#)),
        (Op::Cas { expect, value, .. }, _) => ("cas", format!(r#","from":"{expect}","to":"{value}""#)),
        _ => return None,
    };
    Some(format!(r#""{id}:{f}",{{"f":"{f}","key":"{}"{rest}}}"#, op.key()?))
}

/// Parses an encoded request ID into the ID and the name of the operation.
pub(super) fn parse_request_id(id: &str) -> Option<(RequestId, &str)> {
    let (numbers, f) = id.strip_prefix('c')?.split_once(':')?;
    let (client, seq) = numbers.split_once('.')?;
    let client = ClientId(client.parse::<u16>().ok()?.checked_sub(1)?);
    Some((RequestId { client, seq: seq.parse().ok()? }, f))
}

/// Parses a script's reply to the operation named `f`.
pub(super) fn parse_reply(f: &str, answer: &Json, nodes: usize) -> Result<Outcome, Defect> {
    let is_known = |field: &String| ["value", "refused", "redirect"].contains(&field.as_str());
    if !answer.as_object().is_some_and(|fields| fields.keys().all(is_known)) {
        let cause = text!(
            "a reply must be an empty object or an object with `value`, `refused` or `redirect`, not \
             {detail}."
        );
        return Err(Defect::new(cause, answer));
    }
    Ok(match (f, answer.get("redirect"), &answer["value"]) {
        (_, Some(Json::Null), _) => Outcome::Redirect(None),
        (_, Some(to), _) => Outcome::Redirect(Some(parse_node_id(to, nodes)?)),
        ("cas", ..) if answer["refused"] == true => Outcome::Differs,
        _ if answer["refused"] == true => Outcome::Refused,
        ("read", _, Json::Null) => Outcome::Value(None),
        ("read", _, read) => {
            let cause = text!(
                "a read must return null or a value that a client wrote (such as \"a\"), not {detail}."
            );
            Outcome::Value(Some(parse_value(read).ok_or_else(|| Defect::new(cause, read))?))
        }
        _ => Outcome::Done,
    })
}

pub(super) fn parse_node_id(name: &Json, nodes: usize) -> Result<NodeId, Defect> {
    let node = name.as_str().and_then(NodeId::parse).filter(|node| node.index() < nodes);
    node.ok_or_else(|| Defect::new(text!("{detail} is not in `node.nodes`."), name))
}

pub(super) fn parse_value(letters: &Json) -> Option<Value> {
    let letters = letters.as_str()?;
    Value::parse(letters).or_else(|| (letters == Value::LIE.to_string()).then_some(Value::LIE))
}

/// Parses an operation in the format of [`encode_request`].
pub(super) fn parse_op(op: &Json) -> Option<Op> {
    let key = Key::parse(op["key"].as_str()?)?;
    match op["f"].as_str()? {
        "read" => Some(Op::Read { key }),
        "write" => Some(Op::Write { key, value: parse_value(&op["value"])? }),
        "cas" => Some(Op::Cas { key, expect: parse_value(&op["from"])?, value: parse_value(&op["to"])? }),
        _ => None,
    }
}

pub(super) fn parse_u32(number: &Json) -> Option<u32> {
    number.as_u64()?.try_into().ok()
}
