//! Turns the [declared environments](crate::languages::terraform::environments::declared) of a module into scenarios.
//!
//! `--var-file prod.tfvars --var size=2` gives two layers, on top of automatic files such as `terraform.tfvars`.

use super::layers::InputLayer;
use super::names::from_repository;
use super::scenario::{Scenario, UnsetVariables};
use super::variable_files::{FileAssociation, ValueReader};
use crate::config::terraform::InlineVariable;
use crate::db::Files;
use crate::diagnostic::omission::{
    FileUnavailability, OmissionKind, Omissions, UncheckedEnvironment,
};
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::{DeclaredEnvironment, ValueSource};
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::model::{FileDefinitions, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::ValueSite;
use crate::languages::terraform::typing::analysis::evaluator::item_named;
use crate::languages::terraform::typing::analysis::interface::may_read_workspace;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::unit_inputs::parse_value;
use crate::messages::invalid_value;
use crate::semantic::types::Type;
use std::sync::Arc;

impl ValueReader<'_> {
    /// Returns the scenario of an environment, on top of the files that Terraform loads by itself.
    pub(super) fn declared_scenario(
        &mut self,
        environment: &Arc<DeclaredEnvironment>,
        automatic_layers: &[InputLayer],
    ) -> Scenario {
        let mut layers = automatic_layers.to_vec();
        layers.extend(self.read_sources(environment, FileAssociation::Known));

        // Environments that only differ in a workspace which the module does not use are one scenario.
        let workspace = if may_read_workspace(&self.typing.interface, self.files) {
            environment.workspace.as_deref().map(Arc::from)
        } else {
            None
        };
        Scenario {
            layers,
            unset: UnsetVariables::RealDefault,
            declared_environment: Some(Arc::clone(environment)),
            workspace,
            ..Scenario::default()
        }
    }

    /// Returns a layer for each variable file and each inline value of an environment.
    pub(super) fn read_sources(
        &mut self,
        environment: &DeclaredEnvironment,
        association: FileAssociation,
    ) -> Vec<InputLayer> {
        let mut layers = Vec::new();
        for source in &environment.sources {
            match source {
                ValueSource::File(path) => layers.push(self.read_layer(path, association)),
                ValueSource::Unavailable { path, .. } => {
                    layers.push(self.unknown_layer(path.clone()));
                }
                ValueSource::Variable(inline) => {
                    layers.extend(self.read_inline(inline, environment));
                }
            }
        }
        layers
    }

    /// Returns the layer for a value such as `--var size=2`. Returns `None` if the module does not have the variable,
    /// which may be meant for other modules.
    fn read_inline(
        &self,
        inline: &InlineVariable,
        environment: &DeclaredEnvironment,
    ) -> Option<InputLayer> {
        let interface = &self.typing.interface;
        let variable = interface.find_declaration(SymbolKind::Variable, &inline.name)?;
        let input = interface.input(variable)?;

        // Terraform parses the text of `-var` for every type that is not primitive, including `any`.
        let sources = ModuleSources::new(&interface.module, self.files);
        let expects_expression = has_type(variable, &sources) && !input.constraint.is_primitive();
        let parsed = InlineValue::parse(inline, expects_expression);

        // Only the command line has no location.
        let is_flag = environment.location.is_none();
        let is_invalid_flag = is_flag && matches!(parsed, InlineValue::InvalidExpression);

        let value = match parsed {
            InlineValue::Expression(value) => value,
            InlineValue::Text | InlineValue::InvalidExpression => {
                Type::string(inline.text.as_str())
            }
        };
        let value = if environment.has_secret_variables {
            value.hidden()
        } else {
            interface.hide_if_secret(variable, value)
        };

        let unchecked_value = GivenValue::unknown(variable);
        let written_value = ValueSite {
            name: inline.name.as_str().into(),
            span: unchecked_value.value_span,
            syntax: None,
        };
        let mut given =
            unchecked_value.with_check(input.check(&written_value, &value, &self.budget));

        if is_invalid_flag && given.rejection.is_none() {
            let expected = "an expression, in which a string needs quotes";
            let diagnostic = invalid_value::expected(given.value_span, &inline.name, expected);
            given.rejection = Some(input.rejection(diagnostic));
        }
        Some(InputLayer::inline(given))
    }
}

/// The meaning of the text of an inline value.
enum InlineValue {
    /// The text itself is the value, as in `--var stage=prod`.
    Text,
    /// The value of an expression, as in `--var 'zones=["a"]'`. It is unknown if the expression is not constant.
    Expression(Type),
    /// The variable needs an expression, but the text is none. In `--var 'zones=[a]'`, the element lacks its quotes.
    InvalidExpression,
}

impl InlineValue {
    fn parse(inline: &InlineVariable, expects_expression: bool) -> Self {
        if inline.is_expression {
            return Self::Expression(parse_value(&inline.text).unwrap_or(Type::UNKNOWN));
        }
        if !expects_expression {
            return Self::Text;
        }
        parse_value(&inline.text).map_or(Self::InvalidExpression, Self::Expression)
    }
}

/// Records the environments and the files that cannot be evaluated.
pub(crate) fn add_declared_omissions(
    declared: &DeclaredEnvironments,
    omissions: &mut Omissions,
    files: Files<'_>,
) {
    if declared.present.is_empty() {
        omissions.add(OmissionKind::Values, UncheckedEnvironment::NonePresent, None);
    }

    for source in declared.sources() {
        let (path, cause) = match source {
            ValueSource::Unavailable { path, cause } => (path, *cause),
            ValueSource::File(path) if files.get::<FileDefinitions>(path).is_broken() => {
                (path, FileUnavailability::Broken)
            }
            _ => continue,
        };

        let path = from_repository(path, files).to_owned();
        let reason = UncheckedEnvironment::UnavailableFile { path, cause };
        omissions.add(OmissionKind::Values, reason, None);
    }
}

/// Checks whether a variable has a `type`, which may be `any`.
fn has_type(variable: DeclarationId, sources: &ModuleSources<'_>) -> bool {
    item_named(&sources.items(&sources.module.declarations[variable]), "type").is_some()
}
