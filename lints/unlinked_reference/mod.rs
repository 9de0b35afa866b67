//! `unlinked-reference`: a name in a policy that its dialect doesn't define. The pass repeats the diagnostics in a
//! vendored policy pack at its entry in the lock.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/rootform/root/link.rs`
//! - `src/languages/rootform/root/unknown_dialects.rs`

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::analyzer::{LockContext, LockPass};
use crate::lint::declare_lint;

declare_lint! {
    name: "unlinked-reference",
    group: Correctness,
    summary: "policy reference not found in the linked dialect",
    languages: [Rootform],
    codes: [
        "POLICY_OWNER_UNKNOWN",
        "POLICY_CONCEPT_UNKNOWN",
        "POLICY_CONTEXT_UNKNOWN",
        "POLICY_RELATION_UNKNOWN",
        "POLICY_RULE_UNKNOWN",
    ],
    fix: Unsafe,
    reported_for: Unit,
    passes: [LockPass(check_lock)],
}

fn check_lock(context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    context.check_vendored_copies(NAME, out);
}
