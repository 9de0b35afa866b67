//! `undeclared-identity`: a `by` path that is no identity attribute of the rules that its link refers to.
//!
//! ```hcl
//! rule "topic" {
//!   identity { attributes = ["arn"] }
//! }
//!
//! rule "subscription" {
//!   relation "reads" {
//!     to = rule.topic
//!     match { by = target.name } # `name` is not an identity attribute of `topic`
//!   }
//! }
//! ```
//!
//! If the `to` is a built-in concept, the rules of other dialects can be targets too. `unmatched-identity` checks those links.

pub(crate) mod messages;

use crate::db::ParsedFile;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::{
    Emitted, FileSpan, Key, Root, RootKind, RuleIndex, SpannedName,
};
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::edit::{NewItems, Position, Spacing};
use foldhash::{HashMap, HashMapExt, HashSet};

declare_lint! {
    name: "undeclared-identity",
    group: Correctness,
    summary: "`by` attribute missing from the target's identity",
    languages: [Rootform],
    codes: ["MATCH_IDENTITY_UNDECLARED"],
    fix: Unsafe,
    traits: [NeedsAllDialects],
    passes: [RootPass(check)],
}

/// Maximum number of rules that a diagnostic refers to.
const MAX_SHOWN: usize = 3;

/// The rules that the `to` of an emission resolves to.
struct TargetRules<'a> {
    /// Each rule with the index of its file.
    rules: Vec<(FileId, &'a RuleIndex)>,
    /// The identity attributes of all rules, sorted and without duplicates.
    attributes: Vec<&'a str>,
}

impl<'a> TargetRules<'a> {
    /// Returns the attribute that is `path` with a needless first name, such as `source.id` for `id`.
    fn item_with_root(&self, path: &str) -> Option<&'a str> {
        ["source", "target"].iter().find_map(|root| {
            let position = self.attributes.binary_search(&&*format!("{root}.{path}")).ok()?;
            Some(self.attributes[position])
        })
    }

    /// Returns the header of the first `identity` block that has this `item`.
    fn identity_with(&self, item: &str) -> Option<FileSpan> {
        self.rules.iter().find_map(|&(file, rule)| {
            let (span, attributes) = rule.identity.as_ref()?;
            attributes
                .as_ref()?
                .iter()
                .any(|path| **path == *item)
                .then_some(FileSpan { file, span: *span })
        })
    }
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    if root.kind != RootKind::Dialect || root.incomplete {
        return;
    }

    // Many emissions can refer to the same concept.
    let mut targets_by_symbol = HashMap::new();
    let mut items_with_root = HashSet::default();

    for Emitted { file, link, to, .. } in root.emitted() {
        let Some(paths) = &link.by else { continue };
        if !root.names.is_own(to.owner()) {
            continue;
        }

        let targets = targets_by_symbol
            .entry((to.kind, &to.name.name))
            .or_insert_with(|| target_rules(root, to));
        let Some(targets) = targets else { continue };

        for path in paths {
            if targets.attributes.binary_search(&&*path.name).is_ok() {
                continue;
            }

            // After `attributes = ["source.id"]`, the mistake is there, and not in each link.
            let Some(item) = targets.item_with_root(&path.name) else {
                let diagnostic = diagnose(file, to, path, targets, context);
                out.push(UnitDiagnostic::new(file, diagnostic));
                continue;
            };
            if let Some(FileSpan { file, span }) = targets.identity_with(item)
                && items_with_root.insert((file, span, item))
            {
                let diagnostic = messages::item_with_root(span, item, &path.name);
                out.push(UnitDiagnostic::new(file, diagnostic));
            }
        }
    }
}

/// Returns the rules that a symbol of this dialect resolves to, or `None` if there are none or
/// they are not all known.
fn target_rules<'a>(root: &'a Root, to: &Key) -> Option<TargetRules<'a>> {
    if root.may_have_unread_rules_of(to) {
        return None;
    }

    let rules = root.rules_of(to);
    if rules.is_empty() {
        return None;
    }
    Some(TargetRules { rules, attributes: root.identity_attributes(to)? })
}

/// Returns the diagnostic for a `path` in `file` that none of the `targets` declares.
fn diagnose(
    file: FileId,
    to: &Key,
    path: &SpannedName,
    targets: &TargetRules<'_>,
    context: &RootContext<'_>,
) -> Diagnostic {
    let texts = context.texts;
    let description = match to.kind {
        SymbolKind::Rule => format!("rule `{}`", to.name.name),
        _ => format!("any rule with the concept `{}`", to.name.name),
    };
    let mut diagnostic =
        messages::undeclared(path.span, &path.name, &description, &targets.attributes);

    // The fix needs a single target that has no `identity` block yet, and whose type may have the attribute.
    if let [(target_file, rule)] = targets.rules[..]
        && rule.identity.is_none()
        && !context.providers.lacks(rule, &path.name)
        && let Some(help) = &diagnostic.help
        && let Some(edits) =
            insert_identity(&(context.parsed)(target_file), rule.header, &path.name)
    {
        let other_file = (target_file != file).then(|| texts(target_file));
        diagnostic.set_fix(Fix::unsafe_edits(help, edits).in_file(other_file));
    }

    for &(target_file, rule) in targets.rules.iter().take(MAX_SHOWN) {
        let location = |span| locate(target_file, span, file, texts);
        diagnostic = match &rule.identity {
            Some((header, _)) => diagnostic.related_at(location(*header), "identity declared here"),
            None => diagnostic.related_at(location(rule.header), "rule without `identity`"),
        };
    }

    diagnostic
}

/// Returns the edits that add an `identity` block with one `path` to the native rule with this `header`.
fn insert_identity(file: &ParsedFile, header: Span, path: &str) -> Option<Vec<Edit>> {
    let document = file.document()?;
    let block = document.block_code("identity", &format!("attributes = [\"{path}\"]"));
    document
        .native_item_at(header)?
        .edit()
        .insert(NewItems::new([block], Spacing::BlankLine), Position::First)
}
