//! Loading of `block_header` blocks: the IDs, numbers and bodies of blocks.
//!
//! ```hcl
//! block_header "listener" {
//!   id        = "listener"
//!   max_items = 3
//!
//!   body { … }
//! }
//!
//! block_header "fallback" { ref = block_header.listener }
//! ```

use super::document::SharedBody;
use super::refs::{ID_PREFIX, PendingRef};
use super::settings::{ParsedSchemaFile, SchemaSettings};
use super::{Draft, SchemaLoader};
use crate::messages::invalid_schema;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{BlockRules, BodySource, Located, Origin};
use crate::schema::{Block as BlockSchema, Body, BodyId, Labels};
use crate::span::Span;
use crate::syntax::document::Block;

/// The minimum and maximum number of blocks of one type.
struct BlockLimits {
    min: Located<usize>,
    max: Option<Located<usize>>,
}

impl SchemaLoader<'_> {
    /// Reads a `block_header` block in a body with the nesting `depth`.
    pub(super) fn read_block_header<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        block: &Block<'t>,
        block_type: &str,
        depth: usize,
    ) -> BlockSchema {
        let settings = file.settings(block.body, LANGUAGE.block_header);
        let origin = file.origin(block.header);

        let id = self.read_id(&settings);
        let body = match settings.contents.attribute("ref") {
            Some(reference) => self.read_ref(&settings, reference.value.span()),
            None => self.read_own_body(&settings, origin, depth),
        };
        if let Some(id) = &id {
            self.share_body(file.index, id, body);
        }

        let labels = self.read_labels(&settings);
        let BlockLimits { min, max } = self.read_limits(&settings);

        let (deprecated, replacement) = (settings.deprecation(), settings.string("replaced_by"));
        if let (None, Some(successor)) = (&deprecated, &replacement) {
            self.report(
                file.index,
                invalid_schema::replacement_without_deprecation(successor.span()),
            );
        }

        let has_body = ["body", "ref", "open"].iter().any(|it| settings.contents.mentions(it));
        let rules = BlockRules {
            origin: Some(origin),
            id: id.map(|id| id.value),
            labels,
            unique_labels: settings.flag("unique_labels").map(|span| file.locate((), span)),
            deprecated,
            replacement,
            alias_of: None,
            body_source: if has_body { BodySource::Declared } else { BodySource::Omitted },
            description: settings.description(),
            min_origin: min.origin,
            max_origin: max.as_ref().and_then(|max| max.origin),
        };
        BlockSchema {
            block_type: block_type.to_owned().into(),
            labels: Labels::Exactly(rules.labels.len()),
            min: min.value,
            max: max.map(|max| max.value),
            mixed_with_previous: false,
            body,
            rules: Some(Box::new(rules)),
        }
    }

    /// Reads `id`. It can be written like the `ref` that uses it, as in `id = block_header.node`.
    fn read_id(&mut self, settings: &SchemaSettings<'_>) -> Option<Located<String>> {
        let setting = settings.contents.attribute("id")?;
        if settings.file.evaluate(setting).is_some_and(|value| value.is_null()) {
            return None;
        }

        let Some(name) = settings.dotted_name("id") else {
            self.report(settings.file.index, invalid_schema::not_an_id(setting.value.span()));
            return None;
        };

        let id = name.value.trim_start_matches(ID_PREFIX);
        if id.is_empty() {
            return None;
        }
        Some(Located { value: id.to_owned(), origin: name.origin })
    }

    /// Reads the `ref` whose value is at `span`, and returns a placeholder for its body.
    fn read_ref(&mut self, settings: &SchemaSettings<'_>, span: Span) -> BodyId {
        let file = settings.file.index;

        if let Some(open) = settings.flag("open") {
            self.report(file, invalid_schema::beside_ref(open, "open", span));
        }
        if let Some(body) = settings.contents.blocks("body").next() {
            self.report(file, invalid_schema::beside_ref(body.header, "body", span));
        }

        let placeholder = self.add_placeholder();
        match settings.dotted_name("ref") {
            Some(path) => {
                self.pending_refs.push(PendingRef { placeholder, file, path: path.value, span });
            }
            None => self.report(file, invalid_schema::not_a_reference(span)),
        }
        placeholder
    }

    /// Returns the body of a block without `ref`.
    fn read_own_body(
        &mut self,
        settings: &SchemaSettings<'_>,
        origin: Origin,
        depth: usize,
    ) -> BodyId {
        let file = settings.file;
        let is_open = settings.flag("open").is_some();

        let Some(block) = settings.contents.blocks("body").next() else {
            // In the early draft, a block without a `body` can contain anything.
            let open = is_open || file.draft == Draft::D2025;
            return self.schema.add(Body { open, origin: Some(origin), ..Body::default() });
        };

        let mut body = self.read_body(file, block.body, origin, depth + 1);
        body.open |= is_open;
        self.add_body(file.index, body)
    }

    /// Makes `body` available to `ref` under an ID, unless another block has that ID.
    fn share_body(&mut self, file: usize, id: &Located<String>, body: BodyId) {
        let shared_bodies = &mut self.documents[file].shared_bodies;

        if let Some(first) = shared_bodies.get(&id.value) {
            let diagnostic =
                invalid_schema::duplicate(id.span(), "ID", &id.value, Some(first.id_span));
            self.report(file, diagnostic);
        } else {
            shared_bodies.insert(id.value.clone(), SharedBody { body, id_span: id.span() });
        }
    }

    /// Reads `min_items`, `max_items` and `required`. A maximum of 0 means that there is none.
    fn read_limits(&mut self, settings: &SchemaSettings<'_>) -> BlockLimits {
        let mut min =
            self.read_count(settings, "min_items").unwrap_or(Located { value: 0, origin: None });
        let max = self.read_count(settings, "max_items").filter(|max| max.value > 0);

        if let Some(max) = &max
            && min.value > max.value
        {
            let diagnostic = invalid_schema::reversed_limits(
                ("min_items", &min.value.to_string(), min.span()),
                ("max_items", &max.value.to_string(), max.span()),
            );
            self.report(settings.file.index, diagnostic);
        }

        if min.value == 0
            && let Some(required) = settings.flag("required")
        {
            min = settings.file.locate(1, required);
        }
        BlockLimits { min, max }
    }

    /// Returns the value of `min_items` or `max_items`, which must be a whole number.
    fn read_count(&mut self, settings: &SchemaSettings<'_>, name: &str) -> Option<Located<usize>> {
        let number = settings.number(name)?;

        let Some(count) = number.value.as_index() else {
            // The check against the schema language has already reported a negative number.
            if !number.value.is_negative() {
                self.report(settings.file.index, invalid_schema::not_whole(number.span(), name));
            }
            return None;
        };
        Some(Located { value: count, origin: number.origin })
    }
}
