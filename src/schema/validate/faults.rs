//! Diagnostics for unknown, missing and repeated items, with references to the rules of the schema.

use super::{BodyPosition, OWN_ATTRIBUTES, SchemaRole, SchemaValidator};
use crate::diagnostic::{Diagnostic, Severity};
use crate::schema::Body;
use crate::schema::built_in::may_be_new;
use crate::schema::match_body::{BodyContents, Fault, FaultContext};
use crate::schema::rules::Origin;
use crate::syntax::document::{Block, BodyRef};

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Returns the diagnostics for the faults in the `contents` of a body.
    pub(super) fn report_faults(
        &self,
        body: BodyRef<'t>,
        contents: &BodyContents<'t, 's>,
        position: BodyPosition<'_>,
    ) -> Vec<Diagnostic> {
        if contents.faults.is_empty() {
            return Vec::new();
        }

        // Only the suggestions for unknown items need these names.
        let has_unknown_item = contents.faults.iter().any(|fault| fault.unknown_item().is_some());
        let taken_names = if has_unknown_item { contents.taken_names() } else { Vec::new() };

        let context = FaultContext {
            block_type: position.block_type,
            header: position.header,
            body: contents.declared,
            schema: self.schema,
            full: &taken_names,
            quoted: self.document.is_json(),
        };

        contents
            .faults
            .iter()
            .filter(|fault| !self.is_skipped(fault, position))
            .filter_map(|fault| self.report_fault(fault, body, contents, context, position))
            .collect()
    }

    /// Checks whether a fault is allowed, or is reported in another way.
    fn is_skipped(&self, fault: &Fault<'_, '_>, position: BodyPosition<'_>) -> bool {
        match fault {
            Fault::UnknownAttribute(attribute) => {
                position.depth == 0 && OWN_ATTRIBUTES.contains(&&*attribute.name.text)
            }
            // Duplicate attributes in native syntax are reported by the syntax check. In JSON, the
            // schema is needed to distinguish them from blocks.
            Fault::DuplicateAttribute { .. } => !self.document.is_json(),
            // Values that are not objects are reported as such, not as missing labels.
            Fault::WrongLabels(Block { body: BodyRef::Json(value), .. }, _) => value.is_scalar(),
            _ => false,
        }
    }

    fn report_fault(
        &self,
        fault: &Fault<'t, 's>,
        body: BodyRef<'t>,
        contents: &BodyContents<'t, 's>,
        context: FaultContext<'_>,
        position: BodyPosition<'_>,
    ) -> Option<Diagnostic> {
        let diagnostic = match fault {
            // No schema allows a duplicate attribute, so there is no rule to refer to.
            Fault::DuplicateAttribute { .. } => return Some(fault.diagnostic(context)),
            Fault::TooManyBlocks { declared, first, again } => {
                return self.report_too_many_blocks(declared, *first, again, contents, position);
            }
            Fault::TooFewBlocks(declared) => {
                self.report_too_few_blocks(declared, contents, position)
            }
            Fault::MissingAttribute(declared) => {
                match self.fix_missing_attribute(declared, body, position.depth) {
                    Some(fix) => fault.diagnostic(context).fix(fix),
                    None => fault.diagnostic(context),
                }
            }
            _ => fault.diagnostic(context),
        };

        let (origin, label) = declaration_for(fault, context);
        let mut diagnostic = self.schema.pointed(diagnostic, origin, label);

        // The default diagnostics have the codes of Rootform.
        diagnostic.code = None;

        let may_be_valid = self.may_be_in_newer_release(fault, contents.declared);
        Some(diagnostic.at_most(Severity::warning_if(may_be_valid)))
    }

    /// Checks whether a fault is a name that a newer release of a built-in language may define.
    fn may_be_in_newer_release(&self, fault: &Fault<'_, '_>, body: &Body) -> bool {
        match self.role {
            SchemaRole::User => false,
            SchemaRole::BuiltInFile(_) => may_be_new(fault, body, Some(self.schema)),
            SchemaRole::BuiltInBlock => may_be_new(fault, body, None),
        }
    }
}

/// Returns the location in the schema that explains a fault, and the label for that location.
fn declaration_for(
    fault: &Fault<'_, '_>,
    context: FaultContext<'_>,
) -> (Option<Origin>, &'static str) {
    match fault {
        Fault::TooFewBlocks(declared) => {
            (declared.rules.as_ref().and_then(|rules| rules.min_origin), "required here")
        }
        Fault::MissingAttribute(declared) | Fault::NotABlock(_, declared) => {
            (declared.origin(), "attribute defined here")
        }
        Fault::WrongLabels(_, declared) | Fault::NotAnAttribute(_, declared) => {
            (declared.origin(), "block defined here")
        }
        _ if context.block_type.is_some() => (context.body.origin, "block defined here"),
        _ => (context.body.origin, "body defined here"),
    }
}
