//! Functions: tables of their signatures, and rules for what a signature cannot express.
//!
//! A table has one entry per line:
//!
//! | Entry | Meaning |
//! | --- | --- |
//! | `name(a: string, b: any?) -> number` | a signature; `?` allows `null` |
//! | `name(a: string, [b]: any) -> any` | `b` is optional |
//! | `name(a: string, b...: any) -> any` | `b` can be repeated or left out |
//! | `name(a: any) -> any = other` | the rule named `other` applies; `= none` for no rule |
//! | `name(a: any) -> any \| total not-null` | it has each [`FunctionProperty`] after the bar |
//! | an indented line | the description of the function above it, for editors |
//! | `name => other` | `name` does not exist, and `other` is probably meant |
//! | `removed name: other(a)` | Terraform 0.15 removed `name`, and this call replaces it |
//! | `name::` | the functions are also in this namespace |
//!
//! By default, a function has the rule with its own name, if such a rule exists. The rules describe the
//! standard library of HCL with the additions of Terraform, which most tools share.

mod call;
mod call_result;
mod csv;
mod dates;
mod encodings;
mod files;
mod format;
mod hashes;
mod json_writer;
mod maps;
mod network;
mod numbers;
mod patterns;
mod property;
mod regexes;
mod rule;
mod search;
mod sequences;
mod sets;
mod signature;
mod strings;
mod templates;
mod try_can;
mod yaml;
mod yaml_mistakes;
mod yaml_writer;

pub(crate) use files::{is_data_file, may_be_key_file, unchecked_file};
pub(crate) use json_writer::encode_json;
pub(crate) use network::IpNetwork;
pub(crate) use property::FunctionProperty;
pub(crate) use signature::FunctionSignature;
pub(crate) use templates::{TemplateSpans, check_template_file};
pub(crate) use yaml::{decode as decode_yaml, lines_of_plain_scalars};

use crate::syntax::parse::builtin_name;
use crate::text::table_rows;
use foldhash::HashMap;
use hcl_edit::expr::FuncCall;
use std::sync::LazyLock;

/// The table of the functions of Terraform and OpenTofu, from which other languages take theirs.
pub(crate) const STANDARD_TABLE: &str = include_str!("standard.txt");

/// The parsed [`STANDARD_TABLE`].
pub(crate) static STANDARD_FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| FunctionTable::new(&[STANDARD_TABLE]));

/// The names of the standard functions that are [`FunctionProperty::Reading`], for a search of the tokens.
pub(crate) static READING_FUNCTIONS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let signatures = STANDARD_FUNCTIONS.signatures();
    signatures
        .filter(|function| function.is(FunctionProperty::Reading))
        .map(|function| function.name)
        .collect()
});

/// Functions of a language.
#[derive(Default)]
pub(crate) struct FunctionTable {
    signatures: HashMap<&'static str, FunctionSignature>,
    /// For a name that does not exist, the function that is probably meant.
    replacements: HashMap<&'static str, &'static str>,
    /// For a function that was removed, an example of the call that replaces it.
    removed: HashMap<&'static str, &'static str>,
    /// A namespace in which all functions can be called too.
    namespace: Option<&'static str>,
}

impl FunctionTable {
    /// Reads tables that are part of the program. A later entry replaces an earlier entry with the same name.
    ///
    /// # Panics
    ///
    /// Panics if an entry is invalid.
    pub(crate) fn new(tables: &[&'static str]) -> Self {
        let mut functions = Self::default();
        let mut lines = tables.iter().copied().flat_map(table_rows).peekable();
        while let Some(line) = lines.next() {
            if let Some((name, replacement)) = line.split_once(" => ") {
                functions.signatures.remove(name);
                functions.replacements.insert(name, replacement);
            } else if let Some(entry) = line.strip_prefix("removed ") {
                functions.removed.extend([entry.split_once(": ").expect(line)]);
            } else if let Some(namespace) = line.strip_suffix("::") {
                functions.namespace = Some(namespace);
            } else {
                let description = lines.next_if(|next| next.starts_with(' ')).map(str::trim_start);
                let signature = FunctionSignature::parse(line, description).expect(line);
                functions.signatures.insert(signature.name, signature);
            }
        }
        functions
    }

    pub(crate) fn get(&self, name: &str) -> Option<&FunctionSignature> {
        self.signatures.get(name)
    }

    /// Returns the signature of the function that a call runs.
    pub(crate) fn called_by(&self, call: &FuncCall) -> Option<&FunctionSignature> {
        self.get(builtin_name(call)?)
    }

    /// Checks whether a function exists, and has a property.
    pub(crate) fn is(&self, name: &str, property: FunctionProperty) -> bool {
        self.get(name).is_some_and(|signature| signature.is(property))
    }

    /// Returns all signatures, in no particular order.
    pub(crate) fn signatures(&self) -> impl Iterator<Item = &FunctionSignature> {
        self.signatures.values()
    }
}
