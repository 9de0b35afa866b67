//! The matrix of a target, and the names that it produces.
//!
//! ```hcl
//! target "app" {
//!   name   = "app-${os}" # the targets `app-alpine` and `app-debian`
//!   matrix = { os = ["alpine", "debian"] }
//! }
//! ```

use super::targets::{NAME_RULE, is_valid_name};
use super::{BAKE, VARIABLE};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::languages::table_checker::{
    NameMention, NamePattern, TableChecker, TableItem, has_placeholder,
};
use crate::messages::{invalid_value, missing_companion, wrong_type};
use crate::semantic::types::{
    FunctionTable, InferenceScope, ObjectField, ResolvedSymbol, Type, TypeProblem, ValueReference,
    infer_attribute, known_parts,
};
use crate::syntax::document::ValueTree;
use crate::syntax::template_parts::{TemplatePart, heredoc_parts, quoted_parts};
use foldhash::HashSet;
use hcl_edit::expr::Expression;

/// Maximum number of combinations whose names are checked.
const MAX_COMBINATIONS: usize = 256;

/// Checks the `matrix` and the `name` of a target.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, target: TableItem<'a>) {
    let name = target.attribute("name");
    let Some(matrix) = target.attribute("matrix") else {
        if let Some(name) = name {
            let diagnostic = missing_companion::missing(name.key().span, "name", "matrix");
            checker.report_structure(name, diagnostic);
        }
        return;
    };

    checker.expect_kind(matrix, Type::is_keyed, "an object");
    let value = checker.type_of(matrix);
    let Some(keys) = value.fields() else { return };

    for key in keys {
        if key.value.is_primitive() {
            let reason = key.value.instead_of("a list");
            let diagnostic = wrong_type::mismatch(matrix.span(), &key.name, &reason, None);
            checker.report_structure(matrix, diagnostic);
        } else if name.is_none() && key.value.length().is_some_and(|length| length > 1) {
            let diagnostic = missing_companion::missing(matrix.key().span, "matrix", "name");
            checker.report_structure(matrix, diagnostic);
        }
    }

    if let Some(name) = name {
        check_names(checker, name, keys);
    }
}

/// Checks that the attribute `name` gives each combination of the matrix a valid name of its own.
fn check_names<'a>(checker: &mut TableChecker<'a>, name: TableItem<'a>, keys: &[ObjectField]) {
    let Some(count) = count_combinations(keys) else { return };
    if count == 0 {
        return;
    }

    if count > MAX_COMBINATIONS {
        let reason = UncheckedValues::TooManyCombinations { limit: MAX_COMBINATIONS };
        let target = name.top().label().map(str::to_owned);
        checker.omissions.add(OmissionKind::Values, reason, target);
    } else if let Some(expected) = describe_wrong_name(name, combinations(keys)) {
        checker.report(name, invalid_value::expected(name.span(), "name", &expected));
    }
}

/// Returns the number of combinations, if the elements of all keys are known.
fn count_combinations(keys: &[ObjectField]) -> Option<usize> {
    let mut count: usize = 1;
    for key in keys {
        count = count.saturating_mul(key.value.items()?.len());
    }
    Some(count)
}

/// Returns all ways to choose one element from the list of each key.
fn combinations(keys: &[ObjectField]) -> Vec<MatrixCombination<'_>> {
    let mut combinations = vec![MatrixCombination::default()];
    for key in keys {
        let mut extended = Vec::new();
        for combination in &combinations {
            for value in key.value.parts() {
                extended.push(combination.with(&key.name, value));
            }
        }
        combinations = extended;
    }
    combinations
}

/// Describes what the attribute `name` should be, if one of its values is invalid or repeats.
fn describe_wrong_name(
    name: TableItem<'_>,
    combinations: Vec<MatrixCombination<'_>>,
) -> Option<String> {
    let mut seen_names = HashSet::default();

    for mut combination in combinations {
        let value = infer_attribute(&mut combination, name.node)?.value;

        if let Some(text) = value.text()
            && !known_parts(text).all(is_valid_name)
        {
            return Some(match value.as_str() {
                Some(text) => format!("{NAME_RULE}, found `{text}`"),
                None => NAME_RULE.to_owned(),
            });
        }

        if let Some(text) = value.as_str()
            && !seen_names.insert(text.to_owned())
        {
            return Some(format!("another name for each combination, found `{text}` twice"));
        }
    }
    None
}

