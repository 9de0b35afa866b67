//! `invalid-result`: a part of a rule that compiles, but that Rootform's results cannot represent.
//!
//! ```hcl
//! rule "balancer" {
//!   match { kind = "data" … }
//!   composition { … } # a data source cannot have one
//! }
//!
//! rule "store" {
//!   relation "served-by" {
//!     to       = rule.balancer # has no `as`, and thus no concept
//!     external = "allow"
//!   }
//! }
//! ```

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::model::Rule;
use crate::languages::rootform::passes::{RootContext, RootPass, Source, SourcePass, locate};
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use crate::syntax::document::Item;

declare_lint! {
    name: "invalid-result",
    group: Suspicious,
    summary: "composition or external target that makes Rootform's result invalid",
    languages: [Rootform],
    passes: [SourcePass(check_compositions), SourcePass(check_provider_links), RootPass(check_external_targets)],
}

/// Reports the `composition` blocks in rules for data sources.
fn check_compositions(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let rules: Vec<&Rule<'_>> =
        source.file.rules.iter().filter(|rule| composes_data_source(rule)).collect();
    if rules.is_empty() {
        return;
    }

    // The model does not have the span of a `composition` block, so the block is searched for in the document.
    for item in source.bodies().iter().flat_map(|body| &body.items) {
        let Item::Block(block) = item else { continue };
        if block.block_type.text != "composition" {
            continue;
        }

        let earlier_rules = rules.partition_point(|rule| rule.span.end <= block.span.start);
        if rules.get(earlier_rules).is_some_and(|rule| rule.span.covers(block.span)) {
            let message = "a data source cannot have a `composition`";
            let diagnostic = Diagnostic::new(NAME, block.header, message)
                .help("remove the block, or move it to a rule for a resource");
            out.push(diagnostic);
        }
    }
}

fn composes_data_source(rule: &Rule<'_>) -> bool {
    let kind = rule.matching.as_ref().and_then(|matching| matching.kind.as_ref());
    rule.composition.is_some() && kind.is_some_and(|kind| kind.value.value == "data")
}

/// Reports `external = "allow"` in links with `via = provider.…`. Only a known value can name an external target.
fn check_provider_links(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for link in source.file.rules.iter().flat_map(|rule| &rule.emissions) {
        let (Some(external), Some(via)) = (&link.external, &link.via) else { continue };
        let Some(path) = &via.value.path else { continue };
        if external.value.value != "allow" || path.root.text != "provider" {
            continue;
        }

        let settings =
            if link.disclose.is_some() { "`external` and `disclose`" } else { "`external`" };
        let diagnostic = Diagnostic::new(
            NAME,
            external.span,
            "`external` has no effect on a link through `provider`",
        )
        .related(path.span, "Rootform follows a reference here, but never reads a value")
        .help(format!("remove {settings}"));
        out.push(diagnostic.advice());
    }
}

/// Reports `external = "allow"` in the links to a rule without a concept.
fn check_external_targets(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for (file, index) in FileId::enumerate(&root.files) {
        for (to, external) in &index.external_links {
            if to.kind != SymbolKind::Rule {
                continue;
            }
            let [(target_file, target)] = root.rules_of(to)[..] else { continue };
            if target.has_concept {
                continue;
            }

            let location = locate(target_file, target.header, file, context.texts);

            let name = &to.name.name;
            let message = format!("an external target needs a concept, but rule `{name}` has none");
            let diagnostic = Diagnostic::new(NAME, *external, message)
                .related_at(location, "rule without `as`")
                .help("add `as` to that rule, or remove `external`");
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}
