//! Definitions and uses of names, and their checks: duplicates, unused definitions and cycles.

use crate::diagnostic::{Location, RelatedFile};
use crate::messages::{duplicate_definition, reference_cycle, unused_definition};
use crate::span::{Name, Span};
use crate::table_checker::{Checker, Node, Tool, Tree};
use crate::types::Type;
use foldhash::{HashMap, HashSet};

/// A kind of names.
pub(crate) struct Kind {
    /// The word for users, which also identifies the kind in its language.
    pub(crate) noun: &'static str,
    /// The word that references start with. It is empty if they are bare names, and `None` if the
    /// rules of the language find them.
    pub(crate) root: Option<&'static str>,
    pub(crate) definers: &'static [Definer],
    pub(crate) repeats: Repeats,
    /// Whether it names a value, which is useless without a reference and cannot refer to itself.
    pub(crate) is_value: bool,
    /// Whether command lines and files outside of the unit can use the name.
    pub(crate) is_public: bool,
    /// Why the name cannot be changed, if it cannot.
    pub(crate) fixed: Option<&'static str>,
}

/// Items that define names.
pub(crate) enum Definer {
    /// The labels of the top-level blocks of this type, joined with dots.
    Labels(&'static str, usize),
    /// The attributes in the top-level blocks of this type.
    Attributes(&'static str),
    /// The attributes at the top level.
    TopLevel,
}

/// Whether a name can have several definitions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Repeats {
    Allowed,
    Rejected,
}

pub(crate) const VARIABLE: Kind = Kind {
    noun: "variable",
    root: Some("var"),
    definers: &[Definer::Labels("variable", 1), Definer::Attributes("variables")],
    repeats: Repeats::Rejected,
    is_value: true,
    is_public: true,
    fixed: None,
};

pub(crate) const LOCAL: Kind = Kind {
    noun: "local value",
    root: Some("local"),
    definers: &[Definer::Attributes("locals")],
    repeats: Repeats::Allowed,
    is_public: false,
    ..VARIABLE
};

impl Kind {
    /// Returns a kind whose names are labels that may repeat.
    pub(crate) const fn block(noun: &'static str, definers: &'static [Definer]) -> Self {
        Self { noun, root: Some(noun), definers, is_value: false, is_public: true, ..LOCAL }
    }

    /// Returns the number of parts of a name.
    pub(crate) fn parts(&self) -> usize {
        if let [Definer::Labels(_, count), ..] = self.definers { *count } else { 1 }
    }
}

/// A place that defines or uses a name.
pub(crate) struct Mention {
    pub(crate) kind: &'static Kind,
    pub(crate) name: String,
    pub(crate) file: usize,
    /// The last part of the name, or the expression that computes it.
    pub(crate) span: Span,
    /// The item that contains it.
    pub(crate) node: Option<usize>,
}

pub(crate) struct Definition {
    pub(crate) at: Mention,
    /// The whole item.
    pub(crate) extent: Span,
    pub(crate) of: Type,
    /// Why the name cannot be changed, if it cannot.
    pub(crate) fixed: Option<&'static str>,
}

/// The names of a unit.
#[derive(Default)]
pub(crate) struct Names {
    pub(crate) definitions: Vec<Definition>,
    pub(crate) uses: Vec<Mention>,
    /// Places that may use any name of a kind, given by its noun.
    pub(crate) computed: Vec<(&'static str, usize, Span)>,
    /// Uses of names that another file defines, with its path.
    pub(crate) imported: Vec<(Mention, std::path::PathBuf)>,
    index: HashMap<&'static str, HashMap<String, Vec<usize>>>,
}

impl Mention {
    /// Returns a mention in the item `at`. Quotes and the first parts of the name may be in `span`.
    pub(crate) fn new(kind: &'static Kind, name: &str, at: Node<'_>, span: Span) -> Self {
        let span = last_part(at.document.text(), span, name).unwrap_or(span);
        Self { kind, name: name.to_owned(), file: at.file, span, node: Some(at.id) }
    }

    /// Returns the name as references have it.
    pub(crate) fn address(&self) -> String {
        match self.kind.root {
            None | Some("") => self.name.clone(),
            Some(root) => format!("{root}.{}", self.name),
        }
    }
}

/// Returns the span of the last part of `name`, if the name or plain string at `span` ends with it.
pub(crate) fn last_part(text: &str, span: Span, name: &str) -> Option<Span> {
    let (written, part) =
        (text.get(span.range())?.trim_end_matches(['"', ']']), name.rsplit('.').next()?);
    let before = written.strip_suffix(part)?;
    let is_plain =
        before.is_empty() || (before.starts_with(['"', '[']) && !before.contains(['{', ' ']));
    is_plain.then(|| Span::new(before.len(), written.len()).shifted(span.start))
}

impl Names {
    pub(crate) fn new<'t>(tool: &Tool, tree: &'t Tree<'t>) -> Self {
        let mut names = Self::default();
        for node in tree.top_level() {
            for kind in tool.kinds {
                for definer in kind.definers {
                    match *definer {
                        Definer::Labels(name, _) if name == node.name() => {
                            names.define(kind, node, node.labels());
                        }
                        Definer::Attributes(name) if name == node.name() => {
                            node.children().for_each(|it| {
                                names.define(kind, it, std::slice::from_ref(it.key()));
                            });
                        }
                        Definer::TopLevel if node.value().is_some() => {
                            names.define(kind, node, std::slice::from_ref(node.key()));
                        }
                        _ => {}
                    }
                }
            }
        }
        names
    }

