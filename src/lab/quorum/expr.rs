//! General quorum rules in the notation of quoracle: `a*b + c*d`, `choose(2, a, b, c)`.

use super::spec::{SpecError, spec_error};
use crate::model::{Expr, NODES_MAX, NodeId};
use std::fmt;

/// The longest text of a quorum system, in characters.
const EXPR_CHARS_MAX: usize = 20_000;

const NESTING_DEPTH_MAX: usize = 100;

impl fmt::Display for Expr {
    /// Formats the rule in quoracle notation, with the nodes named S1, S2 and so on.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.format_with_names(&default_node_names(NODES_MAX)))
    }
}

fn default_node_names(nodes: usize) -> Vec<String> {
    NodeId::all(nodes).map(|node| node.to_string()).collect()
}

impl Expr {
    /// Parses a single rule over the nodes S1, S2 and so on.
    ///
    /// # Errors
    ///
    /// If the text is not a rule, or names a node beyond the last one.
    ///
    /// ```
    /// use quorate_lab::quorum::Expr;
    /// assert_eq!(Expr::parse("S1*S2+S3", 3)?.to_string(), "S1 * S2 + S3");
    /// assert!(Expr::parse("S1*S4", 3).is_err());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn parse(text: &str, nodes: usize) -> Result<Self, SpecError> {
        let mut parser = Parser::new(text, "", Some(default_node_names(nodes)))?;
        let rule = parser.parse_sum()?;
        if parser.next_token < parser.tokens.len() {
            Err(parser.expected_error("`+`, `*` or the end"))
        } else {
            Ok(rule)
        }
    }

    /// Formats the rule in quoracle notation.
    pub(super) fn format_with_names(&self, names: &[String]) -> String {
        let (least, of) = match self {
            Self::Node(node) => return names[node.index()].clone(),
            Self::Choose(least, of) => (*least, of),
        };
        let sign = match least {
            1 => " + ",
            all if all == of.len() => " * ",
            _ => ", ",
        };
        let part = |rule: &Self| match rule {
            // A sum within a product needs brackets.
            Self::Choose(1, _) if sign == " * " => format!("({})", rule.format_with_names(names)),
            Self::Choose(..) | Self::Node(_) => rule.format_with_names(names),
        };
        let parts = of.iter().map(part).collect::<Vec<_>>().join(sign);
        if sign == ", " { format!("choose({least}, {parts})") } else { parts }
    }
}

/// Parses a quorum system, written either as `reads=… writes=…` or as a single rule for reads. A side that is
/// missing or `dual` becomes the dual of the other. If `names` is `None`, each new name defines a new node.
pub(super) fn parse_system(
    text: &str,
    path: &str,
    names: Option<Vec<String>>,
) -> Result<([Expr; 2], Vec<String>), SpecError> {
    let mut parser = Parser::new(text, path, names)?;
    let sides = parser.parse_read_write_rules()?;
    let [reads, writes] = match sides {
        [Some(reads), Some(writes)] => [reads, writes],
        [Some(reads), None] => [reads.clone(), reads.dual()],
        [None, Some(writes)] => [writes.dual(), writes],
        [None, None] => return Err(parser.expected_error("a rule for reads or for writes")),
    };
    Ok(([reads, writes], parser.node_names))
}

/// A word or symbol, with the 1-based position of its first character.
struct Token {
    text: String,
    position: usize,
}

fn is_word_char(letter: char) -> bool {
    letter.is_alphanumeric() || "_-.:".contains(letter)
}

fn tokenize(text: &str, path: &str) -> Result<Vec<Token>, SpecError> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut is_inside_word = false;
    for (letter, at) in text.chars().zip(1..) {
        match tokens.last_mut() {
            Some(word) if is_inside_word && is_word_char(letter) => word.text.push(letter),
            _ if is_word_char(letter) || "+*(),=".contains(letter) => {
                tokens.push(Token { text: letter.into(), position: at });
            }
            _ if letter.is_whitespace() => {}
            _ => {
                let found = format!("`{letter}` at character {at}");
                return Err(spec_error(path, "names and the symbols + * ( ) , =", found));
            }
        }
        is_inside_word = is_word_char(letter);
    }
    Ok(tokens)
}

