//! Builds the value of one YAML document from the parser's events, as kubectl does: the last of two equal keys wins, a
//! merge key overrides the keys before it, and keys are converted to strings.

use std::collections::BTreeMap;

use base64::Engine as _;
use model::yaml::{Mistake, parse_like_go};
use serde_json::{Map, Value};
use serde_saphyr::granit_parser::{ErrorKind, Event, Parser, ScalarStyle, ScanError, StrInput, Tag};

use super::budget::{BYTES_MAX, Budget, Exceeded};
use super::scalar;
use crate::output::terminal;

/// The maximum length of a quoted key or value, which can contain arbitrary user input.
const QUOTED_CHARACTERS: usize = 80;

/// The memory that a value or key takes in addition to its text, roughly.
const NODE_BYTES: usize = 64;

/// A message about one place in a document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LineMessage {
    /// The line in the document, starting at 1, if known.
    pub(crate) line: Option<usize>,
    /// The problem and how to fix it.
    pub(crate) said: String,
}

/// The value of a document, and warnings about what kubectl accepts but its author may not have meant.
pub(super) type Parsed = (Value, Vec<LineMessage>);

/// Parses one document. Like kubectl, it ignores whatever follows an end marker (`...`).
pub(super) fn parse(text: &str, budget: &mut Budget) -> Result<Parsed, LineMessage> {
    let mut allowance = BYTES_MAX - budget.reread;
    let parsed = parse_like_go(text, &mut allowance, |text| {
        let (parser, anchors, mut spent) = (Parser::new_from_str(text), BTreeMap::new(), budget.clone());
        let mut builder =
            Builder { text, parser, budget: &mut spent, anchors, warnings: Vec::new(), line: 1 };
        let (line, said) = match builder.next_value(0) {
            Ok(value) => {
                budget.clone_from(builder.budget);
                return Ok(Ok((value, builder.warnings)));
            }
            Err(Problem::Syntax(error)) if matches!(error.kind(), ErrorKind::RecursionLimitExceeded) => {
                (error.marker().line(), Exceeded::Depth.to_string())
            }
            Err(Problem::Syntax(error)) => return Err(error),
            Err(Problem::Other(said)) => (builder.line, said),
        };
        Ok(Err(LineMessage { line: Some(line), said }))
    });
    budget.reread = BYTES_MAX - allowance;
    let explain = |Mistake { line, problem }| LineMessage {
        line: Some(line),
        said: format!("invalid YAML: {problem}"),
    };
    parsed.map_err(explain)?.1
}

enum Problem {
    Syntax(ScanError),
    Other(String),
}

impl From<Exceeded> for Problem {
    fn from(exceeded: Exceeded) -> Self {
        Self::Other(exceeded.to_string())
    }
}

struct Builder<'t, 'b> {
    text: &'t str,
    parser: Parser<'t, StrInput<'t>>,
    budget: &'b mut Budget,
    anchors: BTreeMap<usize, Value>,
    warnings: Vec<LineMessage>,
    /// The line of the last event.
    line: usize,
}

