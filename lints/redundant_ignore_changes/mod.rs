//! `redundant-ignore-changes`: a read-only attribute in `ignore_changes`.
//!
//! ```hcl
//! resource "terraform_data" "release" {
//!   lifecycle {
//!     ignore_changes = [output] # only the provider sets `output`
//!   }
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::ignore_changes::whole_item_name;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::providers::{Flags, SchemaMember};
use crate::syntax::document::Node;

declare_lint! {
    name: "redundant-ignore-changes",
    group: Suspicious,
    severity: Advice,
    summary: "read-only attribute in `ignore_changes`",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for resource in context.module.symbols(SymbolKind::Resource) {
        let blocks = context.sources().nodes(resource);
        let lifecycles = blocks.flat_map(|block| block.items().blocks("lifecycle", 0));

        // An override file merges `lifecycle` argument by argument, so the last list applies.
        if let Some(list) = lifecycles.filter_map(|it| it.attribute("ignore_changes")).last()
            && let Some(schema) = context.schema(resource)
        {
            check_list(context, list, schema);
        }
    }
}

/// Reports the entries of an `ignore_changes` list that are read-only in the `schema` of the resource.
fn check_list(context: &ModuleContext<'_>, list: Node<'_>, schema: &SchemaMember) {
    for entry in list.elements().unwrap_or_default() {
        let Some(name) = whole_item_name(list, entry) else { continue };
        if !schema.get(&name).is_some_and(|member| member.is(Flags::READ_ONLY)) {
            continue;
        }

        let message = format!("ignoring changes of `{name}` has no effect");
        let diagnostic = Diagnostic::new(NAME, entry.span(), message)
            .label("only the provider sets this attribute")
            .help("remove it from the list");
        context.report(list.file, diagnostic);
    }
}
