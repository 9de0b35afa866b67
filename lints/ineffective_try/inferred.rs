//! Arguments of `try` that select a missing attribute from an object whose type is inferred, not declared.
//!
//! ```hcl
//! retries = try(each.value.retry, 3)  # the elements come from a variable whose type has no `retry`
//! ports   = try(local.web.ports, [])  # `local.web` only has `port_numbers`, which nothing reads
//! ```
//!
//! An object may gain the attribute: a literal with the next edit, and a resource with the next version of its
//! provider. There, `try` is how an optional attribute is read, so a diagnostic needs further evidence.

use super::{NAME, TryArgument, TryChecker};
use crate::diagnostic::Diagnostic;
use crate::semantic::types::{Marks, Type, TypeShape};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::selections::Selections;
use hcl_edit::expr::TraversalOperator;
use hcl_edit::{Decorated, Ident};

impl TryChecker<'_> {
    /// Checks the first attribute in an argument that its inferred object lacks.
    pub(super) fn check_inferred(&self, argument: &TryArgument<'_>) -> Option<Diagnostic> {
        let mut prefix = self.tree.span_of(&argument.traversal.expr);
        for step in &argument.traversal.operators {
            let TraversalOperator::GetAttr(name) = step.value() else {
                prefix = prefix.to(self.tree.span_of(step));
                continue;
            };

            let object = self.context.type_at(self.file, prefix);
            if matches!(object.shape(), TypeShape::Object(_)) && object.field(name).is_none() {
                return self.check_missing_attribute(argument, &object, name);
            }
            prefix = prefix.to(self.tree.span_of(name));
        }
        None
    }

    /// Reports an attribute that an object lacks, if there is evidence for a mistake.
    fn check_missing_attribute(
        &self,
        argument: &TryArgument<'_>,
        object: &Type,
        name: &Decorated<Ident>,
    ) -> Option<Diagnostic> {
        if object.marks().intersects(Marks::ORIGIN) {
            return None;
        }

        let attributes = object.names();
        if let Some(variable) = self.variable_with_type(object, self.tree.span_of(name)) {
            // The variable is only recognized by the names of its attributes, which is no proof for a fix.
            let mut diagnostic = self.unknown_attribute(variable, name, &attributes);
            diagnostic.replace_fix_with_help();
            return Some(diagnostic);
        }

        // The attributes of a resource are not written in the module, so most of them are never read.
        if argument.root != "local" {
            return None;
        }
        self.check_unread_attribute(name, &attributes)
    }

    /// Returns a variable that the declaration around `span` uses, and in whose type `object` occurs.
    fn variable_with_type(&self, object: &Type, span: Span) -> Option<&str> {
        if object.is_present() {
            return None;
        }

        let user = self.context.declaration_at(self.file, span)?;
        let interface = self.context.interface();
        for variable in interface.variables_at(user, self.file, user.span) {
            let name = variable.symbol.name();
            if let Some(constraint) = interface.variable_type(name)
                && has_object(constraint, &object.names())
            {
                return Some(name);
            }
        }
        None
    }

    /// Reports a `name` that is read and never set, if one of the `attributes` has a related name and is never
    /// read. Both are then probably meant to be the same, as `ports` and `port_numbers` are.
    fn check_unread_attribute(
        &self,
        name: &Decorated<Ident>,
        attributes: &[&str],
    ) -> Option<Diagnostic> {
        let intended = attributes
            .iter()
            .find(|attribute| are_related(name, attribute) && !self.may_be_read(attribute))?;

        let message = format!("this object never has an attribute `{}`", name.as_str());
        let help = format!("did you mean `{intended}`, which is never read?");
        Some(Diagnostic::new(NAME, self.tree.span_of(name), message).help(help))
    }

    /// Checks whether any expression of the module may select an attribute with this name.
    fn may_be_read(&self, name: &str) -> bool {
        self.context.module.configuration_files().any(|(file, _)| {
            // A file that cannot be read may select anything.
            let Some(document) = self.context.sources().valid_document(file) else { return true };
            Selections::with_name(document, name).may_have(|selection| selection.selects(name))
        })
    }
}

/// Checks whether a type has an object with exactly these attributes, at any level.
fn has_object(constraint: &Type, attributes: &[&str]) -> bool {
    match constraint.shape() {
        TypeShape::Collection(_, elements) => has_object(&elements.element_type, attributes),
        TypeShape::Object(_) if constraint.names() == attributes => true,
        _ => constraint.parts().any(|part| has_object(part, attributes)),
    }
}

/// Checks whether two names differ by a typo, or one is the plural of the first word of the other.
fn are_related(left: &str, right: &str) -> bool {
    let is_plural = |plural: &str, other: &str| plural.strip_suffix('s') == other.split('_').next();
    is_plural(left, right) || is_plural(right, left) || similar_name(left, &[right]).is_some()
}
