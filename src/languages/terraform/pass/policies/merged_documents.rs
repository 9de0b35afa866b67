//! Measures an `aws_iam_policy_document` together with the documents that it merges.
//!
//! ```hcl
//! data "aws_iam_policy_document" "all" {
//!   source_policy_documents   = [data.aws_iam_policy_document.base.json]
//!   override_policy_documents = [data.aws_iam_policy_document.exceptions.json]
//! }
//! ```
//!
//! The provider merges in *layers*: each source, the document's own statements, and then each override. A statement
//! replaces one with the same `sid` in an earlier layer. Its code is in
//! <https://github.com/hashicorp/terraform-provider-aws/blob/main/internal/service/iam/policy_model.go>.
//!
//! Only sizes are merged. A merged tree would make other lints repeat the mistakes of each source.

use super::part::PolicyPart;
use super::reader::{POLICY_DOCUMENT, PolicyReader};
use super::size::{bracketed_size, entry_size, statement_size};
use crate::id::{DeclarationId, ScenarioId};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::rc::Rc;

/// Maximum number of documents that are read for one policy. Shared sources can double their number with each level.
pub(super) const MAX_DOCUMENTS: usize = 64;

/// The size of a policy that consists of documents.
pub(super) struct MergedSize<'a> {
    pub(super) min_size: usize,
    /// The documents that were read.
    pub(super) documents: Vec<&'a Declaration>,
    /// Whether there are more than [`MAX_DOCUMENTS`].
    pub(super) is_truncated: bool,
}

/// The documents that have been read in each scenario. Many policies can share one.
#[derive(Default)]
pub(super) struct DocumentCache<'a>(HashMap<(DeclarationId, Option<ScenarioId>), Rc<Layers<'a>>>);

/// The layers of one document.
struct Layers<'a> {
    sources: Vec<Layer<'a>>,
    statements: Vec<Statement>,
    /// The size of the `policy_id`, if it may be set.
    id_size: Option<usize>,
    overrides: Vec<Layer<'a>>,
}

/// An element of `source_policy_documents` or `override_policy_documents`.
#[derive(Clone, Copy)]
enum Layer<'a> {
    Document(&'a Declaration),
    Unknown,
}

struct Statement {
    sid: Sid,
    min_size: usize,
}

enum Sid {
    Absent,
    Known(Rc<str>),
    Unknown,
}

impl<'a> DocumentCache<'a> {
    /// Measures the JSON that the provider writes for a `document`.
    pub(super) fn measure(
        &mut self,
        document: &'a Declaration,
        scenario: Option<ScenarioId>,
        context: &ModuleContext<'a>,
    ) -> MergedSize<'a> {
        let mut merge = Merge {
            context,
            scenario,
            cache: self,
            documents: Vec::new(),
            ancestors: Vec::new(),
            is_truncated: false,
            later_sids: HashSet::default(),
            has_later_unknown_sid: false,
            id_size: None,
            statement_sizes: Vec::new(),
        };
        merge.add_layer(Layer::Document(document));

        let entry_sizes = [
            // Both versions have the same length.
            entry_size("Version", "\"2012-10-17\"".len()),
            entry_size("Id", merge.id_size.unwrap_or(0)),
            entry_size("Statement", bracketed_size(merge.statement_sizes.into_iter())),
        ];
        MergedSize {
            min_size: bracketed_size(entry_sizes.into_iter()),
            documents: merge.documents,
            is_truncated: merge.is_truncated,
        }
    }
}

/// A traversal of a policy's layers from last to first, which collects what nothing later can replace.
struct Merge<'m, 'a> {
    context: &'m ModuleContext<'a>,
    scenario: Option<ScenarioId>,
    cache: &'m mut DocumentCache<'a>,
    documents: Vec<&'a Declaration>,
    /// The documents that include the current one.
    ancestors: Vec<DeclarationId>,
    is_truncated: bool,
    later_sids: HashSet<Rc<str>>,
    has_later_unknown_sid: bool,
    /// The size of the last `policy_id`, which replaces all earlier ones.
    id_size: Option<usize>,
    statement_sizes: Vec<usize>,
}

