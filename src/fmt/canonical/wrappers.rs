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
use super::suppressed::IgnoredWrappers;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::fmt::plan::{FileSchema, FormatContext, VariableFile};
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
    EVALUATED_ROOTS, RUNTIME_ROOTS, ValuePosition, Wrapper, WrapperRole, find_wrappers,
    is_evidently_hcl2, parenthesize_key, remove_wrappers,
};
use foldhash::{HashMap, HashSet};
use hcl_edit::Span as _;
use std::cell::OnceCell;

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
            _ if context.variable_file == VariableFile::ByName => Self::VariableFile,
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
    ignored: OnceCell<IgnoredWrappers>,
}

impl<'a> WrapperPass<'a> {
    pub(super) fn new(doc: &'a TokenDocument<'a>, rules: WrapperRules) -> Self {
        Self {
            doc,
            rules,
            is_evidently_hcl2: OnceCell::new(),
            bake_variables: OnceCell::new(),
            ignored: OnceCell::new(),
        }
    }

    /// Checks whether a `tflint-ignore` keeps a wrapper in the value of an `attribute`.
    pub(super) fn has_ignored_wrapper(&self, attribute: usize) -> bool {
        wrappers_in(self.doc, attribute).any(|wrapper| self.is_ignored(&wrapper))
    }

    fn is_ignored(&self, wrapper: &Wrapper<'_>) -> bool {
        self.ignored.get_or_init(|| IgnoredWrappers::find(self.doc)).contains(wrapper)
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

        for wrapper in wrappers_in(doc, attribute) {
            let span = in_value(wrapper.around.span);
            let role = object_parts.get(&span).copied().unwrap_or(wrapper.role);
            if !self.rules.covers(role)
                || wrapper.may_disambiguate_key()
                || self.is_ignored(&wrapper)
            {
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
            let TokenDocument { text, tokens, outline, .. } = *self.doc;
            (has_only_evaluated_names && !names.is_empty())
                || *self.is_evidently_hcl2.get_or_init(|| is_evidently_hcl2(text, tokens, outline))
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

fn wrappers_in<'a>(doc: &TokenDocument<'a>, attribute: usize) -> impl Iterator<Item = Wrapper<'a>> {
    let tokens = &doc.tokens[doc.outline.item(attribute).tokens()];
    let interpolations =
        (0..tokens.len()).filter(|&index| tokens[index].kind == TokenKind::OpenInterpolation);
    find_wrappers(doc.text, tokens, interpolations)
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
