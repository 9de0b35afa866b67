//! The fix that writes out the default source of a required provider, such as `hashicorp/random`.

use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::refusal::{FixHazard, OrRefusal, Refusal, VersionRefusal, refuse_if};
use crate::id::FileId;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::LockedProviders;
use crate::lints::unpinned_provider::other_source_in_caller;
use crate::providers::{address, is_built_in, main_address};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::edit::{Position, block_around};
use crate::syntax::literal::trimmed;
use crate::syntax::token::TokenKind;
use crate::version::MinorRelease;
use foldhash::HashMap;

/// The first release in which providers have sources.
const FIRST_WITH_SOURCES: MinorRelease = MinorRelease::new(0, 13);

/// Gives each diagnostic a fix, or the reason why it has none.
pub(super) fn add_sources(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    // A module that still allows 0.12 may be run with a release that rejects the new form.
    let allows_older = context.module.requirements.required_version().lower_bound().is_some()
        && !context.toolchain().is_at_least(FIRST_WITH_SOURCES);
    let safety = if allows_older { Safety::Unsafe } else { Safety::Safe };

    let entries = required_providers(context);
    context.fix_each(diagnostics, &|file, span| {
        let is_too_old = context.toolchain().is_before(FIRST_WITH_SOURCES);
        refuse_if(is_too_old, VersionRefusal::TooOldForSources)?;

        let entry = entries.get(&(file, span)).ok_or(VersionRefusal::NotInRequiredProviders)?;
        Ok((file, add_default_source(*entry, safety, context)?))
    });
}

/// Returns the entries of all `required_providers` blocks, by the file and the span of their names.
fn required_providers<'a>(context: &ModuleContext<'a>) -> HashMap<(FileId, Span), Node<'a>> {
    let settings = context.sources().blocks("terraform", ModuleFile::is_primary);
    settings
        .iter()
        .flat_map(|block| block.items().blocks("required_providers", 0))
        .flat_map(|block| block.items().iter())
        .map(|entry| ((entry.file, entry.name_span()), entry))
        .collect()
}

/// Returns the fix for one entry, if the default source is certainly the right source.
fn add_default_source(
    entry: Node<'_>,
    safety: Safety,
    context: &ModuleContext<'_>,
) -> OrRefusal<Fix> {
    let name = entry.name();
    refuse_if(!has_default_source(&name, context), VersionRefusal::UnknownNamespace)?;

    let source_in_caller = other_source_in_caller(context, &name);
    refuse_if(source_in_caller.is_some(), VersionRefusal::OtherSourceInCaller)?;

    let source = format!("source = \"hashicorp/{name}\"");
    let edits = insert_attribute(entry, &source).ok_or(Refusal::UnusualLayout)?;
    Ok(Fix::new(
        FixHazard::NoProviderSources.qualify(&format!("add `{source}`"), safety),
        safety,
        edits,
    ))
}

/// Checks whether the default source of a provider certainly exists: `rf` knows it, or the lock file has it.
fn has_default_source(name: &str, context: &ModuleContext<'_>) -> bool {
    let address = address(name);
    let locks = context.files().get::<LockedProviders>(&context.module.directory);

    let is_known = is_built_in(&address) && main_address(&address) == address;
    is_known || locks.providers.iter().any(|lock| lock.address == address)
}

/// Returns the edits that add an `attribute` to an entry, which is a version or an object.
fn insert_attribute(entry: Node<'_>, attribute: &str) -> Option<Vec<Edit>> {
    let ValueRef::Native(tokens) = entry.value()? else { return None };
    if trimmed(tokens).first()?.kind != TokenKind::OpenQuote {
        return entry.edit().insert(attribute, Position::First);
    }

    // random = "~> 3.6"
    let header = entry.text(Span { end: entry.value_span().start, ..entry.extent() }).trim_end();
    let entries = format!("{attribute}\nversion = {}", entry.text(entry.value_span()));
    Some(vec![entry.edit().replace(block_around(header, &entries))?])
}
