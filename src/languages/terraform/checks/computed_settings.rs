//! Checks settings that have to be constant in some releases, and can use variables in others.
//!
//! ```hcl
//! backend "s3" {
//!   bucket = var.bucket # OpenTofu evaluates this, but Terraform does not
//! }
//! ```
//!
//! The grammar reports the values that no release accepts, such as the attribute of a resource in a `backend`
//! block. The checks here depend on the tool and the release that run the module.

use super::BuiltInChecks;
use super::backend_config::is_set_at_init;
use crate::diagnostic::{Assumptions, Severity};
use crate::id::FileId;
use crate::languages::terraform::grammar::{find_non_constant, find_unavailable_reference};
use crate::languages::terraform::model::{
    CallDetails, Declaration, ModuleFile, Symbol, SymbolKind,
};
use crate::messages::non_constant_value;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::version::MinorRelease;
use foldhash::HashSet;

/// The first release of OpenTofu that evaluates `prevent_destroy`.
const COMPUTED_PREVENT_DESTROY: MinorRelease = MinorRelease::new(1, 12);

/// The first release of Terraform with variables in `required_providers`.
const COMPUTED_REQUIREMENTS: MinorRelease = MinorRelease::new(1, 17);

/// The first release of Terraform with variables in the `source` and the `version` of a call.
const COMPUTED_SOURCES: MinorRelease = MinorRelease::new(1, 15);

