//! `invalid-iam-policy`: a policy that AWS rejects because of its grammar or of an ARN.

mod arns;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::suggest::{did_you_mean, similar_name};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::policies::{Kind, Part, Place, Policy, Value};
use crate::text::listed;
use foldhash::HashSet;

declare_lint! {
    name: "invalid-iam-policy",
    group: Suspicious,
    summary: "IAM policy that AWS rejects",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

const POLICY_KEYS: [&str; 3] = ["Version", "Id", "Statement"];
const STATEMENT_KEYS: [&str; 9] = [
    "Sid",
    "Effect",
    "Principal",
    "NotPrincipal",
    "Action",
    "NotAction",
    "Resource",
    "NotResource",
    "Condition",
];
const VERSIONS: [&str; 2] = ["2012-10-17", "2008-10-17"];
const EFFECTS: [&str; 2] = ["Allow", "Deny"];

/// The operators of conditions, without the quantifier before them and `IfExists` after them.
const OPERATORS: [&str; 27] = [
    "ArnEquals",
    "ArnLike",
    "ArnNotEquals",
    "ArnNotLike",
    "BinaryEquals",
    "Bool",
    "DateEquals",
    "DateGreaterThan",
    "DateGreaterThanEquals",
    "DateLessThan",
    "DateLessThanEquals",
    "DateNotEquals",
    "IpAddress",
    "NotIpAddress",
    "Null",
    "NumericEquals",
    "NumericGreaterThan",
    "NumericGreaterThanEquals",
    "NumericLessThan",
    "NumericLessThanEquals",
    "NumericNotEquals",
    "StringEquals",
    "StringEqualsIgnoreCase",
    "StringLike",
    "StringNotEquals",
    "StringNotEqualsIgnoreCase",
    "StringNotLike",
];

fn check(context: &ModuleContext<'_>) {
    for policy in &context.policies().all {
        Checker { context, policy }.check();
    }
}

struct Checker<'a> {
    context: &'a ModuleContext<'a>,
    policy: &'a Policy,
}

