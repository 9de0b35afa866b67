//! Reads the definitions and version requirements of one file.
//!
//! Nearly all of them can be read from the outline of the file (its block headers and attribute names), so
//! hardly any expression has to be parsed.

mod blocks;
mod required_providers;

pub(crate) use required_providers::{ProviderSource, RequiredProvider};

use super::{
    DefinitionDetails, Place, Symbol, SymbolKind, VariableArgument, VersionText, WrittenDefinition,
};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::omission::{BrokenFile, UnreadableCause};
use crate::semantic::types::infer_constant;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use blocks::{
    is_non_empty_text, read_argument, read_local, read_module_call, read_name, read_provider_block,
    read_repetition, read_resource, read_variable, read_version,
};
use smallvec::SmallVec;
use std::path::Path;
use std::sync::Arc;

/// The definitions and requirements in one file, before override files are applied.
#[derive(Default, Debug)]
pub(crate) struct FileDefinitions {
    pub(crate) role: Role,
    /// The name of the file, without extensions.
    pub(crate) stem: Box<str>,
    pub(crate) definitions: Vec<Arc<WrittenDefinition>>,
    /// The variables that a `*.tfvars` file sets.
    pub(crate) values: Vec<VariableArgument>,
    /// The messages in `deprecated` of variables and outputs.
    pub(crate) deprecations: Vec<DeprecationNote>,
    pub(crate) required_providers: Vec<RequiredProvider>,
    /// The header of the first `required_providers` block, which can be empty.
    pub(crate) required_providers_header: Option<Span>,
    pub(crate) required_versions: Vec<VersionText>,
    /// The constraints in the `compatible_with` blocks of OpenTofu.
    pub(crate) opentofu_versions: Vec<VersionText>,
    /// The headers of the `terraform` blocks.
    pub(crate) terraform_headers: Vec<Span>,
    /// The header of the first block that only a root module has: `backend` or `cloud`.
    pub(crate) backend: Option<Span>,
    /// The labels of the `check` blocks.
    pub(crate) check_block_labels: Vec<Place>,
    /// Whether it has a top-level block of another type, such as `moved` or `import`. Few files do.
    pub(crate) has_other_blocks: bool,
    /// Whether a variable has a type in quotes, as in `type = "string"`.
    pub(crate) has_quoted_type: bool,
    /// The text, if definitions may be missing because it cannot be read or has syntax errors.
    pub(crate) broken_text: Option<Arc<str>>,
    /// Why the file cannot be read, if it can't.
    pub(super) unreadable_cause: Option<UnreadableCause>,
}

impl Derived for FileDefinitions {
    const IS_SHARED: bool = true;

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::of_file(&files.get(path), path)
    }
}

/// An argument such as `deprecated = "Use zones instead."` in a variable or an output.
#[derive(Debug)]
pub(crate) struct DeprecationNote {
    /// The header of the block.
    pub(crate) header: Span,
    pub(crate) message: Box<str>,
}

impl FileDefinitions {
    /// Like [`Self::new`], but also records whether the file is broken.
    pub(crate) fn of_file(file: &ParsedFile, path: &Path) -> Self {
        let mut definitions = Self::new(file.document(), path);
        if file.valid_document().is_none() {
            definitions.broken_text = Some(Arc::clone(&file.text));
            definitions.unreadable_cause = file.unreadable_cause;
        }
        definitions
    }

    /// Reads a document. The name of the file at `path` determines its [`Role`].
    pub(crate) fn new(document: Option<Document<'_>>, path: &Path) -> Self {
        let (role, stem) = Role::of(path);
        let mut file = Self { role, stem: stem.into(), ..Self::default() };

        for item in document.iter().flat_map(|document| document.top_level().iter()) {
            if role == Role::Values {
                file.values.push(read_argument(item));
                continue;
            }

            let block_type = item.name();
            for block in item.blocks(label_count(&block_type)) {
                file.add_block(&block_type, block);
            }
        }

        // These lists are kept for the whole run, so free their spare capacity.
        file.definitions.shrink_to_fit();
        file.required_providers.shrink_to_fit();
        file.required_versions.shrink_to_fit();
        file
    }

    /// Checks whether definitions and references may be missing.
    pub(crate) fn is_broken(&self) -> bool {
        self.broken_text.is_some()
    }

    /// Returns what is wrong with the file at `path`, if it is broken.
    pub(crate) fn why_broken(&self, path: &Path) -> Option<BrokenFile> {
        self.is_broken().then(|| BrokenFile::new(path, self.unreadable_cause))
    }