struct Parser<'a> {
    json_path: &'a str,
    tokens: Vec<Token>,
    next_token: usize,
    depth: usize,
    /// Whether an unknown name adds a node.
    allows_new_nodes: bool,
    node_names: Vec<String>,
}

impl<'a> Parser<'a> {
    fn new(text: &str, json_path: &'a str, node_names: Option<Vec<String>>) -> Result<Self, SpecError> {
        let length = text.chars().count();
        if length > EXPR_CHARS_MAX {
            return Err(spec_error(
                json_path,
                &format!("at most {EXPR_CHARS_MAX} characters"),
                length.to_string(),
            ));
        }
        let (allows_new_nodes, node_names) = (node_names.is_none(), node_names.unwrap_or_default());
        Ok(Self {
            json_path,
            tokens: tokenize(text, json_path)?,
            next_token: 0,
            depth: 0,
            allows_new_nodes,
            node_names,
        })
    }

    fn peek(&self, ahead: usize) -> &str {
        self.tokens.get(self.next_token + ahead).map_or("", |token| &token.text)
    }

    fn expected_error(&self, what: &str) -> SpecError {
        let found = self.tokens.get(self.next_token).map_or("the end".into(), |token| {
            let shown: String = token.text.chars().take(40).collect();
            format!("`{shown}` at character {}", token.position)
        });
        spec_error(self.json_path, what, found)
    }

    fn try_consume(&mut self, sign: &str) -> bool {
        let there = self.peek(0) == sign;
        self.next_token += usize::from(there);
        there
    }

    fn expect_symbol(&mut self, sign: &str, what: &str) -> Result<(), SpecError> {
        if self.try_consume(sign) { Ok(()) } else { Err(self.expected_error(what)) }
    }

    /// Parses the rules for reads and writes. A side is `None` if it is the dual of the other.
    fn parse_read_write_rules(&mut self) -> Result<[Option<Expr>; 2], SpecError> {
        let mut sides = [None, None];
        if self.peek(1) != "=" {
            sides[0] = Some(self.parse_sum()?);
        }
        let mut is_specified = [sides[0].is_some(), false];
        while self.next_token < self.tokens.len() {
            let side =
                ["reads", "writes"].iter().position(|side| *side == self.peek(0) && self.peek(1) == "=");
            let Some(side) = side.filter(|side| !is_specified[*side]) else {
                let what = match is_specified {
                    [false, false] => "`reads=` or `writes=`",
                    [true, false] => "`+`, `*`, `writes=` or the end",
                    [false, true] => "`+`, `*`, `reads=` or the end",
                    [true, true] => "`+`, `*` or the end",
                };
                return Err(self.expected_error(what));
            };
            self.next_token += 2;
            is_specified[side] = true;
            if self.is_at_dual() {
                self.next_token += 1;
            } else {
                sides[side] = Some(self.parse_sum()?);
            }
        }
        Ok(sides)
    }

    /// Whether the next token is the keyword `dual`. If it contains capitals, it is treated as a node instead when
    /// a node has that name or an operator follows.
    fn is_at_dual(&self) -> bool {
        let (word, after) = (self.peek(0), self.peek(1));
        let is_node = self.node_names.iter().any(|name| name == word) || ["+", "*"].contains(&after);
        after != "(" && (word == "dual" || word.eq_ignore_ascii_case("dual") && !is_node)
    }

    fn parse_sum(&mut self) -> Result<Expr, SpecError> {
        self.depth += 1;
        if self.depth > NESTING_DEPTH_MAX {
            return Err(self.expected_error(&format!("at most {NESTING_DEPTH_MAX} levels of nesting")));
        }
        let mut terms = vec![self.parse_product()?];
        while self.try_consume("+") {
            terms.push(self.parse_product()?);
        }
        self.depth -= 1;
        Ok(Expr::any(terms))
    }

