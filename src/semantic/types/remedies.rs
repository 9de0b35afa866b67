//! The table of remedies, which shows the user's own code, corrected, for an operation that fails.
//!
//! ```text
//! contains(string, string) => write `strcontains(<a>, <b>)`
//! ```
//!
//! A row of `remedies.txt` has the names of operations, a [pattern](Operand::matches) for each operand, and a help
//! with [placeholders](FailedOperation::expand). A final `...` allows further operands of any kind, and
//! `PATTERN...` any number that match. The first row applies whose patterns match, whose placeholders can be filled,
//! and whose functions the language has. The rows after `[unknown]` only apply to functions that it lacks.
//!
//! If the code in a help has no plausible rival, an indented `fixes: EXAMPLE` below the row makes it an unsafe fix for
//! the whole operation. With `fixes <a>:` or `fixes <b>:`, the first code in the help replaces only that operand.
//! `tests/it/lint/remedies.rs` applies the fix to the example, and asks for `no fix: REASON` below any other help that
//! names one complete replacement.
//!
//! | Operation | Operands |
//! | --- | --- |
//! | a function or an operator | its arguments |
//! | `?`, `${}`, `{}`, `for` | a condition, an interpolation, an object key, the collection of a loop |
//! | `?:` | the two results of a conditional |
//! | `.NAME`, or `.` for any name | the value that lacks the attribute |
//! | `[]` | a value and its index |
//! | `NAME=`, `[]=`, or `=` for any | the value of an attribute or a list element, and the type that it needs |

use super::functions::FunctionTable;
use super::value::marks::Marks;
use super::value::{CollectionKind, Type, TypeShape};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::semantic::eval::Number;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::misquoted::lone_words;
use crate::syntax::parse::{builtin_call, expression};
use crate::syntax::token::TokenKind;
use crate::text::table_rows;
use foldhash::HashMap;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::sync::LazyLock;

/// Maximum length of an operand that a help repeats.
const MAX_CODE_LENGTH: usize = 60;

/// The attributes that usually identify an object.
const IDENTIFYING_NAMES: [&str; 3] = ["name", "key", "id"];

/// The rows, by the name of their operation.
static ROWS: LazyLock<HashMap<&str, Vec<RemedyRow>>> = LazyLock::new(|| {
    let mut rows: HashMap<_, Vec<_>> = HashMap::default();
    let mut is_for_unknown_function = false;

    let mut lines = table_rows(include_str!("remedies.txt")).peekable();
    while let Some(line) = lines.next() {
        if line == "[unknown]" {
            is_for_unknown_function = true;
            continue;
        }

        let (head, help) = line.split_once(") => ").expect(line);
        let (names, patterns) = head.split_once('(').expect(line);
        let mark =
            lines.next_if(|next| next.starts_with("  ")).and_then(|mark| mark.split_once(": "));
        let target = match mark.map(|(name, _)| name.trim_start()) {
            Some("fixes") => Some(FixTarget::Operation),
            Some("fixes <a>") => Some(FixTarget::Operand(0)),
            Some("fixes <b>") => Some(FixTarget::Operand(1)),
            _ => None,
        };
        for name in names.split(' ') {
            rows.entry(name).or_default().push(RemedyRow {
                patterns,
                help,
                target,
                is_for_unknown_function,
            });
        }
    }
    rows
});

struct RemedyRow {
    patterns: &'static str,
    help: &'static str,
    /// `None` if the help is no fix.
    target: Option<FixTarget>,
    is_for_unknown_function: bool,
}

/// The code that the fix of a row replaces.
#[derive(Clone, Copy)]
enum FixTarget {
    Operation,
    Operand(usize),
}

/// What to write instead of an operation.
pub(crate) struct OperationRemedy {
    pub(crate) help: String,
    /// The code in the help, in full, if it can replace the operation automatically.
    pub(crate) replacement: Option<String>,
    /// The index of the operand that is replaced instead of the whole operation.
    pub(crate) operand: Option<usize>,
}

impl From<String> for OperationRemedy {
    fn from(help: String) -> Self {
        Self { help, replacement: None, operand: None }
    }
}

