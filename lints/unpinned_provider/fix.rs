//! The fix that takes the source and the version of a provider from the lock file.
//!
//! ```hcl
//! required_providers {
//!   aws = {
//!     source  = "hashicorp/aws"
//!     version = "~> 5.31" # the lock file has 5.31.0
//!   }
//! }
//! ```

use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::{
    HiddenCode, OrRefusal, Refusal, VersionRefusal, refuse_for_gap, refuse_if,
};
use crate::id::FileId;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::{LockedProviders, ProviderLock};
use crate::languages::terraform::purpose::is_run_by_others;
use crate::providers::{is_built_in, main_address};
use crate::span::Span;
use crate::syntax::edit::{Position, block_around};
use crate::version::MinorRelease;

/// Returns the fix for the provider that is declared or used at a span, and the file that it edits.
pub(super) fn pin(
    context: &ModuleContext<'_>,
    file: FileId,
    span: Span,
) -> OrRefusal<(FileId, Fix)> {
    let module = context.module;
    let name = provider_at(&module.files[file], span).ok_or(Refusal::NoKnownEdit)?;

    let locks = context.files().get::<LockedProviders>(&module.directory);
    refuse_if(locks.is_broken, VersionRefusal::BrokenLockFile)?;
    let lock = lock_of(name, &locks, context).ok_or(VersionRefusal::NotLocked)?;
    refuse_if(!lock.version.prerelease.is_empty(), VersionRefusal::LockedPreRelease)?;

    // A lock file only applies to runs in its own directory.
    refuse_if(is_run_by_others(module, context.files()), VersionRefusal::OtherLockFile)?;

    let gap = module.overriding_gap().or_else(|| module.gap_hiding(&["required_providers"]));
    refuse_for_gap(gap, HiddenCode::Settings)?;
    context.refuse_if_published()?;

    let version_line = format!("version = \"~> {}\"", MinorRelease::of(&lock.version));
    let (edited_file, edits) = add_requirement(name, &lock.address, &version_line, context)?;
    Ok((
        edited_file,
        Fix::unsafe_edits(format!("add `{version_line}`, which matches the lock file"), edits),
    ))
}

/// Returns the local name of the provider whose entry in `required_providers`, or whose use, is at `span`.
fn provider_at(file: &ModuleFile, span: Span) -> Option<&str> {
    if let Some(entry) = file.required_providers.iter().find(|entry| entry.name.span == span) {
        return Some(&entry.name.name);
    }
    file.definitions.iter().find(|definition| definition.header == span)?.provider_name()
}

/// Returns the entry of the lock file for the provider with a local name, if exactly one entry fits.
fn lock_of<'l>(
    name: &str,
    locks: &'l LockedProviders,
    context: &ModuleContext<'_>,
) -> Option<&'l ProviderLock> {
    let requirements = &context.module.requirements;
    let address = requirements.address(name);
    let mut candidates: Vec<&ProviderLock> =
        locks.providers.iter().filter(|lock| lock.address == address).collect();

    // If a provider is not declared, and HashiCorp is not known to have it, any namespace fits: `cloudflare` may be
    // locked as `cloudflare/cloudflare`.
    let is_hashicorp_provider = is_built_in(&address) && main_address(&address) == address;
    if candidates.is_empty()
        && !requirements.provider_addresses.contains_key(name)
        && !is_hashicorp_provider
    {
        let has_same_name = |lock: &&ProviderLock| lock.address.rsplit('/').next() == Some(name);
        candidates.extend(locks.providers.iter().filter(has_same_name));
    }

    // Terraform and OpenTofu can each have locked a version.
    candidates.dedup();
    if let [only] = candidates[..] { Some(only) } else { None }
}

/// Returns the edits that add `version_line` to the entry of a provider, and their file. They also create the entry
/// and the `required_providers` block if these are missing.
fn add_requirement(
    name: &str,
    address: &str,
    version_line: &str,
    context: &ModuleContext<'_>,
) -> OrRefusal<(FileId, Vec<Edit>)> {
    let new_entry =
        block_around(&format!("{name} ="), &format!("source  = \"{address}\"\n{version_line}"));

    let settings = context.sources().blocks("terraform", |file| file.role.is_configuration());
    let requirement_blocks: Vec<_> =
        settings.iter().flat_map(|block| block.items().blocks("required_providers", 0)).collect();

    match requirement_blocks[..] {
        [] => context.add_setting(&block_around("required_providers", &new_entry), Position::Last),
        [block] => {
            let edits = match block.attribute(name) {
                Some(entry) => entry.edit().insert(version_line, Position::Last),
                None => block.edit().insert(&new_entry, Position::Last),
            };
            // The new code is in native syntax.
            let edits = edits.filter(|_| !block.is_json()).ok_or(Refusal::UnusualLayout)?;
            Ok((block.file, edits))
        }
        _ => Err(VersionRefusal::SeveralRequiredProviders.into()),
    }
}
