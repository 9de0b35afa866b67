//! Decides which wrappers the setting `canonical` removes.
//!
//! In HCL 2, `"${a}"` has exactly the value of `a`. But the quotes are needed if another program fills in the `${…}`
//! first, or if an HCL 1 parser reads the file:
//!
//! ```hcl
//! name = "${var.name}"  # evaluated by HCL
//! host = "${HOST}"      # usually for `envsubst` or `templatefile`
//! arch = "${attr.arch}" # filled in by Nomad at runtime
//! rack = "${env.RACK}"  # Nomad's agent reads HCL 1, and rejects this without quotes
//! ```

use super::meaning::ParsedValue;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::fmt::plan::{FileSchema, FormatContext};
use crate::sort;
use crate::source::file_types::{Form, Semantics};
use crate::span::{Name, Span};
use crate::syntax::document::ValueTree;
use crate::syntax::literal::{bare, group, span_of};
use crate::syntax::precedence::needs_parentheses;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{
    ValuePosition, Wrapper, WrapperRole, find_wrappers, parenthesize_key, remove_wrappers,
};
use foldhash::{HashMap, HashSet};
use hcl_edit::Span as _;
use std::cell::OnceCell;

/// The roots that only make sense if HCL 2 evaluates them.
const EVALUATED_ROOTS: [&str; 2] = ["var", "local"];

/// The roots that Nomad fills in at runtime. They also appear in parts of a job that don't look like Nomad.
const RUNTIME_ROOTS: [&str; 3] = ["attr", "meta", "node"];

/// What is known about the program that reads a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::fmt) enum WrapperRules {
    Terraform,
    Terragrunt,
    Packer,
    Bake,
    Nomad,
    /// A `*.tfvars` or `*.pkrvars.hcl` file, which can't have references.
    VariableFile,
    /// Another program that reads HCL 2.
    Hcl2,
    /// Any program, so only the file itself can show that it's HCL 2.
    Unknown,
}

impl WrapperRules {
    pub(in crate::fmt) fn of(context: &FormatContext) -> Self {
        let language = context.file_type.language;
        let has_schema = !matches!(context.schema, FileSchema::None);

        match language.name {
            _ if context.is_variable_file => Self::VariableFile,
            _ if language.form == Form::Terraform => Self::Terraform,
            "terragrunt" => Self::Terragrunt,
            "packer" => Self::Packer,
            "bake" => Self::Bake,
            "nomad" => Self::Nomad,
            _ if has_schema || language.semantics == Semantics::Schema => Self::Hcl2,
            _ if context.file_type.is_terraform_stack() => Self::Hcl2,
            _ => Self::Unknown,
        }
    }

    /// Checks whether wrappers in this role are removed. These are the roles that `interpolation-only` reports.
    fn covers(self, role: WrapperRole) -> bool {
        match role {
            WrapperRole::Value => true,
            WrapperRole::Key => matches!(self, Self::Terraform | Self::Terragrunt),
            WrapperRole::Operand => self == Self::Terraform,
        }
    }
}

/// The pass that removes the wrappers of one file.
pub(super) struct WrapperPass<'a> {
    doc: &'a TokenDocument<'a>,
    rules: WrapperRules,
    /// See [`is_evidently_hcl2`].
    is_evidently_hcl2: OnceCell<bool>,
    /// See [`bake_variables`].
    bake_variables: OnceCell<HashSet<&'a str>>,
}

impl<'a> WrapperPass<'a> {
    pub(super) const fn new(doc: &'a TokenDocument<'a>, rules: WrapperRules) -> Self {
        Self { doc, rules, is_evidently_hcl2: OnceCell::new(), bake_variables: OnceCell::new() }
    }

    /// Adds the edits for the `value` of an `attribute`, in which the `iterators` of `dynamic` blocks are defined.
    pub(super) fn run(
        &self,
        attribute: usize,
        value: &ParsedValue,
        iterators: &[&str],
        edits: &mut Vec<Edit>,
    ) {
        let doc = self.doc;
        let value_start = span_of(doc.value(attribute)).start;
        let in_value =
            |span: Span| Span { start: span.start - value_start, end: span.end - value_start };

        let names = free_names(value, iterators);
        let object_parts = roles_in_objects(value);

        let tokens = &doc.tokens[doc.outline.item(attribute).tokens()];
        let interpolations =
            (0..tokens.len()).filter(|&index| tokens[index].kind == TokenKind::OpenInterpolation);

        for wrapper in find_wrappers(doc.text, tokens, interpolations) {
            let span = in_value(wrapper.around.span);
            let role = object_parts.get(&span).copied().unwrap_or(wrapper.role);
            if !self.rules.covers(role) || wrapper.may_disambiguate_key() {
                continue;
            }

            let [first, end] = [span.start, span.end]
                .map(|offset| names.partition_point(|name| name.span.start < offset));
            if self.is_evaluated(bare(wrapper.expression), &names[first..end]) {
                let removal = removal(&wrapper, role).into_iter().flatten();
                edits.extend(removal.map(|edit| Edit::replace(in_value(edit.span), edit.text)));
            }
        }
    }

