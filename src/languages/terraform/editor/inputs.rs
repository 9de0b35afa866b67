//! Describes the variables of a module as attributes of a schema, so that editors can offer them.

use crate::db::Files;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, Module, ModuleSources, SymbolKind};
use crate::schema::rules::{AttributeRules, Located};
use crate::schema::{self, Attribute, Value};
use crate::semantic::eval;
use crate::semantic::types::{constant_bool, declared_type, infer_constant};
use crate::syntax::document::Node;
use crate::syntax::parse::{builtin_call, expression, unwrapped};
use crate::text::shorten;
use std::path::Path;

/// Returns the variables of the module in `directory`, as the attributes that set them.
pub(crate) fn variables_as_attributes(directory: &Path, files: Files<'_>) -> Vec<Attribute> {
    let module = files.get::<Module>(directory);
    let sources = ModuleSources::new(&module, files);
    let variables = module.symbols(SymbolKind::Variable);
    variables.map(|variable| describe_variable(variable, &sources)).collect()
}

/// Describes a `variable` block as an attribute of a schema.
fn describe_variable(variable: &Declaration, sources: &ModuleSources<'_>) -> Attribute {
    let mut rules = AttributeRules::default();
    for item in sources.items(variable) {
        match &*item.name() {
            "type" => rules.of = schema_type(item).unwrap_or_default(),
            "default" => rules.default = Some(shorten(item.text(item.value_span()))),
            // A value that cannot be evaluated may be `true`.
            "sensitive" => rules.sensitive = constant_bool(item) != Some(false),
            "description" => {
                rules.description = infer_constant(item).value.as_str().map(str::to_owned);
            }
            "deprecated" => {
                let message = infer_constant(item).value.as_str().unwrap_or_default().to_owned();
                rules.deprecated = Some(Located { value: message, origin: None });
            }
            "validation" if rules.permitted.is_none() => {
                rules.permitted =
                    permitted_values(item, variable).map(|value| Located { value, origin: None });
            }
            _ => {}
        }
    }

    // The permitted values of a secret would reveal it.
    if rules.sensitive {
        rules.permitted = None;
    }

    let name = variable.symbol.name().to_owned().into();
    Attribute {
        name,
        required: rules.default.is_none(),
        value: Value::Any,
        rules: Some(Box::new(rules)),
    }
}

/// Returns the values that a `validation` block lists for its variable.
///
/// ```hcl
/// validation {
///   condition = contains(["dev", "prod"], var.stage)
/// }
/// ```
fn permitted_values(validation: Node<'_>, variable: &Declaration) -> Option<Vec<eval::Value>> {
    let tree = validation.attribute("condition")?.tree()?;
    let call = builtin_call(unwrapped(tree.expression()), "contains")?;

    let list = call.args.get(0)?;
    let element = call.args.get(1)?;
    if plain_reference(element)?[..] != ["var", variable.symbol.name()] {
        return None;
    }

    match eval::evaluate(list, tree.source()) {
        eval::Constant::Known(eval::Value::Tuple(values)) => Some(values),
        _ => None,
    }
}

/// Converts the `type` attribute of a variable to the type of a schema.
fn schema_type(attribute: Node<'_>) -> Option<schema::types::SchemaType> {
    let tree = attribute.document().unquoted_tree(attribute.value()?)?;
    let constraint = declared_type(&tree, &mut Vec::new());

    // Printing the type removes the defaults of optional attributes, which schemas do not have.
    let type_expression = expression(&constraint.to_string())?;
    schema::types::SchemaType::read(&type_expression).ok()
}
