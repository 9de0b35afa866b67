//! Loading of `one_of` blocks, and merging of their variants into the enclosing body.
//!
//! A body with several `one_of` blocks gets one variant for each combination. These blocks give the
//! variants `tcp + public`, `tcp + private`, `udp + public` and `udp + private`:
//!
//! ```hcl
//! one_of {
//!   variant "tcp" { … }
//!   variant "udp" { … }
//! }
//!
//! one_of {
//!   variant "public" { … }
//!   variant "private" { … }
//! }
//! ```

use super::SchemaLoader;
use super::body::RawBody;
use super::settings::ParsedSchemaFile;
use crate::messages::invalid_schema;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{Origin, Variant};
use crate::schema::{Body, BodyId, Item};
use crate::syntax::document::Block;
use std::mem;

/// Maximum number of merged variants in all bodies of a schema.
const MAX_MERGED_VARIANTS: usize = 4096;

/// Variant as declared, without the items of the enclosing body.
#[derive(Clone)]
pub(super) struct RawVariant {
    name: String,
    description: Option<String>,
    origin: Origin,
    pub(super) body: RawBody,
}

/// One variant from each `one_of` block, merged into the enclosing body.
struct VariantCombination<'v> {
    variants: Vec<&'v RawVariant>,
    merged_body: RawBody,
}

impl SchemaLoader<'_> {
    /// Reads the variants in a `one_of` block.
    pub(super) fn read_one_of<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        one_of: &Block<'t>,
        depth: usize,
    ) -> Vec<RawVariant> {
        let settings = file.settings(one_of.body, LANGUAGE.one_of);

        let mut variants: Vec<RawVariant> = Vec::new();
        for block in settings.contents.blocks("variant") {
            let Some(label) = block.labels.first() else { continue };
            let name = &*label.text;

            if let Some(first) = variants.iter().find(|variant| variant.name == name) {
                let diagnostic = invalid_schema::duplicate(
                    block.header,
                    "variant",
                    name,
                    Some(first.origin.span),
                );
                self.report(file.index, diagnostic);
                continue;
            }
            variants.push(self.read_variant(file, block, name, depth));
        }
        variants
    }

    fn read_variant<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        block: &Block<'t>,
        name: &str,
        depth: usize,
    ) -> RawVariant {
        let settings = file.settings(block.body, LANGUAGE.variant);
        let origin = file.origin(block.header);

        let body = match settings.contents.blocks("body").next() {
            Some(body_block) => self.read_body(file, body_block.body, origin, depth + 1),
            None => RawBody::new(origin),
        };
        RawVariant { name: name.to_owned(), description: settings.description(), origin, body }
    }

    /// Adds a merged body for each combination of variants to the schema, and then `body` itself.
    pub(super) fn add_with_variants(&mut self, file: usize, mut body: RawBody) -> BodyId {
        let one_ofs = mem::take(&mut body.one_ofs);
        let Some(combinations) = self.combine_variants(file, &body, &one_ofs) else {
            return self.add_placeholder();
        };

        let variants = combinations
            .into_iter()
            .map(|combination| self.add_combination(file, combination))
            .collect();

        let RawBody { items, open, groups, tool_deprecations, tolerances, origin, .. } = body;
        self.schema.add(Body {
            items,
            open,
            variants,
            groups,
            origin,
            tool_deprecations,
            tolerances,
            ..Body::default()
        })
    }

    /// Returns all combinations of variants, or reports that there are too many.
    fn combine_variants<'v>(
        &mut self,
        file: usize,
        body: &RawBody,
        one_ofs: &'v [Vec<RawVariant>],
    ) -> Option<Vec<VariantCombination<'v>>> {
        if one_ofs.is_empty() {
            return Some(Vec::new());
        }

        let mut combinations =
            vec![VariantCombination { variants: Vec::new(), merged_body: body.clone() }];
        for variants in one_ofs {
            for combination in mem::take(&mut combinations) {
                for variant in variants {
                    self.merged_variant_count += 1;
                    if self.merged_variant_count > MAX_MERGED_VARIANTS {
                        let span = variant.origin.span;
                        let diagnostic =
                            invalid_schema::too_many_variants(span, MAX_MERGED_VARIANTS);
                        self.report(file, diagnostic);
                        return None;
                    }
                    combinations.push(combination.extended_by(variant));
                }
            }
        }
        Some(combinations)
    }

    /// Adds the body of a combination to the schema, and returns the combination as a single variant.
    fn add_combination(&mut self, file: usize, combination: VariantCombination<'_>) -> Variant {
        let VariantCombination { variants, merged_body } = combination;

        let names: Vec<&str> = variants.iter().map(|variant| variant.name.as_str()).collect();
        let descriptions: Vec<&str> =
            variants.iter().filter_map(|variant| variant.description.as_deref()).collect();
        let description = if descriptions.is_empty() { None } else { Some(descriptions.join(" ")) };

        Variant {
            name: names.join(" + ").into(),
            description,
            origin: variants.first().map(|variant| variant.origin),
            // A variant can contain further `one_of` blocks.
            body: self.add_with_variants(file, merged_body),
        }
    }
}

impl<'v> VariantCombination<'v> {
    fn extended_by(&self, variant: &'v RawVariant) -> Self {
        let mut variants = self.variants.clone();
        variants.push(variant);
        Self { variants, merged_body: merge(&self.merged_body, &variant.body) }
    }
}

/// Merges `variant` into `body`. Declarations of the variant take precedence.
fn merge(body: &RawBody, variant: &RawBody) -> RawBody {
    let mut merged = body.clone();

    for item in &variant.items {
        merged.items.retain(|inherited| !inherited.is(item.kind(), item.name()));

        // A group is overridden together with the attribute that declares it.
        if let Item::Attribute(attribute) = item {
            merged.groups.retain(|group| !group.is_declared_by(&attribute.name));
        }
    }

    merged.items.extend(variant.items.iter().cloned());
    for group in &variant.groups {
        merged.add_group(group.clone());
    }
    merged.one_ofs.extend(variant.one_ofs.iter().cloned());
    merged.open |= variant.open;
    merged
}
