//! Loading of `block_header` blocks: labels, counts and bodies.

use super::reading::Reading;
use super::{Draft, Loader, Pending};
use crate::messages::invalid_schema;
use crate::schema::match_body::{BodyContents, check};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{BlockRules, LabelRule, Located, Pattern};
use crate::schema::{Block, Body, BodyId, Item, Labels};
use crate::sort;
use crate::syntax::document::Block as Written;
use crate::syntax::pattern::{PatternError, compile, compile_within};
use std::collections::HashSet;

/// The further limits in bytes with which a pattern is compiled. Each repetition of a class such as `\pL` needs 43 KB,
/// and RE2 allows 1,000.
const LARGE_PATTERN_SIZES: [usize; 2] = [12 << 20, 64 << 20];

/// Maximum sum of these limits in a schema, since large patterns are slow to compile.
pub(super) const PATTERN_BUDGET: usize = 512 << 20;

/// The minimum and maximum number of blocks of one type.
struct BlockLimits {
    min: Located<usize>,
    max: Option<Located<usize>>,
}

impl Loader<'_> {
    pub(super) fn block_header<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Written<'t>,
        depth: usize,
    ) -> Item {
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.block_header);
        let block_type = block.labels.first().map(|label| label.text.to_string());

        let id = self.id(reading, &found);
        let body = self.block_body(reading, block, &found, depth);
        if let Some(id) = &id {
            self.register_id(reading, id, body);
        }

        let labels = self.labels(reading, block, &found);
        let BlockLimits { min, max } = self.block_limits(reading, &found);
        let unique_labels = reading
            .flag(&found, "unique_labels")
            .map(|span| Located { value: (), origin: Some(reading.origin(span)) });
        let rules = BlockRules {
            origin: Some(reading.origin(block.header)),
            id: id.map(|text| text.value),
            unique_labels,
            deprecated: reading.deprecation(&found),
            description: reading.text(&found, "description").map(|text| text.value),
            min_origin: min.origin,
            max_origin: max.as_ref().and_then(|max| max.origin),
            labels,
        };
        Item::Block(Block {
            block_type: block_type.unwrap_or_default().into(),
            labels: Labels::Exactly(rules.labels.len()),
            min: min.value,
            max: max.map(|max| max.value),
            mixed_with_previous: false,
            body,
            rules: Some(Box::new(rules)),
        })
    }

    /// Returns the body of the block: declared in the block, referenced by `ref`, or empty.
    fn block_body<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Written<'t>,
        found: &BodyContents<'t, '_>,
        depth: usize,
    ) -> BodyId {
        let file = reading.file;
        let open = reading.flag(found, "open");
        let own = found.blocks("body").next();
        if let Some(reference) = found.attribute("ref") {
            let span = reference.value.span();
            let own = own.map(|own| own.header);
            for (name, place) in [("open", open), ("body", own)] {
                if let Some(place) = place {
                    self.fault(file, invalid_schema::beside_ref(place, name, span));
                }
            }

            let body = self.placeholder();
            if let Some(Located { value: names, .. }) = reading.name(found, "ref") {
                self.pending.push(Pending { body, document: file, names, span });
            } else {
                self.fault(file, invalid_schema::not_a_reference(span));
            }
            return body;
        }

        let origin = reading.origin(block.header);
        if let Some(own) = own {
            let mut raw = self.raw_body(reading, own.body, origin, depth + 1);
            raw.open |= open.is_some();
            self.finish(file, raw)
        } else {
            let open = open.is_some() || reading.draft == Draft::D2025;
            self.schema.add(Body { open, origin: Some(origin), ..Body::default() })
        }
    }

    /// Reads `id`. It can be written like the `ref` that uses it.
    fn id<'t>(
        &mut self,
        reading: &Reading<'t>,
        found: &BodyContents<'t, '_>,
    ) -> Option<Located<String>> {
        let written = found
            .attribute("id")
            .filter(|id| !reading.value_of(id).is_some_and(|value| value.is_null()))?;
        let Some(Located { value, origin }) = reading.name(found, "id") else {
            self.fault(reading.file, invalid_schema::not_an_id(written.value.span()));
            return None;
        };

        let value = value.trim_start_matches("block_header.").to_owned();
        (!value.is_empty()).then_some(Located { value, origin })
    }

    fn register_id(&mut self, reading: &Reading<'_>, id: &Located<String>, body: BodyId) {
        let Some(origin) = id.origin else { return };
        let ids = &self.documents[reading.file].ids;
        if let Some((_, first)) = ids.get(&id.value) {
            let diagnostic = invalid_schema::duplicate(origin.span, "ID", &id.value, Some(*first));
            return self.fault(reading.file, diagnostic);
        }
        self.documents[reading.file].ids.insert(id.value.clone(), (body, origin.span));
    }

    /// Returns the rules for the labels. If both `label_names` and `label` blocks are given, their
    /// numbers must match.
    fn labels<'t>(
        &mut self,
        reading: &Reading<'t>,
        block: &Written<'t>,
        found: &BodyContents<'t, '_>,
    ) -> Vec<LabelRule> {
        let names = reading.texts(found, "label_names");
        let blocks: Vec<&Written<'t>> = found.blocks("label").collect();
        let mut rules: Vec<LabelRule> =
            blocks.iter().map(|label| self.label(reading, label)).collect();

        let mut seen = HashSet::new();
        for (rule, label) in rules.iter().zip(&blocks) {
            if !seen.insert(rule.name.clone()) {
                let diagnostic = invalid_schema::duplicate(label.header, "label", &rule.name, None);
                self.fault(reading.file, diagnostic);
            }
        }

        let Some(names) = names.filter(|names| !names.value.is_empty()) else { return rules };
        let span = names.origin.map_or(block.header, |origin| origin.span);
        if names.value.len() != rules.len() {
            if !rules.is_empty() {
                let diagnostic = invalid_schema::label_count(span, names.value.len(), rules.len());
                self.fault(reading.file, diagnostic);
            }
            return names.value.into_iter().map(LabelRule::unconstrained).collect();
        }

        // Use the order of `label_names` if both contain the same names.
        if names.value.iter().all(|name| rules.iter().any(|rule| rule.name == *name)) {
            let place = |rule: &LabelRule| names.value.iter().position(|name| *name == rule.name);
            sort::by_key(&mut rules, place);
        }
        rules
    }

    fn label<'t>(&mut self, reading: &Reading<'t>, block: &Written<'t>) -> LabelRule {
        let language = &*LANGUAGE;
        let found = check(reading.document, block.body, &language.schema, language.label);
        let name = block.labels.first().map(|label| label.text.to_string()).unwrap_or_default();

        let pattern = reading.text(&found, "pattern").and_then(|source| {
            let pattern = self.pattern(reading, &source)?;
            Some(Located { value: pattern, origin: source.origin })
        });

        let permitted = reading.texts(&found, "enum");
        if let Some(Located { value, origin: Some(origin) }) = &permitted
            && value.is_empty()
        {
            self.fault(reading.file, invalid_schema::empty_enum(origin.span));
        }

        LabelRule {
            name,
            pattern,
            permitted,
            description: reading.text(&found, "description").map(|text| text.value),
        }
    }

    /// Compiles a pattern, or reports why it is invalid.
    pub(super) fn pattern(
        &mut self,
        reading: &Reading<'_>,
        source: &Located<String>,
    ) -> Option<Pattern> {
        let mut result = compile(&source.value);
        for size in LARGE_PATTERN_SIZES {
            if matches!(result, Err(PatternError::TooLarge { .. })) && size <= self.pattern_budget {
                self.pattern_budget -= size;
                result = compile_within(&source.value, size);
            }
        }

        match result {
            Ok(regex) => Some(Pattern { regex, source: source.value.clone() }),
            Err(error) => {
                let reason = error.to_string();
                self.fault(reading.file, invalid_schema::invalid_pattern(source.span(), &reason));
                None
            }
        }
    }

    /// Reads `min_items`, `max_items` and `required`. A maximum of 0 means that there is none.
    fn block_limits(&mut self, reading: &Reading<'_>, found: &BodyContents<'_, '_>) -> BlockLimits {
        let min = self.block_count(reading, found, "min_items");
        let max = self.block_count(reading, found, "max_items").filter(|max| max.value > 0);
        if let (Some(min), Some(max)) = (&min, &max)
            && min.value > max.value
        {
            let diagnostic = invalid_schema::reversed_limits(
                ("min_items", &min.value.to_string(), min.span()),
                ("max_items", &max.value.to_string(), max.span()),
            );
            self.fault(reading.file, diagnostic);
        }

        let mut min = min.unwrap_or(Located { value: 0, origin: None });
        if min.value == 0
            && let Some(required) = reading.flag(found, "required")
        {
            min = Located { value: 1, origin: Some(reading.origin(required)) };
        }
        BlockLimits { min, max }
    }

    /// Returns the value of `min_items` or `max_items`, which must be a whole number.
    fn block_count(
        &mut self,
        reading: &Reading<'_>,
        found: &BodyContents<'_, '_>,
        name: &str,
    ) -> Option<Located<usize>> {
        let number = reading.number(found, name)?;
        let count = number.value.as_index();
        // The check against the schema language has already reported a negative number.
        if count.is_none() && !number.value.is_negative() {
            self.fault(reading.file, invalid_schema::not_whole(number.span(), name));
        }
        Some(Located { value: count?, origin: number.origin })
    }
}
