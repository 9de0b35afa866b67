//! The definitions and uses of names in a unit.

use super::{Definer, Item, Kind, Tool, UnitItems};
use crate::id::FileId;
use crate::span::{Name, Span};
use crate::types::Type;
use foldhash::{HashMap, HashSet};
use std::path::PathBuf;
use std::slice;

/// The names of a unit.
#[derive(Default)]
pub(crate) struct Names {
    pub(crate) definitions: Vec<Definition>,
    pub(crate) uses: Vec<Mention>,
    /// The names of variables in files with values. Setting a variable does not use it.
    pub(crate) assignments: Vec<Mention>,
    pub(crate) computed: Vec<ComputedName>,
    pub(crate) imported: Vec<ImportedName>,
    /// The indexes of the definitions, by the noun of their kind and by their name.
    index: HashMap<&'static str, HashMap<String, Vec<usize>>>,
}

/// A place that defines or uses a name.
pub(crate) struct Mention {
    pub(crate) kind: &'static Kind,
    pub(crate) name: String,
    pub(crate) file: FileId,
    /// The last part of the name, or the expression that computes it.
    pub(crate) span: Span,
}

pub(crate) struct Definition {
    pub(crate) mention: Mention,
    /// The id of its item.
    pub(super) item: usize,
    /// The span of the whole item.
    pub(crate) extent: Span,
    pub(crate) of: Type,
    /// Why the name cannot be changed, if it cannot.
    pub(crate) fixed: Option<&'static str>,
}

/// A place that may use any name of a kind.
pub(crate) struct ComputedName {
    pub(super) noun: &'static str,
    pub(super) file: FileId,
    pub(super) span: Span,
}

/// A use of a name that another file defines.
pub(crate) struct ImportedName {
    pub(super) mention: Mention,
    pub(super) home: PathBuf,
}

impl Mention {
    /// Returns a mention in `item`. Quotes and the first parts of the name may be in `span`.
    pub(crate) fn new(kind: &'static Kind, name: &str, item: Item<'_>, span: Span) -> Self {
        let span = last_part(item.node.text(span), span, name).unwrap_or(span);
        Self { kind, name: name.to_owned(), file: item.file, span }
    }

    /// Returns the name as references have it.
    pub(crate) fn address(&self) -> String {
        match self.kind.root {
            None | Some("") => self.name.clone(),
            Some(root) => format!("{root}.{}", self.name),
        }
    }
}

/// Returns the span of the last part of `name`, if what is `written` at `span` is a name or a plain
/// string that ends with it.
pub(crate) fn last_part(written: &str, span: Span, name: &str) -> Option<Span> {
    let written = written.trim_end_matches(['"', ']']);
    let before = written.strip_suffix(name.rsplit('.').next()?)?;
    let is_plain =
        before.is_empty() || (before.starts_with(['"', '[']) && !before.contains(['{', ' ']));
    is_plain.then(|| Span::new(before.len(), written.len()).shifted(span.start))
}

impl Names {
    pub(super) fn new<'t>(tool: &Tool, unit: &'t UnitItems<'t>) -> Self {
        let mut names = Self::default();
        for item in unit.top_level() {
            for kind in tool.kinds {
                for definer in kind.definers {
                    names.apply(kind, definer, item);
                }
            }
        }
        names
    }

    /// Adds the names that `definer` finds in a top-level item.
    fn apply(&mut self, kind: &'static Kind, definer: &Definer, item: Item<'_>) {
        match *definer {
            Definer::Labels { block_type, .. } if block_type == item.name() => {
                self.define(kind, item, item.labels());
            }
            Definer::Attributes { block_type } if block_type == item.name() => {
                for attribute in item.children() {
                    self.define(kind, attribute, slice::from_ref(attribute.key()));
                }
            }
            Definer::TopLevel if !item.is_block => {
                self.define(kind, item, slice::from_ref(item.key()));
            }
            _ => {}
        }
    }

    fn define(&mut self, kind: &'static Kind, item: Item<'_>, parts: &[Name<'_>]) {
        let Some(parts @ [.., last]) = parts.get(..kind.parts()) else { return };
        let name = parts.iter().map(|part| &*part.text).collect::<Vec<_>>().join(".");
        let id = self.definitions.len();
        self.definitions.push(Definition {
            mention: Mention::new(kind, &name, item, last.span),
            item: item.id,
            extent: item.node.extent(),
            of: Type::UNKNOWN,
            fixed: kind.fixed,
        });
        self.index.entry(kind.noun).or_default().entry(name).or_default().push(id);
    }

    /// Records a place that may use any name of a kind.
    pub(crate) fn add_computed(&mut self, kind: &Kind, file: FileId, span: Span) {
        self.computed.push(ComputedName { noun: kind.noun, file, span });
    }

    /// Records a use of a name that the file at `home` defines.
    pub(crate) fn add_imported(&mut self, mention: Mention, home: PathBuf) {
        self.imported.push(ImportedName { mention, home });
    }

    /// Returns the indexes of the definitions of a name.
    pub(crate) fn find(&self, kind: &Kind, name: &str) -> &[usize] {
        self.index.get(kind.noun).and_then(|names| names.get(name)).map_or(&[], Vec::as_slice)
    }

    /// Returns the names of a kind that are defined.
    pub(crate) fn defined(&self, kind: &Kind) -> impl Iterator<Item = &str> {
        self.index.get(kind.noun).into_iter().flat_map(HashMap::keys).map(String::as_str)
    }

    /// Returns the names of a kind that are used.
    pub(crate) fn used(&self, kind: &Kind) -> HashSet<String> {
        let uses = self.uses.iter().filter(|mention| mention.kind.noun == kind.noun);
        uses.map(|mention| mention.name.clone()).collect()
    }

    /// Returns the mentions that are not definitions, of names in this unit.
    pub(super) fn references(&self) -> impl Iterator<Item = &Mention> {
        self.uses.iter().chain(&self.assignments)
    }

    /// Returns all mentions of the names in this unit.
    pub(super) fn mentions(&self) -> impl Iterator<Item = &Mention> {
        self.references().chain(self.definitions.iter().map(|definition| &definition.mention))
    }
}
