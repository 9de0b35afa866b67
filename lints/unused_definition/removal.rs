//! The fix that removes an unused variable, local value or data source of a Terraform module.

use super::comments::with_own_comments;
use super::effects::data_source_has_effect;
use super::failures::may_fail;
use super::fragments::{UndefinedSymbols, lacking_in_neighbors, modules_below};
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::{
    HiddenCode, OrRefusal, Refusal, RemovalRefusal, refuse_for_gap, refuse_if,
};
use crate::fmt::range_markers;
use crate::id::FileId;
use crate::languages::terraform::environments::variable_setters::VariableSetters;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleReferences, Symbol, SymbolKind,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::purpose::ModuleExamples;
use crate::languages::terraform::scripts::{RepositoryScripts, find_copying_script};
use crate::lints::missing_argument::unset_variables;
use crate::lints::reference_in_string::spelled_addresses;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::edit::{Comments, tokens_in};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::text::PathText;
use foldhash::{HashMap, HashSet};
use std::cell::{OnceCell, RefCell};
use std::ops::Range;
use std::sync::Arc;

/// Adds a fix to each diagnostic whose definition has no effect, and is not used from outside of the module.
pub(super) fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    let remover = DefinitionRemover::new(context);
    context.fix_each(diagnostics, &|file, header| Ok((file, remover.fix_at(file, header)?)));
}

/// The facts about a module that decide whether its unused definitions can be removed. The facts in cells are
/// expensive, and are only computed when a fix needs them.
struct DefinitionRemover<'a> {
    context: &'a ModuleContext<'a>,
    /// The symbols that are defined once, by the file and the span of their header.
    by_header: HashMap<(FileId, Span), &'a Declaration>,
    file_with_invalid_reference: OnceCell<Option<FileId>>,
    /// The first file that refers to an undefined symbol of each kind.
    files_with_unknown_name: OnceCell<HashMap<SymbolKind, FileId>>,
    lacking_in_neighbors: OnceCell<Option<Arc<UndefinedSymbols>>>,
    /// The modules in the directories below the module.
    nested_modules: OnceCell<Vec<Arc<Module>>>,
    spelled_addresses: OnceCell<HashSet<&'a str>>,
    scripts: OnceCell<Arc<RepositoryScripts>>,
    setters: OnceCell<VariableSetters<'a>>,
    variable_reads: OnceCell<VariableReads<'a>>,
    calls_by_missing_argument: OnceCell<HashMap<String, &'a Symbol>>,
    /// A refusal if other repositories may call the module.
    publication_check: OnceCell<OrRefusal<()>>,
    /// The [`range_markers`] of each file.
    markers: RefCell<HashMap<FileId, Vec<usize>>>,
}

impl<'a> DefinitionRemover<'a> {
    fn new(context: &'a ModuleContext<'a>) -> Self {
        let declarations = context.module.declarations.iter();
        let by_header = declarations
            .filter(|declaration| is_defined_once(declaration))
            .map(|declaration| ((declaration.file, declaration.header), declaration))
            .collect();

        Self {
            context,
            by_header,
            file_with_invalid_reference: OnceCell::new(),
            files_with_unknown_name: OnceCell::new(),
            lacking_in_neighbors: OnceCell::new(),
            nested_modules: OnceCell::new(),
            spelled_addresses: OnceCell::new(),
            scripts: OnceCell::new(),
            setters: OnceCell::new(),
            variable_reads: OnceCell::new(),
            calls_by_missing_argument: OnceCell::new(),
            publication_check: OnceCell::new(),
            markers: RefCell::default(),
        }
    }

