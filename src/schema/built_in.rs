//! Schema documents that are compiled in, as the grammars of languages.
//!
//! A newer version of a tool can define more names. An unknown name is therefore only an error if it
//! is similar to a declared name or belongs in another body. Otherwise, it is a warning.

use super::load::{Options, SchemaAuthor, load_from};
use super::match_body::{BodyContents, Fault};
use super::validate::{check_built_in_block, check_built_in_file};
use super::{Body, BodyId, Schema, SchemaItemKind};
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
    text: &'static str,
    loaded: OnceLock<(Schema, BodyId)>,
}

/// A body that was matched with its schema.
pub(crate) struct VisitedBody<'a, 't> {
    /// The types of the blocks around the body, from the outside to the inside.
    pub(crate) path: &'a [&'a str],
    /// The block that the body belongs to, or `None` at the top level.
    pub(crate) block: Option<&'a Block<'t>>,
    pub(crate) contents: &'a BodyContents<'t, 'a>,
}

/// Function that checks in each body what a schema cannot express.
pub(crate) type BodyCallback<'a, 't> = &'a dyn Fn(&VisitedBody<'_, 't>, &mut Vec<Diagnostic>);

impl BuiltIn {
    pub(crate) const fn new(text: &'static str) -> Self {
        Self { text, loaded: OnceLock::new() }
    }

    /// Returns the document without its [tolerances](super::tolerance), which makes it valid as a user's schema.
    pub(crate) fn portable_text(&self) -> String {
        self.text
            .split_inclusive('\n')
            .filter(|line| !line.trim_start().starts_with("tolerates ="))
            .collect()
    }

    /// Returns the schema and its top level.
    pub(crate) fn root(&self) -> (&Schema, BodyId) {
        let (schema, root) = self.loaded.get_or_init(|| self.load());
        (schema, *root)
    }

    /// Returns the body of a whole file.
    pub(crate) fn top_level(&self) -> &Body {
        let (schema, root) = self.root();
        schema.body(root)
    }

    /// Returns the schema and the body of its top-level block `name`.
    pub(crate) fn block_body(&self, name: &str) -> Option<(&Schema, BodyId)> {
        let (schema, root) = self.root();
        Some((schema, schema.body(root).block(name)?.body))
    }

    /// Returns the types of the top-level blocks.
    pub(crate) fn block_types(&self) -> Vec<&str> {
        self.top_level().names(SchemaItemKind::Block)
    }

    /// Checks a whole file, and calls `check_body` for each of its bodies.
    pub(crate) fn check<'t>(
        &self,
        document: Document<'t>,
        check_body: BodyCallback<'_, 't>,
    ) -> Vec<Diagnostic> {
        let (schema, root) = self.root();
        check_built_in_file(document, schema, root, check_body)
    }

    /// Checks a block against one of the bodies.
    pub(crate) fn check_block<'t>(
        &self,
        body: BodyId,
        document: Document<'t>,
        block: &Block<'t>,
    ) -> Vec<Diagnostic> {
        let (schema, _) = self.root();
        check_built_in_block(document, block, schema, body)
    }

    /// Checks a block whose content depends on a label or an attribute, such as `backend "s3"`,
    /// against the top-level block `name`. Returns `None` if there is no such block.
    pub(crate) fn check_as<'t>(
        &self,
        name: &str,
        document: Document<'t>,
        block: &Block<'t>,
    ) -> Option<Vec<Diagnostic>> {
        let (schema, body) = self.block_body(name)?;
        Some(check_built_in_block(document, block, schema, body))
    }

    fn load(&self) -> (Schema, BodyId) {
        let options = Options { strict: false, local: &|_| None, documents: &Documents::default() };
        let loaded = load_from(SchemaAuthor::BuiltIn, Path::new(""), self.text, options);
        assert!(loaded.faults.is_empty(), "{:?}", loaded.faults);

        let root = loaded.root.expect("a built-in schema has a body");
        let mut schema = loaded.schema;

        // Diagnostics must not point to a file that users do not have.
        schema.files.clear();

        // `Schema::top_declares` and `may_be_new` recognize the top level by its missing origin.
        let top_level = Body { origin: None, ..schema.body(root).clone() };
        schema.replace(root, top_level);

        (schema, root)
    }
}

/// Checks whether `fault` is a name that a newer version may define in `body`. `grammar` is the schema
/// of the whole file, or `None` if only one block is checked.
pub(super) fn may_be_new(fault: &Fault<'_, '_>, body: &Body, grammar: Option<&Schema>) -> bool {
    let Some((kind, name)) = fault.unknown_item() else { return false };
    let name = &*name.text;

    let declared_names = body.names(kind);
    let is_typo = declared_names.iter().any(|declared| similar_name(name, &[declared]).is_some());
    if is_typo {
        return false;
    }

    let Some(grammar) = grammar else { return true };
    let belongs_in_other_block =
        grammar.blocks().any(|block| grammar.body(block.body).find(kind, name).is_some());
    if belongs_in_other_block {
        return false;
    }

    match kind {
        SchemaItemKind::Block => !grammar.top_declares(name),
        // If the top level only has blocks, any attribute there is misplaced.
        SchemaItemKind::Attribute => {
            let is_top_level = body.origin.is_none();
            !(is_top_level && declared_names.is_empty())
        }
    }
}

/// Marks a diagnostic that a newer release of the tool could make wrong, by adding a name or a value.
pub(crate) fn mark_release_dependent(diagnostic: Diagnostic) -> Diagnostic {
    const RELEASE_DEPENDENT_LINTS: [&str; 7] = [
        invalid_label::NAME,
        invalid_value::NAME,
        non_constant_value::NAME,
        unknown_attribute::NAME,
        unknown_block::NAME,
        value_not_permitted::NAME,
        wrong_type::NAME,
    ];

    if RELEASE_DEPENDENT_LINTS.contains(&diagnostic.lint) {
        diagnostic.given(Assumptions::KNOWN_RELEASE)
    } else {
        diagnostic
    }
}
