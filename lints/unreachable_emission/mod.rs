//! `unreachable-emission`: a link that never finds its target.
//!
//! A link finds its target by its own `match` block, or by the `endpoint` block of the target. This link has neither:
//!
//! ```hcl
//! rule "queue" {
//!   as = concept.queue
//! }
//!
//! rule "worker" {
//!   relation "reads" {
//!     to  = concept.queue
//!     via = source.queue_url
//!   }
//! }
//! ```

mod missing_match;

use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::languages::rootform::evidence::DialectProviders;
use crate::languages::rootform::passes::{ProviderPass, RootContext, RootPass, locate};
use crate::languages::rootform::root::{Emitted, Link, LinkTarget, Root, RuleIndex};
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;

declare_lint! {
    name: "unreachable-emission",
    group: Suspicious,
    summary: "link that can never find its target",
    languages: [Rootform],
    fix: Unsafe,
    passes: [RootPass(check), ProviderPass(check_read_only_paths)],
}

/// Maximum number of rules that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // A rule that could not be parsed may have an `endpoint`.
    if !root.names_are_known() {
        return;
    }

    // Fast path: the links only need to be resolved if one of them lacks a `match`.
    let needs_endpoint =
        |Emitted { link, to, .. }| link.by.is_none() && root.names.is_own(to.owner());
    if !root.emitted().any(needs_endpoint) {
        return;
    }

    for target in root.link_targets().into_iter().filter(|target| target.is_own) {
        out.extend(missing_match::check(&target, context));

        for emitted in &target.links {
            if target.is_unreachable(emitted.link) {
                let diagnostic = unreachable_target(emitted, &target, context.texts);
                out.push(UnitDiagnostic::new(emitted.file, diagnostic));
            }
        }
    }
}

/// Creates the diagnostic for a link, which points to the first few rules for its `target`.
fn unreachable_target(
    emitted: &Emitted<'_>,
    target: &LinkTarget<'_>,
    texts: Texts<'_>,
) -> Diagnostic {
    let name = &emitted.to.name.name;
    let message = match emitted.to.kind {
        SymbolKind::Rule => format!("unreachable target: rule `{name}` has no `endpoint`"),
        _ => format!("unreachable target: no rule for concept `{name}` has an `endpoint`"),
    };
    let mut diagnostic = Diagnostic::new(NAME, emitted.link.header, message)
        .with_subjects([format!("{}.{name}", emitted.to.kind.word())])
        .help("add an `endpoint` block to the rule, or a `match` block here");

    for &(rule_file, rule) in target.rules.iter().take(MAX_SHOWN) {
        let location = locate(rule_file, rule.header, emitted.file, texts);
        diagnostic = diagnostic.related_at(location, "rule without `endpoint`");
    }
    diagnostic
}

/// Reports links without `match` whose `via` is read-only, so that no configuration has a reference there.
fn check_read_only_paths(
    root: &Root,
    providers: &DialectProviders,
    _: Texts<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    for Emitted { file, rule, link, .. } in root.emitted() {
        if link.by.is_none()
            && let Some(via) = &link.via
            && is_via_read_only(rule, link, providers)
        {
            let message = format!(
                "unreachable target: the provider computes `{}`, so it never refers to another resource",
                via.name
            );
            let diagnostic = Diagnostic::new(NAME, via.span, message)
                .label("without `match`, a link only follows references that users write")
                .help("add a `match` block to find the target by this value, or set `via` to an argument that users write");
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

fn is_via_read_only(rule: &RuleIndex, link: &Link, providers: &DialectProviders) -> bool {
    let facts = link.via.as_ref().and_then(|via| providers.describe(rule, &via.name));
    facts.is_some_and(|path| path.is_read_only)
}
