//! `redundant-ignore-changes`: a read-only attribute in `ignore_changes`.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::providers::flag;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "redundant-ignore-changes",
    group: Suspicious,
    summary: "read-only attribute in `ignore_changes`",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for resource in context.module.symbols(SymbolKind::Resource) {
        let blocks = context.sources().nodes(resource);
        let lifecycles = blocks.flat_map(|block| block.items().blocks("lifecycle", 0));
        for list in lifecycles.filter_map(|lifecycle| lifecycle.attribute("ignore_changes")) {
            let Some(schema) = context.schema(resource) else { continue };
            for path in list.elements().unwrap_or_default() {
                let name = list.text(path.span()).trim_matches('"');
                if schema.get(name).is_some_and(|member| member.is(flag::READ_ONLY)) {
                    let message = format!("ignoring changes of `{name}` has no effect");
                    let diagnostic = Diagnostic::new(NAME, path.span(), message)
                        .label("only the provider sets this attribute")
                        .help("remove it from the list");
                    context.report(list.file, diagnostic);
                }
            }
        }
    }
}
