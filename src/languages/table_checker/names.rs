//! The definitions and uses of names in a unit.

use super::{NameDefiner, TableItem, ToolLanguage, ToolNameKind, UnitItems};
use crate::id::FileId;
use crate::semantic::types::Type;
use crate::span::{Name, Span};
use foldhash::{HashMap, HashSet};
use std::path::PathBuf;
use std::slice;

/// The names of a unit.
#[derive(Default)]
pub(crate) struct NameTable {
    pub(crate) definitions: Vec<NameDefinition>,
    pub(crate) uses: Vec<NameMention>,
    /// The names of variables in variable files. Setting a variable does not use it.
    pub(crate) assignments: Vec<NameMention>,
    pub(crate) computed: Vec<ComputedName>,
    pub(crate) imported: Vec<ImportedName>,
    /// The indexes of the definitions, by the noun of their kind and by their name.
    index: HashMap<&'static str, HashMap<String, Vec<usize>>>,
}

/// A place that defines or uses a name.
pub(crate) struct NameMention {
    pub(crate) kind: &'static ToolNameKind,
    pub(crate) name: String,
    pub(crate) file: FileId,
    /// The last part of the name, or the expression that computes it.
    pub(crate) span: Span,
}

/// A definition of a name. Other code refers to it by its index in [`NameTable::definitions`].
pub(crate) struct NameDefinition {
    pub(crate) mention: NameMention,
    /// The id of its item.
    pub(super) item: usize,
    /// The span of the whole item.
    pub(crate) extent: Span,
    pub(crate) value_type: Type,
    /// The reason why the name cannot be renamed, if there is one.
    pub(crate) rename_refusal: Option<&'static str>,
}

/// A place that may use any name of a kind, such as `var[key]`.
pub(crate) struct ComputedName {
    pub(super) kind: &'static ToolNameKind,
    pub(super) file: FileId,
    pub(super) span: Span,
}

/// A use of a name that another file defines.
pub(crate) struct ImportedName {
    pub(super) mention: NameMention,
    /// The file with the definition.
    pub(super) home: PathBuf,
}

/// The known start and end of a computed name, such as `app-` and `-test` for `"app-${version}-test"`.
/// The default pattern matches any name.
#[derive(Default)]
pub(crate) struct NamePattern {
    pub(crate) prefix: String,
    pub(crate) suffix: String,
}

impl NamePattern {
    pub(crate) fn matches(&self, name: &str) -> bool {
        name.starts_with(&self.prefix) && name.ends_with(&self.suffix)
    }
}

impl NameMention {
    /// Returns a mention in `item`. Quotes and the first parts of the name may be in `span`.
    pub(crate) fn new(
        kind: &'static ToolNameKind,
        name: &str,
        item: TableItem<'_>,
        span: Span,
    ) -> Self {
        let span = last_part(item.node.text(span), span, name).unwrap_or(span);
        Self { kind, name: name.to_owned(), file: item.file, span }
    }

    /// Returns the name as a reference writes it, such as `var.region`.
    pub(crate) fn address(&self) -> String {
        match self.kind.root() {
            Some(root) => format!("{root}.{}", self.name),
            None => self.name.clone(),
        }
    }
}

/// Returns the span of the last part of `name`, if the `code` at `span` is a name or a plain string that ends
/// with this part.
///
/// For the name `docker.web`, this finds `web` in `web`, in `["web"]` and in `"source.docker.web"`.
pub(crate) fn last_part(code: &str, span: Span, name: &str) -> Option<Span> {
    let code = code.trim_end_matches(['"', ']']);
    let prefix = code.strip_suffix(name.rsplit('.').next()?)?;

    let is_plain_string = prefix.starts_with(['"', '[']) && !prefix.contains(['{', ' ']);
    if !prefix.is_empty() && !is_plain_string {
        return None;
    }
    Some(Span::new(prefix.len(), code.len()).shifted(span.start))
}

impl NameTable {
    pub(super) fn new<'t>(tool: &ToolLanguage, unit: &'t UnitItems<'t>) -> Self {
        let mut names = Self::default();
        for item in unit.top_level() {
            for kind in tool.kinds {
                for definer in kind.definers {
                    names.add_definitions(kind, definer, item);
                }
            }
        }
        names
    }

    /// Adds the names that `definer` finds in a top-level item.
    fn add_definitions(
        &mut self,
        kind: &'static ToolNameKind,
        definer: &NameDefiner,
        item: TableItem<'_>,
    ) {
        match *definer {
            NameDefiner::Labels { block_type, .. } if block_type == item.name() => {
                self.define(kind, item, item.labels());
            }
            NameDefiner::Attributes { block_type } if block_type == item.name() => {
                for attribute in item.children() {
                    self.define(kind, attribute, slice::from_ref(attribute.key()));
                }
            }
            NameDefiner::TopLevel if !item.is_block => {
                self.define(kind, item, slice::from_ref(item.key()));
            }
            _ => {}
        }
    }

    /// Adds the definition of the name that consists of the first `parts`, unless there are too few.
    fn define(&mut self, kind: &'static ToolNameKind, item: TableItem<'_>, parts: &[Name<'_>]) {
        let Some(parts @ [.., last]) = parts.get(..kind.part_count()) else { return };
        let name = parts.iter().map(|part| &*part.text).collect::<Vec<_>>().join(".");

        let id = self.definitions.len();
        self.definitions.push(NameDefinition {
            mention: NameMention::new(kind, &name, item, last.span),
            item: item.id,
            extent: item.node.extent(),
            value_type: Type::UNKNOWN,
            rename_refusal: kind.rename_refusal,
        });
        self.index.entry(kind.noun).or_default().entry(name).or_default().push(id);
    }

    /// Records a place that may use any name of a kind.
    pub(crate) fn add_computed(&mut self, kind: &'static ToolNameKind, file: FileId, span: Span) {
        self.computed.push(ComputedName { kind, file, span });
    }

    /// Records a use of a name that the file at `home` defines.
    pub(crate) fn add_imported(&mut self, mention: NameMention, home: PathBuf) {
        self.imported.push(ImportedName { mention, home });
    }

    /// Returns the indexes of the definitions of a name.
    pub(crate) fn find(&self, kind: &ToolNameKind, name: &str) -> &[usize] {
        let ids = self.index.get(kind.noun).and_then(|names| names.get(name));
        ids.map_or_default(Vec::as_slice)
    }

    /// Returns the addresses of the definitions with these indexes.
    pub(crate) fn addresses(&self, ids: &[usize]) -> Vec<String> {
        ids.iter().map(|id| self.definitions[*id].mention.address()).collect()
    }

    /// Returns the names of a kind that are defined.
    pub(crate) fn defined(&self, kind: &ToolNameKind) -> impl Iterator<Item = &str> {
        self.index.get(kind.noun).into_iter().flat_map(HashMap::keys).map(String::as_str)
    }

    /// Returns the names of a kind that are used.
    pub(crate) fn used(&self, kind: &ToolNameKind) -> HashSet<String> {
        let uses = self.uses.iter().filter(|mention| mention.kind == kind);
        uses.map(|mention| mention.name.clone()).collect()
    }

    /// Returns the uses and assignments of the names in this unit.
    pub(super) fn references(&self) -> impl Iterator<Item = &NameMention> {
        self.uses.iter().chain(&self.assignments)
    }

    /// Returns all mentions of the names in this unit.
    pub(super) fn mentions(&self) -> impl Iterator<Item = &NameMention> {
        self.references().chain(self.definitions.iter().map(|definition| &definition.mention))
    }
}