impl<'a> Merge<'_, 'a> {
    fn add_layer(&mut self, layer: Layer<'a>) {
        let Layer::Document(document) = layer else { return self.add_unknown_layer() };
        if self.ancestors.contains(&document.id) || !self.context.module.is_reliable(document) {
            return self.add_unknown_layer();
        }
        if self.documents.len() == MAX_DOCUMENTS {
            self.is_truncated = true;
            return self.add_unknown_layer();
        }

        let layers = self.layers_of(document);
        self.documents.push(document);
        self.ancestors.push(document.id);

        for &layer in layers.overrides.iter().rev() {
            self.add_layer(layer);
        }
        self.id_size = self.id_size.or(layers.id_size);
        self.add_statements(&layers.statements);
        for &layer in layers.sources.iter().rev() {
            self.add_layer(layer);
        }

        self.ancestors.pop();
    }

    fn add_unknown_layer(&mut self) {
        self.has_later_unknown_sid = true;
        self.id_size.get_or_insert(0);
    }

    /// Adds a document's own statements. They can't replace each other: the provider rejects a repeated `sid` there.
    fn add_statements(&mut self, statements: &[Statement]) {
        let may_have_later_sid = self.has_later_unknown_sid || !self.later_sids.is_empty();

        for Statement { sid, min_size } in statements {
            let may_be_replaced = match sid {
                Sid::Absent => false,
                Sid::Known(sid) => {
                    let is_repeated = !self.later_sids.insert(Rc::clone(sid));
                    is_repeated || self.has_later_unknown_sid
                }
                Sid::Unknown => may_have_later_sid,
            };
            if !may_be_replaced {
                self.statement_sizes.push(*min_size);
            }
        }

        self.has_later_unknown_sid |= statements.iter().any(|it| matches!(it.sid, Sid::Unknown));
    }

    fn layers_of(&mut self, document: &'a Declaration) -> Rc<Layers<'a>> {
        let Self { context, scenario, .. } = *self;
        let layers = self.cache.0.entry((document.id, scenario)).or_insert_with(|| {
            let instance = context.single_instance_in(document, scenario);
            Rc::new(PolicyReader { context, instance }.read_layers())
        });
        Rc::clone(layers)
    }
}

impl<'a> PolicyReader<'_, 'a> {
    fn read_layers(self) -> Layers<'a> {
        let items = self.context.sources().items(self.instance.declaration);
        let argument = |name: &str| items.iter().copied().find(|item| item.is(name));
        let layers_in = |name| argument(name).map_or_default(|list| self.read_layer_list(list));

        // Before version 5, the provider applied `override_json` last.
        let mut overrides = layers_in("override_policy_documents");
        overrides.extend(argument("override_json").map(|_| Layer::Unknown));

        let id = argument("policy_id").map(|id| self.read_attribute(id));
        Layers {
            sources: layers_in("source_policy_documents"),
            statements: self.read_statements(&items).iter().map(Statement::new).collect(),
            id_size: id.filter(|id| !is_unset(id)).as_ref().map(PolicyPart::min_size),
            overrides,
        }
    }

    fn read_layer_list(self, list: Node<'_>) -> Vec<Layer<'a>> {
        if let Some(tree) = list.tree()
            && let Expression::Array(elements) = unwrapped(tree.expression())
        {
            let to_layer =
                |element| self.find_document(element).map_or(Layer::Unknown, Layer::Document);
            return elements.iter().map(to_layer).collect();
        }

        let value = self.instance.value_of(list);
        if value.is_null() || value.length() == Some(0) { Vec::new() } else { vec![Layer::Unknown] }
    }

    /// Returns the document in `data.aws_iam_policy_document.NAME.json`.
    fn find_document(self, element: &Expression) -> Option<&'a Declaration> {
        let ["data", POLICY_DOCUMENT, name, "json" | "minified_json"] =
            plain_reference(element)?[..]
        else {
            return None;
        };
        let module = self.context.module;
        let document = module.find_by_names(SymbolKind::Data, &[POLICY_DOCUMENT, name])?;
        document.repetition.is_none().then_some(document)
    }
}

impl Statement {
    fn new(statement: &PolicyPart) -> Self {
        let sid = match statement.get("Sid").filter(|sid| !is_unset(sid)) {
            Some(sid) => sid.constant().map_or(Sid::Unknown, |sid| Sid::Known(sid.into())),
            None => Sid::Absent,
        };
        Self { sid, min_size: statement_size(statement) }
    }
}

/// Checks whether the provider ignores a `sid` or `policy_id`.
fn is_unset(value: &PolicyPart) -> bool {
    value.is_null() || value.text() == Some("")
}