impl BuiltInChecks<'_> {
    /// Reports computed values in the settings that the tool of the module only accepts as constants.
    pub(super) fn check_computed_settings(&mut self) {
        self.check_computed_sources();
        self.check_terraform_blocks();
        self.check_prevent_destroy();
    }

    /// Reports the variables without `const = true` in the `source` or `version` of a call. OpenTofu does not
    /// require `const`.
    ///
    /// ```hcl
    /// variable "release" {}
    ///
    /// module "network" {
    ///   source = "./network/${var.release}"
    /// }
    /// ```
    fn check_computed_sources(&mut self) {
        for call in self.module.symbols(SymbolKind::Module) {
            // Literals have no references, so skip the search for them.
            if call.call().is_some_and(CallDetails::has_literal_origin) {
                continue;
            }

            let items = self.sources.items(call);
            for item in items.iter().filter(|item| item.is("source") || item.is("version")) {
                let span = item.value_span();
                let Some(variable) = self.find_non_const_variable(item.file, span) else {
                    continue;
                };
                let toolchain = self.toolchain();
                if toolchain.is_at_least(COMPUTED_SOURCES) && !toolchain.is_opentofu() {
                    let diagnostic = non_constant_value::lacks_const(span, &item.name(), &variable);
                    self.report(item.file, diagnostic);
                }
            }
        }
    }

    fn check_terraform_blocks(&mut self) {
        let has_terraform_block =
            |file: &ModuleFile| file.role.is_configuration() && !file.terraform_headers.is_empty();

        for terraform_block in self.sources.blocks("terraform", has_terraform_block) {
            for block in terraform_block.items().iter() {
                match &*block.name() {
                    "backend" | "cloud" => self.check_backend(block),
                    "required_providers" => self.check_required_providers(block),
                    _ => {}
                }
            }
        }
    }

    /// Reports a setting such as `bucket = var.bucket` in a `backend` or `cloud` block, which only OpenTofu accepts.
    fn check_backend(&mut self, block: Node<'_>) {
        let workspace_settings =
            block.items().blocks("workspaces", 0).flat_map(|nested| nested.items().iter());

        for setting in block.items().iter().chain(workspace_settings) {
            let Some(value) = setting.value() else { continue };
            let name = setting.name();
            let Some(cause) = find_non_constant(setting.document(), &name, value) else { continue };

            // The grammar reports the references that no tool can evaluate during `init`.
            if find_unavailable_reference(setting.document(), value).is_some() {
                continue;
            }
            if self.toolchain().is_opentofu() {
                continue;
            }

            let diagnostic = if block.is("backend")
                && is_set_at_init(&name, &self.module.directory, self.files)
            {
                non_constant_value::replaced_at_init(cause.span, &name)
            } else {
                non_constant_value::only_in_opentofu(cause.span, &name)
            };
            self.report(block.file, diagnostic.at_most(self.severity_without_opentofu()));
        }
    }

    /// Reports an entry such as `aws = { version = var.release }` in a `required_providers` block.
    fn check_required_providers(&mut self, block: Node<'_>) {
        const LABEL: &str =
            "only Terraform 1.17 and later evaluate this, and variables need `const = true`";

        let document = block.document();
        for (key, value) in block.items().iter().filter_map(Node::entries).flatten() {
            if !matches!(&*key.text, "source" | "version") {
                continue;
            }
            let Some(diagnostic) = find_non_constant(document, &key.text, value) else { continue };

            // The grammar reports the references that no tool can evaluate during `init`.
            if find_unavailable_reference(document, value).is_some() {
                continue;
            }
            if let Some(severity) = self.severity_of_computed_requirement(block.file, value.span())
            {
                let diagnostic = diagnostic.label(LABEL).at_most(severity);
                self.report(block.file, diagnostic.given(Assumptions::KNOWN_RELEASE));
            }
        }
    }

    /// Returns the severity of the computed value at `span` in `required_providers`, or `None` if it is valid.
    fn severity_of_computed_requirement(&self, file: FileId, span: Span) -> Option<Severity> {
        let may_be_defined = |symbol: &Symbol| {
            self.module.symbol(&symbol.address).is_some() || self.module.may_hide(&[symbol.name()])
        };
        let is_known_during_init = self.referenced_symbols(file, span).all(may_be_defined)
            && self.find_non_const_variable(file, span).is_none();

        let toolchain = self.toolchain();
        if !is_known_during_init || toolchain.is_before(COMPUTED_REQUIREMENTS) {
            Some(Severity::Error)
        } else if toolchain.is_at_least(COMPUTED_REQUIREMENTS) {
            None
        } else {
            // The module may be run with an older release or with a newer release.
            Some(Severity::Caution)
        }
    }

    /// Reports `prevent_destroy = var.protect`, which only OpenTofu accepts.
    fn check_prevent_destroy(&mut self) {
        // The search of the text only avoids reading the resources of other files.
        let files = self.files;
        let may_prevent_destroy = |file: &ModuleFile| {
            file.role.is_configuration() && files.may_contain(&file.path, "prevent_destroy")
        };

        for resource in self.sources.blocks("resource", may_prevent_destroy) {
            let Some(lifecycle) = resource.items().find("lifecycle") else { continue };
            let Some(attribute) = lifecycle.attribute("prevent_destroy") else { continue };
            let Some(value) = attribute.value() else { continue };
            let Some(diagnostic) =
                find_non_constant(attribute.document(), &attribute.name(), value)
            else {
                continue;
            };
            if self.toolchain().is_opentofu() {
                continue;
            }

            let severity = if self.toolchain().is_before(COMPUTED_PREVENT_DESTROY) {
                Severity::Error
            } else {
                self.severity_without_opentofu()
            };
            let diagnostic = diagnostic.label("only OpenTofu 1.12 and later evaluate this");
            self.report(resource.file, diagnostic.at_most(severity));
        }
    }

    /// Returns the severity of a feature of OpenTofu in a module that shows no sign of that tool.
    fn severity_without_opentofu(&self) -> Severity {
        if self.toolchain().is_unknown() { Severity::Caution } else { Severity::LikelyMistake }
    }

    /// Returns the address of a variable without `const = true` that the value at `span` uses, also through local
    /// values.
    fn find_non_const_variable(&self, file: FileId, span: Span) -> Option<String> {
        let mut pending = vec![(file, span)];
        let mut seen_locals = HashSet::default();

        while let Some((file, span)) = pending.pop() {
            for symbol in self.referenced_symbols(file, span) {
                let Some(declaration) = self.module.symbol(&symbol.address) else { continue };
                match declaration.symbol.kind {
                    SymbolKind::Variable if !self.may_be_const(declaration) => {
                        return Some(declaration.symbol.address.to_string());
                    }
                    SymbolKind::Local if seen_locals.insert(declaration.id) => {
                        pending.push((declaration.file, declaration.span));
                    }
                    _ => {}
                }
            }
        }
        None
    }

    /// Checks whether a variable sets `const` to anything but `false`.
    fn may_be_const(&self, variable: &Declaration) -> bool {
        self.sources.items(variable).iter().any(|item| item.is("const") && item.word() != "false")
    }

    /// Returns the symbols that the code at `span` refers to.
    fn referenced_symbols(&self, file: FileId, span: Span) -> impl Iterator<Item = &Symbol> {
        self.queries.references().files[file]
            .references
            .iter()
            .filter(move |reference| span.covers(reference.span))
            .map(|reference| &reference.symbol)
    }
}
