//! `lost-leading-zero`: a number such as `0123` where a string is needed, which becomes `"123"`.
//!
//! ```hcl
//! variable "area_code" {
//!   type    = string
//!   default = 030 # becomes "30"
//! }
//! ```

mod yaml;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::id::FileId;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::semantic::types::{Type, TypeShape};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::{key_name, unwrapped};
use crate::syntax::token::TokenKind;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;
use std::borrow::Cow;

declare_lint! {
    name: "lost-leading-zero",
    group: Suspicious,
    summary: "number that loses its leading zero when converted to a string",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check), ModulePass(yaml::check)],
}

/// The number of digits in the ID of an AWS account. Such a number is reported wherever it is.
const ACCOUNT_ID_LENGTH: usize = 12;

/// The words in the name of an attribute or a variable that show that it is a file mode.
const FILE_MODE_WORDS: [&str; 6] = ["chmod", "mode", "permission", "permissions", "perms", "umask"];

fn check(context: &ModuleContext<'_>) {
    for file in context.module.file_ids() {
        if let Some(document) = context.sources().valid_document(file) {
            check_file(document, file, context);
        }
    }
}

fn check_file(document: Document<'_>, file: FileId, context: &ModuleContext<'_>) {
    // JSON does not allow leading zeros.
    let Document::Native { text, tokens, .. } = document else { return };

    // The numbers that become strings, by the start of their attribute. Each attribute is only parsed once.
    let mut converted_by_attribute: HashMap<u32, HashSet<Span>> = HashMap::default();

    for number in document.words(TokenKind::Number).map(|position| tokens[position].span) {
        let digits = &text[number.range()];
        if !has_leading_zero(digits) {
            continue;
        }
        let Some(attribute) = document.attribute_at(number) else { continue };

        // A file mode such as `0644` means the same without its zero.
        if is_file_mode(digits, &purpose_name(number, attribute, file, context)) {
            continue;
        }

        let converted = converted_by_attribute
            .entry(attribute.name_span().start)
            .or_insert_with(|| converted_numbers(attribute, file, context));

        if converted.contains(&number) {
            let fix = Fix::unsafe_edits("put it in quotes", Edit::around(number, "\"", "\""));
            context.report(file, lost_zero(number).fix(fix));
        } else if digits.len() == ACCOUNT_ID_LENGTH {
            let help = "if it is an account ID, put it in quotes";
            context.report(file, lost_zero(number).help(help));
        }
    }
}

fn lost_zero(number: Span) -> Diagnostic {
    Diagnostic::new(NAME, number, "this number loses its leading zero as a string")
}

/// Returns the name that says what a number is for: that of its `variable` block, or else that of its attribute.
fn purpose_name<'a>(
    number: Span,
    attribute: Node<'a>,
    file: FileId,
    context: &ModuleContext<'a>,
) -> Cow<'a, str> {
    match context.declaration_at(file, number) {
        Some(owner) if owner.variable().is_some() => owner.symbol.name().into(),
        _ => attribute.name(),
    }
}

fn has_leading_zero(number: &str) -> bool {
    number.len() > 1 && number.starts_with('0') && number.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_file_mode(digits: &str, name: &str) -> bool {
    let is_short_octal = digits.len() <= 5 && !digits.contains(['8', '9']);
    is_short_octal && name.split('_').any(|word| FILE_MODE_WORDS.contains(&word))
}

/// Returns the spans of the numbers in an attribute that are certainly converted to strings.
fn converted_numbers(
    attribute: Node<'_>,
    file: FileId,
    context: &ModuleContext<'_>,
) -> HashSet<Span> {
    let mut numbers = HashSet::default();
    if let Some(tree) = attribute.tree() {
        let target = target_type(attribute, file, context).unwrap_or(Type::UNKNOWN);
        collect_converted(tree.expression(), &target, &tree, &mut numbers);
    }
    numbers
}

/// Returns the type to which the value of an attribute in `file` is converted.
fn target_type(attribute: Node<'_>, file: FileId, context: &ModuleContext<'_>) -> Option<Type> {
    let interface = context.interface();
    let name = attribute.name();
    if context.module.files[file].role == Role::Values {
        return interface.variable_type(&name).cloned();
    }

    let owner = context.declaration_at(file, attribute.name_span())?;
    match owner.symbol.kind {
        SymbolKind::Variable if name == "default" => {
            interface.variable_type(owner.symbol.name()).cloned()
        }
        SymbolKind::Module => interface.called_interface(owner)?.variable_type(&name).cloned(),
        _ => {
            let argument = context.sources().node(file, Some(attribute.id()))?;
            Some(context.schema_of_argument(argument)?.constraint())
        }
    }
}

/// Adds the numbers in an expression that become strings when it is converted to `target`.
fn collect_converted(
    expression: &Expression,
    target: &Type,
    tree: &ValueTree<'_>,
    numbers: &mut HashSet<Span>,
) {
    let element_type = || if target.kind().is_some() { target.element() } else { Type::UNKNOWN };
    match unwrapped(expression) {
        number @ Expression::Number(_) if matches!(target.shape(), TypeShape::String(_)) => {
            numbers.insert(tree.span_of(number));
        }
        Expression::Array(items) => {
            for item in items {
                collect_converted(item, &element_type(), tree, numbers);
            }
        }
        Expression::Object(object) => {
            for (key, value) in object {
                let field = key_name(key).and_then(|name| target.field(name));
                let field_type = field.cloned().unwrap_or_else(element_type);
                collect_converted(value.expr(), &field_type, tree, numbers);
            }
        }
        _ => {}
    }
}
