//! Policies in one pack that have the same target, and cannot pass together.
//!
//! ```hcl
//! assert = exists(contexts(rf.context.network))      # in one policy
//! assert = length(contexts(rf.context.network)) == 0 # in another
//! ```

use super::NAME;
use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{CountSubject, CountTest, PolicyIndex, Root};
use crate::text::listed;
use foldhash::HashMap;

/// Maximum number of requirements that are kept for a subject, so that the time is linear. None of them implies
/// another, so real packs have two or three.
const MAX_REQUIREMENTS: usize = 16;

/// A test that must be true for its policy to pass.
#[derive(Clone, Copy)]
struct Requirement<'a> {
    file: FileId,
    policy_name: &'a str,
    test: &'a CountTest,
}

/// The strictest requirements of the policies for one target.
#[derive(Default)]
struct Requirements<'a>(HashMap<CountSubject<'a>, Vec<Requirement<'a>>>);

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for policies in root.policies_by_target() {
        let mut clauses = Vec::new();
        for (file, policy) in policies {
            clauses.extend(policy.count_tests.clauses().map(|tests| (file, policy, tests)));
        }

        // A clause with `||` requires none of its tests, so it comes last and is compared with all requirements.
        clauses.sort_by_key(|(_, _, tests)| tests.len() > 1);

        let mut requirements = Requirements::default();
        for (file, policy, tests) in clauses {
            let Some(name) = &policy.name else { continue };
            let policy_name = &*name.name;

            let opposites: Option<Vec<_>> = tests
                .iter()
                .map(|test| requirements.find_opposite(policy, policy_name, test))
                .collect();
            if let Some(opposites) = opposites {
                let diagnostic = contradiction(file, policy_name, tests, &opposites, context.texts);
                out.push(UnitDiagnostic::new(file, diagnostic));
            } else if let [test] = tests {
                requirements.add(policy, Requirement { file, policy_name, test });
            }
        }
    }
}

impl<'a> Requirements<'a> {
    /// Returns a requirement of another policy that rules out `test`.
    fn find_opposite(
        &self,
        policy: &'a PolicyIndex,
        policy_name: &str,
        test: &CountTest,
    ) -> Option<Requirement<'a>> {
        // A test that is never true is reported on its own.
        if test.accepted.is_empty() {
            return None;
        }
        self.0.get(&policy.subject_of(test))?.iter().copied().find(|other| {
            other.policy_name != policy_name && !other.test.accepted.intersects(&test.accepted)
        })
    }

    fn add(&mut self, policy: &'a PolicyIndex, new: Requirement<'a>) {
        let implies = |a: &Requirement<'_>, b: &Requirement<'_>| {
            a.test.accepted.without(&b.test.accepted).is_empty()
        };

        let kept = self.0.entry(policy.subject_of(new.test)).or_default();
        if new.test.accepted.is_empty() || kept.iter().any(|earlier| implies(earlier, &new)) {
            return;
        }
        kept.retain(|earlier| !implies(&new, earlier));
        if kept.len() < MAX_REQUIREMENTS {
            kept.push(new);
        }
    }
}

/// Reports the tests in a `clause` of a policy, each of which is ruled out by one of the `opposites`.
fn contradiction(
    file: FileId,
    policy_name: &str,
    clause: &[CountTest],
    opposites: &[Requirement<'_>],
    texts: Texts<'_>,
) -> Diagnostic {
    let mut names: Vec<&str> = opposites.iter().map(|other| other.policy_name).collect();
    names.sort_unstable();
    names.dedup();

    let span = clause[0].span.to(clause[clause.len() - 1].span);
    let message =
        format!("policy `{policy_name}` never passes together with {}", listed(&names, "and"));
    let mut diagnostic = Diagnostic::new(NAME, span, message)
        .help("correct one of the assertions, or give the policies different targets");
    for other in opposites {
        let location = locate(other.file, other.test.span, file, texts);
        diagnostic.add_related(location, "opposite test for the same target");
    }
    diagnostic
}
