//! Settings that have to be constant in some releases, and can use variables in others.

use super::Checker;
use crate::diagnostic::{Assumptions, Diagnostic, Severity};
use crate::id::FileId;
use crate::messages::non_constant_value;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::grammar::{late_reference, non_constant};
use crate::terraform::model::{ModuleFile, SymbolKind};
use crate::version::Release;
use foldhash::HashSet;

/// The first release of OpenTofu that evaluates `prevent_destroy`.
const COMPUTED_PROTECTION: Release = Release::new(1, 12);
/// The first release of Terraform with variables in `required_providers`.
const COMPUTED_REQUIREMENTS: Release = Release::new(1, 17);

/// The first release of Terraform with variables in the `source` and the `version` of a call.
const COMPUTED_SOURCES: Release = Release::new(1, 15);

impl Checker<'_> {
    pub(super) fn check_computed_settings(&mut self) {
        self.check_computed_sources();

        let has_settings =
            |file: &ModuleFile| file.role.is_configuration() && !file.settings.is_empty();
        for settings in self.sources.blocks("terraform", has_settings) {
            for block in settings.items().iter() {
                match &*block.name() {
                    "backend" | "cloud" => self.check_backend(block),
                    "required_providers" => self.check_requirements(block),
                    _ => {}
                }
            }
        }

        let files = self.files;
        let may_protect = |file: &ModuleFile| {
            file.role.is_configuration() && files.may_contain(&file.path, "prevent_destroy")
        };
        for resource in self.sources.blocks("resource", may_protect) {
            let lifecycle = resource.items().find("lifecycle");
            if let Some(protection) = lifecycle.and_then(|block| block.attribute("prevent_destroy"))
                && let Some(found) = computed(protection)
                && !self.toolchain().is_opentofu()
            {
                let severity = Severity::error_if(self.toolchain().is_before(COMPUTED_PROTECTION));
                self.report(
                    resource.file,
                    found.label("only OpenTofu 1.12 and later evaluate this").at_most(severity),
                );
            }
        }
    }

    /// Reports the variables without `const = true` that select a called module. Only Terraform demands that.
    fn check_computed_sources(&mut self) {
        for call in self.module.symbols(SymbolKind::Module) {
            let items = self.sources.items(call);
            for item in items.iter().filter(|item| item.is("source") || item.is("version")) {
                if item.literal().is_none_or(|literal| literal.text.contains("${"))
                    && let Some(variable) = self.late_variable(item.file, item.value_span())
                    && self.toolchain().is_at_least(COMPUTED_SOURCES)
                    && !self.toolchain().is_opentofu()
                {
                    self.report(
                        item.file,
                        non_constant_value::lacks_const(item.value_span(), &item.name(), &variable),
                    );
                }
            }
        }
    }

    /// Returns the address of a variable without `const = true` that the value at `span` uses, also through local
    /// values.
    fn late_variable(&self, file: FileId, span: Span) -> Option<String> {
        let mut pending = vec![(file, span)];
        let mut seen = HashSet::default();
        while let Some((file, span)) = pending.pop() {
            let references = self.queries.references().files[file].references.iter();
            let inside = references.filter(|reference| span.covers(reference.span));
            for target in
                inside.filter_map(|reference| self.module.symbol(&reference.symbol.address))
            {
                let is_const = |item: &Node<'_>| item.is("const") && item.word() != "false";
                match target.symbol.kind {
                    SymbolKind::Variable if !self.sources.items(target).iter().any(is_const) => {
                        return Some(target.symbol.address.to_string());
                    }
                    SymbolKind::Local if seen.insert(target.id) => {
                        pending.push((target.file, target.span));
                    }
                    _ => {}
                }
            }
        }
        None
    }

    fn check_backend(&mut self, block: Node<'_>) {
        let of_workspaces =
            block.items().blocks("workspaces", 0).flat_map(|nested| nested.items().iter());
        for setting in block.items().iter().chain(of_workspaces) {
            if let Some(found) = computed(setting)
                && setting
                    .value()
                    .is_some_and(|value| late_reference(setting.document(), value).is_none())
                && !self.toolchain().is_opentofu()
            {
                self.report(
                    block.file,
                    non_constant_value::only_in_opentofu(found.span, &setting.name()),
                );
            }
        }
    }

    fn check_requirements(&mut self, block: Node<'_>) {
        let document = block.document();
        for (key, value) in block.items().iter().filter_map(Node::entries).flatten() {
            if matches!(&*key.text, "source" | "version")
                && let Some(found) = non_constant(document, &key.text, value)
                && late_reference(document, value).is_none()
                && let Some(severity) = self.severity_in_requirement(block.file, value.span())
            {
                let found = found.label("only Terraform 1.17 and later evaluate this, and variables need `const = true`");
                self.report(block.file, found.at_most(severity).given(Assumptions::KNOWN_RELEASE));
            }
        }
    }

    /// Returns the severity of the computed value at `span` in `required_providers`, unless it is valid.
    fn severity_in_requirement(&self, file: FileId, span: Span) -> Option<Severity> {
        let references = self.queries.references().files[file].references.iter();
        let are_defined =
            references.filter(|reference| span.covers(reference.span)).all(|reference| {
                let symbol = &reference.symbol;
                self.module.symbol(&symbol.address).is_some()
                    || self.module.may_hide(&[symbol.name()])
            });
        let is_known_early = are_defined && self.late_variable(file, span).is_none();

        let toolchain = self.toolchain();
        if !is_known_early || toolchain.is_before(COMPUTED_REQUIREMENTS) {
            return Some(Severity::Error);
        }
        (!toolchain.is_at_least(COMPUTED_REQUIREMENTS)).then_some(Severity::Warning)
    }
}

/// Returns a diagnostic if the item is an attribute that is not constant.
fn computed(item: Node<'_>) -> Option<Diagnostic> {
    non_constant(item.document(), &item.name(), item.value()?)
}
