//! Loading of `attribute` blocks: types and rules for values.
//!
//! ```hcl
//! attribute "protocol" {
//!   type           = string
//!   default        = "https"
//!   enum           = ["http", "https"]
//!   conflicts_with = ["url"]
//! }
//! ```

use super::SchemaLoader;
use super::body::RawBody;
use super::settings::{ParsedSchemaFile, SchemaSettings};
use crate::diagnostic::Diagnostic;
use crate::eval::Value;
use crate::messages::{invalid_schema, invalid_type};
use crate::schema::evaluate::place;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{AttributeRules, Group, Located};
use crate::schema::types::Type;
use crate::schema::types::fit::{Misfit, Step};
use crate::schema::{self, Attribute as AttributeSchema};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block};

/// The settings that contain possible values of an attribute.
const REVEALING_SETTINGS: [&str; 2] = ["default", "enum"];

impl SchemaLoader<'_> {
    /// Reads an `attribute` block. The rules that involve its siblings are added to `parent`.
    pub(super) fn read_attribute<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        block: &Block<'t>,
        name: &str,
        parent: &mut RawBody,
    ) -> AttributeSchema {
        let settings = file.settings(block.body, LANGUAGE.attribute);
        let required = settings.flag("required");

        let mut rules = AttributeRules {
            origin: Some(file.origin(block.header)),
            description: settings.description(),
            sensitive: settings.flag("sensitive").is_some(),
            deprecated: settings.deprecation(),
            conflicts_with: sibling_names(&settings, "conflicts_with"),
            required_with: sibling_names(&settings, "required_with"),
            ..AttributeRules::default()
        };
        if rules.sensitive {
            self.documents[file.index].secrets.extend(revealing_values(&settings.contents));
        }

        // The type comes first, since the other rules are checked against it.
        self.read_type(&settings, &mut rules);
        self.read_default(&settings, required, &mut rules);
        self.read_enum(&settings, &mut rules);
        self.read_bounds(&settings, &mut rules);
        self.read_value_pattern(&settings, &mut rules);
        for block in settings.contents.blocks("validation") {
            let validation = self.read_validation(file, block, &rules.of);
            rules.validations.extend(validation);
        }

        parent.sibling_names.extend(rules.conflicts_with.iter().cloned());
        parent.sibling_names.extend(rules.required_with.iter().cloned());
        add_group(&settings, name, GroupSetting::ExactlyOneOf, parent);
        add_group(&settings, name, GroupSetting::AtLeastOneOf, parent);

        AttributeSchema {
            name: name.to_owned().into(),
            required: required.is_some(),
            // The type is checked with the rules.
            value: schema::Value::Any,
            rules: Some(Box::new(rules)),
        }
    }

    fn read_type(&mut self, settings: &SchemaSettings<'_>, rules: &mut AttributeRules) {
        let file = settings.file;
        let Some(setting) = settings.contents.attribute("type") else { return };
        rules.type_origin = Some(file.origin(setting.value.span()));

        match parse_type(file, setting) {
            Ok(value_type) => rules.of = value_type,
            Err(diagnostic) => self.report(file.index, *diagnostic),
        }
    }

    /// Reads `default`. `required` is the span of the value in `required = true`.
    fn read_default(
        &mut self,
        settings: &SchemaSettings<'_>,
        required: Option<Span>,
        rules: &mut AttributeRules,
    ) {
        let file = settings.file;
        let Some(setting) = settings.contents.attribute("default") else { return };
        rules.default = file.spelling(setting);

        if let Some(required) = required {
            let diagnostic = invalid_schema::default_of_required(setting.name.span, required);
            self.report(file.index, diagnostic);
        }

        let Some(value) = file.evaluate(setting) else {
            self.report(file.index, invalid_schema::not_constant(setting.value.span(), "default"));
            return;
        };
        if let Err(mismatches) = rules.of.fit(value)
            && let Some(mismatch) = mismatches.first()
        {
            self.report_wrong_type(file, setting, mismatch, rules);
        }
    }

    fn read_enum(&mut self, settings: &SchemaSettings<'_>, rules: &mut AttributeRules) {
        let file = settings.file;
        let Some(setting) = settings.contents.attribute("enum") else { return };
        let span = setting.value.span();

        let Some(value) = file.evaluate(setting) else {
            self.report(file.index, invalid_schema::not_constant(span, "enum"));
            return;
        };
        let (Value::Tuple(elements) | Value::List(_, elements)) = value else {
            self.report(file.index, invalid_schema::enum_not_a_list(span));
            return;
        };
        if elements.is_empty() {
            self.report(file.index, invalid_schema::empty_enum(span));
        }

        let mut permitted = Vec::with_capacity(elements.len());
        for (index, element) in elements.into_iter().enumerate() {
            match rules.of.fit(element) {
                Ok(converted) => permitted.push(converted),
                Err(mismatches) => {
                    let Some(mut mismatch) = mismatches.into_iter().next() else { continue };
                    mismatch.path.insert(0, Step::Index(index));
                    self.report_wrong_type(file, setting, &mismatch, rules);
                    return;
                }
            }
        }
        rules.permitted = Some(file.locate(permitted, setting.span));
    }

    fn read_value_pattern(&mut self, settings: &SchemaSettings<'_>, rules: &mut AttributeRules) {
        let file = settings.file.index;
        let Some(source) = settings.string("pattern") else { return };

        if matches!(rules.of, Type::String | Type::Number | Type::Bool | Type::Any) {
            rules.pattern = self.compile_pattern(file, source);
        } else {
            let diagnostic =
                invalid_schema::not_for_type(source.span(), "`pattern`", rules.of.noun());
            self.report(file, pointing_to_type(diagnostic, rules));
        }
    }

    /// Reports a part of `default` or `enum` that does not have the type of the attribute.
    fn report_wrong_type(
        &mut self,
        file: ParsedSchemaFile<'_>,
        setting: &Attribute<'_>,
        mismatch: &Misfit,
        rules: &AttributeRules,
    ) {
        let name = &setting.name.text;

        // The reason and the position of the part could reveal a sensitive value.
        let diagnostic = if rules.sensitive {
            invalid_schema::wrong_value(setting.value.span(), name, None)
        } else {
            let span = place(file.document.text(), setting.value, &mismatch.path);
            invalid_schema::wrong_value(span, name, Some(&mismatch.reason))
        };
        self.report(file.index, pointing_to_type(diagnostic, rules));
    }
}

