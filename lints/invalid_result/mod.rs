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

use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::model::Rule;
use crate::languages::rootform::passes::{RootContext, RootPass, Source, SourcePass};
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use crate::syntax::document::Item;

declare_lint! {
    name: "invalid-result",
    group: Suspicious,
    summary: "composition or external target that makes Rootform's result invalid",
    languages: [Rootform],
    passes: [SourcePass(check_compositions), RootPass(check_external_targets)],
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

/// Reports `external = "allow"` in the links to a rule without a concept.
fn check_external_targets(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for (file, index) in root.files.iter().enumerate() {
        for (to, external) in &index.external_links {
            if to.kind != SymbolKind::Rule {
                continue;
            }
            let [(target_file, target)] = root.rules_of(to)[..] else { continue };
            if target.has_concept {
                continue;
            }

            let other_file =
                if target_file == file { None } else { Some((context.texts)(target_file)) };
            let location = Location { file: other_file, span: target.header };

            let name = &to.name.name;
            let message = format!("an external target needs a concept, but rule `{name}` has none");
            let diagnostic = Diagnostic::new(NAME, *external, message)
                .related_at(location, "rule without `as`")
                .help("add `as` to that rule, or remove `external`");
            out.push(UnitDiagnostic::new(FileId::new(file), diagnostic));
        }
    }
}
