//! The values that a migration can carry over.
//!
//! A variable counts as set if its default and all values in local calls and files of values do. If
//! another caller passes `null`, Terraform reports the missing argument in the next plan.

use crate::db::Files;
use crate::providers::migrations::Conversion;
use crate::source::text::line_break;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, Module, Role, Sources, SymbolKind, callers};
use crate::terraform::pass::ModuleContext;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::template::{Element, Template};

/// Maximum number of attributes that are looked at for one value.
const MAX_ATTRIBUTES: usize = 64;

/// The functions that return a document.
const DOCUMENT_FUNCTIONS: [&str; 3] = ["file", "jsonencode", "templatefile"];

/// The functions that return neither `null` nor, in practice, an empty value.
const TOTAL_FUNCTIONS: [&str; 9] =
    ["coalesce", "format", "join", "lower", "max", "min", "replace", "title", "upper"];

/// The data sources that return a document.
const DOCUMENT_SOURCES: [&str; 2] = ["aws_iam_policy_document", "template_file"];

/// The attributes that identify a resource, and so are always set.
const IDENTIFIERS: [&str; 5] = ["account_id", "arn", "bucket", "id", "name"];

/// Returns the new source of the value of an argument.
pub(super) fn converted(
    argument: Node<'_>,
    conversion: Conversion,
    context: &ModuleContext<'_>,
) -> Option<String> {
    let written = argument.text(argument.value_span());
    let is_accepted = match conversion {
        Conversion::Any => true,
        Conversion::NotNull | Conversion::NotEmpty | Conversion::Document => {
            Demand { conversion, files: context.files(), attributes: 0 }
                .accepts(argument, context.sources())
        }
        Conversion::Keys(count) => argument.entries()?.len() >= count,
        Conversion::Literal { old, new } => {
            return (argument.word() == old).then(|| format!("\"{new}\""));
        }
        Conversion::Switch { on, off } => return switch(argument, on, off),
        Conversion::Date => {
            let date = argument.literal()?.text;
            let is_date =
                date.len() == 10 && date.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-');
            return is_date.then(|| format!("\"{date}T00:00:00Z\""));
        }
        Conversion::Url { scheme } => return url(argument, scheme),
    };
    is_accepted.then(|| written.to_owned())
}

fn switch(argument: Node<'_>, on: &str, off: &str) -> Option<String> {
    let written = argument.text(argument.value_span());
    let condition = match (argument.word(), argument.tree()?.expression()) {
        ("true", _) => return Some(format!("\"{on}\"")),
        ("false", _) => return Some(format!("\"{off}\"")),
        (_, Expression::HeredocTemplate(_)) => return None,
        (_, Expression::Conditional(_)) => format!("({written})"),
        _ => written.to_owned(),
    };
    Some(format!("{condition} ? \"{on}\" : \"{off}\""))
}

/// Returns the source of a URL without its scheme, followed by a line that sets the argument `name`
/// to that.
fn url(argument: Node<'_>, name: &str) -> Option<String> {
    let written = argument.text(argument.value_span());
    let with_scheme = |scheme| Some((scheme, written.strip_prefix(&format!("\"{scheme}://"))?));
    let Some((scheme, rest)) = ["https", "http"].into_iter().find_map(with_scheme) else {
        let is_host = argument
            .literal()
            .is_some_and(|host| !host.text.is_empty() && !host.text.contains(':'));
        return is_host.then(|| written.to_owned());
    };
    let tree = argument.tree()?;
    let is_string =
        matches!(tree.expression(), Expression::String(_) | Expression::StringTemplate(_));
    let line_break = line_break(argument.document().text());
    is_string.then(|| format!("\"{rest}{line_break}{name} = \"{scheme}\""))
}

/// The check that a value is [`Conversion::NotNull`], [`Conversion::NotEmpty`] or a
/// [`Conversion::Document`].
struct Demand<'a> {
    conversion: Conversion,
    files: Files<'a>,
    /// The number of attributes that were looked at.
    attributes: usize,
}