    fn define(&mut self, kind: &'static Kind, node: Node<'_>, parts: &[Name<'_>]) {
        let Some(last) = parts.get(kind.parts() - 1) else { return };
        let name =
            parts[..kind.parts()].iter().map(|part| &*part.text).collect::<Vec<_>>().join(".");
        self.definitions.push(Definition {
            at: Mention::new(kind, &name, node, last.span),
            extent: node.extent(),
            of: Type::UNKNOWN,
            fixed: kind.fixed,
        });
        self.index
            .entry(kind.noun)
            .or_default()
            .entry(name)
            .or_default()
            .push(self.definitions.len() - 1);
    }

    /// Returns the indexes of the definitions of a name.
    pub(crate) fn find(&self, noun: &str, name: &str) -> &[usize] {
        self.index.get(noun).and_then(|names| names.get(name)).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn all(&self, noun: &str) -> impl Iterator<Item = &str> {
        self.index.get(noun).into_iter().flat_map(HashMap::keys).map(String::as_str)
    }

    /// Returns the nouns and names of all uses.
    pub(crate) fn used(&self) -> HashSet<(&'static str, String)> {
        self.uses.iter().map(|it| (it.kind.noun, it.name.clone())).collect()
    }
}

impl<'a> Checker<'a> {
    /// Returns the item of a definition.
    pub(crate) fn defining(&self, id: usize) -> Node<'a> {
        self.tree.node(self.names.definitions[id].at.node.expect("an item"))
    }

    /// Returns the definition that a name has in `file`, if that is certain.
    pub(crate) fn definition(&self, kind: &Kind, name: &str, file: usize) -> Option<usize> {
        let all = self.names.find(kind.noun, name);
        // Files whose names clash can still be used on their own.
        let is_own = |id: &&usize| self.names.definitions[**id].at.file == file;
        match (all, kind.repeats) {
            ([only], _) => Some(*only),
            (_, Repeats::Rejected) => all.iter().find(is_own).copied(),
            (_, Repeats::Allowed) => None,
        }
    }

    /// Reports repeated names. `across_files` says whether the files are certainly used together.
    pub(crate) fn duplicates(&mut self, across_files: bool) {
        for (id, Definition { at, .. }) in self.names.definitions.iter().enumerate() {
            let mut all = self.names.find(at.kind.noun, &at.name).iter().copied();
            let first =
                all.find(|id| across_files || self.defining(*id).file == at.file).unwrap_or(id);
            let [a, b] = [first, id].map(|id| self.defining(id).top().id);
            // The same attribute twice in a block is a mistake in any language.
            if a != b && at.kind.repeats == Repeats::Rejected {
                let first = &self.names.definitions[first].at;
                let file = (first.file != at.file)
                    .then(|| self.files.get::<RelatedFile>(&self.tree.paths[first.file]));
                let mut found = duplicate_definition::duplicate(
                    at.span,
                    at.kind.noun,
                    &at.name,
                    Location { file, span: first.span },
                );
                found.code = None;
                self.found[at.file].push(found);
            }
        }
    }

    pub(crate) fn unused(&mut self) {
        // A file that only sets a variable does not use it.
        let references = self.names.uses.iter().filter(|it| it.node.is_some());
        let used: HashSet<_> =
            references.chain(&self.intended).map(|it| (it.kind.noun, &it.name)).collect();
        let computed: HashSet<_> = self.names.computed.iter().map(|it| it.0).collect();
        for (id, Definition { at, .. }) in self.names.definitions.iter().enumerate() {
            if at.kind.is_value
                && !used.contains(&(at.kind.noun, &at.name))
                && !computed.contains(at.kind.noun)
                && !self.tool.rules.is_used_elsewhere(self.defining(id), &at.name, self.files)
            {
                self.found[at.file].push(unused_definition::unused(
                    at.span,
                    at.kind.noun,
                    &at.name,
                ));
            }
        }
    }

    /// Reports cycles that have no definition in common.
    pub(crate) fn cycles(&mut self) {
        // Position in the path, or `None` for a finished definition.
        let mut positions: HashMap<usize, Option<usize>> = HashMap::default();
        for start in 0..self.edges.len() {
            if self.edges[start].is_empty() || positions.entry(start).or_insert(Some(0)).is_none() {
                continue;
            }
            let (mut path, mut reported) = (vec![(start, self.edges[start].iter())], 0);
            while let Some((from, edges)) = path.last_mut() {
                let from = *from;
                let Some(&(to, span)) = edges.next() else {
                    positions.insert(from, None);
                    path.pop();
                    reported = path.len().min(reported);
                    continue;
                };
                match *positions.entry(to).or_insert(Some(path.len())) {
                    Some(at) if at == path.len() => path.push((to, self.edges[to].iter())),
                    Some(at) if at >= reported => {
                        let all = &self.names.definitions;
                        let mut names: Vec<_> =
                            path[at..].iter().map(|it| all[it.0].at.address()).collect();
                        names.rotate_right(1);
                        self.found[all[from].at.file].push(reference_cycle::cycle(span, &names));
                        reported = path.len();
                    }
                    _ => {}
                }
            }
        }
    }
}
