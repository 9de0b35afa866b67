//! The state and the order of the checks of a unit.

use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::messages::{
    invalid_value, missing_attribute, unknown_block, value_not_permitted, wrong_type,
};
use crate::schema::Labels;
use crate::schema::find::Subject;
use crate::span::Span;
use crate::suggest::Budget;
use crate::table_checker::{Mention, Names, Node, Tool, Tree};
use crate::types::{StepBudget, Type};
use foldhash::{HashMap, HashSet};
use std::rc::Rc;

/// Starts of placeholders that Levant, Jinja, ERB or `envsubst` replace before the tool reads a file.
const PLACEHOLDERS: [&str; 4] = ["[[", "{{", "<%", "$"];

pub(crate) struct Checker<'a> {
    pub(crate) tool: &'static Tool,
    pub(crate) tree: &'a Tree<'a>,
    pub(crate) files: Files<'a>,
    pub(crate) names: Names,
    /// The diagnostics of each file.
    pub(crate) found: Vec<Vec<Diagnostic>>,
    /// For each file, whether a schema of the user replaces the built-in one.
    pub(crate) has_schema: Vec<bool>,
    /// The type of each item, once its inference has started.
    pub(crate) types: Vec<Option<Type>>,
    /// The number of inferences that wait for another one.
    pub(crate) depth: usize,
    /// The definition that an item makes.
    pub(crate) owners: HashMap<usize, usize>,
    /// For each definition, the definitions that it needs.
    pub(crate) edges: Vec<Vec<(usize, Span)>>,
    /// The names that misspelled references probably mean.
    pub(crate) intended: Vec<Mention>,
    pub(crate) budget: Budget,
    pub(crate) steps: Rc<StepBudget>,
    /// The attributes that compute the names of definitions, once they are needed.
    pub(crate) name_templates: Option<Vec<Node<'a>>>,
}

impl<'a> Checker<'a> {
    pub(crate) fn new(tool: &'static Tool, tree: &'a Tree<'a>, files: Files<'a>) -> Self {
        let names = Names::new(tool, tree);
        let has_schema = tree.paths.iter().zip(tree.parsed).map(|(path, file)| {
            let (config, file_type) = (&files.config(path), file.file_type);
            let subject =
                Subject { schemas: files.schemas(), path: files.shown(path), file_type, config };
            file.document().and_then(|it| subject.with_schema(it, |_, _| ())).is_some()
        });
        Self {
            tool,
            tree,
            files,
            found: vec![Vec::new(); tree.paths.len()],
            has_schema: has_schema.collect(),
            types: vec![None; tree.nodes().len()],
            depth: 0,
            owners: names.definitions.iter().filter_map(|it| it.at.node).zip(0..).collect(),
            edges: vec![Vec::new(); names.definitions.len()],
            intended: Vec::new(),
            budget: Budget::default(),
            steps: Rc::new(StepBudget::for_size(
                tree.parsed.iter().map(|file| file.text.len()).sum(),
            )),
            name_templates: None,
            names,
        }
    }

    pub(crate) fn run(mut self) -> (Names, Vec<FileDiagnostic>) {
        self.structure();
        for node in self.tree.nodes() {
            self.check_value(node);
        }
        for id in 0..self.names.definitions.len() {
            self.names.definitions[id].of = self.type_of_definition(id);
        }
        self.tool.rules.check(&mut self);
        self.cycles();
        if self.tree.is_complete {
            self.unused();
        }
        let mut all = Vec::new();
        for (file, mut found) in self.found.into_iter().enumerate() {
            let Some(document) = self.tree.parsed[file].valid_document() else { continue };
            // The body of a loop is visited for each element, and the schema checks constants too.
            let mut seen = HashSet::default();
            found.retain(|it| {
                let message = (it.lint != wrong_type::NAME).then(|| it.message.clone());
                !is_about_placeholder(it, document.text()) && seen.insert((it.span, message))
            });
            all.extend(
                found
                    .into_iter()
                    .map(|it| FileDiagnostic { file, diagnostic: Diagnostic { code: None, ..it } }),
            );
        }
        (self.names, all)
    }

    fn structure(&mut self) {
        let (tool, tree) = (self.tool, self.tree);
        for (file, parsed) in tree.parsed.iter().enumerate() {
            if let Some(document) = parsed.valid_document()
                && !parsed.text.trim().is_empty()
                && !self.has_schema[file]
                && tool.rules.describes(&tree.paths[file], parsed)
            {
                self.found[file] = tool.schema.check(document, &|_, _| {});
            }
        }
        for node in tree.nodes().filter(|it| it.iterator.is_some() && it.name() != "dynamic") {
            let Some(block) = node.block().filter(|_| !self.has_schema[node.file]) else {
                continue;
            };
            let outer =
                node.parent().and_then(|it| it.body).map(|id| tool.schema.root().0.body(id));
            if let Some(generator) = node.generator().filter(|it| it.attribute("labels").is_none())
                && outer
                    .and_then(|it| it.block(node.name()))
                    .is_some_and(|it| it.labels != Labels::Exactly(0))
            {
                self.report(
                    node,
                    missing_attribute::missing(
                        generator.span(),
                        "labels",
                        Some("dynamic"),
                        "labels = […]",
                    ),
                );
            }
            if let Some(body) = node.body {
                self.found[node.file].extend(tool.schema.check_block(body, node.document, block));
            } else if let Some(outer) = outer.filter(|it| !it.open && it.block("dynamic").is_some())
            {
                self.unknown_block(node, &crate::schema::match_body::names(outer, true));
            }
        }
    }

    pub(crate) fn report(&mut self, at: Node<'_>, diagnostic: Diagnostic) {
        self.found[at.file].push(diagnostic);
    }

    /// Reports a mistake that is left to the user's schema, if the file has one.
    pub(crate) fn report_structure(&mut self, at: Node<'_>, diagnostic: Diagnostic) {
        if !self.has_schema[at.file] {
            self.report(at, diagnostic);
        }
    }

    pub(crate) fn unknown_block(&mut self, at: Node<'_>, known: &[&str]) {
        let meant = self.budget.similar_name(at.name(), known.iter().copied());
        self.report_structure(
            at,
            unknown_block::unknown_type(at.key(), at.parent().map(Node::name), meant),
        );
    }

    /// Turns the diagnostics in `items` that match `test` into warnings. The items are in the order of
    /// the tree, and do not overlap.
    pub(crate) fn soften(&mut self, items: &[Node<'_>], test: impl Fn(&Diagnostic) -> bool) {
        for (file, found) in self.found.iter_mut().enumerate() {
            for found in found.iter_mut().filter(|it| test(it)) {
                let at = items
                    .partition_point(|it| (it.file, it.extent().end) <= (file, found.span.start));
                found.mild |= items
                    .get(at)
                    .is_some_and(|it| it.file == file && it.extent().start <= found.span.start);
            }
        }
    }
}

/// Checks whether a string contains something that another program replaces.
pub(crate) fn has_placeholder(text: &str) -> bool {
    PLACEHOLDERS.iter().any(|start| text.contains(start))
}

fn is_about_placeholder(found: &Diagnostic, text: &str) -> bool {
    let written = text.get(found.span.range()).unwrap_or_default();
    let is_literal = written.starts_with('"') && !written.replace("$${", "").contains("${");
    [wrong_type::NAME, invalid_value::NAME, value_not_permitted::NAME].contains(&found.lint)
        && is_literal
        && (has_placeholder(written) || written[1..].starts_with(['_', '@', '%']))
}