    fn parse_product(&mut self) -> Result<Expr, SpecError> {
        let mut factors = vec![self.parse_factor()?];
        while self.try_consume("*") {
            factors.push(self.parse_factor()?);
        }
        Ok(Expr::all(factors))
    }

    fn parse_factor(&mut self) -> Result<Expr, SpecError> {
        if self.try_consume("(") {
            let inner = self.parse_sum()?;
            self.expect_symbol(")", "`+`, `*` or `)`")?;
            return Ok(inner);
        }
        let word = self.peek(0).to_owned();
        if !word.starts_with(is_word_char) {
            return Err(self.expected_error("a node, `(` or `choose(`"));
        }
        if self.peek(1) == "(" {
            return self.parse_call(&word);
        }
        let known = self.node_names.iter().position(|name| *name == word);
        let place = match known {
            Some(place) => place,
            None if !self.allows_new_nodes => {
                let some: Vec<&str> = self.node_names.iter().take(8).map(String::as_str).collect();
                let more = if self.node_names.len() > some.len() { ", …" } else { "" };
                return Err(self.expected_error(&format!("one of the nodes {}{more}", some.join(", "))));
            }
            None if self.node_names.len() == NODES_MAX => {
                return Err(self.expected_error(&format!("at most {NODES_MAX} nodes")));
            }
            None => {
                self.node_names.push(word);
                self.node_names.len() - 1
            }
        };
        self.next_token += 1;
        Ok(Expr::Node(NodeId::at(place)))
    }

