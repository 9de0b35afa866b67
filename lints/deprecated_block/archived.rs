//! The types of archived providers. Their last schemas don't mark them as deprecated.

use super::messages::{archived_provider, archived_type};
use crate::diagnostic::edit::Fix;
use crate::languages::terraform::model::{
    Module, ModuleFile, SymbolKind, child_directories, reachable_directories,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::source::file_types::Role;
use crate::syntax::document::Node;
use crate::syntax::edit::Comments;

const PROVIDER: &str = "hashicorp/template";

/// Each type of the provider, with the help.
const ARCHIVED_TYPES: [(&str, &str); 3] = [
    (
        "template_file",
        "use `templatefile(PATH, VARS)` instead, or a string with `${…}` for an inline template",
    ),
    ("template_cloudinit_config", "use `cloudinit_config` from hashicorp/cloudinit instead"),
    ("template_dir", "use `templatefile` with `fileset`, or the module `hashicorp/dir/template`"),
];

pub(super) fn check(context: &ModuleContext<'_>) {
    check_types(context);
    check_requirements(context);
}

fn check_types(context: &ModuleContext<'_>) {
    let module = context.module;
    for (kind, noun) in [(SymbolKind::Data, "data source"), (SymbolKind::Resource, "resource type")]
    {
        for declaration in module.symbols(kind) {
            let type_name = declaration.symbol.type_name();
            let row = ARCHIVED_TYPES.iter().find(|(name, _)| Some(*name) == type_name);
            let Some(&(name, help)) = row else { continue };

            // A fork has the same types, but may be maintained.
            let address = declaration
                .provider_name()
                .and_then(|local| module.requirements.known_address(local));
            if address.as_deref() == Some(PROVIDER)
                && let Some(block) = context.sources().nodes(declaration).next()
                && let Some(label) = block.label()
            {
                let span = block.document().without_quotes(label.span);
                let mut diagnostic = archived_type(span, noun, name, PROVIDER).help(help);
                if name != "template_dir" {
                    diagnostic = diagnostic.about_part((block.file, declaration.header), &[""; 0]);
                }
                context.report(block.file, diagnostic);
            }
        }
    }
}

/// Reports the entries in `required_providers` and the `provider` blocks of the provider, once nothing uses it. They only
/// make `terraform init` download it, which fails on newer platforms.
fn check_requirements(context: &ModuleContext<'_>) {
    let requirements = &context.module.requirements;
    let is_archived = |name: &str| {
        (name == "template" || requirements.provider_addresses.contains_key(name))
            && requirements.known_address(name).as_deref() == Some(PROVIDER)
    };

    let mut providers =
        context.module.symbols(SymbolKind::Provider).filter_map(|block| block.provider_name());
    let is_required = requirements.provider_addresses.keys().any(|name| is_archived(name))
        || providers.any(is_archived);
    if !is_required || may_be_used(context) {
        return;
    }

    let names_provider = |block: &Node<'_>| block.label().is_some_and(|it| is_archived(&it.text));
    let is_in_test = |block_type| {
        let blocks = context.sources().blocks(block_type, |file| file.role == Role::Test);
        blocks.iter().any(names_provider)
    };
    if is_in_test("provider") || is_in_test("mock_provider") {
        return;
    }

    for block in context.sources().blocks("provider", ModuleFile::is_primary) {
        if names_provider(&block) {
            report_requirement(block, &[], context);
        }
    }
    for settings in context.sources().blocks("terraform", ModuleFile::is_primary) {
        for list in settings.items().blocks("required_providers", 0) {
            for entry in list.items().iter().filter(|entry| is_archived(&entry.name())) {
                report_requirement(entry, &[list, settings], context);
            }
        }
    }
}

/// Checks whether the module or one that it calls may use the provider.
fn may_be_used(context: &ModuleContext<'_>) -> bool {
    let files = context.files();
    let is_user = |module: &Module| {
        let mut resources = module.declarations.iter().filter(|it| it.resource().is_some());
        let mut calls = module.symbols(SymbolKind::Module);

        // A `check` block or a call's `providers` can name it as well.
        let mentions = |file: &ModuleFile| {
            !file.check_block_labels.is_empty()
                && ARCHIVED_TYPES.iter().any(|(name, _)| file.text(files).contains(name))
        };
        let passes = |call| {
            context.argument(call, "providers").is_some_and(|it| it.has_name_in_code("template"))
        };

        !module.is_complete
            || resources.any(|it| {
                it.provider_name().is_some_and(|name| module.requirements.address(name) == PROVIDER)
            })
            || module.files.iter().any(mentions)
            || calls.any(|call| {
                module.child_module_of(call, files).is_none()
                    || (module.directory == context.module.directory && passes(call))
            })
    };

    reachable_directories(&context.module.directory, |module| child_directories(module, files))
        .any(|directory| is_user(&files.get::<Module>(&directory)))
}

/// Reports an `item` that requires the provider. The fix also removes those `parents`, from the inside out, that have
/// nothing else.
fn report_requirement(item: Node<'_>, parents: &[Node<'_>], context: &ModuleContext<'_>) {
    let emptied = parents.iter().take_while(|block| block.items().iter().count() == 1);
    let removals = [&item].into_iter().chain(emptied).map(|it| it.edit().remove(Comments::Keep));

    let span = if item.is_block() { item.header() } else { item.name_span() };
    let mut diagnostic = archived_provider(span, PROVIDER);

    if let Some(refusal) = context.why_not_rewritable(item.file) {
        diagnostic.refuse_fix(refusal);
    } else if let Some(edit) = removals.flatten().last() {
        diagnostic.set_fix(Fix::unsafe_edits("remove it", [edit]));
    }
    context.report(item.file, diagnostic);
}
