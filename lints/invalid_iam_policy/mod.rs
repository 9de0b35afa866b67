//! `invalid-iam-policy`: a policy that AWS rejects because of its grammar or of an ARN.

mod arns;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::suggest::{did_you_mean, similar_name};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::policies::{KeyRule, Kind, Part, Place, Policy, Value};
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

/// The operators of conditions, without a prefix such as `ForAllValues:` and without the suffix `IfExists`.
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

/// A checker for one policy.
struct Checker<'a> {
    context: &'a ModuleContext<'a>,
    policy: &'a Policy,
}

impl Checker<'_> {
    fn report(&self, place: Place, message: String, help: String) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_in(self.policy.instance, place.file, diagnostic);
    }

    /// Reports a mistake in a `text` of the policy. If the text is from a file, its position there is added.
    fn report_text(&self, place: Place, text: &str, message: String, help: String) {
        let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
        self.context.report_in_policy(self.policy, place, text, diagnostic);
    }

    /// Reports a `word` unless it is one of the `known` ones. `noun` describes it, such as "effect".
    fn expect_one_of(&self, place: Place, noun: &str, word: &str, known: &[&str]) {
        if known.contains(&word) {
            return;
        }

        let help =
            typo_help(place, word, known).unwrap_or_else(|| format!("use {}", listed(known, "or")));
        self.report_unknown(place, noun, word, help);
    }

    fn report_unknown(&self, place: Place, noun: &str, word: &str, help: String) {
        self.report_text(place, word, format!("unknown {noun} {}", place.quote(word)), help);
    }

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
            self.check_actions_and_resources(statement);
            self.check_principals(statement);
            self.check_negated_keys(statement);
            self.check_keys_for_kind(statement);

            // Only identity policies are checked, since some services accept the same `Sid` twice.
            if self.policy.kind == Some(Kind::Identity)
                && let Some(sid) = statement.get("Sid")
                && let Some(text) = sid.constant()
                && !text.is_empty()
            {
                self.check_sid(sid.place, text, &mut sids);
            }
        }
    }

    /// Checks that a `Sid` is unique and alphanumeric, and adds it to the `earlier` ones.
    fn check_sid<'s>(&self, place: Place, sid: &'s str, earlier: &mut HashSet<&'s str>) {
        if !earlier.insert(sid) {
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

    fn check_keys_and_effect(&self, statement: &Part) {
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

    fn check_condition_operators(&self, statement: &Part) {
        for entry in statement.get("Condition").map(Part::entries).unwrap_or_default() {
            let operator =
                entry.key.trim_start_matches("ForAllValues:").trim_start_matches("ForAnyValue:");
            let operator = operator.trim_end_matches("IfExists");
            if !OPERATORS.iter().any(|known| known.eq_ignore_ascii_case(operator)) {
                // The operators are too many to list.
                let help = typo_help(entry.place, operator, &OPERATORS)
                    .unwrap_or_else(|| "use an operator such as `StringEquals`".to_owned());
                self.report_unknown(entry.place, "condition operator", operator, help);
            }
        }
    }

    /// Returns whether this is a trust policy and `text` is an effect, ignoring case. In trust policies, IAM
    /// accepts `allow` for `Allow`.
    fn is_effect_in_trust_policy(&self, text: &str) -> bool {
        self.policy.kind == Some(Kind::Trust)
            && EFFECTS.iter().any(|effect| effect.eq_ignore_ascii_case(text))
    }

    fn check_actions_and_resources(&self, statement: &Part) {
        for key in ["Action", "NotAction", "Resource", "NotResource"] {
            let Some(list) = statement.get(key) else { continue };

            for element in list.elements() {
                if matches!(element.value, Value::List(_)) {
                    let message = format!("`{key}` has a list in a list");
                    self.report(element.place, message, "use `concat` or `flatten`".to_owned());
                } else if key.ends_with("Resource") {
                    self.check_resource(element);
                }
            }
        }
    }

    fn check_resource(&self, resource: &Part) {
        let Some(text) = resource.text() else { return };
        let needs_arn =
            matches!(self.policy.kind, Some(Kind::Identity | Kind::Resource(KeyRule::Required)));

        if let Some(help) = arns::check_resource(text, needs_arn) {
            let message = format!("invalid ARN {}", resource.place.quote(text));
            self.report_text(resource.place, text, message, help);
        }
    }

    /// Reports principals that contain `*` together with other text.
    fn check_principals(&self, statement: &Part) {
        let principals =
            ["Principal", "NotPrincipal"].into_iter().filter_map(|key| statement.get(key));
        let identifiers =
            principals.flat_map(Part::entries).flat_map(|entry| entry.value.elements());

        for identifier in identifiers {
            if let Some(text) = identifier.text()
                && text != "*"
                && text.contains('*')
            {
                let message =
                    format!("the principal {} has a wildcard", identifier.place.quote(text));
                let help = "use `*` alone, with a condition on `aws:PrincipalArn`";
                self.report_text(identifier.place, text, message, help.to_owned());
            }
        }
    }

    /// Reports a key such as `NotAction` beside the key that it negates.
    fn check_negated_keys(&self, statement: &Part) {
        for (key, negated) in [("Action", "NotAction"), ("Resource", "NotResource")] {
            if statement.get(key).is_some_and(has_value)
                && let Some(part) = statement.get(negated).filter(|part| has_value(part))
            {
                let message = format!("a statement cannot have both `{key}` and `{negated}`");
                self.report(part.place, message, "use two statements".to_owned());
            }
        }
    }

    /// Checks that a statement has the keys that its kind of policy requires, and none that it forbids.
    fn check_keys_for_kind(&self, statement: &Part) {
        let Some(kind) = self.policy.kind else { return };

        // An unknown key is already reported, and may be a misspelling of the key that is missing.
        if statement.entries().iter().any(|entry| !STATEMENT_KEYS.contains(&&*entry.key)) {
            return;
        }

        let KeyRules { noun, required, forbidden } = KeyRules::of(kind);
        let find = |key: &str| statement.get(key).or_else(|| statement.get(&format!("Not{key}")));

        for key in required {
            let written = [statement.get(key), statement.get(&format!("Not{key}"))];
            let is_empty = |part: &&Part| part.elements().is_empty();
            match find(key) {
                None => {
                    let message = format!("missing `{key}` in a statement of {noun}");
                    self.report(statement.place, message, format!("add `{key}`"));
                }
                Some(part) if written.iter().flatten().all(is_empty) => {
                    let help = "leave out the statement if the list is empty".to_owned();
                    self.report(part.place, format!("`{key}` is an empty list"), help);
                }
                Some(_) => {}
            }
        }

        for key in forbidden.iter().flat_map(|key| [(*key).to_owned(), format!("Not{key}")]) {
            if let Some(part) = statement.get(&key).filter(|part| has_value(part)) {
                let message = format!("a statement of {noun} cannot have `{key}`");
                self.report(part.place, message, "remove it".to_owned());
            }
        }
    }
}

/// Checks whether a key certainly has a value. An unknown one could turn out to be empty.
fn has_value(part: &Part) -> bool {
    !matches!(part.value, Value::Unknown) && !part.elements().is_empty()
}

/// Returns a help that suggests the `known` word of which `word` is probably a misspelling.
fn typo_help(place: Place, word: &str, known: &[&str]) -> Option<String> {
    // A suggestion would reveal a secret word.
    if place.is_secret {
        return None;
    }
    similar_name(word, known).map(did_you_mean)
}

/// The keys that the statements of one kind of policy must and must not have. A key such as `Action` also
/// stands for `NotAction`.
struct KeyRules {
    /// The kind of policy, for messages.
    noun: &'static str,
    required: &'static [&'static str],
    forbidden: &'static [&'static str],
}

impl KeyRules {
    fn of(kind: Kind) -> Self {
        match kind {
            Kind::Identity => Self {
                noun: "an identity policy",
                required: &["Effect", "Action", "Resource"],
                forbidden: &["Principal"],
            },
            Kind::Trust => Self {
                noun: "a trust policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &["Resource"],
            },
            Kind::Resource(KeyRule::Optional) => Self {
                noun: "a resource policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &[],
            },
            Kind::Resource(KeyRule::Required) => Self {
                noun: "a resource policy",
                required: &["Effect", "Action", "Principal", "Resource"],
                forbidden: &[],
            },
            Kind::Resource(KeyRule::Forbidden) => Self {
                noun: "a repository policy",
                required: &["Effect", "Action", "Principal"],
                forbidden: &["Resource"],
            },
            Kind::ServiceControl => Self {
                noun: "a service control policy",
                required: &["Effect", "Action"],
                forbidden: &["Principal"],
            },
        }
    }
}
