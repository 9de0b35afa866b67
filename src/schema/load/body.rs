//! Loading of bodies and their variants.

use super::reading::Reading;
use super::{Draft, Loader};
use crate::messages::invalid_schema;
use crate::schema::match_body::check;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{Group, Located, Origin, Variant};
use crate::schema::{Body, BodyId, Item};
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef};
use std::collections::HashMap;

/// Maximum nesting depth of bodies that are read.
const MAX_DEPTH: usize = 200;
/// Maximum number of merged variants in all bodies of a schema.
const MAX_MERGED: usize = 4096;

/// Body as declared, before its variants are merged.
#[derive(Clone, Default)]
pub(super) struct RawBody {
    pub(super) items: Vec<Item>,
    pub(super) open: bool,
    pub(super) groups: Vec<Group>,
    /// Variants of each `one_of` block.
    one_ofs: Vec<Vec<RawVariant>>,
    /// Names of siblings that rules refer to. They are checked after all items have been read.
    pub(super) sibling_names: Vec<Located<String>>,
    pub(super) origin: Option<Origin>,
}

#[derive(Clone)]
struct RawVariant {
    name: String,
    description: Option<String>,
    origin: Origin,
    body: RawBody,
}

/// Combination of one variant from each `one_of` block, merged into the body.
struct Form<'v> {
    variants: Vec<&'v RawVariant>,
    body: RawBody,
}