    fn add_block(&mut self, block_type: &str, block: Node<'_>) {
        match block_type {
            "variable" => self.add_variable(block),
            "output" => self.add_output(block),
            "locals" => self.definitions.extend(block.items().iter().map(read_local).map(Arc::new)),
            "module" => {
                let call = Box::new(read_module_call(block));
                self.add_definition(SymbolKind::Module, block, DefinitionDetails::Call(call));
            }
            "resource" => self.add_resource(SymbolKind::Resource, block, None),
            "data" => self.add_resource(SymbolKind::Data, block, None),
            "ephemeral" => self.add_resource(SymbolKind::Ephemeral, block, None),
            "provider" => self.definitions.extend(read_provider_block(block).map(Arc::new)),
            "terraform" => self.add_terraform_block(block),
            "language" => self.add_language_block(block),
            "check" => self.add_check(block),
            _ => self.has_other_blocks = true,
        }
    }

    /// Adds a definition whose names are the labels of `block`.
    fn add_definition(&mut self, kind: SymbolKind, block: Node<'_>, details: DefinitionDetails) {
        let labels = block.labels();
        let Some(last_label) = labels.last() else { return };

        // A resource needs both its type and its name.
        let is_resource = matches!(details, DefinitionDetails::Resource(_));
        if is_resource && labels.len() != 2 {
            return;
        }

        let names: SmallVec<[&str; 2]> = labels.iter().map(|label| &*label.text).collect();
        let can_repeat = is_resource || kind == SymbolKind::Module;
        self.definitions.push(Arc::new(WrittenDefinition {
            symbol: Symbol::new(kind, &names),
            name: block.document().without_quotes(last_label.span),
            header: block.header(),
            span: block.extent(),
            node: Some(block.id()),
            repetition: if can_repeat { read_repetition(block) } else { None },
            details,
        }));
    }

    fn add_variable(&mut self, block: Node<'_>) {
        self.add_deprecation(block);

        let is_quoted = |attribute: Node<'_>| !attribute.is_json() && attribute.literal().is_some();
        self.has_quoted_type |= block.attribute("type").is_some_and(is_quoted);
        self.add_definition(
            SymbolKind::Variable,
            block,
            DefinitionDetails::Variable(read_variable(block)),
        );
    }

    fn add_output(&mut self, block: Node<'_>) {
        self.add_deprecation(block);

        let has_description =
            block.is_broken() || block.attribute("description").is_some_and(is_non_empty_text);
        self.add_definition(
            SymbolKind::Output,
            block,
            DefinitionDetails::Output { has_description },
        );
    }

    /// Records a message such as `deprecated = "Use zones instead."`.
    fn add_deprecation(&mut self, block: Node<'_>) {
        if let Some(deprecated) = block.attribute("deprecated")
            && let Some(message) = infer_constant(deprecated).value.as_str()
        {
            self.deprecations
                .push(DeprecationNote { header: block.header(), message: message.into() });
        }
    }

    /// Adds the label of a `check` block, and the data sources in it.
    fn add_check(&mut self, block: Node<'_>) {
        if let Some(label) = block.label() {
            self.check_block_labels.push(read_name(block, &label));
        }
        for data in block.items().blocks("data", 2) {
            self.add_resource(SymbolKind::Data, data, Some(block.extent()));
        }
    }

    fn add_resource(&mut self, kind: SymbolKind, block: Node<'_>, check_block: Option<Span>) {
        self.add_definition(
            kind,
            block,
            DefinitionDetails::Resource(read_resource(block, check_block)),
        );
    }

    fn add_terraform_block(&mut self, block: Node<'_>) {
        self.terraform_headers.push(block.header());

        for item in block.items().iter() {
            match &*item.name() {
                "required_version" => self.required_versions.push(read_version(item)),
                "required_providers" => {
                    self.required_providers_header.get_or_insert(item.name_span());
                    for entry in item.items().iter() {
                        self.add_required_provider(entry);
                    }
                }
                "backend" => self.add_backend(item.blocks(1).first()),
                "cloud" => self.add_backend(item.blocks(0).first()),
                _ => {}
            }
        }
    }

    fn add_language_block(&mut self, block: Node<'_>) {
        self.has_other_blocks = true;

        let settings = block.items().blocks("compatible_with", 0);
        let versions = settings.filter_map(|setting| setting.attribute("opentofu"));
        self.opentofu_versions.extend(versions.map(read_version));
    }

    /// Records a `backend` or `cloud` block, unless the file has an earlier such block.
    fn add_backend(&mut self, block: Option<&Node<'_>>) {
        if self.backend.is_none() {
            self.backend = block.map(|block| block.header());
        }
    }
}

/// Returns the number of labels of a top-level block. JSON needs it to tell labels from the block's body.
pub(crate) fn label_count(block_type: &str) -> usize {
    match block_type {
        "action" | "data" | "ephemeral" | "list" | "resource" => 2,
        "check" | "mock_provider" | "module" | "output" | "provider" | "run" | "variable" => 1,
        _ => 0,
    }
}
