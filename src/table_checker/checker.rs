//! The state and the order of the checks of a unit.

use super::{Item, Mention, Names, Tool, UnitItems};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, UncheckedValues};
use crate::id::{FileId, Id};
use crate::messages::{
    invalid_value, missing_attribute, unknown_block, value_not_permitted, wrong_type,
};
use crate::schema::Labels;
use crate::schema::built_in::from_table;
use crate::schema::find::Subject;
use crate::schema::match_body::names;
use crate::span::Span;
use crate::suggest::Budget;
use crate::types::{StepBudget, Type, TypeTable};
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// Starts of placeholders that Levant, Jinja, ERB or `envsubst` replace before the tool reads a file.
const PLACEHOLDERS: [&str; 4] = ["[[", "{{", "<%", "$"];

/// The names, types and mistakes in files that a tool reads together.
pub(super) struct Analysis {
    pub(super) paths: Vec<PathBuf>,
    pub(super) names: Names,
    pub(super) types: TypeTable,
    pub(super) diagnostics: Vec<UnitDiagnostic>,
    pub(super) omissions: Omissions,
}

pub(crate) struct Checker<'a> {
    pub(crate) tool: &'static Tool,
    pub(crate) unit: &'a UnitItems<'a>,
    pub(crate) files: Files<'a>,
    pub(crate) names: Names,
    /// Limits the searches for similar names.
    pub(crate) searches: Budget,
    /// The attributes that compute the names of definitions, once they are needed.
    pub(crate) name_templates: Option<Vec<Item<'a>>>,
    /// The mistakes so far, which the [`DiagnosticFilter`](super::DiagnosticFilter) of the language has not seen yet.
    pub(super) found: Vec<UnitDiagnostic>,
    /// For each file, whether a schema of the user replaces the built-in one.
    has_user_schema: Vec<bool>,
    /// The type of each item, once its inference has started.
    pub(super) item_types: Vec<Option<Type>>,
    pub(super) expression_types: TypeTable,
    /// The number of inferences that wait for another one.
    pub(super) depth: usize,
    /// The definitions by the ids of their items.
    pub(super) definition_of_item: HashMap<usize, usize>,
    /// For each definition, the definitions that it needs, each with the span of the reference.
    pub(super) dependencies: Vec<Vec<(usize, Span)>>,
    /// The names that misspelled references probably mean.
    pub(super) intended: Vec<Mention>,
    pub(super) steps: Rc<StepBudget>,
    pub(crate) omissions: Omissions,
}

impl Analysis {
    pub(super) fn new(tool: &'static Tool, paths: Vec<PathBuf>, files: Files<'_>) -> Self {
        let parsed: Vec<Arc<ParsedFile>> = paths.iter().map(|path| files.get(path)).collect();
        let unit = UnitItems::new(tool, &paths, &parsed);
        let mut checker = Checker::new(tool, &unit, files);
        checker.run();
        let diagnostics = checker.diagnostics();

        let mut omissions = std::mem::take(&mut checker.omissions);
        if checker.steps.is_exhausted() {
            omissions.add(OmissionKind::Values, UncheckedValues::InferenceBudget, None);
        }
        if !unit.is_complete {
            omissions.add(OmissionKind::Names, OmissionReason::BrokenUnit, None);
        }
        let Checker { names, expression_types, .. } = checker;
        Self { paths, names, types: expression_types, diagnostics, omissions }
    }
}

fn has_user_schema(path: &Path, file: &ParsedFile, files: Files<'_>) -> bool {
    let subject = Subject {
        schemas: files.schemas(),
        path: files.shown(path),
        file_type: file.file_type,
        config: &files.config(path),
    };
    file.document().and_then(|document| subject.with_schema(document, |_, _| ())).is_some()
}

impl<'a> Checker<'a> {
    fn new(tool: &'static Tool, unit: &'a UnitItems<'a>, files: Files<'a>) -> Self {
        let names = Names::new(tool, unit);
        let members = unit.paths.iter().zip(unit.parsed);
        let size = unit.parsed.iter().map(|file| file.text.len()).sum();
        let defining_items = names.definitions.iter().map(|definition| definition.item);
        Self {
            tool,
            unit,
            files,
            omissions: Omissions::default(),
            searches: Budget::default(),
            name_templates: None,
            found: Vec::new(),
            has_user_schema: members
                .map(|(path, file)| has_user_schema(path, file, files))
                .collect(),
            item_types: vec![None; unit.all().len()],
            expression_types: TypeTable::default(),
            depth: 0,
            definition_of_item: defining_items.zip(0..).collect(),
            dependencies: vec![Vec::new(); names.definitions.len()],
            intended: Vec::new(),
            steps: Rc::new(StepBudget::for_size(size)),
            names,
        }
    }

