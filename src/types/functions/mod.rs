//! Functions: tables of their signatures, and rules for what a signature cannot express.
//!
//! A table has one entry per line:
//!
//! | Entry | Meaning |
//! | --- | --- |
//! | `name(a: string, b: any?) -> number` | a signature; `?` allows `null` |
//! | `name(a: string, [b]: any) -> any` | `b` is optional |
//! | `name(a: string, b...: any) -> any` | `b` can be repeated or left out |
//! | `name(a: any) -> any = other` | the rule of `other` applies; `= none` for no rule |
//! | `name(a: any) -> any \| total not-null` | it has each [`Property`] after the bar |
//! | `name => other` | `name` does not exist, and `other` is probably meant |
//! | `name::` | the functions are also in this namespace |
//!
//! By default, a function has the rule with its own name, if there is one. The rules describe the
//! standard library of HCL with the additions of Terraform, which most tools share.

mod call;
mod dates;
mod encodings;
mod files;
mod format;
mod hashes;
mod maps;
mod network;
mod numbers;
mod patterns;
mod property;
mod rule;
mod sequences;
mod sets;
mod strings;
mod try_can;
mod yaml;
mod yaml_writer;

pub(crate) use encodings::encode_json;
pub(crate) use files::{TemplateSpans, check_template_file};
pub(crate) use network::Network;
pub(crate) use property::Property;
pub(crate) use yaml::decode as decode_yaml;

use super::constraint::constraint;
use super::value::Type;
use crate::syntax::parse::expression;
use foldhash::HashMap;
use smallvec::SmallVec;
use std::sync::LazyLock;

/// The table of the functions of Terraform and OpenTofu, from which other languages take theirs.
pub(crate) const STANDARD_TABLE: &str = include_str!("standard.txt");

pub(crate) static STANDARD_FUNCTIONS: LazyLock<Functions> =
    LazyLock::new(|| Functions::new(&[STANDARD_TABLE]));

/// Functions of a language.
#[derive(Default)]
pub(crate) struct Functions {
    signatures: HashMap<&'static str, Signature>,
    /// For a name that does not exist, the function that is probably meant.
    replacements: HashMap<&'static str, &'static str>,
    /// A namespace in which all functions can be called too.
    namespace: Option<&'static str>,
}

/// Signature of a function.
pub(crate) struct Signature {
    pub(crate) name: &'static str,
    /// The signature as it is written in the table.
    pub(crate) label: &'static str,
    pub(crate) parameters: Vec<Parameter>,
    result: Type,
    /// Name of the rule that checks and evaluates calls.
    rule: &'static str,
    /// Minimum number of arguments.
    required: usize,
    is_variadic: bool,
    properties: SmallVec<[Property; 8]>,
}

/// Parameter of a function.
pub(crate) struct Parameter {
    pub(crate) name: &'static str,
    /// The parameter as it is written in the table, such as `[b]: any`.
    pub(crate) label: &'static str,
    pub(crate) of: Type,
    is_nullable: bool,
}

impl Functions {
    /// Reads tables that are part of the program. Later entries replace earlier ones.
    ///
    /// # Panics
    ///
    /// Panics if an entry is invalid.
    pub(crate) fn new(tables: &[&'static str]) -> Self {
        let mut functions = Self::default();
        let lines = tables.iter().flat_map(|table| table.lines());
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some((name, other)) = line.split_once(" => ") {
                functions.signatures.remove(name);
                functions.replacements.insert(name, other);
            } else if let Some(namespace) = line.strip_suffix("::") {
                functions.namespace = Some(namespace);
            } else {
                let signature = Signature::parse(line).expect(line);
                functions.signatures.insert(signature.name, signature);
            }
        }
        functions
    }

    pub(crate) fn get(&self, name: &str) -> Option<&Signature> {
        self.signatures.get(name)
    }

    /// Checks whether a function exists, and has a property.
    pub(crate) fn is(&self, name: &str, property: Property) -> bool {
        self.get(name).is_some_and(|signature| signature.is(property))
    }

    /// Returns all signatures, in no particular order.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Signature> {
        self.signatures.values()
    }
}

impl Signature {
    /// Parses an entry such as `name(a: string, [b]: any) -> any = other`.
    fn parse(line: &'static str) -> Option<Self> {
        let (line, properties) = line.split_once(" | ").unwrap_or((line, ""));
        let (name, _) = line.split_once('(')?;
        let (label, rule) = line.split_once(" = ").unwrap_or((line, name));
        let (list, result) = label[name.len() + 1..].split_once(") -> ")?;

        let mut parameters = Vec::new();
        let mut required = 0;
        let mut is_variadic = false;
        for parameter in list.split_terminator(", ") {
            let (written, of) = parameter.split_once(": ")?;
            let name = written.trim_matches(['[', ']', '.']);
            // Only a name without `[…]` or `...` is required.
            required += usize::from(name == written);
            is_variadic = written.ends_with("...");
            let is_nullable = of.ends_with('?');
            let of = parse_type(of.trim_end_matches('?'))?;
            parameters.push(Parameter { name, label: parameter, of, is_nullable });
        }

        let result = parse_type(result)?;
        let properties = properties.split_ascii_whitespace().map(Property::named);
        let properties = properties.collect::<Option<_>>()?;
        Some(Self { name, label, parameters, result, rule, required, is_variadic, properties })
    }

    /// Checks whether the result of a call can be known.
    pub(crate) fn is_evaluated(&self) -> bool {
        self.is(Property::Evaluated)
    }

    pub(crate) fn is(&self, property: Property) -> bool {
        self.properties.contains(&property)
    }

    /// Returns the parameter that takes the argument with the index `at`.
    pub(crate) fn parameter(&self, at: usize) -> Option<&Parameter> {
        match self.parameters.get(at) {
            None if self.is_variadic => self.parameters.last(),
            parameter => parameter,
        }
    }
}

/// Parses the type of a parameter or a result.
fn parse_type(text: &str) -> Option<Type> {
    if let Some(of) = Type::named(text) {
        return Some(of);
    }

    let mut errors = Vec::new();
    let of = constraint(&expression(text)?, text, &|span| span, &mut errors);
    errors.is_empty().then_some(of)
}
