//! The signature of a function, as an entry of a [table](super) describes it.

use super::FunctionProperty;
use super::regexes::is_text_too_long;
use super::rule::{Rule, RuleResult};
use crate::semantic::types::TypeShape;
use crate::semantic::types::constraint::read_constraint;
use crate::semantic::types::value::Type;
use crate::syntax::parse::expression;
use smallvec::SmallVec;

/// Signature of a function.
pub(crate) struct FunctionSignature {
    pub(crate) name: &'static str,
    /// The signature as it is written in the table.
    pub(crate) label: &'static str,
    pub(crate) description: Option<&'static str>,
    pub(crate) parameters: Vec<FunctionParameter>,
    pub(super) result: Type,
    /// The rule that checks and evaluates calls.
    rule: Option<Rule>,
    /// The name of that rule, or else of the function.
    pub(super) rule_name: &'static str,
    pub(crate) min_arguments: usize,
    /// Whether the last parameter can be repeated.
    is_variadic: bool,
    properties: SmallVec<[FunctionProperty; 8]>,
}

impl FunctionSignature {
    /// Parses an entry such as `name(a: string, [b]: any) -> any = other | total`.
    ///
    /// An entry is invalid if it names a rule that does not exist, or is `evaluated` without having one.
    pub(super) fn parse(line: &'static str, description: Option<&'static str>) -> Option<Self> {
        let (declaration, properties) = line.split_once(" | ").unwrap_or((line, ""));
        let (name, _) = declaration.split_once('(')?;
        let (label, rule_name) = declaration.split_once(" = ").unwrap_or((declaration, name));
        let (parameters, result) = label[name.len() + 1..].split_once(") -> ")?;

        let parameters: Vec<FunctionParameter> = parameters
            .split_terminator(", ")
            .map(FunctionParameter::parse)
            .collect::<Option<_>>()?;
        let required =
            parameters.iter().filter(|parameter| parameter.arity == ParameterArity::Required);
        let is_variadic =
            parameters.last().is_some_and(|last| last.arity == ParameterArity::Repeated);

        let properties: SmallVec<_> = properties
            .split_ascii_whitespace()
            .map(FunctionProperty::named)
            .collect::<Option<_>>()?;

        let rule = Rule::named(rule_name);
        let needs_rule = ![name, "none"].contains(&rule_name)
            || properties.contains(&FunctionProperty::Evaluated);
        if needs_rule && rule.is_none() {
            return None;
        }

        Some(Self {
            name,
            label,
            description,
            result: parse_type(result)?,
            rule,
            rule_name,
            min_arguments: required.count(),
            is_variadic,
            properties,
            parameters,
        })
    }

    /// Applies the rule of the function to `arguments` that match the signature.
    pub(super) fn apply_rule(&self, arguments: &[Type]) -> RuleResult {
        let Some(rule) = self.rule else { return Ok(None) };
        if is_text_too_long(self.rule_name, arguments) {
            return Ok(Some(Type::TOO_LARGE));
        }
        rule.apply(arguments, &self.result)
    }

    /// Checks whether the result of a call can be known.
    pub(crate) fn is_evaluated(&self) -> bool {
        self.is(FunctionProperty::Evaluated)
    }

    /// Checks whether the result is always `true` or `false`. `tobool` is not a test, since it can return `null`.
    pub(crate) fn is_test(&self) -> bool {
        matches!(self.result.shape(), TypeShape::Bool(_)) && self.name != "tobool"
    }

    pub(crate) fn returns_string(&self) -> bool {
        self.result == Type::STRING
    }

    pub(crate) fn is(&self, property: FunctionProperty) -> bool {
        self.properties.contains(&property)
    }

    /// Returns the parameter that takes the argument with this `index`.
    pub(crate) fn parameter(&self, index: usize) -> Option<&FunctionParameter> {
        match self.parameters.get(index) {
            None if self.is_variadic => self.parameters.last(),
            parameter => parameter,
        }
    }

    /// Returns the maximum number of arguments, or `None` if there is no limit.
    pub(super) fn max_arguments(&self) -> Option<usize> {
        if self.is_variadic { None } else { Some(self.parameters.len()) }
    }
}

/// Parameter of a function.
pub(crate) struct FunctionParameter {
    pub(crate) name: &'static str,
    /// The parameter as it is written in the table, such as `[b]: any`.
    pub(crate) label: &'static str,
    /// The type to which an argument is converted.
    pub(crate) value_type: Type,
    pub(super) is_nullable: bool,
    arity: ParameterArity,
}

/// How many arguments a parameter takes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ParameterArity {
    /// `name: any`
    Required,
    /// `[name]: any`
    Optional,
    /// `name...: any`
    Repeated,
}

impl FunctionParameter {
    /// Parses a parameter such as `[default]: any?`.
    fn parse(label: &'static str) -> Option<Self> {
        let (marked_name, type_text) = label.split_once(": ")?;
        let name = marked_name.trim_matches(['[', ']', '.']);

        let arity = if marked_name == name {
            ParameterArity::Required
        } else if marked_name.ends_with("...") {
            ParameterArity::Repeated
        } else {
            ParameterArity::Optional
        };

        let value_type = parse_type(type_text.trim_end_matches('?'))?;
        Some(Self { name, label, value_type, is_nullable: type_text.ends_with('?'), arity })
    }
}

/// Parses the type of a parameter or a result.
fn parse_type(text: &str) -> Option<Type> {
    if let Some(keyword) = Type::named(text) {
        return Some(keyword);
    }

    let mut diagnostics = Vec::new();
    let constraint = read_constraint(&expression(text)?, text, &|span| span, &mut diagnostics);
    if diagnostics.is_empty() { Some(constraint) } else { None }
}
