//! `legacy-provider-requirement`: a provider requirement in the style from before Terraform 0.13.

use super::unpinned_provider::other_source_in_caller;
use super::unpinned_provider::uses::used_providers;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::{VersionRefusal, refuse_if};
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::providers::{address, is_built_in, main_address};
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::literal::trimmed;
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{ModuleFile, Role};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::providers::Locks;
use crate::version::Release;
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-provider-requirement",
    group: Style,
    summary: "required provider without `source`, or `version` in a `provider` block",
    languages: [Terraform],
    fix: Either,
    reads_only_names: true,
    passes: [ModulePass(check)],
}

/// The first release with sources of providers.
const SOURCES: Release = Release::new(0, 13);

fn check(context: &ModuleContext<'_>) {
    context.fix_with(add_sources);

    let module = context.module;
    let used = LazyCell::new(|| used_providers(context));

    // An entry in an override file replaces the entry with the same name, so only the override is checked.
    let overridden: HashSet<_> = module
        .files
        .iter()
        .filter(|file| file.role == Role::Override)
        .flat_map(|file| &file.required_providers)
        .map(|provider| &provider.name.name)
        .collect();

    for (index, file) in module.configuration() {
        for provider in file.required_providers.iter().filter(|provider| provider.lacks_source()) {
            let name = &provider.name.name;
            let is_overridden = file.role != Role::Override && overridden.contains(name);
            let is_core = &**name == "terraform";

            if !is_overridden && !is_core && (is_built_in(&address(name)) || used.contains(name)) {
                context.report(index, missing_source(context, provider.name.span, name));
            }
        }

        check_provider_blocks(context, index, file);
    }
}

fn missing_source(context: &ModuleContext<'_>, span: Span, provider: &str) -> Diagnostic {
    let default = format!("the default source is `hashicorp/{provider}`");
    let help = match other_source_in_caller(context, provider) {
        Some(source) => format!("add `source = \"{source}\"`, as in the calling module; {default}"),
        None => format!("write `{{ source = …, version = … }}`; {default}"),
    };
    Diagnostic::new(NAME, span, format!("missing `source` for provider `{provider}`")).help(help)
}

/// Reports the `provider` blocks with a `version` in the file that has this `index`.
fn check_provider_blocks(context: &ModuleContext<'_>, index: FileId, file: &ModuleFile) {
    for definition in &file.definitions {
        if definition.provider().is_some_and(|provider| provider.version.is_some()) {
            let message = "`version` in a `provider` block is deprecated";
            let diagnostic = Diagnostic::new(NAME, definition.header, message)
                .help("move it to `required_providers`");
            context.report(index, diagnostic);
        }
    }
}

/// Checks whether the default source of a provider certainly exists.
fn is_of_hashicorp(name: &str, context: &ModuleContext<'_>) -> bool {
    let address = address(name);
    let locks = context.files().get::<Locks>(&context.module.directory);
    (is_built_in(&address) && main_address(&address) == address)
        || locks.providers.iter().any(|lock| lock.address == address)
}

/// Writes out the default source, where that is the right one.
fn add_sources(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    // A module that still allows 0.12 may be run with a release that rejects the new form.
    let allows_older = context.module.requirements.required_version().oldest().is_some()
        && !context.toolchain().is_at_least(SOURCES);
    let safety = if allows_older { Safety::Unsafe } else { Safety::Safe };

    let settings = context.sources().blocks("terraform", ModuleFile::is_primary);
    let lists = settings.iter().flat_map(|block| block.items().blocks("required_providers", 0));
    let entries: HashMap<_, _> = lists
        .flat_map(|list| list.items().iter())
        .map(|entry| ((entry.file, entry.name_span()), entry))
        .collect();

    context.fix_each(found, &|file, span| {
        refuse_if(context.toolchain().is_before(SOURCES), VersionRefusal::TooOldForSources)?;
        let entry = *entries.get(&(file, span)).ok_or(VersionRefusal::NotInRequiredProviders)?;
        let name = entry.name();
        refuse_if(!is_of_hashicorp(&name, context), VersionRefusal::UnknownNamespace)?;
        refuse_if(
            other_source_in_caller(context, &name).is_some(),
            VersionRefusal::OtherSourceInCaller,
        )?;

        let source = format!("source = \"hashicorp/{name}\"");
        let edits = with_source(entry, &source).ok_or(VersionRefusal::EntryNotLiteral)?;
        Ok((file, Fix { message: format!("add `{source}`"), safety, edits }))
    });
}

/// Returns the edits that add a `source` to an entry, which is a version or an object.
fn with_source(entry: Node<'_>, source: &str) -> Option<Vec<Edit>> {
    let ValueRef::Native(tokens) = entry.value()? else { return None };
    let [first, second, ..] = trimmed(tokens) else { return None };
    let text = entry.document().text();
    let indent = indent_at(text, entry.name_span().start);
    let inner = format!("{indent}{}", if indent.ends_with('\t') { "\t" } else { "  " });
    let line_break = line_break(text);

    let after =
        |token: &Token, text: String| Some(vec![Edit::insert(token.span.end as usize, text)]);
    match (first.kind, second.kind) {
        (TokenKind::OpenQuote, _) => {
            let start = format!("{{{line_break}{inner}{source}{line_break}{inner}version = ");
            Some(Edit::around(entry.value_span(), start, format!("{line_break}{indent}}}")).into())
        }
        (TokenKind::OpenBrace, TokenKind::CloseBrace) => after(first, format!(" {source} ")),
        (TokenKind::OpenBrace, next) if next.ends_line() => {
            after(second, format!("{inner}{source}{line_break}"))
        }
        (TokenKind::OpenBrace, _) => after(first, format!(" {source},")),
        _ => None,
    }
}
