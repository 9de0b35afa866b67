//! Schema documents that are compiled in, as the grammars of languages.
//!
//! A newer version of a tool can define more names. An unknown name is therefore only an error if it
//! is similar to a known one or belongs elsewhere, and otherwise a warning.

use super::load::{Author, Options, load_from};
use super::match_body::{BodyContents, Fault, names};
use super::validate::check_built_in;
use super::{Body, BodyId, Schema};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{
    invalid_label, invalid_value, non_constant_value, unknown_attribute, unknown_block,
    value_not_permitted, wrong_type,
};
use crate::source::Documents;
use crate::suggest::similar_name;
use crate::syntax::document::{Block, Document};
use std::path::Path;
use std::sync::OnceLock;

/// A schema document without imports, which is loaded on first use. A block without a `body` accepts
/// anything. Avoid `pattern`: each one is compiled when the document is loaded.
pub(crate) struct BuiltIn {
    pub(crate) text: &'static str,
    loaded: OnceLock<(Schema, BodyId)>,
}

/// A body that was matched with its schema.
pub(crate) struct Visited<'a, 't> {
    /// The types of the blocks around the body, from the outside to the inside.
    pub(crate) path: &'a [&'a str],
    /// The innermost of these blocks.
    pub(crate) block: Option<&'a Block<'t>>,
    pub(crate) contents: &'a BodyContents<'t, 'a>,
}

/// Function that checks in each body what a schema cannot express.
pub(crate) type Rules<'a, 't> = &'a dyn Fn(&Visited<'_, 't>, &mut Vec<Diagnostic>);

impl BuiltIn {
    pub(crate) const fn new(text: &'static str) -> Self {
        Self { text, loaded: OnceLock::new() }
    }

    /// Returns the schema and its top level.
    pub(crate) fn root(&self) -> (&Schema, BodyId) {
        let (schema, root) = self.loaded.get_or_init(|| {
            let documents = &Documents::default();
            let options = Options { strict: false, local: &|_| None, documents };
            let mut loaded = load_from(Author::BuiltIn, Path::new(""), self.text, options);
            assert!(loaded.faults.is_empty(), "{:?}", loaded.faults);

            // Diagnostics must not point to a file that users do not have.
            loaded.schema.files.clear();
            let root = loaded.root.expect("a built-in schema has a body");
            let top = Body { origin: None, ..loaded.schema.body(root).clone() };
            loaded.schema.replace(root, top);
            (loaded.schema, root)
        });
        (schema, *root)
    }

    /// Returns the schema and the body of its top-level block `name`.
    pub(crate) fn named(&self, name: &str) -> Option<(&Schema, BodyId)> {
        let (schema, root) = self.root();
        Some((schema, schema.body(root).block(name)?.body))
    }

    /// Returns the types of the top-level blocks.
    pub(crate) fn names(&self) -> Vec<&str> {
        let (schema, root) = self.root();
        names(schema.body(root), true)
    }

    /// Checks a whole file.
    pub(crate) fn check<'t>(
        &self,
        document: Document<'t>,
        rules: Rules<'_, 't>,
    ) -> Vec<Diagnostic> {
        check_built_in(document, None, self.root(), rules)
    }

    /// Checks a block against one of the bodies.
    pub(crate) fn check_block<'t>(
        &self,
        body: BodyId,
        document: Document<'t>,
        block: &Block<'t>,
    ) -> Vec<Diagnostic> {
        check_built_in(document, Some(block), (self.root().0, body), &|_, _| {})
    }

    /// Checks a block whose content depends on a label or an attribute, such as `backend "s3"`,
    /// against the top-level block `name`. Returns `None` if there is no such block.
    pub(crate) fn check_as<'t>(
        &self,
        name: &str,
        document: Document<'t>,
        block: &Block<'t>,
    ) -> Option<Vec<Diagnostic>> {
        Some(check_built_in(document, Some(block), self.named(name)?, &|_, _| {}))
    }
}

/// Checks whether `fault` is a name that a newer version may define in `body`. `grammar` is the schema
/// of the whole file.
pub(super) fn may_be_new(fault: &Fault<'_, '_>, body: &Body, grammar: Option<&Schema>) -> bool {
    let Some((name, is_block)) = fault.unknown_name() else { return false };
    let name = &*name.text;
    let known = names(body, is_block);
    let is_misplaced = |schema: &Schema| {
        let is_top_level = body.origin.is_none();
        schema.blocks().any(|block| schema.body(block.body).find(is_block, name).is_some())
            || if is_block { schema.top_declares(name) } else { is_top_level && known.is_empty() }
    };

    known.iter().all(|known| similar_name(name, &[known]).is_none())
        && !grammar.is_some_and(is_misplaced)
}

/// Marks a diagnostic that a newer release of the tool could make wrong, by adding a name or a value.
pub(crate) fn from_table(found: Diagnostic) -> Diagnostic {
    const OPEN_ENDED: [&str; 7] = [
        invalid_label::NAME,
        invalid_value::NAME,
        non_constant_value::NAME,
        unknown_attribute::NAME,
        unknown_block::NAME,
        value_not_permitted::NAME,
        wrong_type::NAME,
    ];
    if OPEN_ENDED.contains(&found.lint) { found.given(Assumptions::KNOWN_RELEASE) } else { found }
}