impl Loader<'_> {
    /// Reads a `body` block.
    pub(super) fn raw_body<'t>(
        &mut self,
        reading: &Reading<'t>,
        body: BodyRef<'t>,
        origin: Origin,
        depth: usize,
    ) -> RawBody {
        let mut raw = RawBody { origin: Some(origin), ..RawBody::default() };
        if depth > MAX_DEPTH {
            // The check of the document has already reported the nesting depth.
            raw.open = true;
            return raw;
        }

        let language = &*LANGUAGE;
        let found = check(reading.document, body, &language.schema, language.body);
        raw.open = reading.flag(&found, "open").is_some();

        let mut seen: HashMap<(bool, String), Span> = HashMap::new();
        for (declared, block) in &found.blocks {
            let kind = declared.block_type.as_ref();
            if kind == "one_of" {
                raw.one_ofs.extend(self.one_of(reading, block, depth));
                continue;
            }

            let Some(label) = block.labels.first() else { continue };
            let key = (kind == "block_header", label.text.to_string());
            if let Some(first) = seen.get(&key) {
                self.declared_twice(reading, kind, block, *first);
                continue;
            }
            seen.insert(key, block.header);

            let item = if kind == "attribute" {
                self.attribute(reading, block, &mut raw)
            } else {
                self.block_header(reading, block, depth)
            };
            raw.items.push(item);
        }
        raw
    }

    fn declared_twice(&mut self, reading: &Reading, kind: &str, block: &Block, first: Span) {
        let name = block.labels.first().map_or("", |label| &label.text);
        let kind = if kind == "attribute" { "attribute" } else { "block type" };
        let span = block.header;
        let diagnostic = if reading.draft == Draft::D2025 {
            invalid_schema::ignored_duplicate(span, kind, name, first)
        } else {
            invalid_schema::duplicate(span, kind, name, Some(first))
        };
        self.fault(reading.file, diagnostic);
    }

    fn one_of<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Block<'t>,
        depth: usize,
    ) -> Option<Vec<RawVariant>> {
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.one_of);

        let mut variants: Vec<RawVariant> = Vec::new();
        for block in found.blocks("variant") {
            let Some(label) = block.labels.first() else { continue };
            let origin = reading.origin(block.header);
            if let Some(first) = variants.iter().find(|variant| variant.name == label.text) {
                let span = block.header;
                let first = first.origin.span;
                let diagnostic =
                    invalid_schema::duplicate(span, "variant", &label.text, Some(first));
                self.fault(reading.file, diagnostic);
                continue;
            }

            let inside = check(reading.document, block.body, &language.schema, language.variant);
            let body = match inside.blocks("body").next() {
                Some(body) => self.raw_body(reading, body.body, origin, depth + 1),
                None => RawBody { origin: Some(origin), ..RawBody::default() },
            };
            let description = reading.text(&inside, "description").map(|text| text.value);
            let name = label.text.to_string();
            variants.push(RawVariant { name, description, origin, body });
        }
        (!variants.is_empty()).then_some(variants)
    }

    /// Adds a body to the schema, together with a merged body for each of its variants.
    pub(super) fn finish(&mut self, file: usize, raw: RawBody) -> BodyId {
        self.look_up_siblings(file, &raw);
        self.merge(file, raw)
    }

    fn merge(&mut self, file: usize, mut raw: RawBody) -> BodyId {
        let one_ofs = std::mem::take(&mut raw.one_ofs);
        let mut forms: Vec<Form> = Vec::new();
        if !one_ofs.is_empty() {
            forms.push(Form { variants: Vec::new(), body: raw.clone() });
        }
        for variants in &one_ofs {
            let mut next = Vec::new();
            for form in &forms {
                for variant in variants {
                    self.merged += 1;
                    if self.merged > MAX_MERGED {
                        let span = variant.origin.span;
                        self.fault(file, invalid_schema::too_many_variants(span, MAX_MERGED));
                        return self.placeholder();
                    }
                    let mut chosen = form.variants.clone();
                    chosen.push(variant);
                    next.push(Form { variants: chosen, body: overlaid(&form.body, &variant.body) });
                }
            }
            forms = next;
        }

        let variants = forms.into_iter().map(|form| self.add_variant(file, form)).collect();
        let RawBody { items, open, groups, origin, .. } = raw;
        self.schema.add(Body { items, open, variants, groups, origin, ..Body::default() })
    }

    /// Adds the body of `form` to the schema, and returns it as a single variant.
    fn add_variant(&mut self, file: usize, form: Form<'_>) -> Variant {
        let Form { variants, body } = form;
        let names: Vec<&str> = variants.iter().map(|v| v.name.as_str()).collect();
        let descriptions: Vec<_> = variants.iter().filter_map(|v| v.description.clone()).collect();
        Variant {
            name: names.join(" + ").into(),
            description: (!descriptions.is_empty()).then(|| descriptions.join(" ")),
            origin: variants.first().map(|variant| variant.origin),
            body: self.merge(file, body),
        }
    }

    /// Reports references to unknown siblings.
    fn look_up_siblings(&mut self, file: usize, raw: &RawBody) {
        let mut sibling_names = Vec::new();
        let mut known: Vec<String> = Vec::new();
        let mut open = false;
        let mut pending = vec![raw];
        while let Some(body) = pending.pop() {
            open |= body.open;
            sibling_names.extend(&body.sibling_names);
            known.extend(body.items.iter().map(|item| item.key().1.to_string()));
            pending.extend(body.one_ofs.iter().flatten().map(|variant| &variant.body));
        }
        if open {
            return;
        }

        let siblings: Vec<&str> = known.iter().map(String::as_str).collect();
        for sibling in sibling_names {
            let (name, Some(origin)) = (sibling.value.as_str(), sibling.origin) else { continue };
            if siblings.contains(&name) {
                continue;
            }
            self.fault(file, invalid_schema::unknown_sibling(origin.span, name, &siblings));
        }
    }
}

/// Merges `variant` into `body`. Declarations of the variant take precedence.
fn overlaid(body: &RawBody, variant: &RawBody) -> RawBody {
    let mut merged = body.clone();
    merged.items.retain(|item| variant.items.iter().all(|other| other.key() != item.key()));
    merged.items.extend(variant.items.iter().cloned());
    merged.open |= variant.open;

    // A group is replaced together with the attribute that declares it.
    let redeclared = |group: &Group| {
        let Some(declaring) = group.names.first() else { return false };
        variant.items.iter().filter_map(Item::as_attribute).any(|other| other.name == *declaring)
    };
    merged.groups.retain(|group| !redeclared(group));
    for group in &variant.groups {
        if !merged.groups.iter().any(|other| same_group(other, group)) {
            merged.groups.push(group.clone());
        }
    }

    merged.one_ofs.extend(variant.one_ofs.iter().cloned());
    merged
}

/// Checks whether two groups have the same names and rule, regardless of their order.
pub(super) fn same_group(a: &Group, b: &Group) -> bool {
    a.exactly_one == b.exactly_one
        && a.names.len() == b.names.len()
        && a.names.iter().all(|name| b.names.contains(name))
}