impl<'t> Builder<'t, '_> {
    /// Returns the event that starts the next value, or `None` at the end of a list, a mapping or the document.
    fn next(&mut self) -> Result<Option<Event<'t>>, Problem> {
        while let Some(event) = self.parser.next_event() {
            let (event, span) = event.map_err(Problem::Syntax)?;
            if matches!(
                event,
                Event::SequenceEnd { .. } | Event::MappingEnd { .. } | Event::DocumentEnd { .. }
            ) {
                self.line = span.start.line();
                break;
            }
            if event.is_node() {
                self.line = span.start.line();
                let is_quoted =
                    matches!(event, Event::Scalar { style: ScalarStyle::DoubleQuoted { .. }, .. });
                if is_quoted && span.slice(self.text).is_some_and(has_escaped_slash) {
                    return Err(Problem::Other(
                        r"kubectl does not accept the escape \/: write / instead".to_owned(),
                    ));
                }
                return Ok(Some(event));
            }
        }
        Ok(None)
    }

    fn next_value(&mut self, depth: usize) -> Result<Value, Problem> {
        match self.next()? {
            Some(event) => self.value(event, depth),
            None => Ok(Value::Null),
        }
    }

    fn value(&mut self, event: Event<'t>, depth: usize) -> Result<Value, Problem> {
        self.budget.node(depth)?;
        let anchor = event.anchor_id();
        let value = match event {
            Event::Scalar { value: text, style, tag, .. } => self.scalar(&text, style, tag.as_deref())?,
            Event::SequenceStart { .. } => self.sequence(depth + 1)?,
            Event::MappingStart { .. } => self.mapping(depth + 1)?,
            Event::Alias { anchor_id: id, .. } => {
                let problem = "an alias (*) refers to a value that contains it: write out the value instead";
                let value = self.anchors.get(&id).ok_or_else(|| Problem::Other(problem.to_owned()))?;
                charge_copy(self.budget, value, depth)?;
                return Ok(value.clone());
            }
            _ => Value::Null,
        };
        if let Some(anchor) = anchor {
            charge_copy(self.budget, &value, depth)?;
            self.anchors.insert(anchor, value.clone());
        }
        Ok(value)
    }

    fn scalar(&mut self, text: &str, style: ScalarStyle, tag: Option<&Tag>) -> Result<Value, Problem> {
        // The value is not quoted, because it may be a secret.
        let invalid = |problem: &str| Problem::Other(format!("the value {problem}"));
        let resolved =
            || scalar::resolve(text).ok_or_else(|| invalid("is not a finite number: put it in quotes"));
        let is_of_type = match tag.map(|tag| tag.suffix_in_namespace("tag:yaml.org,2002:")) {
            None if matches!(style, ScalarStyle::Plain { .. }) => |_: &Value| true,
            Some(Some(name)) if name == "int" => |value: &Value| value.is_i64() || value.is_u64(),
            Some(Some(name)) if name == "float" => Value::is_number,
            Some(Some(name)) if name == "bool" => Value::is_boolean,
            Some(Some(name)) if name == "null" => Value::is_null,
            Some(Some(name)) if name == "binary" => {
                let bytes = base64::engine::general_purpose::STANDARD.decode(text.replace(['\r', '\n'], ""));
                return Ok(String::from_utf8_lossy(&bytes.map_err(|_| invalid("is not base64"))?).into());
            }
            _ => return Ok(text.into()),
        };
        let value = Some(resolved()?)
            .filter(is_of_type)
            .ok_or_else(|| invalid("does not fit its tag: remove the tag"))?;
        if scalar::is_misleading_octal(text, &value) {
            self.warn(format!(
                "{} is octal and means {value}; remove the leading zero or quote it",
                quoted(text)
            ));
        }
        Ok(value)
    }

    fn sequence(&mut self, depth: usize) -> Result<Value, Problem> {
        let mut items = Vec::new();
        while let Some(event) = self.next()? {
            items.push(self.value(event, depth)?);
        }
        Ok(Value::Array(items))
    }

    fn mapping(&mut self, depth: usize) -> Result<Value, Problem> {
        let (mut members, mut has_merged) = (Map::new(), false);
        while let Some(event) = self.next()? {
            let is_merge = matches!(event.scalar(), Some(("<<", ScalarStyle::Plain { .. })));
            let key = match self.value(event, depth)? {
                Value::String(key) => key,
                key @ (Value::Bool(_) | Value::Number(_)) => key.to_string(),
                _ => {
                    return Err(Problem::Other(
                        "a key is null, a list or a mapping: put it in quotes".to_owned(),
                    ));
                }
            };
            // Overriding a merged key is the purpose of a merge.
            if !has_merged && members.contains_key(&key) {
                self.warn(twice(&key));
            }
            let value = self.next_value(depth)?;
            has_merged |= is_merge;
            if is_merge { merge(&mut members, value)? } else { drop(members.insert(key, value)) }
        }
        Ok(Value::Object(members))
    }

    fn warn(&mut self, said: String) {
        self.warnings.push(LineMessage { line: Some(self.line), said });
    }
}

/// YAML 1.2 added this escape, and kubectl reads YAML 1.1.
fn has_escaped_slash(quoted: &str) -> bool {
    quoted.split(r"\\").any(|part| part.contains(r"\/"))
}

/// Copies the members of a mapping, or of a list of mappings in which the first takes precedence.
fn merge(members: &mut Map<String, Value>, value: Value) -> Result<(), Problem> {
    let mappings = if let Value::Array(mappings) = value { mappings } else { vec![value] };
    for mapping in mappings.into_iter().rev() {
        let Value::Object(mapping) = mapping else {
            return Err(Problem::Other("the value of << must be a mapping or a list of mappings".to_owned()));
        };
        members.extend(mapping);
    }
    Ok(())
}

/// Charges the budget for a copy of a value at this depth, before the copy is made.
fn charge_copy(budget: &mut Budget, value: &Value, depth: usize) -> Result<(), Exceeded> {
    budget.node(depth)?;
    budget.copy(NODE_BYTES + value.as_str().map_or(0, str::len))?;
    for (key, member) in value.as_object().into_iter().flatten() {
        budget.copy(NODE_BYTES + key.len())?;
        charge_copy(budget, member, depth + 1)?;
    }
    value.as_array().into_iter().flatten().try_for_each(|item| charge_copy(budget, item, depth + 1))
}