/// One value for each key of a matrix. It is the scope in which the `name` is evaluated.
#[derive(Default)]
struct MatrixCombination<'a> {
    values: Vec<(&'a str, &'a Type)>,
}

impl<'a> MatrixCombination<'a> {
    /// Returns a copy with one more key.
    fn with(&self, key: &'a str, value: &'a Type) -> Self {
        Self { values: [&self.values[..], &[(key, value)]].concat() }
    }
}

impl InferenceScope for MatrixCombination<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        match self.values.iter().find(|(key, _)| *key == reference.root) {
            Some(&(_, value)) => ResolvedSymbol::root(value.clone()),
            None => ResolvedSymbol::UNKNOWN,
        }
    }

    fn functions(&self) -> Option<&'static FunctionTable> {
        Some(BAKE.functions)
    }
}

/// Whether a name in a target refers to a key of its matrix.
#[derive(Clone, Copy)]
pub(super) enum MatrixLookup {
    Key,
    NoKey,
    /// The keys are not known, as in `matrix = jsondecode(MATRIX)`.
    UnknownKeys,
}

/// Looks for `name` among the keys of the matrix of the target around `attribute`.
pub(super) fn look_up_key<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    name: &str,
) -> MatrixLookup {
    let Some(matrix) = attribute.top().attribute("matrix") else { return MatrixLookup::NoKey };

    // A matrix cannot use its own keys.
    if matrix.id == attribute.id {
        return MatrixLookup::NoKey;
    }

    let value = checker.type_of(matrix);
    if value.fields().is_none() {
        return MatrixLookup::UnknownKeys;
    }
    if value.field(name).is_some() { MatrixLookup::Key } else { MatrixLookup::NoKey }
}

/// Records a reference that means either a variable or a key of an unknown matrix. Such a variable is neither
/// reported as unused nor renamed.
pub(super) fn add_ambiguous_use<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
) {
    let name = reference.root;
    let variables = checker.names.find(&VARIABLE, name).to_vec();
    if variables.is_empty() {
        return;
    }

    checker.names.uses.push(NameMention::new(&VARIABLE, name, attribute, reference.span));
    for id in variables {
        checker.names.definitions[id].rename_refusal =
            Some("a computed matrix may have a key with the name");
    }
}

/// Checks whether the `name` of any matrix in the unit may produce a target.
pub(super) fn may_produce(checker: &mut TableChecker<'_>, target: &str) -> bool {
    let patterns = checker.name_patterns.get_or_insert_with(|| {
        let names = checker.unit.top_level().filter_map(|block| block.attribute("name"));

        // A `name` that is not a template gets the default pattern, which matches any target.
        names.map(|name| name_pattern(name).unwrap_or_default()).collect()
    });
    patterns.iter().any(|pattern| pattern.matches(target))
}

/// Returns the text that all values of a `name` start and end with, if it is a string or a template.
fn name_pattern(name: TableItem<'_>) -> Option<NamePattern> {
    let tree = name.node.document().template_tree(name.value()?)?;
    let parts = template_parts(&tree)?;
    Some(NamePattern { prefix: fixed_text(parts.first()?), suffix: fixed_text(parts.last()?) })
}

/// Returns the parts of a quoted string, or of a string in JSON.
fn template_parts<'t>(tree: &'t ValueTree<'_>) -> Option<Vec<TemplatePart<'t>>> {
    match tree.expression() {
        Expression::String(text) => Some(vec![TemplatePart::Literal(text.as_str().into())]),
        Expression::StringTemplate(template) => Some(quoted_parts(template, tree.source())),
        Expression::HeredocTemplate(heredoc) if tree.has_added_line_break() => {
            Some(heredoc_parts(heredoc, tree.source()))
        }
        _ => None,
    }
}

/// Returns the text of a part of a template, or an empty string if the text can vary.
fn fixed_text(part: &TemplatePart<'_>) -> String {
    match part {
        // The tree of a string in JSON ends with a line break that the string does not have.
        TemplatePart::Literal(text) if !has_placeholder(text) => {
            text.trim_end_matches('\n').to_owned()
        }
        _ => String::new(),
    }
}