    /// Parses a call such as `choose(2, a, b, c)`, `choose2(a, b, c)`, `majority(a, b, c)` or `dual(a*b)`.
    fn parse_call(&mut self, name: &str) -> Result<Expr, SpecError> {
        let number = name.strip_prefix("choose");
        let known = ["majority", "dual"].contains(&name)
            || number.is_some_and(|number| number.chars().all(|digit| digit.is_ascii_digit()));
        if !known {
            return Err(self.expected_error("`choose(`, `majority(` or `dual(`"));
        }
        let mut number_at = self.next_token;
        let mut number = number.unwrap_or_default().to_owned();
        self.next_token += 2;
        if name == "choose" {
            number_at = self.next_token;
            number = self.peek(0).to_owned();
            self.next_token += 1;
            if !self.try_consume(",") {
                self.next_token = number_at;
                return Err(self.expected_error("a number and a comma"));
            }
        }
        let mut of = vec![self.parse_sum()?];
        while name != "dual" && self.try_consume(",") {
            of.push(self.parse_sum()?);
        }
        self.expect_symbol(")", if name == "dual" { "`+`, `*` or `)`" } else { "`+`, `*`, `,` or `)`" })?;
        match name {
            "dual" => Ok(of[0].dual()),
            "majority" => Ok(Expr::majority(of)),
            _ => match number.parse() {
                Ok(least) if (1..=of.len()).contains(&least) => Ok(Expr::choose(least, of)),
                _ => {
                    self.next_token = number_at;
                    Err(self.expected_error(&format!("a number from 1 to {}", of.len())))
                }
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::NodeSet;

    fn seen(text: &str) -> Result<[String; 2], String> {
        let (rules, names) = parse_system(text, "expr", None).map_err(|wrong| wrong.to_string())?;
        Ok(rules.map(|rule| rule.format_with_names(&names)))
    }

    #[test]
    fn the_notation_is_read_and_written() {
        for (text, reads, writes) in [
            ("a", "a", "a"),
            ("reads=a*b+c*d writes=dual", "a * b + c * d", "(a + b) * (c + d)"),
            ("writes = a*(b+c) reads = dual", "a + b * c", "a * (b + c)"),
            ("writes=a*b", "a + b", "a * b"),
            ("reads=a*b writes=Dual", "a * b", "a + b"),
            ("reads=DUAL writes=a*b", "a + b", "a * b"),
            ("reads=Dual*b writes=Dual", "Dual * b", "Dual"),
            (
                "reads=choose3(a,c,e,(b+d+f)) writes=choose2(a,c,e,b*d*f)",
                "choose(3, a, c, e, b + d + f)",
                "choose(2, a, c, e, b * d * f)",
            ),
            ("choose(2, a, b, c, d)", "choose(2, a, b, c, d)", "choose(3, a, b, c, d)"),
            ("majority(x-1, x-2, x-3)", "choose(2, x-1, x-2, x-3)", "choose(2, x-1, x-2, x-3)"),
            ("reads=dual(a*b) writes=a+b", "a + b", "a + b"),
        ] {
            assert_eq!(seen(text), Ok([reads.to_owned(), writes.to_owned()]), "{text}");
        }
    }

    #[test]
    fn each_mistake_has_its_place() {
        for (text, sentence) in [
            ("", "expected a node, `(` or `choose(`, found the end"),
            ("a*", "expected a node, `(` or `choose(`, found the end"),
            ("a b", "expected `+`, `*`, `writes=` or the end, found `b` at character 3"),
            ("a/b", "expected names and the symbols + * ( ) , =, found `/` at character 2"),
            ("(a+b", "expected `+`, `*` or `)`, found the end"),
            ("choose(4, a, b)", "expected a number from 1 to 2, found `4` at character 8"),
            ("choose0(a, b)", "expected a number from 1 to 2, found `choose0` at character 1"),
            ("choose(a, b)", "expected a number from 1 to 1, found `a` at character 8"),
            ("pick(a, b)", "expected `choose(`, `majority(` or `dual(`, found `pick` at character 1"),
            ("reads=dual writes=dual", "expected a rule for reads or for writes, found the end"),
            ("reads=a reads=b", "expected `+`, `*`, `writes=` or the end, found `reads` at character 9"),
        ] {
            assert_eq!(seen(text), Err(format!("expr: {sentence}")), "{text}");
        }
        let deep = "(".repeat(200) + "a";
        assert!(
            seen(&deep).is_err_and(|is_specified| is_specified.contains("at most 100 levels of nesting"))
        );
        assert!(
            seen(&"a".repeat(30_000))
                .is_err_and(|is_specified| is_specified.contains("at most 20000 characters"))
        );
        let many: Vec<String> = (0..102).map(|node| format!("n{node}")).collect();
        assert!(
            seen(&many.join("+"))
                .is_err_and(|is_specified| is_specified.contains("at most 101 nodes, found `n101`"))
        );
    }

    #[test]
    fn the_nearest_quorum_lacks_the_fewest_nodes_then_is_small_then_early() {
        let rule = Expr::parse("choose(2, S1*S2*S3, S4*S5, S6, S7)", 7).expect("a rule");
        let nearest = |set| rule.nearest(NodeSet::from_bits(set)).to_string();
        assert_eq!(nearest(0), "{S6, S7}");
        assert_eq!(nearest(0b11), "{S6, S7}");
        assert_eq!(nearest(0b111), "{S1, S2, S3, S6}");
    }

    #[test]
    fn the_nearest_quorum_is_found_where_parts_share_nodes() {
        for text in
            ["(S1+S4)*(S2+S4)*(S3+S4)", "choose(2, S1*S2, S3*S4, S4*S5, S5)", "(S1+S2*S5)*(S3+S5)*(S4+S2)"]
        {
            let rule = Expr::parse(text, 5).expect("a rule");
            let sets = || (0..32).map(NodeSet::from_bits);
            for set in sets() {
                let far = |quorum: NodeSet| (quorum.minus(set).len(), quorum.len());
                let least = sets().filter(|quorum| rule.is_quorum(*quorum)).map(far).min();
                assert!(rule.is_quorum(rule.nearest(set)));
                assert_eq!(Some(far(rule.nearest(set))), least, "{text} {set}");
            }
        }
    }

    #[test]
    fn a_dual_meets_each_quorum_and_is_the_largest_that_does() {
        let ([reads, writes], _) = parse_system("a*b + a*c*e + d*e + d*c*b", "expr", None).expect("a system");
        let everyone = NodeSet::full(5);
        for set in (0..32).map(NodeSet::from_bits) {
            assert_eq!(writes.is_quorum(set), !reads.is_quorum(everyone.minus(set)), "{set}");
        }
    }
}
