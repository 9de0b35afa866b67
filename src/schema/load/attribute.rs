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
//!
//! The attributes in such a block, such as `default`, are called *settings*.

use super::body::RawBody;
use super::bounds::ValueBounds;
use super::settings::{ParsedSchemaFile, SchemaSettings};
use super::{SchemaAuthor, SchemaLoader};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_schema, invalid_type};
use crate::schema::evaluate::place;
use crate::schema::match_body::{BodyContents, Fault};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{AttributeRules, DeclaredReplacement, Group, Located, Pattern};
use crate::schema::types::SchemaType;
use crate::schema::types::fit::{Misfit, Step};
use crate::schema::{self, Attribute as AttributeSchema};
use crate::semantic::eval::Value;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block};

/// The settings that contain possible values of an attribute.
const REVEALING_SETTINGS: [&str; 2] = ["default", "enum"];

/// The parts of an `attribute` block that its `default`, `enum` and `pattern` are checked against.
struct ValueDeclaration {
    /// The value of `type`. It is `any` without a location if the setting is missing.
    value_type: Located<SchemaType>,
    is_sensitive: bool,
}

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

        let is_sensitive = settings.flag("sensitive").is_some();
        if is_sensitive {
            self.documents[file.index].secrets.extend(revealing_values(&settings.contents));
        }

        let declaration = ValueDeclaration { value_type: self.read_type(&settings), is_sensitive };
        let value_type = &declaration.value_type.value;

        let default = self.read_default(&settings, required, &declaration);
        let permitted = self.read_enum(&settings, &declaration);
        let ValueBounds { min, max } = self.read_bounds(&settings, value_type);
        let pattern = self.read_value_pattern(&settings, &declaration);
        let validations = settings
            .contents
            .blocks("validation")
            .filter_map(|block| self.read_validation(file, block, value_type))
            .collect();

        let rules = AttributeRules {
            origin: Some(file.origin(block.header)),
            of: declaration.value_type.value,
            type_origin: declaration.value_type.origin,
            default,
            description: settings.description(),
            sensitive: is_sensitive,
            constant: false,
            is_internal: false,
            deprecated: settings.deprecation(),
            replacement: self.read_replacement(&settings, parent),
            alias_of: None,
            written: None,
            permitted,
            pattern,
            min,
            max,
            validations,
            conflicts_with: sibling_names(&settings, "conflicts_with"),
            required_with: sibling_names(&settings, "required_with"),
        };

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

    /// Reads `replaced_by` in a user's schema. The name is checked later, with the other names in `parent`.
    fn read_replacement(
        &mut self,
        settings: &SchemaSettings<'_>,
        parent: &mut RawBody,
    ) -> Option<DeclaredReplacement> {
        if self.author == SchemaAuthor::BuiltIn {
            return None;
        }

        let successor = settings.string("replaced_by")?;
        if settings.deprecation().is_none() {
            let diagnostic = invalid_schema::replacement_without_deprecation(successor.span());
            self.report(settings.file.index, diagnostic);
        }
        parent.successors.push(successor.clone());

        let further_changes = ["converted_to", "moves_with"]
            .into_iter()
            .filter_map(|key| Some((key, settings.string(key)?.value)))
            .collect();
        Some(DeclaredReplacement { name: successor.value, further_changes })
    }

    /// Reads `type`. An invalid type is reported, and is treated as `any`.
    fn read_type(&mut self, settings: &SchemaSettings<'_>) -> Located<SchemaType> {
        let file = settings.file;
        let Some(setting) = settings.contents.attribute("type") else {
            return Located { value: SchemaType::Any, origin: None };
        };

        let value_type = parse_type(file, setting).unwrap_or_else(|diagnostic| {
            self.report(file.index, *diagnostic);
            SchemaType::Any
        });
        file.locate(value_type, setting.value.span())
    }

    /// Returns the source of `default`, even if the value is invalid. `required` is the span of the
    /// value in `required = true`.
    fn read_default(
        &mut self,
        settings: &SchemaSettings<'_>,
        required: Option<Span>,
        declaration: &ValueDeclaration,
    ) -> Option<String> {
        let file = settings.file;
        let setting = settings.contents.attribute("default")?;

        if let Some(required) = required {
            let diagnostic = invalid_schema::default_of_required(setting.name.span, required);
            self.report(file.index, diagnostic);
        }
        if let Some(diagnostic) = declaration.check_default(file, setting) {
            self.report(file.index, diagnostic);
        }
        file.spelling(setting)
    }

    /// Returns the values in `enum`, converted to the type of the attribute.
    fn read_enum(
        &mut self,
        settings: &SchemaSettings<'_>,
        declaration: &ValueDeclaration,
    ) -> Option<Located<Vec<Value>>> {
        let file = settings.file;
        let setting = settings.contents.attribute("enum")?;
        let span = setting.value.span();

        let Some(value) = file.evaluate(setting) else {
            self.report(file.index, invalid_schema::not_constant(span, "enum"));
            return None;
        };
        let (Value::Tuple(elements) | Value::List(_, elements)) = value else {
            self.report(file.index, invalid_schema::enum_not_a_list(span));
            return None;
        };
        if elements.is_empty() {
            self.report(file.index, invalid_schema::empty_enum(span));
        }

        let mut permitted = Vec::with_capacity(elements.len());
        for (index, element) in elements.into_iter().enumerate() {
            match declaration.value_type.value.fit(element) {
                Ok(converted) => permitted.push(converted),
                Err(mismatches) => {
                    let Some(mut mismatch) = mismatches.into_iter().next() else { continue };
                    mismatch.path.insert(0, Step::Index(index));
                    self.report(file.index, declaration.wrong_type(file, setting, &mismatch));
                    return None;
                }
            }
        }
        Some(file.locate(permitted, setting.span))
    }

    /// Reads `pattern`, which needs a type whose values can be converted to strings.
    fn read_value_pattern(
        &mut self,
        settings: &SchemaSettings<'_>,
        declaration: &ValueDeclaration,
    ) -> Option<Located<Pattern>> {
        let file = settings.file.index;
        let source = settings.string("pattern")?;

        let value_type = &declaration.value_type.value;
        if !matches!(
            value_type,
            SchemaType::String | SchemaType::Number | SchemaType::Bool | SchemaType::Any
        ) {
            let diagnostic =
                invalid_schema::not_for_type(source.span(), "`pattern`", value_type.noun());
            self.report(file, declaration.pointing_to_type(diagnostic));
            return None;
        }
        self.compile_pattern(file, source)
    }
}

