//! The fix that takes the source and the version of a provider from the lock file.

use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{OrRefusal, Refusal, VersionRefusal, refuse_if};
use crate::id::FileId;
use crate::providers::{is_built_in, main_address};
use crate::schema::insertion::{Position, block_around, insert_into};
use crate::span::Span;
use crate::terraform::model::ModuleFile;
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::{Lock, Locks};
use crate::version::Release;

/// Returns the fix for the provider that is declared or used at a span.
pub(super) fn pin(
    context: &ModuleContext<'_>,
    file: FileId,
    span: Span,
) -> OrRefusal<(FileId, Fix)> {
    let module = context.module;
    let name = provider_at(&module.files[file], span).ok_or(Refusal::UnreadableCode)?;
    let locks = context.files().get::<Locks>(&module.directory);
    refuse_if(locks.is_broken, VersionRefusal::BrokenLockFile)?;
    let lock = lock_of(name, &locks, context).ok_or(VersionRefusal::NotLocked)?;
    refuse_if(!lock.version.prerelease.is_empty(), VersionRefusal::LockedPreRelease)?;

    // A lock file only applies to runs in its own directory.
    refuse_if(module.is_deployed || !context.callers().is_empty(), VersionRefusal::OtherLockFile)?;
    refuse_if(
        module.may_be_overridden() || module.may_hide(&["required_providers"]),
        Refusal::UnreadableCode,
    )?;
    context.refuse_if_published()?;

    let version = format!("version = \"~> {}\"", Release::of(&lock.version));
    let entry =
        block_around(&format!("{name} ="), &format!("source  = \"{}\"\n{version}", lock.address));

    let settings = context.sources().blocks("terraform", |file| file.role.is_configuration());
    let lists: Vec<_> =
        settings.iter().flat_map(|block| block.items().blocks("required_providers", 0)).collect();
    let (file, edits) = match lists[..] {
        [] => context.add_setting(&block_around("required_providers", &entry), Position::Last)?,
        [list] => match list.attribute(name) {
            Some(written) => (list.file, insert_into(written, &version, Position::Last)?),
            None => (list.file, insert_into(list, &entry, Position::Last)?),
        },
        _ => return Err(VersionRefusal::SeveralRequiredProviders.into()),
    };
    Ok((file, Fix::risky(format!("add `{version}`, as in the lock file"), edits)))
}

fn provider_at(file: &ModuleFile, span: Span) -> Option<&str> {
    let entry = file.required_providers.iter().find(|entry| entry.name.span == span);
    let of_use = || file.definitions.iter().find(|found| found.header == span)?.provider_name();
    entry.map(|entry| &*entry.name.name).or_else(of_use)
}

/// Returns the lock for the address of a provider. One that is not declared, and that HashiCorp is not known to have,
/// can also have the only lock with its name.
fn lock_of<'l>(name: &str, locks: &'l Locks, context: &ModuleContext<'_>) -> Option<&'l Lock> {
    let requirements = &context.module.requirements;
    let address = requirements.address(name);

    let mut fitting: Vec<_> =
        locks.providers.iter().filter(|lock| lock.address == address).collect();
    let is_of_hashicorp = is_built_in(&address) && main_address(&address) == address;
    if fitting.is_empty() && !requirements.declared.contains_key(name) && !is_of_hashicorp {
        fitting.extend(
            locks.providers.iter().filter(|lock| lock.address.rsplit('/').next() == Some(name)),
        );
    }

    // Terraform and OpenTofu can each have locked a version.
    fitting.dedup();
    if let [only] = fitting[..] { Some(only) } else { None }
}
