//! Checks `output` blocks, and records the types that callers see.

use crate::diagnostic::Severity;
use crate::messages::exposed_value;
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::typing::checker::{Checker, find, flag};
use crate::terraform::typing::context::Section;
use crate::types::{Certainty, Marks, Scope, Type};

/// The `sensitive` and `ephemeral` arguments of an output. Each is `None` if it is not a literal, and nothing
/// is reported about it then.
#[derive(Clone, Copy)]
struct OutputFlags {
    is_sensitive: Option<bool>,
    is_ephemeral: Option<bool>,
}

impl<'m> Checker<'m> {
    /// Checks an `output` block, and records the type of its value for callers.
    pub(in crate::terraform::typing) fn check_output(
        &mut self,
        output: &Declaration,
        items: &[Node<'m>],
    ) {
        for &item in items {
            match &*item.name() {
                "depends_on" => self.add_dependencies(item),
                "precondition" => self.check_conditions(item, Section::Condition),
                _ => {}
            }
        }

        let Some(attribute) = find(items, "value") else { return };
        let target = find(items, "type").map(|declared| self.constraint(declared));
        self.context.output_value = Some(attribute.value_span());
        let value = self.infer(attribute);

        let flags = OutputFlags {
            is_sensitive: flag(items, "sensitive", false),
            is_ephemeral: flag(items, "ephemeral", false),
        };
        self.report_exposed_output(output, attribute, &value, flags);

        let marks = value.all_marks();
        let converted = match target {
            Some(target) => {
                self.convert_or_report(attribute, &value, &target).unwrap_or(Type::UNKNOWN)
            }
            None => value,
        };
        self.record_output_type(output, converted, marks, flags);
    }

    /// Reports an output that exposes an ephemeral or sensitive value, or is ephemeral in a root module.
    fn report_exposed_output(
        &mut self,
        output: &Declaration,
        attribute: Node<'_>,
        value: &Type,
        flags: OutputFlags,
    ) {
        let OutputFlags { is_sensitive, is_ephemeral } = flags;
        let span = attribute.value_span();
        let marks = value.all_marks();

        // The ephemeral value comes first, since it is a mistake in any module, not only in a root module.
        if marks.has(Marks::EPHEMERAL) && is_ephemeral == Some(false) {
            let place = "an output without `ephemeral = true`";
            self.fail(Certainty::of(value), exposed_value::ephemeral(span, place));
        } else if is_ephemeral == Some(true) {
            self.report_in_root(output.file, exposed_value::ephemeral_output(output.name));
        } else if marks.has(Marks::SENSITIVE) && is_sensitive == Some(false) {
            // The mark can come from a schema that is not that of the provider version in use.
            let is_guess = marks.has(Marks::DEFERRED) && self.bindings.has_guessed;
            let diagnostic = exposed_value::sensitive_output(span, output.symbol.name());
            self.report_in_root(attribute.file, diagnostic.at_most(Severity::warning_if(is_guess)));
        }
    }

    /// Records the type that callers see. `marks` are those of the value and its parts before the conversion
    /// to the declared type.
    fn record_output_type(
        &mut self,
        output: &Declaration,
        value: Type,
        marks: Marks,
        flags: OutputFlags,
    ) {
        let OutputFlags { is_sensitive, is_ephemeral } = flags;

        // Marks on parts do not count here, since the plans of callers mark a listed output as a whole.
        let is_unmarked = value.marks().has(Marks::SENSITIVE) && is_sensitive == Some(false);
        if is_unmarked && !self.is_planning() {
            self.unmarked_sensitive_outputs.push(output.id);
        }

        // Before a plan, callers only see the marks that the output declares.
        let kept = Marks::SENSITIVE
            .when(is_sensitive == Some(true) || (is_unmarked && self.is_planning()))
            | Marks::EPHEMERAL.when(is_ephemeral == Some(true) && marks.has(Marks::EPHEMERAL));
        self.declaration_values[output.id] =
            Some(value.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL).marked(kept));
    }
}
