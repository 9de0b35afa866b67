//! `invalid-lock`: a `rootform.lock` that is broken, or that no longer fits its sources.
//!
//! ```json
//! { "owner": "cloud", "version": "0.9.0", "source": { "local": { "path": "cloud" } } }
//! ```
//!
//! This file compares such an entry with the manifest at its path, and `vendor` with its vendored copy. `structure` and
//! `replacements` check the lock by itself.

mod replacements;
mod structure;
mod vendor;

use crate::diagnostic::{Diagnostic, Location};
use crate::languages::rootform::analyzer::{LocalSource, LockContext, LockPass, Selection};
use crate::languages::rootform::root::RootKind;
use crate::languages::rootform::value::{identifier_fault, version_fault};
use crate::lint::declare_lint;
use crate::syntax::json;

declare_lint! {
    name: "invalid-lock",
    group: Correctness,
    summary: "broken or outdated `rootform.lock`",
    languages: [Rootform],
    passes: [LockPass(check)],
}

fn check(context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    match json::parse(context.text) {
        Ok(document) => {
            structure::check(&document.value, context.text, out);
            replacements::check(context, out);
            vendor::check(&document.value, context, out);
        }
        Err(errors) => out.extend(errors.into_iter().map(invalid_json)),
    }
    out.extend(context.lock.selections.iter().filter_map(|it| check_source(it, context)));
}

/// Reports a syntax error without its fix, since only Rootform writes the file.
fn invalid_json(error: Diagnostic) -> Diagnostic {
    Diagnostic::new(NAME, error.span, error.message)
        .label(error.label)
        .help("restore a valid version of the file, then repeat your changes with `rootform add`")
}

/// Reports a selection whose path has no such dialect or pack, or one with another version.
fn check_source(selection: &Selection, context: &LockContext<'_>) -> Option<Diagnostic> {
    let Selection { kind, name, path, .. } = selection;
    let (name, path) = (&name.text, path.as_ref()?);

    // `structure` reports an invalid name.
    if identifier_fault(name).is_some() {
        return None;
    }

    let (noun, family) = (kind.noun(), family(*kind));
    let update = format!("rootform update {family} {name}");

    let diagnostic = match context.local_source(selection)? {
        LocalSource::Found { version } => other_version(selection, "", version?)?
            .help(format!("run `{update}` in the directory of the lock")),
        LocalSource::Missing => {
            let message = format!("there is no {noun} `{name}` in `{}`", path.text);
            let remove = format!("rootform remove {family}s {name}");
            Diagnostic::new(NAME, path.span, message)
                .help(format!("if it was moved, run `{update} PATH`; otherwise, run `{remove}`"))
        }
    };
    Some(diagnostic.likely_mistake())
}

/// Reports a `selection` whose version isn't the one that a manifest has at `location`. `adjective` describes that copy.
fn other_version(
    selection: &Selection,
    adjective: &str,
    (found, location): (String, Location),
) -> Option<Diagnostic> {
    let locked = selection.version.as_ref()?;

    // An invalid version has its own diagnostic.
    if locked.text == found || version_fault(&locked.text).or(version_fault(&found)).is_some() {
        return None;
    }

    let (noun, name) = (selection.kind.noun(), &selection.name.text);
    let message = format!(
        "the {adjective}{noun} `{name}` has version {found}, but {} is locked",
        locked.text
    );
    Some(Diagnostic::new(NAME, locked.span, message).related_at(location, "its current version"))
}

/// Returns the word for a `kind` in Rootform's commands.
const fn family(kind: RootKind) -> &'static str {
    match kind {
        RootKind::Dialect => "dialect",
        RootKind::Pack => "policy-pack",
    }
}
