//! `lost-leading-zero`: a number such as `0123` where a string is needed, which becomes `"123"`.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::{key_name, unwrapped};
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Role, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::types::{Shape, Type};
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::Expression;

declare_lint! {
    name: "lost-leading-zero",
    group: Suspicious,
    summary: "number with a leading zero that becomes a string",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

/// The number of digits in the ID of an AWS account. Such a number is reported wherever it is.
const ACCOUNT_ID_LENGTH: usize = 12;

fn check(context: &ModuleContext<'_>) {
    for file in context.module.file_ids() {
        // JSON does not allow leading zeros.
        let Some(document @ Document::Native { text, tokens, .. }) =
            context.sources().valid_document(file)
        else {
            continue;
        };

        // By the start of each attribute, the numbers in it that become strings.
        let mut converted: HashMap<u32, HashSet<Span>> = HashMap::default();
        let numbers = document.words(TokenKind::Number).map(|at| tokens[at].span);
        for number in numbers.filter(|number| has_leading_zero(&text[number.range()])) {
            let Some(attribute) = document.attribute_at(number) else { continue };
            // A file mode such as `0644` means the same without its zero.
            let owner =
                context.declaration_at(file, number).filter(|owner| owner.variable().is_some());
            let name = owner.map_or(attribute.name(), |variable| variable.symbol.name().into());
            if is_file_mode(&text[number.range()], &name) {
                continue;
            }

            let in_attribute = converted
                .entry(attribute.name_span().start)
                .or_insert_with(|| converted_numbers(attribute, file, context));
            let diagnostic =
                Diagnostic::new(NAME, number, "this number loses its leading zero as a string");
            if in_attribute.contains(&number) {
                let fix = Fix::risky("put it in quotes", Edit::around(number, "\"", "\""));
                context.report(file, diagnostic.fix(fix));
            } else if number.len() == ACCOUNT_ID_LENGTH {
                context.report(
                    file,
                    diagnostic.help("if it is the ID of an account, put it in quotes"),
                );
            }
        }
    }
}

fn has_leading_zero(number: &str) -> bool {
    number.len() > 1 && number.starts_with('0') && number.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_file_mode(digits: &str, name: &str) -> bool {
    let is_octal = digits.len() <= 5 && !digits.contains(['8', '9']);
    is_octal
        && name.split('_').any(|word| {
            matches!(word, "chmod" | "mode" | "permission" | "permissions" | "perms" | "umask")
        })
}

/// Returns the spans of the numbers in an attribute that are certainly converted to strings.
fn converted_numbers(
    attribute: Node<'_>,
    file: FileId,
    context: &ModuleContext<'_>,
) -> HashSet<Span> {
    let mut found = HashSet::default();
    if let Some(tree) = attribute.tree() {
        let target = target_type(attribute, file, context).unwrap_or(Type::UNKNOWN);
        collect(tree.expression(), &target, &tree, &mut found);
    }
    found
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
        SymbolKind::Module => interface.called(owner)?.variable_type(&name).cloned(),
        _ => {
            let argument = context.sources().node(file, Some(attribute.id()))?;
            Some(context.schema_of_argument(argument)?.constraint())
        }
    }
}

/// Adds the numbers in an expression that become strings when it is converted to `target`.
fn collect(
    expression: &Expression,
    target: &Type,
    tree: &ValueTree<'_>,
    found: &mut HashSet<Span>,
) {
    let element = || if target.kind().is_some() { target.element() } else { Type::UNKNOWN };
    match unwrapped(expression) {
        number @ Expression::Number(_) if matches!(target.shape(), Shape::String(_)) => {
            found.insert(tree.span_of(number));
        }
        Expression::Array(items) => {
            for item in items {
                collect(item, &element(), tree, found);
            }
        }
        Expression::Object(object) => {
            for (key, value) in object {
                let field = key_name(key).and_then(|name| target.field(name));
                collect(value.expr(), &field.cloned().unwrap_or_else(element), tree, found);
            }
        }
        _ => {}
    }
}