/// Parses the value of `type`.
fn parse_type<'t>(
    file: ParsedSchemaFile<'t>,
    setting: &Attribute<'t>,
) -> Result<Type, Box<Diagnostic>> {
    let not_a_type =
        || invalid_schema::type_expression(invalid_type::not_a_type(setting.value.span()));

    let source = file.expression_text(setting).ok_or_else(not_a_type)?;
    let Some(expression) = source.parse() else {
        let diagnostic = match source.duplicate_key() {
            // object({ a = string, a = number })
            Some((name, span)) => invalid_schema::duplicate_in_type(span, name),
            None => not_a_type(),
        };
        return Err(diagnostic.into());
    };

    Type::read(&expression).map_err(|mut diagnostic| {
        diagnostic.span = source.span_in_document(Some(diagnostic.span));
        diagnostic
    })
}

/// Returns `diagnostic` with a reference to the type of the attribute.
fn pointing_to_type(diagnostic: Diagnostic, rules: &AttributeRules) -> Diagnostic {
    match rules.type_origin {
        Some(origin) => diagnostic.related(origin.span, "type defined here"),
        None => diagnostic,
    }
}

/// Returns the spans of values that can reveal the value of a sensitive attribute, including the
/// values of misspelled and duplicate settings.
fn revealing_values(contents: &BodyContents<'_, '_>) -> Vec<Span> {
    let valid = contents.attributes.iter().map(|(_, setting)| setting);
    let invalid = contents.faults.iter().filter_map(|fault| match fault {
        Fault::UnknownAttribute(setting) | Fault::DuplicateAttribute { again: setting, .. } => {
            Some(setting)
        }
        _ => None,
    });

    valid
        .chain(invalid)
        .filter(|setting| is_revealing(&setting.name.text))
        .map(|setting| setting.value.span())
        .collect()
}

fn is_revealing(setting: &str) -> bool {
    REVEALING_SETTINGS.contains(&setting) || similar_name(setting, &REVEALING_SETTINGS).is_some()
}

/// Returns the names in a setting such as `conflicts_with`, each with the location of the list.
fn sibling_names(settings: &SchemaSettings<'_>, setting: &str) -> Vec<Located<String>> {
    let Some(Located { value: names, origin }) = settings.strings(setting) else {
        return Vec::new();
    };
    names.into_iter().map(|value| Located { value, origin }).collect()
}

/// A setting that declares a [`Group`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum GroupSetting {
    ExactlyOneOf,
    AtLeastOneOf,
}

impl GroupSetting {
    const fn name(self) -> &'static str {
        match self {
            Self::ExactlyOneOf => "exactly_one_of",
            Self::AtLeastOneOf => "at_least_one_of",
        }
    }
}

/// Adds the group of an `attribute` and the siblings in its `setting` to `parent`.
fn add_group(
    settings: &SchemaSettings<'_>,
    attribute: &str,
    setting: GroupSetting,
    parent: &mut RawBody,
) {
    let siblings = sibling_names(settings, setting.name());
    let Some(first_sibling) = siblings.first() else { return };

    let mut names = vec![attribute.to_owned()];
    for sibling in &siblings {
        if !names.contains(&sibling.value) {
            names.push(sibling.value.clone());
        }
    }

    let exactly_one = setting == GroupSetting::ExactlyOneOf;
    parent.add_group(Group { names, exactly_one, origin: first_sibling.origin });
    parent.sibling_names.extend(siblings);
}
