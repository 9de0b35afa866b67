//! `invalid-iam-policy`: a policy that AWS rejects because of its grammar or of an ARN.
//!
//! ```hcl
//! policy = jsonencode({
//!   Version = "2025-01-01" # not a version of the policy language
//!   Statement = [{
//!     Effect   = "Allow"
//!     Actions  = "s3:GetObject"              # an unknown key
//!     Resource = "arn:aws:s3::exports/a.csv" # an ARN with a missing field
//!   }]
//! })
//! ```

mod arns;
mod conditions;
mod encoding;
mod keys;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::policies::{
    IamPolicy, PolicyKind, PolicyPart, PolicyPlace, PolicyValue,
};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::semantic::types::known_parts;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::listed;
use foldhash::HashSet;
use keys::STATEMENT_KEYS;

declare_lint! {
    name: "invalid-iam-policy",
    group: Suspicious,
    summary: "IAM policy that AWS would reject",
    languages: [Terraform],
    passes: [ModulePass(check), ModulePass(encoding::check)],
}

const POLICY_KEYS: [&str; 3] = ["Version", "Id", "Statement"];
const VERSIONS: [&str; 2] = ["2012-10-17", "2008-10-17"];
const EFFECTS: [&str; 2] = ["Allow", "Deny"];

fn check(context: &ModuleContext<'_>) {
    for policy in &context.policies().documents {
        PolicyChecker { context, policy }.check();
    }
}

/// A checker for one policy.
struct PolicyChecker<'a> {
    context: &'a ModuleContext<'a>,
    policy: &'a IamPolicy,
}

impl PolicyChecker<'_> {
    fn check(&self) {
        let document = &self.policy.document;
        for entry in document.entries() {
            self.expect_one_of(entry.place, "key of a policy", &entry.key, &POLICY_KEYS);
        }
        if let Some(version) = document.get("Version")
            && let Some(text) = version.constant()
        {
            self.expect_one_of(version.place, "version of the policy language", text, &VERSIONS);
        }

        let mut sids = HashSet::default();
        for statement in self.policy.statements() {
            self.check_keys_and_effect(statement);
            self.check_condition_operators(statement);
            self.check_actions(statement);
            self.check_resources(statement);
            self.check_principals(statement);
            self.check_negated_keys(statement);
            self.check_keys_for_kind(statement);

            // Only identity policies are checked, since some services accept the same `Sid` twice.
            if self.policy.kind == Some(PolicyKind::Identity)
                && let Some(sid) = statement.get("Sid")
                && let Some(text) = sid.constant()
                && !text.is_empty()
            {
                self.check_sid(sid.place, text, &mut sids);
            }
        }
    }

    /// Checks that a `Sid` is unique and alphanumeric, and adds it to the `earlier_sids`.
    fn check_sid<'s>(&self, place: PolicyPlace, sid: &'s str, earlier_sids: &mut HashSet<&'s str>) {
        if !earlier_sids.insert(sid) {
            let message = format!("another statement has the `Sid` {}", place.quote(sid));
            self.report_text(place, sid, message, "rename one of them");
        } else if !sid.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            let message = format!("invalid `Sid` {}", place.quote(sid));
            self.report_text(place, sid, message, "use only letters and digits");
        }
    }

    fn check_keys_and_effect(&self, statement: &PolicyPart) {
        for entry in statement.entries() {
            self.expect_one_of(entry.place, "key of a statement", &entry.key, &STATEMENT_KEYS);
        }

        if let Some(effect) = statement.get("Effect")
            && let Some(text) = effect.constant()
            && !self.is_effect_in_trust_policy(text)
        {
            self.expect_one_of(effect.place, "effect", text, &EFFECTS);
        }
    }

    /// Returns whether this is a trust policy and `text` is an effect, ignoring case. In trust policies, IAM
    /// accepts `allow` for `Allow`.
    fn is_effect_in_trust_policy(&self, text: &str) -> bool {
        self.policy.kind == Some(PolicyKind::Trust)
            && EFFECTS.iter().any(|effect| effect.eq_ignore_ascii_case(text))
    }

    fn check_actions(&self, statement: &PolicyPart) {
        for key in ["Action", "NotAction"] {
            for action in statement.get(key).map_or_default(PolicyPart::elements) {
                self.check_nesting(key, action);
            }
        }
    }

    fn check_resources(&self, statement: &PolicyPart) {
        for key in ["Resource", "NotResource"] {
            for resource in statement.get(key).map_or_default(PolicyPart::elements) {
                self.check_nesting(key, resource);

                if let Some(text) = resource.text()
                    && let Some(problem) = arns::check_resource(text, self.policy.kind)
                {
                    let message = if resource.place.is_secret {
                        format!(
                            "`{key}` has an invalid ARN, which is not shown because it contains a secret"
                        )
                    } else if known_parts(text).all(str::is_empty) {
                        format!("`{key}` has a name or an ID instead of an ARN")
                    } else {
                        format!("invalid ARN {}", resource.place.quote(text))
                    };
                    self.report_text(resource.place, text, message, &problem.help());
                }
            }
        }
    }

    /// Reports an `element` of the list for a `key` if it is a list itself, as in `Resource = [var.arns]`.
    fn check_nesting(&self, key: &str, element: &PolicyPart) {
        if matches!(element.value, PolicyValue::List(_)) {
            let message = format!("`{key}` has a list in a list");
            self.report(element.place, message, "use `concat` or `flatten`");
        }
    }

    /// Reports principals that contain `*` together with other text, such as `arn:aws:iam::*:root`.
    fn check_principals(&self, statement: &PolicyPart) {
        let principals =
            ["Principal", "NotPrincipal"].into_iter().filter_map(|key| statement.get(key));
        let identifiers =
            principals.flat_map(PolicyPart::entries).flat_map(|entry| entry.value.elements());

        for identifier in identifiers {
            if let Some(text) = identifier.text()
                && text != "*"
                && text.contains('*')
            {
                let message =
                    format!("the principal {} has a wildcard", identifier.place.quote(text));
                let help = "use `*` alone, with a condition on `aws:PrincipalArn`";
                self.report_text(identifier.place, text, message, help);
            }
        }
    }

    /// Reports a `word` unless it is `accepted`. `noun` describes it, such as "effect".
    fn expect_one_of(&self, place: PolicyPlace, noun: &str, word: &str, accepted: &[&str]) {
        if accepted.contains(&word) {
            return;
        }

        let help = typo_help(place, word, accepted)
            .unwrap_or_else(|| format!("use {}", listed(accepted, "or")));
        self.report_unknown(place, noun, word, &help);
    }

    fn report_unknown(&self, place: PolicyPlace, noun: &str, word: &str, help: &str) {
        self.report_text(place, word, format!("unknown {noun} {}", place.quote(word)), help);
    }

    /// Reports a mistake in a `text` of the policy. If the text is from a file, its position there is added.
    fn report_text(&self, place: PolicyPlace, text: &str, message: String, help: &str) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_in_policy(self.policy, place, text, diagnostic);
    }

    /// Reports a mistake in the structure of the policy.
    fn report(&self, place: PolicyPlace, message: String, help: &str) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_at_part(self.policy, place, diagnostic);
    }
}

/// Returns a help that suggests the `accepted` word of which `word` is probably a misspelling.
fn typo_help(place: PolicyPlace, word: &str, accepted: &[&str]) -> Option<String> {
    // A suggestion would reveal a secret word.
    if place.is_secret {
        return None;
    }
    similar_name(word, accepted).map(did_you_mean)
}
