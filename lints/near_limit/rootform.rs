//! The limits of Rootform for texts, expressions, lists, policy packs and `presentation.json`.

use super::NAME;
use super::messages::{Threshold, near_limit};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::expression::{ParsedExpr, Size};
use crate::languages::rootform::model::{Member, Policy, Rule};
use crate::languages::rootform::passes::{Presentation, RootContext, Source};
use crate::languages::rootform::regroup::with_regrouping;
use crate::languages::rootform::root::{Root, RootKind};
use crate::languages::rootform::typing::{MAX_BYTES, MAX_DEPTH, MAX_NODES};
use crate::languages::rootform::value::{
    MAX_ITEMS, MAX_LABEL, MAX_PRESENTATION, MAX_STRING, MAX_TEXT,
};
use crate::messages::limit_exceeded::ExpressionMeasure;
use crate::span::Span;
use crate::syntax::json;

/// Checks the texts, expressions and lists in a Rootform file.
pub(super) fn check_source(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let threshold = Threshold::of(source.options);
    let mut checker = LimitChecker { text: source.document.text(), threshold, out };

    for definition in &source.file.definitions {
        if let Some(field) = &definition.description {
            let text = &field.value;
            checker.check_bytes(text.span, "this description", text.value.len(), MAX_TEXT);
        }
    }
    for manifest in &source.file.packs {
        if let Some(field) = &manifest.version {
            let version = &field.value;
            checker.check_bytes(version.span, "this string", version.value.len(), MAX_STRING);
        }
    }

    for rule in &source.file.rules {
        checker.check_predicates(rule);
        checker.check_paths(rule);
    }
    for policy in &source.file.policies {
        checker.check_policy(policy);
    }
    for (_, field) in &source.file.bare_conditions {
        checker.check_expression(&field.value.parsed, field.value.size);
    }
}

/// Checks the totals over all files of a policy pack, and reports them at its manifest.
pub(super) fn check_root(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some((file, span)) = root.manifest() else { return };
    if root.kind != RootKind::Pack {
        return;
    }

    let threshold = Threshold::of(context.options);
    for total in root.totals() {
        if threshold.is_near(total.count, total.limit) {
            let diagnostic =
                near_limit(span, "this policy pack", total.count, total.limit, total.what)
                    .help("split it into several policy packs");
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

/// Checks the size of a `presentation.json` and of its labels.
pub(super) fn check_presentation(file: &Presentation<'_>, out: &mut Vec<Diagnostic>) {
    let text = file.text;
    let threshold = Threshold::of(file.options);
    let mut checker = LimitChecker { text, threshold, out };
    checker.check_bytes(Span::at(0), "this file", text.len(), MAX_PRESENTATION);

    // `invalid-presentation` reports a file that is malformed or too large.
    let Ok(document) = json::parse(text) else { return };
    if text.len() > MAX_PRESENTATION {
        return;
    }

    // "concept_labels": { "queue": "Queue" }
    for section in document.value.as_object().unwrap_or_default() {
        if !section.name.value(text).ends_with("_labels") {
            continue;
        }

        let entries = section.value.as_object().unwrap_or_default();
        for label in entries.iter().filter_map(|entry| entry.value.as_string()) {
            checker.check_bytes(label.span, "this label", label.value(text).len(), MAX_LABEL);
        }
    }
}

/// A checker of the sizes in one file of a Rootform source root.
struct LimitChecker<'a> {
    /// The text of the file.
    text: &'a str,
    threshold: Threshold,
    out: &'a mut Vec<Diagnostic>,
}

impl LimitChecker<'_> {
    fn check_bytes(&mut self, span: Span, subject: &str, count: usize, limit: usize) {
        if self.threshold.is_near(count, limit) {
            let diagnostic = near_limit(span, subject, count, limit, "bytes");
            self.out.push(
                diagnostic.help("shorten it before it reaches the limit, which Rootform enforces"),
            );
        }
    }

    /// Adds a diagnostic if `count` is close to `limit`. `subject` describes the value at `span`, such as "this list".
    fn check_count(&mut self, span: Span, subject: &str, count: usize, limit: usize, unit: &str) {
        if self.threshold.is_near(count, limit) {
            self.out.push(near_limit(span, subject, count, limit, unit));
        }
    }

    /// Checks an expression, and its `size` if that is known.
    fn check_expression(&mut self, parsed: &ParsedExpr, size: Option<Size>) {
        let span = parsed.expr.unwrapped().span;
        self.check_bytes(span, "this expression", parsed.bytes, MAX_BYTES);

        let Some(Size { depth, nodes }) = size else { return };
        if self.threshold.is_near(depth, MAX_DEPTH) {
            let message =
                format!("this expression is nested {depth} levels deep; the limit is {MAX_DEPTH}");
            let diagnostic = Diagnostic::new(NAME, span, message);

            // The fix adds parentheses to a long chain of `&&` or `||`, if that lowers the depth enough.
            let is_low_enough =
                |depth| depth <= MAX_DEPTH && !self.threshold.is_near(depth, MAX_DEPTH);
            self.out.push(with_regrouping(diagnostic, self.text, parsed, is_low_enough));
        }
        self.check_count(
            span,
            "this expression",
            nodes,
            MAX_NODES,
            ExpressionMeasure::Nodes.unit(),
        );
    }

    /// Checks the predicates in the `match` blocks of a rule and of its members.
    fn check_predicates(&mut self, rule: &Rule) {
        let member_matches = members(rule).filter_map(|member| member.matching.as_ref());
        for matching in rule.matching.iter().chain(member_matches) {
            if let Some(field) = &matching.predicate {
                self.check_expression(&field.value.parsed, field.value.size);
            }
        }
    }

    /// Checks the paths in `via` and `by`. Emissions are the `context`, `relation` and `contribution` blocks.
    fn check_paths(&mut self, rule: &Rule) {
        let emission_paths = rule.emissions.iter().filter_map(|emission| emission.via.as_ref());
        let member_paths = members(rule).filter_map(|member| member.via.as_ref());
        for via in emission_paths.chain(member_paths) {
            self.check_expression(&via.value.parsed, None);
        }

        for emission in &rule.emissions {
            if let Some(matching) = &emission.matching
                && let Some(by) = &matching.by
            {
                for path in &by.value {
                    self.check_expression(&path.parsed, None);
                }
            }
        }
    }

    fn check_policy(&mut self, policy: &Policy) {
        if let Some(field) = &policy.message {
            let value = &field.value;
            self.check_bytes(value.span, "this message", value.value.len(), MAX_TEXT);
        }
        if let Some(field) = &policy.assertion {
            let (parsed, assertion) = &field.value;
            self.check_expression(parsed, assertion.size);
        }

        let Some(target) = &policy.target else { return };
        if let Some(field) = &target.rules {
            self.check_count(field.name, "this list", field.value.len(), MAX_ITEMS, "rules");
        }
        if let Some(field) = &target.dialects {
            self.check_count(field.name, "this list", field.value.len(), MAX_ITEMS, "dialects");
        }
    }
}

/// Returns the members in the `composition` block of a rule.
fn members<'r, 't>(rule: &'r Rule<'t>) -> impl Iterator<Item = &'r Member<'t>> {
    rule.composition.iter().flat_map(|composition| &composition.members)
}