impl OperationRemedy {
    /// Gives a diagnostic the help, as a fix if possible. The operation is the `code` at `span`.
    pub(crate) fn add_to(&self, diagnostic: &mut Diagnostic, span: Span, code: &str) {
        // A comment would be lost, and the end of a heredoc needs a line of its own.
        let is_movable = || {
            lex(code)
                .iter()
                .all(|token| !token.kind.is_comment() && token.kind != TokenKind::OpenHeredoc)
        };

        match &self.replacement {
            Some(replacement) if is_movable() => {
                diagnostic
                    .set_fix(Fix::unsafe_edits(&self.help, [Edit::replace(span, replacement)]));
            }
            _ => diagnostic.set_help(&self.help),
        }
    }
}

/// A value in an operation, with its source code.
#[derive(Clone, Copy)]
pub(crate) struct Operand<'a> {
    pub(crate) value: &'a Type,
    pub(crate) code: &'a str,
}

/// An operation for which a remedy is looked up.
pub(crate) struct FailedOperation<'a> {
    pub(crate) name: &'a str,
    pub(crate) operands: &'a [Operand<'a>],
    /// The functions that the code can call.
    pub(crate) functions: Option<&'static FunctionTable>,
    /// Checks whether one of those functions is newer than the releases that run the code.
    pub(crate) is_too_new: &'a dyn Fn(&str) -> bool,
    /// Whether the help may repeat literals. They can be secret, so the diagnostic then has to be
    /// [about](crate::diagnostic::Diagnostic::about) all operands.
    pub(crate) shows_literals: bool,
}