    /// Returns the fix that removes the definition with this `header`.
    fn fix_at(&self, file: FileId, header: Span) -> OrRefusal<Fix> {
        let context = self.context;
        self.check_references_are_known()?;

        let declaration =
            self.by_header.get(&(file, header)).ok_or(RemovalRefusal::NotSingleDefinition)?;
        let node = context.sources().nodes(declaration).next().ok_or(Refusal::UnusualLayout)?;
        self.check_unknown_names(&declaration.symbol)?;
        refuse_if(self.is_spelled_in_string(&declaration.symbol), RemovalRefusal::SpelledInString)?;
        self.check_scripts(declaration)?;

        let symbol = &declaration.symbol;
        match symbol.kind {
            SymbolKind::Local => self.check_local(declaration, node)?,
            SymbolKind::Data => {
                let has_effect = data_source_has_effect(declaration, node, context);
                refuse_if(has_effect, RemovalRefusal::DataSourceHasEffect)?;
            }
            SymbolKind::Variable => self.check_variable(symbol.name(), node)?,
            _ => return Err(RemovalRefusal::NeededByState.into()),
        }

        let is_marker = |comment| self.is_range_marker(node, comment);
        let edit = removal_edit(node, symbol.name(), &is_marker).ok_or(Refusal::UnusualLayout)?;
        Ok(Fix::unsafe_edits(format!("remove the {}", symbol.kind.noun()), [edit]))
    }

    /// Checks whether a `comment` in the file of a `node` starts or ends a range.
    fn is_range_marker(&self, node: Node<'_>, comment: usize) -> bool {
        let mut by_file = self.markers.borrow_mut();
        let markers = by_file.entry(node.file).or_insert_with(|| range_markers(node.document()));
        markers.binary_search(&comment).is_ok()
    }

    /// Refuses if a file that cannot be read, or an invalid reference, may be the use that seems to be missing.
    fn check_references_are_known(&self) -> OrRefusal<()> {
        let gap = self.context.module.gaps.first();
        refuse_for_gap(gap.map(|gap| gap.reason.clone()), HiddenCode::Uses)?;

        let file = self
            .file_with_invalid_reference
            .get_or_init(|| self.context.typing().file_with_invalid_reference());
        self.context.refuse_for_wrong_reference(*file)
    }

    /// Refuses if a reference to an unknown name may be meant for a symbol. In the module itself, the reference may have
    /// any name. A directory below it may have fragments that a build adds to the module, or the module may be such a
    /// fragment itself.
    fn check_unknown_names(&self, symbol: &Symbol) -> OrRefusal<()> {
        let module = self.context.module;
        let files = self.context.files();

        let by_kind =
            self.files_with_unknown_name.get_or_init(|| files_with_unknown_name(self.context));
        self.context.refuse_for_wrong_reference(by_kind.get(&symbol.kind).copied())?;

        let lacking = self.lacking_in_neighbors.get_or_init(|| lacking_in_neighbors(module, files));
        if let Some(neighbor) = lacking.as_ref().and_then(|lacking| lacking.users.get(symbol)) {
            let directory = files.shown(neighbor).with_slashes();
            return Err(RemovalRefusal::UsedElsewhere { directory }.into());
        }

        for nested in self.nested_modules.get_or_init(|| modules_below(&module.directory, files)) {
            // Fast path: most modules define the name themselves, or do not mention it.
            if nested.symbol(&symbol.address).is_some()
                || !nested.files.iter().any(|file| files.may_contain(&file.path, symbol.name()))
            {
                continue;
            }

            let references = ModuleReferences::of(nested, files);
            let mut unknown =
                references.undefined_references(nested).map(|(_, reference)| &reference.symbol);
            if unknown.any(|unknown| unknown.kind == symbol.kind && unknown.name() == symbol.name())
            {
                let directory = files.shown(&nested.directory).with_slashes();
                return Err(RemovalRefusal::UsedElsewhere { directory }.into());
            }
        }
        Ok(())
    }

    /// Checks for a string such as `"local.stage"` or `"{local.stage}-a"`, which `reference-in-string` reports.
    fn is_spelled_in_string(&self, symbol: &Symbol) -> bool {
        self.spelled_addresses
            .get_or_init(|| spelled_addresses(self.context))
            .contains(&*symbol.address)
    }

