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
//! | `name => other` | `name` does not exist, and `other` is probably meant |
//! | `name::` | the functions are also in this namespace |
//!
//! By default, a function has the rule with its own name, if there is one. The rules describe the
//! standard library of HCL with the additions of Terraform, which most tools share.

mod call;
mod encodings;
mod files;
mod format;
mod maps;
mod network;
mod numbers;
mod patterns;
mod rule;
mod sequences;
mod strings;
mod try_can;
mod yaml;

pub(crate) use files::{TemplateSpans, check_template_file};
pub(crate) use yaml::decode as decode_yaml;

use super::constraint::constraint;
use super::value::Type;
use crate::syntax::parse::expression;
use foldhash::HashMap;
use std::sync::LazyLock;

/// The table of the functions of Terraform and OpenTofu, from which other languages take theirs.
pub(crate) const STANDARD_TABLE: &str = include_str!("standard.txt");

pub(crate) static STANDARD_FUNCTIONS: LazyLock<Functions> =
    LazyLock::new(|| Functions::new(&[STANDARD_TABLE]));

/// The rules that give a constant for constant arguments, in all but unusual cases.
#[rustfmt::skip]
const EVALUATED: [&str; 64] = [
    "abs", "alltrue", "anytrue", "can", "ceil", "chomp", "cidrcontains", "cidrhost", "cidrnetmask",
    "cidrsubnet", "coalesce", "coalescelist", "compact", "concat", "contains", "distinct", "element",
    "endswith", "flatten", "floor", "format", "index", "join", "jsondecode", "keys", "length", "lookup",
    "lower", "max", "merge", "min", "one", "parseint", "range", "regex", "regexall", "replace",
    "reverse", "setintersection", "setsubtract", "setunion", "signum", "slice", "sort", "split",
    "startswith", "strcontains", "substr", "sum", "tobool", "tolist", "tomap", "tonumber", "toset",
    "tostring", "trim", "trimprefix", "trimspace", "trimsuffix", "try", "upper", "values",
    "yamldecode", "zipmap",
];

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
}

/// Parameter of a function.
pub(crate) struct Parameter {
    pub(crate) name: &'static str,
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

    /// Returns all signatures, in no particular order.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Signature> {
        self.signatures.values()
    }
}

impl Signature {
    /// Parses an entry such as `name(a: string, [b]: any) -> any = other`.
    fn parse(line: &'static str) -> Option<Self> {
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
            parameters.push(Parameter {
                name,
                of: parse_type(of.trim_end_matches('?'))?,
                is_nullable,
            });
        }

        Some(Self {
            name,
            label,
            parameters,
            result: parse_type(result)?,
            rule,
            required,
            is_variadic,
        })
    }

    /// Checks whether the result of a call can be known.
    pub(crate) fn is_evaluated(&self) -> bool {
        EVALUATED.contains(&self.rule)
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