impl FailedOperation<'_> {
    /// Returns the remedy of the first row that applies.
    pub(crate) fn remedy(&self) -> Option<OperationRemedy> {
        let general_name = match self.name {
            "<=" | ">=" => None,
            name if name.ends_with('=') => Some("="),
            name if name.starts_with('.') => Some("."),
            _ => None,
        };

        let names = [Some(self.name), general_name].into_iter().flatten();
        names
            .filter_map(|name| ROWS.get(name))
            .flatten()
            .filter(|row| !(row.is_for_unknown_function && self.has_function(self.name)))
            .filter(|row| self.matches(row.patterns) && self.has_functions_of(row.help))
            .find_map(|row| self.apply(row))
    }

    fn apply(&self, row: &RemedyRow) -> Option<OperationRemedy> {
        let help = self.fill_in(row.help, &|code| self.written(code))?;
        let (code, operand) = match row.target {
            Some(FixTarget::Operation) => (row.help.rsplit('`').nth(1), None),
            Some(FixTarget::Operand(index)) => (row.help.split('`').nth(1), Some(index)),
            None => (None, None),
        };
        // In `a + b + "c"`, the first two terms may be numbers to add or strings to join.
        let is_ambiguous =
            |code: &&str| code.contains("<text>") && may_add_or_join(self.operands[0].code);
        let code = code.filter(|code| !is_ambiguous(code));
        let replacement = code.and_then(|code| self.fill_in(code, &str::to_owned));
        Some(OperationRemedy { help, replacement, operand })
    }

    fn has_function(&self, name: &str) -> bool {
        self.functions.is_some_and(|functions| functions.get(name).is_some())
    }

    fn matches(&self, patterns: &str) -> bool {
        let mut operands = self.operands.iter();
        for pattern in patterns.split_terminator(", ") {
            if let Some(repeated) = pattern.strip_suffix("...") {
                return repeated.is_empty() || operands.all(|operand| operand.matches(repeated));
            }
            if !operands.next().is_some_and(|operand| operand.matches(pattern)) {
                return false;
            }
        }
        operands.next().is_none()
    }

    /// Checks whether the code can call all functions that a help suggests.
    fn has_functions_of(&self, help: &str) -> bool {
        help.match_indices('(').all(|(end, _)| {
            let name = help[..end].rsplit(|c: char| !c.is_alphanumeric() && c != '_').next();
            match name.unwrap_or_default() {
                // Parentheses, and the constructors of types.
                "" | "list" | "map" | "optional" => true,
                name => self.has_function(name) && !(self.is_too_new)(name),
            }
        })
    }

    /// Replaces the placeholders in a help. `written` returns the text for the code of an operand.
    fn fill_in(&self, mut help: &str, written: &dyn Fn(&str) -> String) -> Option<String> {
        let mut filled = String::new();
        while let Some((before, rest)) = help.split_once('<') {
            let (placeholder, after) = rest.split_once('>')?;
            let code = self.expand(placeholder, written)?;

            // An operator of the help would take a part of the operand, as in `a ? b : c > 0`.
            let is_delimited = !before.trim_end().ends_with(['!', '%', '+', '&', '|'])
                && !before.ends_with("== ")
                && (after.is_empty()
                    || after.starts_with([')', ']', ',', '`'])
                    || after.starts_with(" :"));
            let is_operation =
                || expression(&code).is_some_and(|e| e.is_binary_op() || e.is_conditional());

            // An index after `a[*].b` would apply to each element.
            let continues_splat = after.starts_with('[') && code.contains('*');

            filled.push_str(before);
            if continues_splat || (!is_delimited && is_operation()) {
                filled.extend(["(", &code, ")"]);
            } else {
                filled.push_str(&code);
            }
            help = after;
        }
        Some(filled + help)
    }

    /// Returns the text for a placeholder, or `None` if the operands have no such part.
    fn expand(&self, placeholder: &str, written: &dyn Fn(&str) -> String) -> Option<String> {
        let codes = || self.operands.iter().map(|operand| operand.code);
        let terms = || codes().flat_map(summands).map(written);
        let list = |skipped| codes().skip(skipped).map(written).collect::<Vec<_>>().join(", ");

        Some(match placeholder {
            // One operand, all of them, or all but the first.
            "a" => written(codes().next()?),
            "b" => written(codes().nth(1)?),
            "c" => written(codes().nth(2)?),
            "all" => list(0),
            "rest" => list(1),
            // The name of the function or the attribute.
            "name" => self.name.trim_start_matches('.').to_owned(),
            // `a, b, c` for `a + b + c`, or the same as one template.
            "terms" => terms().collect::<Vec<_>>().join(", "),
            "text" => {
                let terms = codes()
                    .flat_map(|code| if adds_numbers(code) { vec![code] } else { summands(code) });
                joined_template(&terms.map(written).collect::<Vec<_>>())
            }
            // Parts of the first operand: `b` in `f(b)`, `a ==` in `a == b`, and an attribute of its objects.
            "inner" => {
                let code = codes().next()?;
                written(code_of(expression(code)?.as_func_call()?.args.get(0)?, code))
            }
            "compared" => {
                let code = codes().next()?;
                let tree = expression(code)?;
                let comparison = tree.as_binary_op()?;
                let operator = *comparison.operator.value();
                if !matches!(operator, BinaryOperator::Eq | BinaryOperator::NotEq) {
                    return None;
                }
                let subject = written(code_of(&comparison.lhs_expr, code));
                format!("{subject} {}", operator.as_str())
            }
            "key" => identifying_attribute(self.operands.first()?.value)?,
            "fitting" => {
                fitting_attribute(self.name.strip_suffix('=')?, *self.operands.first()?)?.to_owned()
            }
            _ => unreachable!("unknown placeholder `{placeholder}`"),
        })
    }

    /// Returns code as a help shows it, which is only its outline if it is long or may be secret.
    fn written(&self, code: &str) -> String {
        let is_short = code.len() <= MAX_CODE_LENGTH && !code.contains(['\n', '`']);
        if is_short && (self.shows_literals || !has_literal(code)) {
            return code.to_owned();
        }

        let outline = match code.as_bytes() {
            [b'"', .., b'"'] => "\"…\"",
            [b'[', .., b']'] => "[…]",
            [b'{', .., b'}'] => "{ … }",
            _ => "…",
        };
        outline.to_owned()
    }
}