    /// Refuses if a script mentions a definition, or copies its file to a place where it may be used.
    fn check_scripts(&self, declaration: &Declaration) -> OrRefusal<()> {
        let module = self.context.module;
        let files = self.context.files();
        let address = &declaration.symbol.address;

        let scripts =
            self.scripts.get_or_init(|| RepositoryScripts::around(&module.directory, files));
        if let Some(script) = scripts.find_mention(address) {
            let script = files.shown_name(script);
            return Err(RemovalRefusal::MentionedInScript { script }.into());
        }

        if let Some(script) =
            find_copying_script(address, &module.files[declaration.file].path, files)
        {
            let script = files.shown(&script).with_slashes();
            return Err(RemovalRefusal::CopiedByScript { script }.into());
        }
        Ok(())
    }

    /// Refuses if a local value may be an input check, or if other code was probably meant to use it.
    fn check_local(&self, local: &Declaration, attribute: Node<'_>) -> OrRefusal<()> {
        refuse_if(may_fail(attribute, self.context), RemovalRefusal::ValueCanFail)?;
        self.check_missing_arguments(local.symbol.name())?;
        refuse_if(self.is_bypassed(local), RemovalRefusal::VariableReadInstead)
    }

    /// Checks for `name = lower(var.name)` in a module whose other code reads `var.name` directly.
    fn is_bypassed(&self, local: &Declaration) -> bool {
        let name = local.symbol.name();
        let Some(variable) = self.context.module.find_by_names(SymbolKind::Variable, &[name])
        else {
            return false;
        };

        let reads = self.variable_reads.get_or_init(|| variable_reads(self.context));
        let reads = reads.get(name).map_or_default(Vec::as_slice);
        let is_in = |declaration: &Declaration, &(file, span): &(FileId, Span)| {
            declaration.file == file && declaration.span.covers(span)
        };
        reads.iter().any(|read| is_in(local, read))
            && reads.iter().any(|read| !is_in(local, read) && !is_in(variable, read))
    }

    /// Refuses if a module call lacks a required argument with this `name`, whose value the definition may be.
    fn check_missing_arguments(&self, name: &str) -> OrRefusal<()> {
        let calls =
            self.calls_by_missing_argument.get_or_init(|| calls_by_missing_argument(self.context));
        match calls.get(name) {
            Some(call) => {
                Err(RemovalRefusal::MissingInCall { call: call.address.to_string() }.into())
            }
            None => Ok(()),
        }
    }

    /// Refuses if the `block` of a variable shows that it has a purpose, or if anything may set the variable.
    fn check_variable(&self, name: &str, block: Node<'_>) -> OrRefusal<()> {
        let directory = &self.context.module.directory;
        let files = self.context.files();
        refuse_if(block.items().find("validation").is_some(), RemovalRefusal::HasValidation)?;
        refuse_if(is_retired(block), RemovalRefusal::Deprecated)?;
        self.check_missing_arguments(name)?;

        let setters = self.setters.get_or_init(|| VariableSetters::of(directory, files));
        if let Some(setter) = setters.find_setter(name) {
            return Err(RemovalRefusal::MayBeSet(setter).into());
        }
        if let Some(example) = files.get::<ModuleExamples>(directory).find_setter(name) {
            return Err(RemovalRefusal::SetInExample { path: files.shown_name(example) }.into());
        }

        self.publication_check.get_or_init(|| self.context.refuse_if_published()).clone()
    }
}

/// Checks whether a variable's `block` says that it only exists for the callers that still set it.
fn is_retired(block: Node<'_>) -> bool {
    const PHRASES: [&str; 6] =
        ["compatib", "deprecat", "no effect", "no longer", "obsolete", "retired"];

    let description =
        block.attribute("description").map(|it| it.text(it.value_span()).to_lowercase());
    block.attribute("deprecated").is_some()
        || description.is_some_and(|text| PHRASES.iter().any(|phrase| text.contains(phrase)))
}

