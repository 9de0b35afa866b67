//! Turns the [declared environments](crate::terraform::environments::declared) of a module into scenarios.

use super::scenario::{Layer, Scenario, Unset, from_repository};
use super::value_files::ValueReader;
use crate::config::terraform::InlineVariable;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{
    FileUnavailability, OmissionKind, Omissions, UncheckedEnvironment,
};
use crate::id::DeclarationId;
use crate::languages::FileType;
use crate::messages::invalid_value;
use crate::terraform::environments::declared::{Environment, Environments, ValueSource};
use crate::terraform::grammar::non_constant;
use crate::terraform::model::{FileDefinitions, Sources, SymbolKind};
use crate::terraform::typing::Written;
use crate::terraform::typing::evaluator::find;
use crate::terraform::typing::inputs::Given;
use crate::types::{Type, infer_constant};
use std::sync::Arc;

impl ValueReader<'_> {
    /// Returns the scenario of an environment, on top of the files that Terraform loads by itself.
    pub(crate) fn declared_scenario(
        &mut self,
        environment: &Arc<Environment>,
        automatic: &[Layer],
    ) -> Scenario {
        let layers = [automatic.to_vec(), self.read_sources(environment, true)].concat();
        let needs_workspace = self.typing.interface.graph.needs_workspace;
        Scenario {
            layers,
            unset: Unset::RealDefault,
            declared: Some(Arc::clone(environment)),
            workspace: environment.workspace.as_deref().filter(|_| needs_workspace).map(Arc::from),
            ..Scenario::default()
        }
    }

    /// Returns a layer for each source. Unless the environment `is_declared`, the check of a file does not know of it.
    pub(super) fn read_sources(
        &mut self,
        environment: &Environment,
        is_declared: bool,
    ) -> Vec<Layer> {
        let read = |source: &ValueSource| match source {
            ValueSource::File(path) => {
                Some(Layer::new(path.clone(), self.read(path, is_declared), self.files))
            }
            ValueSource::Unavailable { path, .. } => Some(self.unknown_layer(path.clone())),
            ValueSource::Variable(inline) => self.read_inline(inline, environment),
        };
        environment.sources.iter().filter_map(read).collect()
    }

    /// Returns `None` if the module does not have the variable, which may be meant for other modules.
    fn read_inline(&self, inline: &InlineVariable, environment: &Environment) -> Option<Layer> {
        let interface = &self.typing.interface;
        let variable = interface.find(SymbolKind::Variable, &inline.name)?;
        let input = interface.input(variable)?;

        // Terraform parses the text of `-var` for every type that is not primitive, including `any`.
        let sources = Sources::new(&interface.module, self.files);
        let has_type = has_type(variable, &sources);
        let is_parsed = inline.is_expression || (has_type && !input.constraint.is_primitive());
        let parsed = is_parsed.then(|| parse_value(&inline.text)).flatten();
        let is_invalid_flag = is_parsed
            && !inline.is_expression
            && parsed.is_none()
            && environment.location.is_none();
        let unparsed =
            if inline.is_expression { Type::UNKNOWN } else { Type::string(inline.text.as_str()) };
        let value = parsed.unwrap_or(unparsed);

        let is_secret = environment.has_secret_variables || interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };
        let given = Given::unknown(variable);
        let written =
            Written { name: inline.name.as_str().into(), span: given.value_span, syntax: None };
        let mut given = given.with(input.check(&written, &value, &self.budget));
        if is_invalid_flag && given.rejection.is_none() {
            let expected = "an expression in `--var`, where a string needs quotes";
            let invalid = invalid_value::expected(given.value_span, &inline.name, expected);
            given.rejection = Some(input.rejection(invalid.into()));
        }
        Some(Layer::inline(given))
    }
}

/// Checks whether a variable has a `type`, which may be `any`.
pub(super) fn has_type(variable: DeclarationId, sources: &Sources<'_>) -> bool {
    find(&sources.items(&sources.module.declarations[variable]), "type").is_some()
}

/// Returns the value of a text, if it is a constant expression.
pub(super) fn parse_value(text: &str) -> Option<Type> {
    ParsedFile::read_once(format!("value = (\n{text}\n)\n").into(), FileType::HCL, |file| {
        let attribute = file.valid_document()?.top_level().find("value")?;
        let is_constant = non_constant(attribute.document(), "value", attribute.value()?).is_none();
        is_constant.then(|| infer_constant(attribute).of)
    })
}

/// Records the environments and the files that cannot be evaluated.
pub(crate) fn add_declared_omissions(
    declared: &Environments,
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
        omissions.add(
            OmissionKind::Values,
            UncheckedEnvironment::UnavailableFile { path, cause },
            None,
        );
    }
}