impl Operand<'_> {
    /// Checks a pattern such as `string|list+of:number`, which is a string or a list of numbers.
    fn matches(self, pattern: &str) -> bool {
        pattern.split('|').any(|kinds| kinds.split('+').all(|kind| self.is(kind)))
    }

    /// Returns the names in a reference, without its indexes: `module` and `db` for `module.db[each.key]`.
    fn names(&self) -> Vec<&str> {
        let outside_brackets = self.code.split(['[', ']']).step_by(2);
        outside_brackets.flat_map(|part| part.split('.')).filter(|name| !name.is_empty()).collect()
    }

    fn is(self, kind: &str) -> bool {
        let Self { value, code } = self;
        let is_written_as =
            |test: &dyn Fn(&Expression) -> bool| expression(code).is_some_and(|tree| test(&tree));
        let is_empty = || value.length() == Some(0) || value.as_str() == Some("");

        if let Some(element_kind) = kind.strip_prefix("of:") {
            return Operand { value: &value.element(), code: "" }.is(element_kind);
        }
        if let Some(function) = kind.strip_prefix("call:") {
            return is_written_as(&|tree| builtin_call(tree, function).is_some());
        }

        match kind {
            // Types.
            "any" => true,
            "unknown" => value.is_unknown() && !value.is_null(),
            "null" => value.is_null(),
            "string" => matches!(value.shape(), TypeShape::String(_)),
            "number" => matches!(value.shape(), TypeShape::Number(_)),
            "bool" => matches!(value.shape(), TypeShape::Bool(_)),
            "primitive" => value.is_primitive(),
            "list" => value.is_list_or_tuple(),
            "set" => value.kind() == Some(CollectionKind::Set),
            "sequence" => value.is_sequence(),
            "object" => matches!(value.shape(), TypeShape::Object(_)),
            "map" => value.is_keyed(),
            "collection" => value.is_sequence() || value.is_keyed(),
            "resource" => {
                let has_id = value.field("id").is_some_and(|id| !id.is_present());
                value.is_keyed() && (has_id || value.marks().intersects(Marks::CREATED))
            }
            // Values. Only literals are examined, since a value can differ between inputs.
            "late" => value.marks().intersects(Marks::LATE),
            "empty" => is_empty() && self.is("literal"),
            "filled" => !self.is("empty"),
            "single" => value.length() == Some(1),
            "negative" => value.as_number().is_some_and(Number::is_negative),
            "commas" => code.contains(',') && self.is("literal"),
            "word" => {
                let is_in_word = |c: char| c.is_alphanumeric() || "-_./:*@".contains(c);
                is_written_as(&|tree| {
                    tree.as_str().is_some_and(|text| text.chars().all(is_in_word))
                })
            }
            "braces" => {
                value.as_str().is_some_and(|text| text.contains('{') && !text.contains('%'))
            }
            // Syntax.
            "literal" => is_written_as(&is_literal),
            "computed" => !self.is("literal"),
            "variable" => is_written_as(&Expression::is_variable),
            "equality" => is_written_as(&|tree| {
                tree.as_binary_op().is_some_and(|it| *it.operator.value() == BinaryOperator::Eq)
            }),
            "conditional" => is_written_as(&Expression::is_conditional),
            "block" => {
                matches!(self.names()[..], ["data", _, _] | ["module", _]) && !value.is_sequence()
            }
            "output" => matches!(self.names()[..], ["module", _, _]),
            "each-key" => code == "each.key",
            "each-value" => code == "each.value",
            "defaulted" => is_written_as(&|tree| {
                let default = builtin_call(tree, "lookup").and_then(|call| call.args.get(2));
                default.is_some_and(|default| !default.is_null())
            }),
            _ => unreachable!("unknown kind `{kind}`"),
        }
    }
}

/// Returns the source of a node that was parsed from `text`.
pub(super) fn code_of<'t>(node: &Expression, text: &'t str) -> &'t str {
    hcl_edit::Span::span(node).and_then(|range| text.get(range)).map_or("…", str::trim)
}

/// Checks whether the outermost level of a value is written out, as in `"a-${var.b}"` and `[var.b]`.
fn is_literal(tree: &Expression) -> bool {
    matches!(
        tree,
        Expression::Null(_)
            | Expression::Bool(_)
            | Expression::Number(_)
            | Expression::String(_)
            | Expression::StringTemplate(_)
            | Expression::HeredocTemplate(_)
            | Expression::Array(_)
            | Expression::Object(_)
    )
}

/// Checks whether code can reveal a secret: it has text, an object, a comment, or a number that is not an index.
fn has_literal(code: &str) -> bool {
    let tokens = lex(code);

    // `[a, b]` and `a/b` may be strings without their quotes.
    if tokens.len() > 1 && !lone_words(&tokens, code).is_empty() {
        return true;
    }

    let kinds: Vec<TokenKind> = tokens.iter().map(|token| token.kind).collect();
    kinds.iter().enumerate().any(|(position, kind)| match kind {
        TokenKind::QuotedText | TokenKind::HeredocText => true,
        TokenKind::OpenBrace => kinds.get(position + 1) != Some(&TokenKind::CloseBrace),
        TokenKind::Number => {
            !kinds[..position].ends_with(&[TokenKind::Identifier, TokenKind::OpenBracket])
        }
        _ => kind.is_comment(),
    })
}