    /// Checks whether HCL 2 evaluates a wrapped `expression` with these free `names`.
    fn is_evaluated(&self, expression: &[Token], names: &[Name<'_>]) -> bool {
        if let ([_], [bare_name]) = (expression, names) {
            return self.rules == WrapperRules::Bake
                && self
                    .bake_variables
                    .get_or_init(|| bake_variables(self.doc))
                    .contains(&*bare_name.text);
        }

        let has_only_evaluated_names =
            names.iter().all(|name| EVALUATED_ROOTS.contains(&&*name.text));
        let has_runtime_name = names.iter().any(|name| RUNTIME_ROOTS.contains(&&*name.text));
        let is_hcl2 = || {
            (has_only_evaluated_names && !names.is_empty())
                || *self.is_evidently_hcl2.get_or_init(|| is_evidently_hcl2(self.doc))
        };

        match self.rules {
            WrapperRules::Terraform | WrapperRules::Terragrunt | WrapperRules::Packer => true,
            WrapperRules::Bake | WrapperRules::Hcl2 => !has_runtime_name,
            WrapperRules::Unknown => !has_runtime_name && is_hcl2(),
            WrapperRules::VariableFile => names.is_empty(),
            // In a `config` block, Nomad reads an object literal as a block, but only without the wrapper.
            WrapperRules::Nomad => has_only_evaluated_names && !is_object(expression) && is_hcl2(),
        }
    }
}

/// Returns the names that the references in a value start with, apart from loop variables, in the order of the source.
fn free_names(value: &ParsedValue, iterators: &[&str]) -> Vec<Name<'static>> {
    let chains = selections(&ValueTree::of_parsed(value.text, &value.expr));

    let mut names: Vec<_> = chains.into_iter().filter_map(|chain| chain.root).collect();
    names.retain(|name| !iterators.contains(&&*name.text));
    sort::by_key(&mut names, |name| name.span.start);
    names
}

/// Returns the roles of the keys and values of all objects in a value, by their spans. In `{ "${a}" : "${b}" }`, the
/// tokens alone can't tell the colon from that of a conditional.
fn roles_in_objects(value: &ParsedValue) -> HashMap<Span, WrapperRole> {
    let mut roles = HashMap::default();
    visit_parts(&value.expr, &mut |part, _| {
        for (key, item) in part.as_object().into_iter().flatten() {
            roles.extend(key.span().map(|span| (Span::from(span), WrapperRole::Key)));
            roles.extend(item.expr().span().map(|span| (Span::from(span), WrapperRole::Value)));
        }
    });
    roles
}

/// Returns the edits that remove a wrapper in this `role`, unless it has to stay because it contains a heredoc.
fn removal(wrapper: &Wrapper<'_>, role: WrapperRole) -> Option<Vec<Edit>> {
    let position = match role {
        WrapperRole::Key => return parenthesize_key(wrapper.tokens).map(Vec::from),
        WrapperRole::Operand if needs_parentheses(wrapper.expression, wrapper.around) => {
            ValuePosition::Grouped
        }
        WrapperRole::Value | WrapperRole::Operand => ValuePosition::Other,
    };
    remove_wrappers(wrapper.around.text, wrapper.tokens, position)
}

fn is_object(expression: &[Token]) -> bool {
    expression.first().is_some_and(|first| first.kind == TokenKind::OpenBrace)
        && group(expression) == Some(expression.len())
}

/// Returns the names that a Bake file defines with a `variable` block or a top-level attribute.
fn bake_variables<'a>(doc: &TokenDocument<'a>) -> HashSet<&'a str> {
    let defined_name = |item| match doc.name(item) {
        name if !doc.is_block(item) => Some(name),
        "variable" => doc.labels(item).next(),
        _ => None,
    };
    doc.outline.body(None).filter_map(defined_name).collect()
}

/// Checks whether a file has a reference or call outside quotes, which HCL 1 would reject, or a Nomad job. Unlike jobs,
/// the configuration of Nomad's agent is HCL 1.
fn is_evidently_hcl2(doc: &TokenDocument) -> bool {
    let is_job = |item| doc.is_block(item) && doc.name(item) == "job";
    let mut attributes = (0..doc.outline.len()).filter(|&item| !doc.is_block(item));

    doc.outline.body(None).any(is_job)
        || attributes.any(|attribute| has_unquoted_name(doc.text, doc.value(attribute)))
}

/// Checks whether a value has a name outside quotes that is neither a keyword nor an object key.
fn has_unquoted_name(text: &str, mut tokens: &[Token]) -> bool {
    while let [token, rest @ ..] = tokens {
        if matches!(token.kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc) {
            tokens = &tokens[group(tokens).unwrap_or(tokens.len())..];
            continue;
        }

        if token.kind == TokenKind::Identifier
            && !matches!(token.text(text), "true" | "false" | "null")
        {
            // In HCL 1, a key can have dots: `{ driver.raw_exec = 1 }`.
            let is_part_of_key = |kind| {
                matches!(kind, TokenKind::Dot | TokenKind::Identifier)
                    || kind == TokenKind::BlockComment
            };
            let next = rest.iter().map(|token| token.kind).find(|kind| !is_part_of_key(*kind));
            if !matches!(next, Some(TokenKind::Equal | TokenKind::Colon)) {
                return true;
            }
        }
        tokens = rest;
    }
    false
}