fn files_with_unknown_name(context: &ModuleContext<'_>) -> HashMap<SymbolKind, FileId> {
    let mut files = HashMap::default();
    for (file, reference) in context.references().undefined_references(context.module) {
        files.entry(reference.symbol.kind).or_insert(file);
    }
    files
}

/// The references to each variable, by its name.
type VariableReads<'a> = HashMap<&'a str, Vec<(FileId, Span)>>;

fn variable_reads<'a>(context: &'a ModuleContext<'_>) -> VariableReads<'a> {
    let mut reads = VariableReads::default();
    for (file, reference) in context.references().all() {
        if reference.symbol.kind == SymbolKind::Variable {
            reads.entry(reference.symbol.name()).or_default().push((file, reference.span));
        }
    }
    reads
}

/// Returns the first module call that lacks each required argument.
fn calls_by_missing_argument<'a>(context: &ModuleContext<'a>) -> HashMap<String, &'a Symbol> {
    let mut calls = HashMap::default();
    for call in context.module.symbols(SymbolKind::Module) {
        let Some(child_module) = context.child_module_of(call) else { continue };
        for name in unset_variables(call, &child_module) {
            calls.entry(name.to_owned()).or_insert(&call.symbol);
        }
    }
    calls
}

/// Checks whether a single block or attribute defines a symbol, so that one edit removes all of it.
fn is_defined_once(declaration: &Declaration) -> bool {
    declaration.first_of_address == declaration.id
        && declaration.alternatives.is_empty()
        && declaration.overrides.is_empty()
}

/// Returns the edit that removes the definition of `name` with its comments.
fn removal_edit(
    definition: Node<'_>,
    name: &str,
    is_marker: &dyn Fn(usize) -> bool,
) -> Option<Edit> {
    let Document::Native { text, tokens, .. } = definition.document() else { return None };
    let with_comments = |extent| {
        let range = with_own_comments(text, tokens, extent, name);
        without_markers(tokens, range, extent, is_marker)
    };
    let removed_tokens = with_comments(definition.extent());

    let remove = |Range { start, end }: Range<usize>| {
        let extent = tokens[start].span.to(tokens[end - 1].span);
        definition.document().edit(extent).remove(Comments::TakeInside)
    };

    let is_not_newline = |token: &&Token| token.kind != TokenKind::Newline;
    let before = tokens[..removed_tokens.start].iter().rfind(is_not_newline);
    let after = tokens[removed_tokens.end..].iter().find(is_not_newline);
    let is_only_item = before.is_some_and(|token| token.kind == TokenKind::OpenBrace)
        && after.is_some_and(|token| token.kind == TokenKind::CloseBrace);
    if !is_only_item {
        return remove(removed_tokens);
    }

    // A `locals` block is removed with its last value. Its keyword is the token before the `{`.
    let keyword =
        tokens[..removed_tokens.start].iter().filter(|token| !is_trivia(token.kind)).nth_back(1)?;
    if keyword.text(text) != "locals" {
        return None;
    }
    remove(with_comments(keyword.span.to(after?.span)))
}

/// Narrows the `range` of an item with its comments, so that a marker like `# keep-sorted start` keeps its counterpart.
fn without_markers(
    tokens: &[Token],
    range: Range<usize>,
    extent: Span,
    is_marker: &dyn Fn(usize) -> bool,
) -> Range<usize> {
    let is_marker = |&index: &usize| tokens[index].kind.is_comment() && is_marker(index);
    let item = tokens_in(tokens, extent);

    let start = match (range.start..item.start).rfind(is_marker) {
        Some(marker) if tokens[marker + 1].kind == TokenKind::Newline => marker + 2,
        Some(marker) => marker + 1,
        None => range.start,
    };
    let has_trailing_marker = (item.end..range.end).any(|index| is_marker(&index));
    let end = if has_trailing_marker { item.end } else { range.end };
    start..end
}