    fn run(&mut self) {
        self.check_structure();
        for item in self.unit.all() {
            self.check_value(item);
        }
        for id in 0..self.names.definitions.len() {
            self.names.definitions[id].of = self.type_of_definition(id);
        }
        self.tool.rules.check(self);
        self.check_cycles();
        if self.unit.is_complete {
            self.check_unused();
        }
    }

    /// Returns what is reported of the mistakes that were found.
    fn diagnostics(&mut self) -> Vec<UnitDiagnostic> {
        if self.found.is_empty() {
            return Vec::new();
        }

        let filter = self.tool.rules.diagnostic_filter(self);
        let is_valid: Vec<bool> =
            self.unit.parsed.iter().map(|file| file.valid_document().is_some()).collect();
        let mut seen = HashSet::default();
        let mut reported = Vec::new();
        for UnitDiagnostic { file, diagnostic } in self.found.drain(..) {
            if !is_valid[file] || is_about_placeholder(&diagnostic, &self.unit.parsed[file].text) {
                continue;
            }
            let item = self.unit.around(file, diagnostic.span);
            let Some(diagnostic) = filter(item, diagnostic.into_public()) else { continue };

            // The body of a loop is visited for each element. A wrong constant is found by the schema
            // and by inference, in different words.
            let wording = (diagnostic.lint != wrong_type::NAME).then(|| diagnostic.message.clone());
            if seen.insert((file, diagnostic.span, wording)) {
                let diagnostic = from_table(Diagnostic { code: None, ..diagnostic });
                reported.push(UnitDiagnostic::new(file, diagnostic));
            }
        }
        reported
    }

    fn check_structure(&mut self) {
        for (file, (path, parsed)) in
            FileId::enumerate(self.unit.paths.iter().zip(self.unit.parsed))
        {
            if let Some(document) = parsed.valid_document()
                && !parsed.text.trim().is_empty()
                && !self.has_user_schema[file]
                && self.tool.rules.describes(path, parsed)
            {
                self.report_in(file, self.tool.schema.check(document, &|_, _| {}));
            }
        }

        for item in self.unit.all() {
            if let Some(generator) = item.generator().filter(|_| !self.has_user_schema[item.file]) {
                self.check_generated(item, generator);
            }
        }
    }

    /// Checks the `content` of a `dynamic` block as the block that it generates.
    fn check_generated(&mut self, content: Item<'a>, generator: Item<'a>) {
        let outer = content.parent().and_then(|parent| parent.body).map(|id| self.tool.body(id));
        let Some(outer) = outer else { return };
        let Some(declared) = outer.block(content.name()) else {
            if !outer.open && outer.block("dynamic").is_some() {
                self.unknown_block(content, &names(outer, true));
            }
            return;
        };

        if declared.labels != Labels::Exactly(0) && generator.attribute("labels").is_none() {
            let missing = missing_attribute::missing(
                generator.span(),
                "labels",
                Some("dynamic"),
                "labels = […]",
            );
            self.report(content, missing);
        }

        let block = content.node.to_block();
        let found = self.tool.schema.check_block(declared.body, content.node.document(), &block);
        self.report_in(content.file, found);
    }

    pub(crate) fn report(&mut self, item: Item<'_>, diagnostic: Diagnostic) {
        self.report_in(item.file, [diagnostic]);
    }

    pub(crate) fn report_in(&mut self, file: FileId, found: impl IntoIterator<Item = Diagnostic>) {
        self.found
            .extend(found.into_iter().map(|diagnostic| UnitDiagnostic::new(file, diagnostic)));
    }

    /// Reports a mistake that is left to the user's schema, if the file has one.
    pub(crate) fn report_structure(&mut self, item: Item<'_>, diagnostic: Diagnostic) {
        if !self.has_user_schema[item.file] {
            self.report(item, diagnostic);
        }
    }

    pub(crate) fn unknown_block(&mut self, block: Item<'_>, known: &[&str]) {
        let suggestion = self.searches.similar_name(block.name(), known.iter().copied());
        let parent = block.parent().map(Item::name);
        self.report_structure(block, unknown_block::unknown_type(block.key(), parent, suggestion));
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
