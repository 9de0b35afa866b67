//! Calls of local modules.

use super::{Checker, TopLevel, blocks, blocks_in, is_primary};
use crate::db::{Derived, EntryKind, Files, Listing};
use crate::diagnostic::Diagnostic;
use crate::messages::{conflicting_attributes, invalid_source, unknown_symbol};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::Item;
use crate::terraform::grammar::{TEST, is_local_source};
use crate::terraform::{Defined, Details, ModuleFiles};
use std::path::Path;

/// What a module demands of its callers, besides variables.
struct Interface {
    /// The provider configurations that have to be passed.
    aliases: Vec<String>,
    /// Whether it configures a provider itself.
    has_provider: bool,
}

impl Derived for Interface {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<ModuleFiles>(directory);
        let providers = blocks(&unit, "provider");
        let is_setting = |item: &Item<'_>| !matches!(&*item.name().text, "alias" | "version");
        let has_provider = providers
            .iter()
            .any(|it| it.document.plain_items(it.block.body).iter().any(is_setting));
        let settings = unit
            .files
            .iter()
            .filter(|file| !file.index.connections.settings.is_empty() && is_primary(&unit, file));
        let aliases = settings
            .flat_map(|file| &file.index.names.definitions)
            .filter(|it| {
                providers.is_empty()
                    && matches!(it.details, Details::Provider { is_passed: true, .. })
            })
            .map(|it| it.symbol.full_name().to_owned());
        Self { aliases: aliases.collect(), has_provider }
    }
}

impl Checker<'_> {
    /// Reports local sources that are not the directory of another module.
    pub(super) fn sources(&mut self) {
        for (file, call, symbol) in self.module.merged_calls() {
            if let Some(source) = call.source.as_ref().filter(|_| !symbol.replaces_source(call))
                && let Some(found) = self.source(&source.name, source.span)
            {
                self.report(file, found);
            }
        }
    }

    /// Checks the sources of the modules that tests run.
    pub(super) fn test_sources(&mut self) {
        // Tests in a directory of their own belong to a module that is not known.
        if !self.module.is_complete
            || self.module.connections.iter().all(|file| file.runs.is_empty())
        {
            return;
        }
        for run in blocks_in(self.unit, "run", &TEST, |_| true) {
            for item in run.document.plain_items(run.block.body) {
                if let Item::Block(block) = item
                    && block.block_type.text == "module"
                    && let Some(value) = (TopLevel { block, ..run }).value("source")
                    && let Some(source) = value.string(run.document.text())
                    && self.files.directory(&self.unit.directory, &*source.text).is_none()
                    && let Some(found) = self.source(&source.text, source.span)
                {
                    self.report(run.file, found);
                }
            }
        }
    }

    fn source(&self, source: &str, span: Span) -> Option<Diagnostic> {
        let (files, directory) = (self.files, &*self.unit.directory);
        let source = is_local_source(source).then(|| source.replace('\\', "/"))?;
        let real = files.real_path(directory);
        let locate =
            |path: &Path| files.locate(&real, path).or_else(|| files.locate(directory, path));
        let path = Path::new(&source);
        match locate(path) {
            Some((_, EntryKind::File)) => {
                return Some(invalid_source::not_a_directory(span, &source));
            }
            Some((found, EntryKind::Directory)) if found == real => {
                return Some(invalid_source::recursive(span));
            }
            Some(_) => return None,
            None => {}
        }
        let (above, missing) =
            path.ancestors().find_map(|path| Some((locate(path.parent()?)?.0, path)))?;
        let listing = files.get::<Listing>(&above);
        // A build can create what is ignored, and a submodule is empty until it is checked out.
        let is_submodule = listing.entries.is_empty()
            && files.file(&files.repository(&above), ".gitmodules").is_some();
        let may_be_created = is_submodule
            || !self.module.is_complete
            || self.unit.has_terragrunt_unit
            || source.contains("/.terraform")
            || files.is_skipped(&crate::source::absolute(&real, path));
        let directories = listing.entries.iter().filter(|entry| entry.kind == EntryKind::Directory);
        let names: Vec<&str> =
            directories.filter_map(|entry| entry.path.file_name()?.to_str()).collect();
        let meant = missing.file_name().and_then(|name| similar_name(name.to_str()?, &names));
        Some(Diagnostic { mild: may_be_created, ..invalid_source::missing(span, &source, meant) })
    }

    /// Checks the calls against the providers of the called modules.
    pub(super) fn calls(&mut self) {
        for call in blocks(self.unit, "module") {
            let Some(label) = call.block.labels.first() else { continue };
            let symbol = self.module.symbol(&format!("module.{}", label.text));
            let source = symbol.filter(|it| it.calls().count() == 1).and_then(Defined::path);
            if let Some(directory) =
                source.and_then(|it| self.files.directory(&self.unit.directory, it))
            {
                self.call(&call, &self.files.get::<Interface>(&directory));
            }
        }
    }

    fn call(&mut self, call: &TopLevel<'_>, called: &Interface) {
        if called.has_provider {
            for (name, value) in call.document.values(call.block.body) {
                let is_empty =
                    || value.elements(call.document.text()).is_none_or(|it| it.is_empty());
                if matches!(&*name.text, "count" | "for_each")
                    || (name.text == "depends_on" && !is_empty())
                {
                    self.report(call.file, conflicting_attributes::module_with_provider(&name));
                }
            }
        }
        for alias in &called.aliases {
            if !call.may_pass(alias) {
                self.report(
                    call.file,
                    unknown_symbol::provider_not_passed(call.block.header, alias),
                );
            }
        }
    }
}

impl TopLevel<'_> {
    /// Checks whether a module call can pass the provider configuration `alias`.
    pub(super) fn may_pass(&self, alias: &str) -> bool {
        let is_alias = |key: &Name<'_>| key.text.replace(' ', "") == alias;
        self.value("providers").is_some_and(|value| {
            self.document
                .entries(value)
                .is_none_or(|all| all.is_empty() || all.iter().any(|(key, _)| is_alias(key)))
        })
    }
}
