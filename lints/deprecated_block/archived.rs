//! The types of archived providers. Their last schemas don't mark them as deprecated.

use super::messages::archived_type;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::ModuleContext;

/// The address of the provider, the type, and the help.
const ARCHIVED_TYPES: [(&str, &str, &str); 3] = [
    (
        "hashicorp/template",
        "template_file",
        "use `templatefile(PATH, VARS)` instead, or a string with `${…}` for an inline template",
    ),
    (
        "hashicorp/template",
        "template_cloudinit_config",
        "use `cloudinit_config` from hashicorp/cloudinit instead",
    ),
    (
        "hashicorp/template",
        "template_dir",
        "use `templatefile` with `fileset`, or the module `hashicorp/dir/template`",
    ),
];

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    for (kind, noun) in [(SymbolKind::Data, "data source"), (SymbolKind::Resource, "resource type")]
    {
        for declaration in module.symbols(kind) {
            let type_name = declaration.symbol.type_name();
            let row = ARCHIVED_TYPES.iter().find(|(_, name, _)| Some(*name) == type_name);
            let Some(&(provider, name, help)) = row else { continue };

            // A fork has the same types, but may be maintained.
            let address = declaration
                .provider_name()
                .and_then(|local| module.requirements.known_address(local));
            if address.as_deref() == Some(provider)
                && let Some(block) = context.sources().nodes(declaration).next()
                && let Some(label) = block.label()
            {
                let span = block.document().without_quotes(label.span);
                context.report(block.file, archived_type(span, noun, name, provider).help(help));
            }
        }
    }
}
