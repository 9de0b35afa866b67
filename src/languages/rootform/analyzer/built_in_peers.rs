//! Checks a dialect against the built-in dialects that share a provider with it.

use super::dialects::DialectSet;
use super::lock_file::RootformLock;
use super::roots::SourceRoot;
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UnknownDialect};
use crate::diagnostic::verdict::Verdict;
use crate::languages::interface::EnabledPasses;
use crate::languages::rootform::built_in_dialects::{
    BUILT_IN_DIALECTS, BuiltInDialect, BuiltInPeerPass,
};
use std::cell::LazyCell;
use std::path::Path;

/// Runs each [`BuiltInPeerPass`] for the dialect in the directory `unit`.
pub(super) fn check_built_in_peers(
    unit: &Path,
    source: &SourceRoot,
    passes: &EnabledPasses,
    files: Files<'_>,
    omissions: &mut Omissions,
) -> Vec<UnitDiagnostic> {
    let deselected =
        LazyCell::new(|| RootformLock::nearest(unit, files).map(RootformLock::deselected_dialects));
    let mut diagnostics = Vec::new();

    for (_, BuiltInPeerPass(check)) in passes.of_type() {
        for peer in BUILT_IN_DIALECTS.iter().filter(|dialect| is_peer(dialect, source, files)) {
            if deselected.as_ref().is_some_and(|names| names.contains(peer.name)) {
                continue;
            }

            let reason = match check(&source.root, peer) {
                Verdict::Passed => continue,
                // The lock file may exclude the peer.
                Verdict::Failed(_) if deselected.is_none() => UnknownDialect::UnreadableLock,
                Verdict::Failed(diagnostic) => {
                    diagnostics.push(diagnostic);
                    continue;
                }
                Verdict::Undecided(reason) => reason,
            };
            omissions.add(OmissionKind::BuiltInDialect, reason, [peer.name.to_owned()]);
        }
    }
    diagnostics
}

/// Checks whether a built-in dialect shares a provider with `source`, and no dialect with its name replaces it.
fn is_peer(dialect: &BuiltInDialect, source: &SourceRoot, files: Files<'_>) -> bool {
    dialect.shares_provider_with(&source.root)
        && source.root.names.owner.as_deref() != Some(dialect.name)
        && !DialectSet::defines(&source.paths[0], dialect.name, files)
}
