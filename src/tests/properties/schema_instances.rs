//! Generator of files that mostly match a schema, in native syntax and in JSON, with a mapping
//! between the positions in both.

use crate::schema::load::Loaded;
use crate::schema::{Attribute, Body, BodyId, Item as Declared, Labels};
use crate::span::Span;
use std::collections::HashMap;

/// Deterministic pseudorandom number generator.
pub(crate) struct Random(u64);

impl Random {
    pub(crate) fn new(seed: u64) -> Self {
        Self(seed | 1)
    }

    /// Returns a number below `end`.
    pub(crate) fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        usize::try_from(self.0 >> 33).unwrap_or_default() % end.max(1)
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.below(count) == 0
    }
}

/// Item of a body.
pub(crate) enum Item {
    /// Name, value in native syntax, and value in JSON.
    Attribute(String, &'static str, &'static str),
    /// Type, labels and items.
    Block(String, Vec<String>, Vec<Item>),
}

const VALUES: [(&str, &str); 15] = [
    ("1", "1"),
    ("2.50", "2.50"),
    ("-1", "-1"),
    ("\"1\"", "\"1\""),
    ("\"two\"", "\"two\""),
    ("\"abcd\"", "\"abcd\""),
    ("\"$${x}\"", "\"$${x}\""),
    ("\"n${1 + 1}\"", "\"n${1 + 1}\""),
    ("true ? 1 : 2", "\"${true ? 1 : 2}\""),
    ("[1, 2]", "[1, 2]"),
    ("[]", "[]"),
    ("{ p = \"x\", \"q\" = [] }", "{\"p\": \"x\", \"q\": []}"),
    ("{ k = true }", "{\"k\": true}"),
    ("null", "null"),
    ("v.x", "\"${v.x}\""),
];

/// Returns random items for the body `id`, with occasional mistakes.
pub(crate) fn items(loaded: &Loaded, id: BodyId, random: &mut Random, depth: usize) -> Vec<Item> {
    let body = loaded.schema.body(id);
    // Usually follow one of the variants. Otherwise, use the common items of the body.
    let forms = &body.variants;
    if !forms.is_empty() && !random.one_in(5) {
        let form = forms[random.below(forms.len())].body;
        return items(loaded, form, random, depth);
    }
    let mut out = Vec::new();
    for item in &body.items {
        match item {
            Declared::Attribute(attribute) => out.extend(attribute_of(attribute, random)),
            Declared::Block(block) => {
                // Use fewer blocks on deeper levels, since recursive bodies would grow without
                // limit.
                let most = [4, 4, 3, 2, 2, 2, 1][depth.min(6)];
                for _ in block.min.saturating_sub(usize::from(random.one_in(4)))..random.below(most)
                {
                    let count = match block.labels {
                        Labels::Exactly(count) => count,
                        Labels::Optional => 0,
                    };
                    let labels = (0..count).map(|_| label(random)).collect();
                    let inside = items(loaded, block.body, random, depth + 1);
                    out.push(Item::Block(block.block_type.to_string(), labels, inside));
                }
            }
        }
    }
    if random.one_in(6) {
        out.push(strange(body, random));
    }
    out
}

fn attribute_of(declared: &Attribute, random: &mut Random) -> Option<Item> {
    let rare = declared.required || random.one_in(2);
    let (native, json) = VALUES[random.below(VALUES.len())];
    (rare && !random.one_in(8)).then(|| Item::Attribute(declared.name.to_string(), native, json))
}

fn label(random: &mut Random) -> String {
    ["n1", "n2", "N2", "o"][random.below(4)].to_owned()
}

/// Returns an item that the body does not declare. In JSON, an object can be an attribute or a
/// block, so attributes are never objects.
fn strange(body: &Body, random: &mut Random) -> Item {
    let name = ["aa", "e", "xy", "w"][random.below(4)].to_owned();
    if random.one_in(2) && body.attribute(&name).is_none() {
        return Item::Attribute(name, "1", "1");
    }
    Item::Block(name, vec![label(random)], vec![Item::Attribute("a".to_owned(), "1", "1")])
}