/// The line of each entry in a document's `items`, starting at 1. Also works for JSON.
pub(super) fn lines_of_items(text: &str) -> Vec<usize> {
    let (mut lines, mut depth, mut top_key) = (Vec::new(), 0_usize, None);
    for (event, span) in Parser::new_from_str(text).map_while(Result::ok) {
        if depth == 2 && event.is_node() && top_key.as_deref() == Some("items") {
            lines.push(span.start.line());
        }
        match event {
            Event::SequenceStart { .. } | Event::MappingStart { .. } => depth += 1,
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => depth = depth.saturating_sub(1),
            Event::Scalar { value: text, .. } if depth == 1 => top_key = Some(text),
            _ => {}
        }
    }
    lines
}

fn quoted(text: &str) -> String {
    format!("{:?}", terminal::cut(text, QUOTED_CHARACTERS))
}

/// The warning for a duplicate key.
pub(super) fn twice(key: &str) -> String {
    format!("the key {} appears twice in one mapping; the last value is used", quoted(key))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::manifest::budget::DEPTH_MAX;

    fn read(text: &str) -> Parsed {
        parse(text, &mut Budget::default()).unwrap()
    }

    fn fault(text: &str) -> String {
        parse(text, &mut Budget::default()).unwrap_err().said
    }

    #[test]
    fn keys_merges_and_tags_are_read_as_kubectl_reads_them() {
        for (text, expected) in [
            ("{on: a, 010: b, 1.5: c, 'n': d}", json!({"true": "a", "8": "b", "1.5": "c", "n": "d"})),
            ("{a: 1, <<: [{a: 2, b: 2}, {b: 3, c: 3}], c: 4}", json!({"a": 2, "b": 2, "c": 4})),
            (
                "a: \"ü\"# x\nb: ['#'#x\n  ]#x\nc: |#x\n  \"a\"#b\n",
                json!({"a": "ü", "b": ["#"], "c": "\"a\"#b\n"}),
            ),
            (r#"[a\', "\\'\'", b\']"#, json!([r"a\'", r"\''", r"b\'"])),
            ("{'<<': {a: 1}}", json!({"<<": {"a": 1}})),
            ("[!!str 1, !!int '2', !!float 3, !!binary aGk=, !Ref 4]", json!(["1", 2, 3, "hi", "4"])),
            ("a: &x {b: on}\nc: *x\n...\nd: 1\n", json!({"a": {"b": true}, "c": {"b": true}})),
        ] {
            assert_eq!(read(text).0, expected, "{text}");
        }
    }

    #[test]
    fn a_duplicate_key_and_an_octal_number_are_read_with_a_warning() {
        let (value, warnings) = read("ttl: 60\nttl: 0300\nport: 07\n");
        assert_eq!(value, json!({"ttl": 192, "port": 7}));
        assert_eq!(
            warnings.iter().map(|it| (it.line, it.said.as_str())).collect::<Vec<_>>(),
            [
                (Some(2), r#"the key "ttl" appears twice in one mapping; the last value is used"#),
                (Some(2), r#""0300" is octal and means 192; remove the leading zero or quote it"#),
            ]
        );
    }

    #[test]
    fn faults_name_the_problem_and_the_fix_and_no_option_of_a_library() {
        assert!(fault("a: &x [*x]\n").contains("contains it: write out"), "{}", fault("a: &x [*x]\n"));
        assert!(fault("a: *x\n").contains("define the anchor first"), "{}", fault("a: *x\n"));
        let nested = |depth, inner| format!("{}{inner}{}", "[".repeat(depth), "]".repeat(depth));
        let by_alias = format!("a: &a {}\nb: {}\n", nested(40, "x"), nested(40, "*a"));
        for deep in [nested(DEPTH_MAX + 2, ""), nested(100_000, ""), by_alias] {
            assert!(fault(&deep).starts_with("nested more than 64 levels deep"), "{}", fault(&deep));
        }
        let laughs = (1..12).fold("a0: &a0 [x]\n".to_owned(), |text, n| {
            let aliases = vec![format!("*a{}", n - 1); 10].join(", ");
            format!("{text}a{n}: &a{n} [{aliases}]\n")
        });
        assert!(fault(&laughs).starts_with("anchors and aliases"), "{}", fault(&laughs));
        assert!(fault("a: [b\n").starts_with("invalid YAML: "), "{}", fault("a: [b\n"));
        assert_eq!(read(r#"[ü, "\\/", '\/']"#).0, json!(["ü", r"\/", r"\/"]));
        assert!(fault(r#"[ü, "\\\/"]"#).ends_with("write / instead"));
        for (text, problem) in
            [("a: .inf", "finite"), ("~: a", "a key is null"), ("<<: a", "mapping"), ("!!int a", "tag")]
        {
            assert!(fault(text).contains(problem), "{}", fault(text));
        }
    }
}
