//! References to symbols of the former built-in dialect that `rf` doesn't have. The fix lets the dialect *adopt* them:
//!
//! ```hcl
//! as = core.concept.gateway # becomes `concept.gateway`, with a new `concept "gateway" { … }`
//! ```
//!
//! Only the engine knows which files it writes. That's why every fix adds the definition that it needs, and the engine
//! applies one of them at a time.

use super::messages::{FORMER_OWNER, not_built_in};
use crate::diagnostic::edit::{Edit, Fix, FixPurpose};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::passes::RootContext;
use crate::languages::rootform::root::{Key, Root, RootKind};
use crate::languages::rootform::typing::SymbolKind;
use crate::syntax::document::Document;
use crate::syntax::edit::{NewItems, Spacing, block_around};
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::slice;

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // Fast path: finding the former dialect searches the repository.
    let is_adopting = |file: &FileId| root.adoptable_references(*file).next().is_some();
    let mut adopting = FileId::all(root.files.len()).filter(is_adopting).peekable();
    if root.kind != RootKind::Dialect || adopting.peek().is_none() {
        return;
    }

    let dialects = (context.available_dialects)();
    let former =
        dialects.iter().find(|dialect| dialect.names.owner.as_deref() == Some(FORMER_OWNER));
    let adopter = SymbolAdopter {
        root,
        own_descriptions: root.descriptions(),
        shared_descriptions: former.map_or_default(|dialect| dialect.descriptions()),
    };

    for file in adopting {
        let diagnostics = adopter.check_file(file, (context.parsed)(file).document()).into_iter();
        out.extend(diagnostics.map(|diagnostic| UnitDiagnostic { file, diagnostic }));
    }
}

struct SymbolAdopter<'a> {
    root: &'a Root,
    own_descriptions: HashMap<(SymbolKind, &'a str), &'a str>,
    /// The descriptions in the former built-in dialect, if its sources are available.
    shared_descriptions: HashMap<(SymbolKind, &'a str), &'a str>,
}

impl<'a> SymbolAdopter<'a> {
    fn check_file(&self, file: FileId, document: Option<Document<'_>>) -> Vec<Diagnostic> {
        let mut seen = HashSet::default();
        let mut undefined: Vec<&Key> = self.root.adoptable_references(file).collect();
        undefined.retain(|key| !self.is_defined(key) && seen.insert(symbol_of(key)));

        let mut diagnostics = Vec::new();
        for key in self.root.adoptable_references(file) {
            let (kind, name) = (key.kind.word(), &key.name.name);
            let mut diagnostic = not_built_in(key.span, kind, name);
            let title = format!("make it a {kind} of this dialect");
            let rename = Edit::replace(key.span, format!("{kind}.{name}"));

            if self.is_taken(key) {
                diagnostic = diagnostic.help(format!(
                    "this dialect has its own `{name}`; write `{kind}.{name}` if that is the same {kind}, or define another one"
                ));
            } else if self.is_defined(key) {
                diagnostic.set_fix(Fix::unsafe_edits(title, [rename]));
            } else {
                // The first fix defines all symbols of the file, which saves a round for each.
                let is_first = undefined[0].span == key.span;
                let symbols = if is_first { &undefined[..] } else { slice::from_ref(&key) };

                if let Some(mut edits) =
                    document.and_then(|it| self.insert_definitions(symbols, it))
                {
                    edits.push(rename);
                    edits.sort_by_key(|edit| edit.span);
                    diagnostic.set_fix(
                        Fix::unsafe_edits(title, edits).with_purpose(FixPurpose::Definition),
                    );
                }
            }
            diagnostics.push(diagnostic);
        }
        diagnostics
    }

    fn is_defined(&self, key: &Key) -> bool {
        self.root.names.may_define(key.kind, &key.name.name)
    }

    /// Checks whether the dialect has another concept with this name. One that it has adopted has the same description.
    fn is_taken(&self, key: &'a Key) -> bool {
        let symbol = symbol_of(key);
        key.kind == SymbolKind::Concept
            && self.is_defined(key)
            && self.own_descriptions.get(&symbol) != self.shared_descriptions.get(&symbol)
    }

    /// Returns the edits that add a definition for each of the `keys` to a `document`.
    fn insert_definitions(&self, keys: &[&'a Key], document: Document<'_>) -> Option<Vec<Edit>> {
        let code = if document.is_json() { json_definition } else { native_definition };
        let definitions = keys
            .iter()
            .map(|key| code(key, self.shared_descriptions.get(&symbol_of(key)).copied()));
        let definitions = NewItems::new(definitions, Spacing::BlankLine);

        // The top level of JSON can also be a list of objects.
        if document.is_json() {
            document.top_level().iter().next()?.edit().insert_before(definitions)
        } else {
            document.append(definitions)
        }
    }
}

fn symbol_of(key: &Key) -> (SymbolKind, &str) {
    (key.kind, &key.name.name)
}

/// Returns a block like `context "network" {}`.
fn native_definition(key: &Key, description: Option<&str>) -> String {
    let header = format!("{} \"{}\"", key.kind.word(), key.name.name);
    match description {
        Some(text) => block_around(&header, &format!("description = {}", Expression::from(text))),
        None => format!("{header} {{}}"),
    }
}

fn json_definition(key: &Key, description: Option<&str>) -> String {
    let body = match description {
        Some(text) => format!("{{ \"description\": {} }}", serde_json::Value::from(text)),
        None => "{}".to_owned(),
    };
    format!("\"{}\": {{ \"{}\": {body} }}", key.kind.word(), key.name.name)
}
