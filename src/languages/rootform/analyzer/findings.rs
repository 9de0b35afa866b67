//! Makes the diagnostic for each [`Finding`] of a file, with what its source root knows.
//!
//! ```hcl
//! type  = aws_subnet    # the quotes are a safe fix if the dialect has the provider `aws`
//! to    = aws_subnet    # the fix names the rule that matches this type
//! by    = "arn"         # the fix writes `target.arn`, unless the target's identity lacks it
//! rules = [rule.subnet] # the fix adds the dialect, if only one defines the rule
//! ```

use super::dialects::DialectSet;
use super::roots::{EnclosingRoot, SourceRoot, file_index};
use super::scope::DialectScope;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::RootQuestion;
use crate::languages::rootform::built_in_dialects::{BUILT_IN_DIALECTS, BuiltInDialect};
use crate::languages::rootform::builtins;
use crate::languages::rootform::evidence::{DialectProviders, advise_on_path};
use crate::languages::rootform::root::{Finding, Key, QualifiedName, Root, RootKind};
use crate::languages::rootform::typing::{SymbolKind, as_json};
use crate::messages::unqualified_reference::{help, unqualified};
use crate::text::listed;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

/// Returns the diagnostics for the `findings` of the file at `path`.
pub(super) fn diagnose_all(findings: &[Finding], path: &Path, files: Files<'_>) -> Vec<Diagnostic> {
    if findings.is_empty() {
        return Vec::new();
    }

    let context = FindingContext::of(path, files);
    findings.iter().map(|finding| diagnose(finding, context.as_ref())).collect()
}

/// The source root around a file.
struct FindingContext<'a> {
    root: Arc<Root>,
    providers: DialectProviders,
    path: &'a Path,
    files: Files<'a>,
}

impl<'a> FindingContext<'a> {
    /// Returns `None` if there is no manifest, or if Rootform doesn't read the file.
    fn of(path: &'a Path, files: Files<'a>) -> Option<Self> {
        let source = files.get::<SourceRoot>(&EnclosingRoot::of_file(path, files)?);
        source.paths.iter().any(|member| member == path).then(|| Self {
            root: Arc::clone(&source.root),
            providers: DialectProviders::new(source.providers(files)),
            path,
            files,
        })
    }
}

fn diagnose(finding: &Finding, context: Option<&FindingContext<'_>>) -> Diagnostic {
    let mut diagnostic = finding.draft.clone();
    let Some(FindingContext { root, providers, path, files }) = context else { return diagnostic };

    match (&*finding.question, root.kind) {
        (RootQuestion::Path(question), RootKind::Dialect) => {
            if let Some((kind, name)) = &finding.source_type
                && let [definition] = &providers.definitions(*kind, name)[..]
            {
                advise_on_path(&mut diagnostic, question, definition);
            }
        }
        (RootQuestion::BareType(word), RootKind::Dialect) => {
            if root.bindings().iter().any(|binding| binding.owns(word)) {
                diagnostic.mark_fix_safe();
            }
        }
        (RootQuestion::ComparedAttribute(name), RootKind::Dialect) => {
            if finding.target.as_ref().is_some_and(|to| identity_lacks(to, name, root)) {
                diagnostic.replace_fix_with_help();
            }
        }
        (RootQuestion::MissingOwner { kind, name }, RootKind::Pack) => {
            advise_on_owner(&mut diagnostic, kind, name, path, *files);
        }
        (RootQuestion::TypeAsRule(type_name), RootKind::Pack) => {
            diagnostic = diagnostic.help_if_any(help_for_type(type_name, path, *files));
        }
        (RootQuestion::TypeAsTarget { type_name, value, is_json }, RootKind::Dialect) => {
            let rules = root.rules().filter(|rule| *rule.matching.of_type == **type_name);
            let names: Vec<_> = rules.map(|rule| format!("rule.{}", rule.name.name)).collect();
            match &names[..] {
                [] => {}
                [name] if *is_json => diagnostic = diagnostic.write(*value, &as_json(name)),
                [name] => diagnostic = diagnostic.write(*value, name),
                _ => {
                    diagnostic.fix = None;
                    diagnostic.set_help(help_for_rules(&names));
                }
            }
        }
        // The block isn't allowed in this kind of root, which refutes an assumption of the diagnostic.
        _ => {}
    }
    diagnostic
}

