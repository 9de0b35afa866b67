//! The providers of a module, and the checks of its blocks against their schemas.
//!
//! [`Bindings`] checks the structure of the blocks, and records the definition of each resource and
//! argument. Their values and the references to them are checked when types are inferred.

mod bindings;
mod deprecations;
mod functions;
mod lock_file;
mod paths;
mod requirements;
mod structure;
mod usage;
mod versions;

pub(super) use bindings::Bindings;
pub(super) use functions::call;
pub(crate) use lock_file::{LOCK_FILE, Locks};
pub(super) use usage::is_used;
pub(crate) use versions::{Providers, local_name, usage};

use crate::diagnostic::Diagnostic;
use crate::messages::unknown_attribute;
use crate::providers::{CORE, Fit, Kind, Provider, is_misspelled};
use crate::schema::{
    BodyId, Labels, Schema, {self},
};
use crate::span::{Name, Span};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};
use crate::version::Version;
use std::sync::{Arc, LazyLock};

/// The numbers of labels of the blocks that are read here, which JSON does not show.
static LABELS: LazyLock<(Schema, BodyId)> = LazyLock::new(|| {
    let (mut schema, mut body) = (Schema::default(), schema::Body::default());
    let inner = schema.add(schema::Body::default());
    let types: [&[&str]; 3] = [
        &["content"],
        &["provider", "module", "check", "dynamic"],
        &["resource", "data", "ephemeral"],
    ];
    for (count, names) in types.into_iter().enumerate() {
        body.items.extend(names.iter().map(|name| {
            schema::Item::Block(schema::Block {
                block_type: (*name).into(),
                labels: Labels::Exactly(count),
                min: 0,
                max: None,
                mixed_with_previous: false,
                body: inner,
                rules: None,
            })
        }));
    }
    let id = schema.add(body);
    (schema, id)
});

fn blocks<'t>(document: Document<'t>, body: BodyRef<'t>) -> impl Iterator<Item = Block<'t>> {
    let items = document.items(body, &LABELS.0, LABELS.0.body(LABELS.1));
    items.into_iter().filter_map(|item| if let Item::Block(it) = item { Some(it) } else { None })
}

fn attribute<'t>(document: Document<'t>, body: BodyRef<'t>, name: &str) -> Option<Attribute<'t>> {
    document.plain_items(body).into_iter().find_map(|item| match item {
        Item::Attribute(attribute) if attribute.name.text == name => Some(attribute),
        _ => None,
    })
}

/// Returns the span of a name without its quotes.
fn unquoted(text: &str, name: &Name<'_>) -> Span {
    let written = &text[name.span.range()];
    let quotes = u32::from(written.len() > 1 && written.starts_with('"') && written.ends_with('"'));
    Span { start: name.span.start + quotes, end: name.span.end - quotes }
}

/// Paths of names that Terraform has added to its own provider after the built-in schema.
const NEWER_IN_CORE: [&[&str]; 1] = [&["terraform_data", "store"]];

/// The provider and the kind of a definition, which determine how mistakes with it are reported.
#[derive(Clone)]
pub(super) struct Origin {
    provider: Arc<Provider>,
    kind: Kind,
    /// The oldest version that the constraints of the module itself allow, if they have a lower bound.
    oldest: Option<Version>,
}

impl Origin {
    /// Checks whether the version in use can accept what the schema rejects. Terraform promises to
    /// only add names to its own provider.
    pub(super) fn is_uncertain(&self) -> bool {
        self.provider.fit == Fit::Uncertain && self.provider.address() != CORE
    }

    /// Checks whether every version that the module allows has the member `name` below `parents`.
    fn is_in_all_versions(&self, parents: &[&str], name: &str) -> bool {
        let path = [parents, &[name]].concat();
        self.oldest
            .as_ref()
            .is_none_or(|oldest| self.provider.exists_since(oldest, self.kind, &path))
    }

    /// Returns why a name that the schema lacks is accepted.
    fn may_be_newer(&self) -> String {
        let label = self.provider.label.replace(CORE, "Terraform");
        format!("it is not in {label}, but a newer version may be in use")
    }

    /// Names the schema in a diagnostic that may not apply to older versions.
    fn named(&self, diagnostic: Diagnostic) -> Diagnostic {
        with_schema(diagnostic, &self.provider.newest_label())
    }

    /// Completes the diagnostic of something that the schema rejects.
    pub(super) fn mistake(&self, mut diagnostic: Diagnostic) -> Diagnostic {
        diagnostic.mild |= self.is_uncertain();
        with_schema(diagnostic, &self.provider.label)
    }

    /// Completes the diagnostic of the last name in `path`, which is not one of `known`. Returns
    /// `None` if a newer version has probably added it.
    fn unknown(
        &self,
        mut diagnostic: Diagnostic,
        path: &[&str],
        known: &[&str],
    ) -> Option<Diagnostic> {
        let name = path.last()?;
        if self.provider.address() == CORE && NEWER_IN_CORE.contains(&path) {
            return None;
        }
        if let Some((major, former)) = self.provider.removed(self.kind, path) {
            diagnostic =
                unknown_attribute::removed(diagnostic, major, former.replacement.as_deref());
        } else if self.provider.fit == Fit::Uncertain
            && !known.iter().any(|it| is_misspelled(name, it))
        {
            return (!self.is_uncertain()).then(|| self.named(diagnostic).mild());
        }
        Some(self.mistake(diagnostic))
    }
}

fn with_schema(diagnostic: Diagnostic, label: &str) -> Diagnostic {
    let label = crate::text::on_one_line(label.replace(CORE, "Terraform"));
    Diagnostic { message: format!("{} ({label})", diagnostic.message), code: None, ..diagnostic }
}
