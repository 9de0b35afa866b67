//! Finds the code with which a module rejects some of its inputs. A witness may not be a valid input of such a module.
//!
//! ```hcl
//! precondition {
//!   condition     = !var.is_audited || var.bucket != null # `is_audited = true` alone is rejected
//!   error_message = "An audit needs a bucket."
//! }
//! ```

use super::{WitnessSearch, may_have_conditional};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::ModuleSources;
use crate::semantic::types::is_assertion;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;

impl WitnessSearch<'_> {
    /// Checks whether one of the variables is secret, or is used by code that may reject the witness.
    pub(super) fn are_restricted(&self, variables: &[DeclarationId]) -> bool {
        let interface = &self.guards.typing.interface;
        if variables.iter().any(|id| interface.is_secret(*id)) {
            return true;
        }

        self.find_input_checks(variables)
            .into_iter()
            .flat_map(|(file, span)| self.variables_at(file, span))
            .any(|variable| variables.contains(&variable))
    }

    /// Returns the places of the code that may reject the values of `variables`: preconditions, the validations of
    /// other variables, and branches that are written to fail.
    fn find_input_checks(&self, variables: &[DeclarationId]) -> Vec<(FileId, Span)> {
        let sources = self.guards.sources;

        // This only skips the items that cannot contain a check.
        let may_have_check =
            |item: &Node<'_>| may_have_conditional(*item) || item.has_name_in_code("condition");

        let mut places = Vec::new();
        for declaration in &sources.module.declarations {
            if declaration.variable().is_some() {
                if !variables.contains(&declaration.id) {
                    places.push((declaration.file, declaration.span));
                }
                continue;
            }

            let blocks = sources.nodes(declaration).filter(may_have_check);
            for attribute in attributes_in(blocks).filter(may_have_check) {
                if attribute.is("condition") || fails_on_purpose(attribute, sources) {
                    places.push((attribute.file, attribute.value_span()));
                }
            }
        }
        places
    }

    /// Returns the variables from which the code at a span is computed.
    pub(super) fn variables_at(
        &self,
        file: FileId,
        span: Span,
    ) -> impl Iterator<Item = DeclarationId> {
        let interface = &self.guards.typing.interface;
        interface
            .module
            .declarations
            .iter()
            .filter(move |user| user.file == file && user.span.covers(span))
            .flat_map(move |user| interface.variables_at(user, file, span))
            .map(|variable| variable.id)
    }
}

/// Checks whether an attribute has a part such as `tobool("no such zone")`, which fails to show a message.
fn fails_on_purpose(attribute: Node<'_>, sources: &ModuleSources<'_>) -> bool {
    let Some(tree) = attribute.tree() else { return false };

    let locals = |name: &str| sources.local_definition(name);
    let mut has_assertion = false;
    visit_parts(tree.expression(), &mut |part, _| has_assertion |= is_assertion(part, &locals));
    has_assertion
}