impl ValueDeclaration {
    /// Checks that the value of `default` is a constant with the type of the attribute.
    fn check_default(
        &self,
        file: ParsedSchemaFile<'_>,
        setting: &Attribute<'_>,
    ) -> Option<Diagnostic> {
        let Some(value) = file.evaluate(setting) else {
            return Some(invalid_schema::not_constant(setting.value.span(), "default"));
        };

        let Err(mismatches) = self.value_type.value.fit(value) else { return None };
        Some(self.wrong_type(file, setting, mismatches.first()?))
    }

    /// Returns the diagnostic for a part of `default` or `enum` that does not have the type.
    fn wrong_type(
        &self,
        file: ParsedSchemaFile<'_>,
        setting: &Attribute<'_>,
        mismatch: &Misfit,
    ) -> Diagnostic {
        let name = &setting.name.text;

        // The reason and the position of the part could reveal a sensitive value.
        let diagnostic = if self.is_sensitive {
            invalid_schema::wrong_value(setting.value.span(), name, None)
        } else {
            let span = place(file.document.text(), setting.value, &mismatch.path);
            invalid_schema::wrong_value(span, name, Some(&mismatch.reason))
        };
        self.pointing_to_type(diagnostic)
    }

    /// Returns `diagnostic` with a reference to the type of the attribute.
    fn pointing_to_type(&self, diagnostic: Diagnostic) -> Diagnostic {
        match self.value_type.origin {
            Some(origin) => diagnostic.related(origin.span, "type defined here"),
            None => diagnostic,
        }
    }
}

/// Parses the value of `type`.
fn parse_type<'t>(
    file: ParsedSchemaFile<'t>,
    setting: &Attribute<'t>,
) -> Result<SchemaType, Box<Diagnostic>> {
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

    SchemaType::read(&expression).map_err(|mut diagnostic| {
        source.move_to_document(&mut diagnostic);
        diagnostic
    })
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
