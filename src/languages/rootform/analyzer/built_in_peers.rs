//! Checks a dialect against the built-in dialects that share a provider with it.

use super::lock_file::LockFormat;
use super::roots::SourceRoot;
use super::scope::DialectScope;
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UnknownDialect};
use crate::diagnostic::verdict::Verdict;
use crate::languages::interface::EnabledPasses;
use crate::languages::rootform::built_in_dialects::{
    BUILT_IN_DIALECTS, BuiltInDialect, BuiltInPeerPass,
};

/// Runs each [`BuiltInPeerPass`] for the dialect `source`.
pub(super) fn check_built_in_peers(
    source: &SourceRoot,
    passes: &EnabledPasses,
    files: Files<'_>,
    omissions: &mut Omissions,
) -> Vec<UnitDiagnostic> {
    let mut diagnostics = Vec::new();

    for (_, BuiltInPeerPass(check)) in passes.of_type() {
        for peer in BUILT_IN_DIALECTS.iter().filter(|dialect| is_peer(dialect, source)) {
            let scopes = DialectScope::all_of(&source.paths[0], files);
            let Some(scope) = scopes.iter().find(|scope| scope.selects(peer)) else { continue };

            let reason = match check(&source.root, peer) {
                Verdict::Passed => continue,
                // The lock file may exclude the peer.
                Verdict::Failed(_) if scope.lock().format == LockFormat::Unreadable => {
                    UnknownDialect::UnreadableLock
                }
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

/// Checks whether a built-in dialect shares a provider with `source`, which doesn't replace it.
fn is_peer(dialect: &BuiltInDialect, source: &SourceRoot) -> bool {
    dialect.shares_provider_with(&source.root)
        && source.root.names.owner.as_deref() != Some(dialect.name)
}
