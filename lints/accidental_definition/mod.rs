//! `accidental-definition`: a link whose label defines a new context or relation, but probably means an existing one.
//!
//! ```hcl
//! context "network" { … } # not `rf.context.network`
//! relation "raeds" { … }  # not `reads`
//! ```

use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::passes::{RootContext, RootPass, locate};
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::suggest::{did_you_mean, pairs_with_one_typo};
use foldhash::HashMap;

declare_lint! {
    name: "accidental-definition",
    group: Suspicious,
    summary: "link label that is misspelled or hides a context of `rf`",
    languages: [Rootform],
    passes: [RootPass(check)],
}

/// How a dialect uses the name of one of its contexts or relations.
#[derive(Default)]
struct NameUses {
    /// Whether a top-level block defines it.
    is_defined: bool,
    /// The number of links that name it in `as`.
    references: usize,
    /// The file and header of each link that has it as its label.
    labels: Vec<(FileId, Span)>,
}

impl NameUses {
    /// Returns the link with this label, if nothing else has the name.
    fn only_label(&self) -> Option<(FileId, Span)> {
        match self.labels[..] {
            [label] if !self.is_defined && self.references == 0 => Some(label),
            _ => None,
        }
    }
}

fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    // A block that could not be parsed may define the name.
    if !root.names_are_known() {
        return;
    }

    for kind in [SymbolKind::Context, SymbolKind::Relation] {
        if !root.introduced().any(|(introduced, _)| introduced == kind) {
            continue;
        }

        let uses = collect_uses(root, kind);
        check_shared_names(kind, &uses, out);
        check_typos(kind, &uses, context.texts, out);
    }
}

fn collect_uses(root: &Root, kind: SymbolKind) -> HashMap<&str, NameUses> {
    let mut uses: HashMap<&str, NameUses> = HashMap::default();
    for definition in root.definitions().filter(|definition| definition.kind == kind) {
        uses.entry(&definition.name.name).or_default().is_defined = true;
    }

    for (file, rule) in root.all_rules() {
        for link in rule.links.iter().filter(|link| link.kind.symbol_kind() == Some(kind)) {
            match (&link.label, &link.symbol) {
                (Some(label), None) => {
                    uses.entry(label).or_default().labels.push((file, link.header));
                }
                (_, Some(key)) if root.names.is_own(key.owner()) => {
                    uses.entry(&key.name.name).or_default().references += 1;
                }
                _ => {}
            }
        }
    }
    uses
}

/// Reports the labels that have the name of a context of `rf`.
fn check_shared_names(
    kind: SymbolKind,
    uses: &HashMap<&str, NameUses>,
    out: &mut Vec<UnitDiagnostic>,
) {
    for name in kind.built_in() {
        let Some(NameUses { is_defined: false, labels, .. }) = uses.get(name) else { continue };

        for &(file, header) in labels {
            let shared = format!("rf.{}.{name}", kind.word());
            let diagnostic = Diagnostic::new(
                NAME,
                header,
                format!("this label defines a new {}, which is not `{shared}`", kind.word()),
            )
            .label(format!("policies that query `{shared}` never see this link"))
            .help(format!("remove the label, and add `as = {shared}`"));
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

/// Reports the labels that are used once, and are one typo from another name.
fn check_typos(
    kind: SymbolKind,
    uses: &HashMap<&str, NameUses>,
    texts: Texts<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    if uses.values().all(|name| name.only_label().is_none()) {
        return;
    }

    // Of two labels that are both used once, the later one is reported.
    let mut names: Vec<&str> = uses
        .keys()
        .copied()
        .filter(|name| !kind.built_in().contains(name) || uses[name].is_defined)
        .collect();
    names.sort_by_cached_key(|name| (uses[name].only_label(), *name));

    let mut typos = pairs_with_one_typo(&names);
    typos.dedup_by_key(|(name, _)| *name);

    for (name, intended) in typos {
        let Some((file, header)) = uses[name].only_label() else { continue };

        let message =
            format!("this label defines a new {} `{name}`, which no other link uses", kind.word());
        let diagnostic = Diagnostic::new(NAME, header, message);
        let diagnostic = match uses[intended].only_label() {
            // Either of them may have the typo.
            Some((other_file, other)) => diagnostic
                .related_at(locate(other_file, other, file, texts), "similar label")
                .help(format!("if it is the same as `{intended}`, spell both alike")),
            None => diagnostic.help(did_you_mean(intended)),
        };
        out.push(UnitDiagnostic::new(file, diagnostic));
    }
}
