//! `unused-definition`: a definition that is not used in its source root or module.

mod terraform;

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::rootform::root::Root;
use crate::rootform::typing::SymbolKind;
use crate::suggest::similar_name;
use foldhash::HashSet;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: crate::messages::unused_definition::NAME,
    group: Group::Suspicious,
    codes: &[],
    scope: Scope::RootAndModule,
    summary: "definition that is never used",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Root(check), Check::Module(terraform::check)],
};

fn check(root: &Root, _context: &Context<'_>, out: &mut Vec<FileDiagnostic>) {
    // Source that could not be parsed may refer to the definition.
    if !root.names_are_known() {
        return;
    }
    let own = root.references().filter(|key| root.names.may_be_own(key.owner()));
    let used: HashSet<_> =
        own.map(|key| (key.kind, &*key.name.name)).chain(root.introduced()).collect();
    let unknown: Vec<_> =
        used.iter().copied().filter(|(kind, name)| !root.names.may_define(*kind, name)).collect();
    for definition in root.definitions() {
        let (kind, name) = (definition.kind, &*definition.name.name);
        // An unknown name that is similar to this one is probably a misspelling, which is reported
        // instead.
        let meant = |(other, unknown): &(SymbolKind, &str)| {
            *other == kind && similar_name(unknown, &[name]).is_some()
        };
        if used.contains(&(kind, name)) || unknown.iter().any(meant) {
            continue;
        }
        let word = kind.word();
        let message = format!("unused {word} `{name}`");
        let help = match kind {
            SymbolKind::Concept => {
                format!("assign it to a rule with `as = concept.{name}`, or remove it")
            }
            _ => format!("use it in a rule with `as = {word}.{name}`, or remove it"),
        };
        let diagnostic = Diagnostic::new(LINT.name, definition.header, message).help(help);
        out.push(FileDiagnostic { file: definition.file, diagnostic });
    }
}
