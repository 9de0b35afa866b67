//! The values that a test run does not know because it only plans resources that do not exist yet.
//!
//! ```hcl
//! run "has_id" {
//!   command = plan
//!
//!   assert {
//!     condition     = aws_vpc.main.id != "" # fails with "Unknown condition value"
//!     error_message = "No ID."
//!   }
//! }
//! ```

use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::model::{Declaration, ModuleFile, SymbolKind};
use crate::providers::{Flags, SchemaMember};
use crate::semantic::types::{Marks, ObjectField, Type};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{BinaryOperator, Expression};

/// Checks whether a plan without a state creates each resource of the module. An import would give it known values.
pub(super) fn creates_all_resources(planner: &Planner<'_>) -> bool {
    let sources = planner.facts.sources;
    sources.blocks("import", ModuleFile::is_primary).is_empty()
        && !sources.module.may_hide(&["import"])
}

/// Marks the attributes that only an apply computes as [`Marks::LATE`], unless the code sets them.
pub(super) fn mark_late_attributes(planner: &mut Planner<'_>) {
    let sources = planner.facts.sources;

    for resource in sources.module.symbols(SymbolKind::Resource) {
        let Some(schema) = planner.typing.resource_schema(resource) else { continue };
        let has_input = sources.argument(resource, "input").is_some();

        let attributes = schema.members().iter().filter_map(|member| {
            let value = unknown_value(resource, member, has_input)?;
            Some(ObjectField::new(member.name.clone(), value.marked(Marks::LATE)))
        });
        planner.mocks.insert(resource.id, Type::object(attributes));
    }
}

/// Returns the planned value of an attribute of a new resource, if it is always unknown. Providers know some other
/// computed attributes early.
fn unknown_value(
    resource: &Declaration,
    attribute: &SchemaMember,
    has_input: bool,
) -> Option<Type> {
    let is_late = match (resource.symbol.type_name()?, &*attribute.name) {
        // Unlike providers, Terraform knows that the `id` will not be `null`.
        ("terraform_data", "id") => return Some(Type::some_string()),
        ("terraform_data", "output") => has_input,
        (_, "id" | "arn") => attribute.is(Flags::COMPUTED),
        (type_name, _) => type_name.starts_with("random_") && attribute.is(Flags::READ_ONLY),
    };
    is_late.then(|| attribute.value())
}

/// Returns the span of the first reference in an unknown `condition` that is only known after apply.
///
/// Returns `None` if Terraform might decide the condition anyway.
pub(super) fn find_late_reference(
    condition: &ValueTree<'_>,
    evaluate: impl Fn(&Expression) -> Type,
) -> Option<Span> {
    let mut late_reference = None;
    let mut may_be_decided = false;

    visit_parts(condition.expression(), &mut |part, _| match unwrapped(part) {
        Expression::Traversal(_) | Expression::StringTemplate(_) => {
            let value = evaluate(part);

            // Terraform tracks the start of a string such as `"app-${random_pet.name.id}"`.
            may_be_decided |= value.has_known_prefix();
            if late_reference.is_none()
                && part.is_traversal()
                && value.all_marks().intersects(Marks::LATE)
            {
                late_reference = Some(condition.span_of(part));
            }
        }
        // The `output` of a `terraform_data` is known if its `input` is `null`.
        Expression::BinaryOp(operation) if *operation.operator.value() == BinaryOperator::Eq => {
            may_be_decided |= operation.lhs_expr.is_null() || operation.rhs_expr.is_null();
        }
        _ => {}
    });
    late_reference.filter(|_| !may_be_decided)
}
