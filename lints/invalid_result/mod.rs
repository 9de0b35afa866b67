//! `invalid-result`: a part of a rule that compiles, but that Rootform's results cannot represent.

use crate::diagnostic::{Diagnostic, FileDiagnostic, Location};
use crate::lint::declare_lint;
use crate::rootform::model::Rule;
use crate::rootform::passes::{RootContext, RootPass, Source, SourcePass};
use crate::rootform::root::Root;
use crate::rootform::typing::SymbolKind;
use crate::syntax::document::Item;

declare_lint! {
    name: "invalid-result",
    group: Suspicious,
    summary: "composition or external target that Rootform's results cannot contain",
    languages: [Rootform],
    passes: [SourcePass(check_compositions), RootPass(check_external_targets)],
}

fn check_compositions(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let rules: Vec<&Rule<'_>> =
        source.file.rules.iter().filter(|rule| composes_data_source(rule)).collect();
    if rules.is_empty() {
        return;
    }

    // The model does not have the span of the block.
    for item in source.bodies().iter().flat_map(|body| &body.items) {
        if let Item::Block(block) = item
            && block.block_type.text == "composition"
            && let Some(rule) =
                rules.get(rules.partition_point(|rule| rule.span.end <= block.span.start))
            && rule.span.covers(block.span)
        {
            let diagnostic =
                Diagnostic::new(NAME, block.header, "a data source cannot have a `composition`")
                    .help("remove the block, or move it to a rule for a resource");
            out.push(diagnostic);
        }
    }
}

fn composes_data_source(rule: &Rule<'_>) -> bool {
    let kind = rule.matching.as_ref().and_then(|matching| matching.kind.as_ref());
    rule.composition.is_some() && kind.is_some_and(|kind| kind.value.value == "data")
}

fn check_external_targets(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    for (file, index) in root.files.iter().enumerate() {
        for (to, external) in
            index.external_links.iter().filter(|(to, _)| to.kind == SymbolKind::Rule)
        {
            let [(target_file, target)] = root.rules_of(to)[..] else { continue };
            if target.has_concept {
                continue;
            }

            let name = &to.name.name;
            let other_file = (target_file != file).then(|| (context.texts)(target_file));
            let diagnostic = Diagnostic::new(
                NAME,
                *external,
                format!("an external target needs a concept, but rule `{name}` has none"),
            )
            .related_at(Location { file: other_file, span: target.header }, "rule without `as`")
            .help("add `as` to that rule, or remove `external`");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
