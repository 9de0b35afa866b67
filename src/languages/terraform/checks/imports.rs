//! Checks the targets of `import` blocks against the modules and each other.
//!
//! ```hcl
//! import {
//!   to = module.network.aws_subnet.private[0] # the target
//!   id = "subnet-1"
//! }
//! ```

use super::BuiltInChecks;
use super::refactoring::AddressArgument;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::address::{AddressStep, is_string_key};
use crate::languages::terraform::model::{Module, Repetition, SymbolKind, has_callers};
use crate::messages::{invalid_address, unknown_block};
use crate::span::Span;
use crate::version::MinorRelease;
use foldhash::HashMap;
use std::sync::Arc;

/// The first release of Terraform that allows `import` in a child module.
const IMPORT_IN_MODULES: MinorRelease = MinorRelease::new(1, 16);

impl BuiltInChecks<'_> {
    /// Returns the diagnostic for an `import` block in a child module, unless the tool is known to accept that.
    fn diagnose_import_in_child(&self, header: Span) -> Option<Diagnostic> {
        let toolchain = self.toolchain();
        if toolchain.is_opentofu() {
            return Some(unknown_block::import_in_called_module(header, "OpenTofu rejects this"));
        }
        if toolchain.is_at_least(IMPORT_IN_MODULES) {
            return None;
        }

        let diagnostic =
            unknown_block::import_in_called_module(header, "this needs Terraform 1.16");
        Some(if toolchain.is_before(IMPORT_IN_MODULES) { diagnostic } else { diagnostic.caution() })
    }

    /// Reports imports in a child module, to an undefined resource, or twice to the same address.
    pub(super) fn check_imports(&mut self) {
        let mut targets = HashMap::default();
        for block in self.primary_blocks("import") {
            let file = block.file;
            let is_child_module = has_callers(&self.module.directory, self.files);
            if is_child_module
                && let Some(diagnostic) = self.diagnose_import_in_child(block.header())
            {
                self.report(file, diagnostic);
            }

            let Some(to) = AddressArgument::of(block, "to") else { continue };
            if to.address.kind() != Some(SymbolKind::Resource) {
                continue;
            }
            if let Some(diagnostic) = self.find_mistake_in_target(&to) {
                self.report(file, diagnostic);
            }

            // With a computed key or `for_each`, two blocks that look alike can import different instances.
            if !to.address.is_constant() || block.attribute("for_each").is_some() {
                continue;
            }
            if let Some(earlier) = targets.insert(to.address, to.position) {
                let span = to.position.span;
                let earlier = self.location(file, earlier);
                self.report(file, invalid_address::repeated(span, "import", "to", earlier));
            }
        }
    }

    /// Follows a target through its calls. Returns a diagnostic for the first object that is not defined, or
    /// whose key does not fit its `count` or `for_each`.
    fn find_mistake_in_target(&self, to: &AddressArgument) -> Option<Diagnostic> {
        let span = to.position.span;

        // The child module that the calls in the address have led to so far.
        let mut child: Option<Arc<Module>> = None;
        // The addresses of the objects so far, such as `module.network` and `aws_subnet.private`.
        let mut local_addresses = Vec::new();

        for object in to.address.objects() {
            let module = child.as_deref().unwrap_or(self.module);
            if module.may_be_overridden() {
                return None;
            }

            let local_address = to.address.object_symbol(object);
            let declaration = module.symbol(&local_address);
            local_addresses.push(local_address);
            let address = local_addresses.join(".");

            let Some(declaration) = declaration else {
                let name = address.rsplit('.').next()?;
                let severity = module.severity_if_missing(name)?;

                // Terraform can only generate the configuration of a resource in the root module.
                let can_be_generated = child.is_none() && object.kind == SymbolKind::Resource;
                let diagnostic = if can_be_generated {
                    invalid_address::undefined_import(span, &address)
                } else {
                    invalid_address::undefined_import_in_module(span, &address)
                };
                return Some(diagnostic.at_most(severity));
            };

            // If the address is defined several times, a different definition may apply.
            if !declaration.alternatives.is_empty() {
                return None;
            }

            let key = to.address.instance_key_of(object);
            if let Some(reason) = key_mismatch_reason(key, declaration.repetition) {
                return Some(invalid_address::missing_import_instance(span, &address, reason));
            }

            // Only a module call leads further, so this returns after the resource.
            child = Some(module.child_module_of(declaration, self.files)?);
        }
        None
    }
}

/// Returns why a key, or a missing key, cannot select an instance of a block.
fn key_mismatch_reason(
    key: Option<&AddressStep>,
    repetition: Option<Repetition>,
) -> Option<&'static str> {
    match (key, repetition) {
        (Some(_), None) => Some("it has neither `count` nor `for_each`"),
        (None, Some(Repetition::Count)) => Some("it has `count`, so it needs an index"),
        (None, Some(Repetition::ForEach)) => Some("it has `for_each`, so it needs a key"),
        (Some(AddressStep::Key(key)), Some(Repetition::Count)) if is_string_key(key) => {
            Some("it has `count`, so its index is a number")
        }
        (Some(AddressStep::Key(key)), Some(Repetition::ForEach)) if !is_string_key(key) => {
            Some("it has `for_each`, so its key is a string")
        }
        _ => None,
    }
}