impl Demand<'_> {
    /// Checks an attribute in the module of `sources`.
    fn accepts(&mut self, attribute: Node<'_>, sources: &Sources<'_>) -> bool {
        self.attributes += 1;
        self.attributes <= MAX_ATTRIBUTES
            && !attribute.is_json()
            && attribute
                .tree()
                .is_some_and(|tree| self.accepts_expression(tree.expression(), sources))
    }

    fn accepts_expression(&mut self, expression: &Expression, sources: &Sources<'_>) -> bool {
        let may_be_empty = self.conversion == Conversion::NotNull;
        let is_document = self.conversion == Conversion::Document;
        match unwrapped(expression) {
            Expression::Bool(_) => may_be_empty,
            Expression::Number(number) => may_be_empty || number.as_u64() != Some(0),
            Expression::String(text) => may_be_empty || !matches!(text.as_str(), "" | "0"),
            Expression::StringTemplate(template) => may_be_empty || has_text(template),
            Expression::HeredocTemplate(heredoc) => may_be_empty || has_text(&heredoc.template),
            Expression::BinaryOp(_) => true,
            Expression::Conditional(conditional) => {
                [&conditional.true_expr, &conditional.false_expr]
                    .into_iter()
                    .all(|branch| self.accepts_expression(branch, sources))
            }
            Expression::FuncCall(call) => {
                let name = call.name.name.as_str();
                DOCUMENT_FUNCTIONS.contains(&name)
                    || (!is_document && TOTAL_FUNCTIONS.contains(&name))
            }
            Expression::Traversal(traversal) => self.accepts_reference(traversal, sources),
            _ => false,
        }
    }

    fn accepts_reference(&mut self, traversal: &Traversal, sources: &Sources<'_>) -> bool {
        let Some(root) = traversal.expr.as_variable() else { return false };
        let steps = traversal.operators.iter().map(|step| match step.value() {
            TraversalOperator::GetAttr(name) => name.as_str(),
            _ => "",
        });
        let definition = |kind, name| sources.nodes(sources.module.named(kind, &[name])?).last();
        match (root.as_str(), &steps.collect::<Vec<_>>()[..]) {
            ("local", [name]) => definition(SymbolKind::Local, name)
                .is_some_and(|local| self.accepts(local, sources)),
            ("data", [type_name, _, .., _]) if DOCUMENT_SOURCES.contains(type_name) => true,
            _ if self.conversion == Conversion::Document => false,
            ("var", [name]) => definition(SymbolKind::Variable, name).is_some_and(|variable| {
                variable.attribute("default").is_none_or(|default| self.accepts(default, sources))
                    && self.accepts_inputs(name, sources)
            }),
            ("each", ["key"]) => true,
            ("each" | "local" | "module" | "var", _) => false,
            (_, [_, .., attribute]) => IDENTIFIERS.contains(attribute),
            _ => false,
        }
    }

    /// Checks the values that files of values and local calls give to a variable.
    fn accepts_inputs(&mut self, name: &str, sources: &Sources<'_>) -> bool {
        let files = self.files;
        let Module { directory, files: own, .. } = sources.module;
        let value_files = (0..own.len()).filter(|file| own[*file].role == Role::Values);
        let mut values =
            value_files.flat_map(|file| sources.top_level(file)).filter(|value| value.is(name));
        values.all(|value| self.accepts(value, sources))
            && callers(directory, files).iter().all(|caller| {
                let caller = files.get::<Module>(caller);
                let sources = Sources::new(&caller, files);
                let is_to_module = |call: &&Declaration| {
                    caller.target(call, files).is_ok_and(|target| target == *directory)
                };
                let calls = caller.symbols(SymbolKind::Module).filter(is_to_module);
                let mut arguments =
                    calls.flat_map(|call| sources.items(call)).filter(|item| item.is(name));
                arguments.all(|argument| self.accepts(argument, &sources))
            })
    }
}

/// Checks whether a template has text besides its interpolations.
fn has_text(template: &Template) -> bool {
    template.iter().filter_map(Element::as_literal).any(|text| !text.trim().is_empty())
}
