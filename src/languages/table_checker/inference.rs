//! Infers the types of attributes and definitions, each at most once.
//!
//! Inference follows references on demand. For `a = local.b`, it first infers the attribute `b`, wherever that is.
//! The problems in a value are reported when its type is first needed, and [`UnitInference`] keeps the type.

use super::scope::CheckerScope;
use super::{TableChecker, TableItem, UnitItems};
use crate::diagnostic::Severity;
use crate::semantic::types::has_secret_flag;
use crate::semantic::types::{
    InferredValue, StepBudget, Type, TypeProblem, TypeTable, declared_type, infer_attribute,
};
use std::rc::Rc;

/// Maximum length of a chain of definitions that inference follows at once.
const MAX_DEPTH: usize = 12;

/// The types that have been inferred in a unit so far, and the limits on further inference.
pub(super) struct UnitInference {
    /// The type of each item, once its inference has started.
    item_types: Vec<Option<Type>>,
    /// The number of inferences that wait for the type of another item.
    depth: usize,
    pub(super) expression_types: TypeTable,
    pub(super) step_budget: Rc<StepBudget>,
}

impl UnitInference {
    pub(super) fn new<'t>(unit: &'t UnitItems<'t>) -> Self {
        let size = unit.parsed.iter().map(|file| file.text.len()).sum();
        Self {
            item_types: vec![None; unit.all().len()],
            depth: 0,
            expression_types: TypeTable::default(),
            step_budget: Rc::new(StepBudget::for_size(size)),
        }
    }
}

impl<'a> TableChecker<'a> {
    /// Returns the type of an attribute. The first call reports the problems in its value.
    pub(crate) fn type_of(&mut self, attribute: TableItem<'a>) -> Type {
        if let Some(cached) = &self.inference.item_types[attribute.id] {
            return cached.clone();
        }
        if attribute.is_block || self.inference.depth >= MAX_DEPTH {
            return Type::UNKNOWN;
        }

        // A value that refers to itself finds this entry, which ends the recursion.
        self.inference.item_types[attribute.id] = Some(Type::UNKNOWN);

        self.inference.depth += 1;
        let result = self.compute_type(attribute);
        self.inference.depth -= 1;

        self.inference.item_types[attribute.id] = Some(result.clone());
        result
    }

    /// Reads an attribute as a type, as names, or as a value, depending on where it is.
    fn compute_type(&mut self, attribute: TableItem<'a>) -> Type {
        match (attribute.parent().map(TableItem::name), attribute.name()) {
            (Some("variable"), "type") if attribute.rules.is_some() => {
                self.read_type_constraint(attribute)
            }
            // Terragrunt's `values { value "zones" { type = list(string) } }`
            (Some("value"), "type") if attribute.top().name() == "values" => {
                self.read_type_constraint(attribute)
            }
            // These attributes declare names, and do not refer to any.
            (Some("dynamic"), "iterator")
            | (Some("function"), "params" | "variadic_params" | "variadic_param") => Type::UNKNOWN,
            _ => self.infer_and_report(attribute),
        }
    }

    /// Returns the type that a reference to a definition has.
    pub(super) fn type_of_definition(&mut self, id: usize) -> Type {
        let item = self.defining_item(id);
        let block_type = item.top().name();

        // locals { name = … }
        if block_type == "locals" {
            return self.type_of(item);
        }

        // variables { name = … }, or an attribute at the top level
        if !item.is_block {
            return self.type_of_default(item);
        }

        // local "name" { expression = … }
        if block_type == "local"
            && let Some(expression) = item.attribute("expression")
        {
            let value = self.type_of(expression);
            return if has_secret_flag(item.node) {
                value.hidden()
            } else {
                value.assigned_to(&item.node.label().map_or_default(|label| label.text))
            };
        }

        if block_type == "variable" {
            if let Some(declared) = item.attribute("type") {
                return self.type_of(declared).without_defaults();
            }
            if let Some(default) = item.attribute("default") {
                return self.type_of_default(default);
            }
        }
        Type::UNKNOWN
    }

    /// Returns the type of a variable with this default. Another value can replace the default, but has to
    /// be of the same kind.
    fn type_of_default(&mut self, default: TableItem<'a>) -> Type {
        self.type_of(default).outline()
    }

    /// Returns the type that an attribute such as `type = list(string)` declares.
    fn read_type_constraint(&mut self, attribute: TableItem<'a>) -> Type {
        let Some(tree) = attribute.node.tree() else { return Type::UNKNOWN };

        let mut errors = Vec::new();
        let constraint = declared_type(&tree, &mut errors);
        self.report_in(attribute.file, errors);
        constraint
    }

    /// Infers the value of an attribute, which records the names that it uses, and reports its problems.
    fn infer_and_report(&mut self, attribute: TableItem<'a>) -> Type {
        let Some(value) = attribute.value() else { return Type::UNKNOWN };

        // Parsing long heredocs would take most of the time.
        if value.is_plain_text() && attribute.node.literal().is_none() {
            return Type::STRING;
        }

        let mut scope = CheckerScope { checker: self, attribute };
        let Some(InferredValue { value: result, problems }) =
            infer_attribute(&mut scope, attribute.node)
        else {
            // A value that cannot be read may use any name.
            for kind in self.tool.kinds {
                self.names.add_computed(kind, attribute.file, attribute.span());
            }
            return Type::UNKNOWN;
        };

        if !problems.is_empty() {
            self.report_problems(attribute, problems);
        }
        if self.is_in_confidential_file(attribute) { result.hidden() } else { result }
    }

    fn report_problems(&mut self, attribute: TableItem<'a>, problems: Vec<TypeProblem>) {
        // An unknown item is reported as a whole.
        if attribute.ancestors().any(|item| self.is_unknown_item(item)) {
            return;
        }

        let severity = Severity::likely_mistake_if(self.may_not_be_generated(attribute));
        for problem in problems {
            // These tools evaluate each value with all inputs.
            let is_evaluated = true;
            self.report(attribute, problem.into_diagnostic(is_evaluated).at_most(severity));
        }
    }

    /// Checks whether the schema rejects an item since it does not declare it.
    fn is_unknown_item(&self, item: TableItem<'a>) -> bool {
        let is_in_closed_body = match item.parent() {
            Some(parent) => parent.body.is_some_and(|id| !self.tool.body(id).open),
            None => item.is_block,
        };
        is_in_closed_body && item.rules.is_none() && item.body.is_none()
    }

    /// Checks whether an item is in a `dynamic` block that may have no elements.
    fn may_not_be_generated(&mut self, item: TableItem<'a>) -> bool {
        for dynamic in item.ancestors().filter_map(TableItem::generator) {
            let Some(collection) = dynamic.attribute("for_each") else { continue };
            if matches!(self.type_of(collection).length(), None | Some(0)) {
                return true;
            }
        }
        false
    }

    /// Checks whether an item is in a confidential file that was not requested. Diagnostics in the other files
    /// of the unit must not show its value.
    fn is_in_confidential_file(&self, item: TableItem<'a>) -> bool {
        self.unit.paths.len() > 1
            && !self.files.is_requested(item.path())
            && self.files.is_confidential(item.path())
    }
}
