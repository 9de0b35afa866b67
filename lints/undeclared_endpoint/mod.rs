//! `undeclared-endpoint`: target of a link without `identity` or `endpoint`.

use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, FileDiagnostic, Location, Texts};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Emitted, Root, RuleIndex};
use crate::text::listed;
use std::collections::{BTreeMap, BTreeSet};

declare_lint! {
    name: "undeclared-endpoint",
    group: Suspicious,
    summary: "target of a link without `identity` or `endpoint`",
    languages: [Rootform],
    fix: Unsafe,
    passes: [RootPass(check)],
}

/// Rule that is the target of an emission.
struct Target<'a> {
    rule: &'a RuleIndex,
    /// First emission.
    emitted: Emitted<'a>,
    /// Attributes that emissions compare.
    attributes: BTreeSet<&'a str>,
    /// Whether another lint reports a missing block.
    is_reported: bool,
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    if !root.names_are_known()
        || root.all_rules().all(|(_, rule)| rule.identity.is_some() && rule.has_endpoint)
    {
        return;
    }
    let mut targets = BTreeMap::new();
    for target in root.link_targets() {
        let paths = target.links.iter().filter_map(|emitted| emitted.link.by.as_ref()).flatten();
        let attributes: BTreeSet<&str> = paths.map(|path| &*path.name).collect();
        // `undeclared-identity` reports attributes that no rule declares.
        let is_undeclared = !attributes.is_empty()
            && target.is_own
            && target.rules.iter().all(|(_, rule)| rule.identity.is_none());
        let is_reported =
            is_undeclared || target.links.iter().any(|found| target.is_unreachable(found.link));
        for (file, rule) in target.rules {
            let known = targets.entry((file, rule.header)).or_insert_with(|| Target {
                rule,
                emitted: target.links[0],
                attributes: BTreeSet::new(),
                is_reported: false,
            });
            known.attributes.extend(&attributes);
            known.is_reported |= is_reported;
        }
    }
    for ((file, _), target) in targets.into_iter().filter(|(_, target)| !target.is_reported) {
        out.extend(target.diagnostic(file, context.texts));
    }
}

impl Target<'_> {
    fn diagnostic(&self, file: usize, texts: Texts<'_>) -> Option<FileDiagnostic> {
        let rule = self.rule;
        let missing = [("identity", rule.identity.is_none()), ("endpoint", !rule.has_endpoint)];
        let missing = missing.into_iter().filter_map(|(name, is)| is.then_some(name));
        let missing: Vec<&str> = missing.collect();
        let name = &rule.name.as_ref()?.name;
        if missing.is_empty() {
            return None;
        }
        let any = listed(&missing, "or");
        let blocks = listed(&missing, "and");
        let message = format!("rule `{name}` is the target of a link, but has no {any}");
        let emitted = &self.emitted;
        let other = (emitted.file != file).then(|| texts(emitted.file));
        let place = Location { file: other, span: emitted.link.header };
        let diagnostic =
            Diagnostic::new(NAME, rule.header, message).related_at(place, "link to this rule");
        let diagnostic = match self.addition(&missing, &texts(file).text) {
            Some(edit) => {
                let attributes = listed(&Vec::from_iter(&self.attributes), "and");
                diagnostic.fix(Fix::risky(format!("add {blocks} with {attributes}"), [edit]))
            }
            None => diagnostic.help(format!("add {blocks} with the attributes that identify it")),
        };
        Some(FileDiagnostic { file, diagnostic })
    }

    /// Returns the edit that adds the `missing` blocks after `as`, with the attributes that emissions
    /// compare. Returns `None` if there are none.
    fn addition(&self, missing: &[&str], text: &str) -> Option<Edit> {
        let span = self.rule.concept_span.filter(|_| !self.attributes.is_empty())?;
        let attributes: Vec<_> = self.attributes.iter().map(|name| format!("\"{name}\"")).collect();
        let attributes = attributes.join(", ");
        let start = span.start as usize;
        let end = span.end as usize;
        if text[start..].starts_with('"') {
            let block = |name| format!(", \"{name}\": {{ \"attributes\": [{attributes}] }}");
            return Some(Edit::insert(end, missing.iter().map(block).collect::<String>()));
        }
        let line = end + text[end..].find('\n')?;
        // A comment after the attribute stays on its line.
        let rest = text[end..line].trim();
        let ending = if text[..line].ends_with('\r') { "\r\n" } else { "\n" };
        let block = |name| {
            [&format!("  {name} {{"), &format!("    attributes = [{attributes}]"), "  }"]
                .map(|line| format!("{line}{ending}"))
                .concat()
        };
        let blocks: Vec<String> = missing.iter().map(block).collect();
        (rest.is_empty() || rest.starts_with(['#', '/']))
            .then(|| Edit::insert(line + 1, format!("{ending}{}", blocks.join(ending))))
    }
}