impl Checker<'_> {
    fn report(&self, place: Place, message: String, help: String) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_in(self.policy.instance, place.file, diagnostic);
    }

    /// Like [`Self::report`], for a mistake in a `text` of the policy.
    fn report_text(&self, place: Place, text: &str, message: String, help: String) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_in_policy(self.policy, place, text, diagnostic);
    }

    /// Reports a `word` that is not one of the `known` ones. `noun` says what it is.
    fn expect(&self, place: Place, noun: &str, word: &str, known: &[&str]) {
        if known.contains(&word) {
            return;
        }
        let help = match similar_name(word, known).filter(|_| !place.is_secret) {
            Some(suggestion) => did_you_mean(suggestion),
            None if known.len() < OPERATORS.len() => format!("use {}", listed(known, "or")),
            None => "use an operator such as `StringEquals`".to_owned(),
        };
        self.report_text(place, word, format!("unknown {noun} {}", place.quote(word)), help);
    }

    fn check(&self) {
        let document = &self.policy.document;
        for entry in document.entries() {
            self.expect(entry.place, "key of a policy", &entry.key, &POLICY_KEYS);
        }
        if let Some(version) = document.get("Version")
            && let Some(text) = version.constant()
        {
            self.expect(version.place, "version of the policy language", text, &VERSIONS);
        }
        let mut sids = HashSet::default();
        for statement in self.policy.statements() {
            self.check_words(statement);
            self.check_lists(statement);
            self.check_principals(statement);
            self.check_completeness(statement);
            // Some services accept the same `Sid` twice.
            if self.policy.kind == Some(Kind::Identity)
                && let Some(sid) = statement.get("Sid")
                && let Some(text) = sid.constant().filter(|text| !text.is_empty())
            {
                self.check_sid(sid.place, text, sids.insert(text));
            }
        }
    }

    fn check_sid(&self, place: Place, sid: &str, is_new: bool) {
        if !is_new {
            self.report_text(
                place,
                sid,
                format!("another statement has the `Sid` {}", place.quote(sid)),
                "rename one of them".to_owned(),
            );
        } else if !sid.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
            self.report_text(
                place,
                sid,
                format!("invalid `Sid` {}", place.quote(sid)),
                "use only letters and digits".to_owned(),
            );
        }
    }

    fn check_words(&self, statement: &Part) {
        for entry in statement.entries() {
            self.expect(entry.place, "key of a statement", &entry.key, &STATEMENT_KEYS);
        }
        if let Some(effect) = statement.get("Effect")
            && let Some(text) = effect.constant()
            && !self.is_other_case_of_effect(text)
        {
            self.expect(effect.place, "effect", text, &EFFECTS);
        }
        for entry in statement.get("Condition").map(Part::entries).unwrap_or_default() {
            let operator =
                entry.key.trim_start_matches("ForAllValues:").trim_start_matches("ForAnyValue:");
            let operator = operator.trim_end_matches("IfExists");
            if !OPERATORS.iter().any(|known| known.eq_ignore_ascii_case(operator)) {
                self.expect(entry.place, "condition operator", operator, &OPERATORS);
            }
        }
    }

    /// Checks for an effect such as `allow`, which IAM accepts in a trust policy.
    fn is_other_case_of_effect(&self, text: &str) -> bool {
        self.policy.kind == Some(Kind::Trust)
            && EFFECTS.iter().any(|effect| effect.eq_ignore_ascii_case(text))
    }

    fn check_lists(&self, statement: &Part) {
        for key in ["Action", "NotAction", "Resource", "NotResource"] {
            for element in statement.get(key).map(Part::elements).unwrap_or_default() {
                if matches!(element.value, Value::List(_)) {
                    self.report(
                        element.place,
                        format!("`{key}` has a list in a list"),
                        "use `concat` or `flatten`".to_owned(),
                    );
                } else if key.ends_with("Resource")
                    && let Some(text) = element.text()
                    && let Some(reason) =
                        arns::mistake(text, self.policy.kind == Some(Kind::Identity))
                {
                    self.report_text(
                        element.place,
                        text,
                        format!("invalid ARN {}", element.place.quote(text)),
                        reason,
                    );
                }
            }
        }
    }

    fn check_principals(&self, statement: &Part) {
        let principals =
            ["Principal", "NotPrincipal"].into_iter().filter_map(|key| statement.get(key));
        let identifiers =
            principals.flat_map(Part::entries).flat_map(|entry| entry.value.elements());
        for identifier in identifiers {
            if let Some(text) =
                identifier.text().filter(|text| text.len() > 1 && text.contains('*'))
            {
                let message =
                    format!("the principal {} has a wildcard", identifier.place.quote(text));
                self.report_text(
                    identifier.place,
                    text,
                    message,
                    "use `*` alone, with a condition on `aws:PrincipalArn`".to_owned(),
                );
            }
        }
    }

    /// Checks that a statement has the keys that its kind of policy needs, and no others.
    fn check_completeness(&self, statement: &Part) {
        let Some(kind) = self.policy.kind else { return };
        // A misspelled key is reported by itself.
        if statement.entries().iter().any(|entry| !STATEMENT_KEYS.contains(&&*entry.key)) {
            return;
        }
        let (needed, forbidden, noun): (&[&str], &[&str], _) = match kind {
            Kind::Identity => {
                (&["Effect", "Action", "Resource"], &["Principal"], "an identity policy")
            }
            Kind::Trust => (&["Effect", "Action", "Principal"], &["Resource"], "a trust policy"),
            Kind::Resource => (&["Effect", "Action", "Principal"], &[], "a resource policy"),
            Kind::ServiceControl => {
                (&["Effect", "Action"], &["Principal"], "a service control policy")
            }
        };
        let find = |key: &str| statement.get(key).or_else(|| statement.get(&format!("Not{key}")));
        for key in needed.iter().filter(|key| find(key).is_none()) {
            self.report(
                statement.place,
                format!("missing `{key}` in a statement of {noun}"),
                format!("add `{key}`"),
            );
        }
        for key in forbidden {
            let is_set =
                |part: &&Part| !matches!(part.value, Value::Unknown) && !part.elements().is_empty();
            if let Some(part) = find(key).filter(is_set) {
                self.report(
                    part.place,
                    format!("a statement of {noun} cannot have `{key}`"),
                    "remove it".to_owned(),
                );
            }
        }
    }
}