/// Splits `a + b + c` into its three terms. Any other code is one term.
fn summands(code: &str) -> Vec<&str> {
    let Some(tree) = expression(code) else { return vec![code] };

    let mut terms = Vec::new();
    let mut rest = &tree;
    while let Expression::BinaryOp(sum) = rest
        && *sum.operator.value() == BinaryOperator::Plus
    {
        terms.push(code_of(&sum.rhs_expr, code));
        rest = &sum.lhs_expr;
    }
    terms.push(code_of(rest, code));
    terms.reverse();
    terms
}

/// Checks for a sum like `var.port + 1`, which has a number and no string.
fn adds_numbers(code: &str) -> bool {
    let terms = summands(code);
    terms.iter().any(|term| expression(term).is_some_and(|term| term.is_number()))
        && !terms.iter().any(|term| is_quoted(term))
}

/// Checks for a sum like `var.a + var.b`, which has neither a number nor a string.
fn may_add_or_join(code: &str) -> bool {
    let terms = summands(code);
    terms.len() > 1 && !adds_numbers(code) && !terms.iter().any(|term| is_quoted(term))
}

fn is_quoted(code: &str) -> bool {
    matches!(expression(code), Some(Expression::String(_) | Expression::StringTemplate(_)))
}

/// Returns the template that joins `terms`: `"a${var.b}"` for `"a"` and `var.b`.
fn joined_template(terms: &[String]) -> String {
    let mut content = String::new();
    for term in terms.iter().rev() {
        // A `$` before `${` would escape it, and one before `{` would start an interpolation.
        let merges_with_rest = (term.ends_with("$\"") && content.starts_with(['$', '{']))
            || (term.ends_with("%\"") && content.starts_with(['%', '{']));

        if is_quoted(term) && !merges_with_rest {
            content.insert_str(0, &term[1..term.len() - 1]);
        } else {
            content.insert_str(0, &format!("${{{term}}}"));
        }
    }
    format!("\"{content}\"")
}

/// Returns the attribute of a resource, data source, or module that an `argument` asks for, like `arn` for `role_arn`.
fn fitting_attribute<'a>(argument: &'a str, block: Operand<'_>) -> Option<&'a str> {
    if block.code.starts_with("data.aws_iam_policy_document.") {
        return Some("json");
    }

    let has = |name: &str| block.value.field(name).is_some();
    let last_word = argument.rsplit('_').next()?.trim_end_matches('s');
    if block.code.starts_with("module.") {
        return [argument, last_word].into_iter().find(|name| has(name));
    }

    // A reference to a whole resource doesn't list its attributes, but these are nearly universal. The ID of a
    // subnet isn't a `vpc_id`, though.
    let is_namesake = || argument.rsplit('_').nth(1).is_none_or(|kind| block.code.contains(kind));
    (last_word == "arn" || (last_word == "id" && is_namesake())).then_some(last_word)
}

/// Returns the name of a string that identifies an object, or each object in a list.
fn identifying_attribute(value: &Type) -> Option<String> {
    let object = if value.is_sequence() { value.element() } else { value.clone() };
    if let Some(name) = IDENTIFYING_NAMES.iter().find(|name| object.field(name).is_some()) {
        return Some((*name).to_owned());
    }

    // The keys of a secret must not be shown.
    if value.all_marks().intersects(Marks::SECRET) {
        return None;
    }
    let field = object.fields()?.iter().find(|field| {
        matches!(field.value.shape(), TypeShape::String(_))
            && hcl_edit::Ident::try_new(&*field.name).is_ok()
    })?;
    Some(field.name.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::semantic::types::STANDARD_FUNCTIONS;

    #[test]
    fn all_rows_use_known_kinds_placeholders_and_functions() {
        let operand = Operand { value: &Type::STRING, code: "a" };
        let functions = Some(&*STANDARD_FUNCTIONS);
        let operation = FailedOperation {
            name: "f",
            operands: &[operand; 3],
            functions,
            is_too_new: &|_| false,
            shows_literals: true,
        };

        for RemedyRow { patterns, help, .. } in ROWS.values().flatten() {
            for kind in patterns.split([',', ' ', '|', '+', '.']).filter(|kind| !kind.is_empty()) {
                operand.is(kind);
            }
            for rest in help.split('<').skip(1) {
                operation.expand(rest.split_once('>').expect(help).0, &str::to_owned);
            }
            assert!(operation.has_functions_of(help) || help.contains("`get_"), "{help}");
        }
    }
}