/// Checks whether the target `to` is known not to have an `attribute` in its identity.
fn identity_lacks(to: &Key, attribute: &str, dialect: &Root) -> bool {
    let Some(declared) = dialect.identity_attributes(to) else { return false };

    // Other dialects may have the rules for a shared concept.
    let is_unknown = declared.is_empty() && to.owner() == Some(builtins::OWNER);
    !is_unknown && !declared.contains(&attribute)
}

/// Adds the fix for a reference without its owner, if only one dialect defines the symbol. Otherwise, the help names
/// the dialects that do.
fn advise_on_owner(
    diagnostic: &mut Diagnostic,
    kind_word: &str,
    name: &str,
    path: &Path,
    files: Files<'_>,
) {
    let Some(kind) = SymbolKind::from_word(kind_word) else { return };
    let owners = Vec::from_iter(defining_dialects(kind, name, path, files).unwrap_or_default());

    let (span, reference) = (diagnostic.span, format!("{kind_word}.{name}"));
    let index = file_index(path, files);
    let is_in_rf = kind.built_in().contains(&name);

    match &owners[..] {
        // The draft has the fix that adds `rf`.
        [] if is_in_rf => return,
        // If the policy excludes it, the author may mean a dialect that is not in the repository.
        [owner] if !is_in_rf && !index.excludes(owner, span) => {
            *diagnostic = unqualified(span, &reference, Some(owner));
            return;
        }
        _ => {}
    }

    let mut examples = Vec::from_iter(is_in_rf.then_some(builtins::OWNER));
    examples.extend(owners.iter().map(String::as_str));
    let built_in = selected_built_in_dialects(path, files).into_iter();
    examples.extend(built_in.filter(|it| it.root().names.defines(kind, name)).map(|it| it.name));

    let is_allowed = |owner: &&str| *owner == builtins::OWNER || !index.excludes(owner, span);
    if examples.iter().any(is_allowed) {
        examples.retain(is_allowed);
    }
    *diagnostic = unqualified(span, &reference, None).help(help(&reference, &examples));
}

/// Returns the built-in dialects that a policy in the file at `path` can refer to.
fn selected_built_in_dialects(path: &Path, files: Files<'_>) -> Vec<&'static BuiltInDialect> {
    let available = DialectSet::available(path, files);
    let lock = DialectScope::first_of(path, files).lock();
    let is_selected = |name| !lock.deselects(name) && !available.contains(name);
    BUILT_IN_DIALECTS.iter().filter(|dialect| is_selected(dialect.name)).collect()
}

/// Returns the help that names the rules for a resource type, if any dialect has one.
fn help_for_type(type_name: &str, path: &Path, files: Files<'_>) -> Option<String> {
    let mut names = BTreeSet::new();
    let mut add_rules = |owner: &str, dialect: &Root| {
        let rules = dialect.rules().filter(|rule| *rule.matching.of_type == *type_name);
        names.extend(rules.map(|rule| QualifiedName::of_rule(owner, &rule.name.name).to_string()));
    };

    for (owner, directory) in DialectSet::available(path, files).named_roots() {
        add_rules(owner, &files.get::<SourceRoot>(directory).root);
    }
    for dialect in selected_built_in_dialects(path, files) {
        add_rules(dialect.name, dialect.root());
    }

    let names = Vec::from_iter(names);
    (!names.is_empty()).then(|| help_for_rules(&names))
}

fn help_for_rules(names: &[String]) -> String {
    format!("refer to the rule that matches this type: {}", listed(names, "or"))
}

/// Returns the names of the dialects that define a symbol, or `None` if errors in a dialect leave that open.
fn defining_dialects(
    kind: SymbolKind,
    name: &str,
    path: &Path,
    files: Files<'_>,
) -> Option<BTreeSet<String>> {
    let mut owners = BTreeSet::new();
    for directory in DialectSet::available(path, files).roots.keys() {
        let dialect = &files.get::<SourceRoot>(directory).root;
        if dialect.names.defines(kind, name) {
            owners.insert(dialect.names.owner.as_deref()?.to_owned());
        } else if dialect.incomplete || dialect.names.may_define(kind, name) {
            return None;
        }
    }
    Some(owners)
}