/// Part of a file, with the number of its item.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Part {
    File,
    Name(usize),
    Value(usize),
    Header(usize),
    Label(usize, usize),
}

/// File with the positions of its parts.
#[derive(Default)]
pub(crate) struct Written {
    pub(crate) text: String,
    parts: HashMap<Span, Vec<Part>>,
    count: usize,
}

impl Written {
    /// Returns the parts with exactly this `span`.
    pub(crate) fn parts(&self, span: Span) -> &[Part] {
        let first = Span::new(0, self.text.len().min(1));
        if span == first {
            return &[Part::File];
        }
        self.parts.get(&span).map_or(&[], Vec::as_slice)
    }

    /// Returns the spans of attribute values and the numbers of their items.
    pub(crate) fn values(&self) -> Vec<(Span, usize)> {
        let mut values = Vec::new();
        for (span, parts) in &self.parts {
            values.extend(parts.iter().filter_map(|part| match part {
                Part::Value(number) => Some((*span, *number)),
                _ => None,
            }));
        }
        values
    }

    /// Appends `text` and returns its span.
    fn push(&mut self, text: &str) -> Span {
        let start = self.text.len();
        self.text += text;
        Span::new(start, self.text.len())
    }

    fn note(&mut self, span: Span, part: Part) {
        self.parts.entry(span).or_default().push(part);
    }

    fn next(&mut self) -> usize {
        self.count += 1;
        self.count
    }
}

/// Writes `items` in native syntax.
pub(crate) fn native(items: &[Item]) -> Written {
    // This ensures that no other part starts at the beginning of the file.
    let mut out = Written { text: "\n".to_owned(), ..Written::default() };
    native_items(items, &mut out);
    out
}

fn native_items(items: &[Item], out: &mut Written) {
    for item in items {
        let number = out.next();
        match item {
            Item::Attribute(name, value, _) => {
                let name = out.push(name);
                out.note(name, Part::Name(number));
                out.push(" = ");
                let value = out.push(value);
                out.note(value, Part::Value(number));
                out.push("\n");
            }
            Item::Block(block_type, labels, inside) => {
                let name = out.push(block_type);
                out.note(name, Part::Name(number));
                let mut header = name;
                for (at, label) in labels.iter().enumerate() {
                    out.push(" ");
                    let label = out.push(&format!("\"{label}\""));
                    out.note(label, Part::Label(number, at));
                    header = header.to(label);
                }
                out.note(header, Part::Header(number));
                out.push(" {\n");
                native_items(inside, out);
                out.push("}\n");
            }
        }
    }
}

/// Writes `items` as JSON. Each block is a property, or an element of an array if `arrays` is true.
pub(crate) fn json(items: &[Item], arrays: bool) -> Written {
    let mut out = Written { text: "\n".to_owned(), ..Written::default() };
    json_body(items, arrays, &mut out);
    out.push("\n");
    out
}

fn json_body(items: &[Item], arrays: bool, out: &mut Written) {
    out.push("{");
    for (at, item) in items.iter().enumerate() {
        out.push(if at > 0 { ",\n" } else { "\n" });
        let number = out.next();
        match item {
            Item::Attribute(name, _, value) => {
                let name = out.push(&format!("\"{name}\""));
                out.note(name, Part::Name(number));
                out.push(": ");
                let value = out.push(value);
                out.note(value, Part::Value(number));
            }
            Item::Block(block_type, labels, inside) => {
                let name = out.push(&format!("\"{block_type}\""));
                out.note(name, Part::Name(number));
                out.push(if arrays { ": [" } else { ": " });
                let mut header = name;
                for (at, label) in labels.iter().enumerate() {
                    out.push("{");
                    header = out.push(&format!("\"{label}\""));
                    out.note(header, Part::Label(number, at));
                    out.push(": ");
                }
                out.note(header, Part::Header(number));
                json_body(inside, arrays, out);
                out.push(&"}".repeat(labels.len()));
                if arrays {
                    out.push("]");
                }
            }
        }
    }
    out.push("}");
}
