//! Decides which wrappers can go. The setting `canonical` removes those, and so does the safe fix of `interpolation-only`.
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

use crate::diagnostic::refusal::FixHazard;
use crate::fmt::document::TokenDocument;
use crate::fmt::plan::{FileSchema, FormatContext, HclVersion, VariableFile};
use crate::semantic::eval::static_string;
use crate::source::file_types::{Form, Language};
use crate::span::{Name, Span};
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::hcl1;
use crate::syntax::literal::{bare, group, is_literal, is_single_digit, is_trivia, span_of};
use crate::syntax::outline::Outline;
use crate::syntax::reach::visit_parts;
use crate::syntax::selections::selections;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{
    EVALUATED_ROOTS, RUNTIME_ROOTS, Wrapper, WrapperRole, find_wrappers, has_waypoint_reference,
    is_evidently_hcl2, wrapped_words,
};
use foldhash::HashMap;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

/// What is known about the program that reads a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum WrapperRules {
    Terraform,
    /// Terraform without blocks or a name, which may be a variable file or a part of a module.
    TerraformExcerpt,
    Terragrunt,
    Packer,
    Bake,
    Nomad,
    /// A `*.tfvars` or `*.pkrvars.hcl` file, which can't have references.
    VariableFile,
    /// A program that reads HCL 1, although the text may only be a part of the file that shows it.
    Hcl1,
    /// Another program that reads HCL 2.
    Hcl2,
    /// Any program, so only the file itself can show that it's HCL 2.
    Unknown,
    /// Like `Unknown`, for an excerpt of a file that [has a bare name](WrapperAnalysis::has_bare_name).
    UnknownTemplate,
}

impl WrapperRules {
    pub(crate) fn of(context: &FormatContext) -> Self {
        let kind = context.file_type.kind;
        let has_schema = !matches!(context.schema, FileSchema::None);

        match kind.language {
            _ if context.variable_file == VariableFile::ByName => Self::VariableFile,
            _ if context.variable_file == VariableFile::Guessed => Self::TerraformExcerpt,
            _ if kind.form == Form::Terraform => Self::Terraform,
            Language::Terragrunt => Self::Terragrunt,
            Language::Packer => Self::Packer,
            Language::Bake => Self::Bake,
            _ if context.hcl_version == Some(HclVersion::One) => Self::Hcl1,
            Language::Nomad => Self::Nomad,
            _ if context.hcl_version == Some(HclVersion::Two) => Self::Hcl2,
            _ if has_schema || kind.language == Language::Schema => Self::Hcl2,
            _ if context.file_type.is_terraform_stack() => Self::Hcl2,
            _ if context.has_placeholder => Self::UnknownTemplate,
            _ => Self::Unknown,
        }
    }

    /// Checks whether a `text` has the signature of a program that reads HCL 1, where `${…}` is plain text.
    pub(in crate::fmt) fn is_for_hcl1(self, text: &str) -> bool {
        match self {
            Self::Hcl1 => true,
            Self::Unknown | Self::UnknownTemplate | Self::Hcl2 | Self::Nomad => {
                hcl1::is_for_known_program(text)
            }
            _ => false,
        }
    }

    /// Checks whether wrappers in this role are removed and reported.
    pub(crate) fn covers(self, role: WrapperRole) -> bool {
        match role {
            WrapperRole::Value => true,
            WrapperRole::Key => {
                matches!(self, Self::Terraform | Self::TerraformExcerpt | Self::Terragrunt)
            }
            WrapperRole::Operand => matches!(self, Self::Terraform | Self::TerraformExcerpt),
        }
    }
}

/// The facts that decide about the wrappers of one file. Each is only computed if a wrapper needs it.
pub(crate) struct WrapperAnalysis<'a> {
    doc: TokenDocument<'a>,
    pub(crate) rules: WrapperRules,
    is_for_hcl1: OnceCell<bool>,
    /// See [`is_evidently_hcl2`].
    is_evidently_hcl2: OnceCell<bool>,
    has_bare_name: OnceCell<bool>,
    bake_variables: OnceCell<HashMap<&'a str, BakeVariable>>,
    /// The `dynamic` blocks with their variables.
    iterators: OnceCell<Vec<(usize, &'a str)>>,
    /// The attribute of the last wrapper, which often has the next one too.
    last_value: RefCell<Option<(usize, Rc<ValueFacts>)>>,
}

/// A name that a Bake file defines with a `variable` block or a top-level attribute.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BakeVariable {
    Evaluated,
    /// Its value reads its own name. Bake rejects that as a cycle, so a script must replace the name first.
    Placeholder,
}

/// What the tree of one attribute's value says about the wrappers in it. All spans are those in the file.
#[derive(Default)]
struct ValueFacts {
    /// The names that its references start with, apart from loop variables, in the order of the source.
    free_names: Vec<Name<'static>>,
    /// The roles of the keys and values of all objects.
    object_parts: HashMap<Span, WrapperRole>,
    /// Whether it's a constant string, which needs no program to evaluate it.
    is_constant_string: bool,
}

impl<'a> WrapperAnalysis<'a> {
    pub(crate) fn new(
        text: &'a str,
        tokens: &'a [Token],
        outline: &'a Outline,
        rules: WrapperRules,
    ) -> Self {
        Self {
            doc: TokenDocument::of_parts(text, tokens, outline),
            rules,
            is_for_hcl1: OnceCell::new(),
            is_evidently_hcl2: OnceCell::new(),
            has_bare_name: OnceCell::new(),
            bake_variables: OnceCell::new(),
            iterators: OnceCell::new(),
            last_value: RefCell::new(None),
        }
    }

    /// Returns the role of a wrapper. In `{ "${a}" : "${b}" }`, the tokens alone can't tell the colon from that of a
    /// conditional.
    pub(crate) fn role(&self, wrapper: &Wrapper<'_>) -> WrapperRole {
        let neighbors = [wrapper.around.previous(), wrapper.around.next()];
        let is_at_separator = neighbors
            .into_iter()
            .flatten()
            .any(|token| matches!(token.kind, TokenKind::Colon | TokenKind::Equal));
        if wrapper.role != WrapperRole::Operand || !is_at_separator {
            return wrapper.role;
        }

        let parts = &self.value_around(wrapper.around.span).object_parts;
        parts.get(&wrapper.around.span).copied().unwrap_or(wrapper.role)
    }

    /// Returns the case in which the code would mean something else without a wrapper, or `None` if it can go.
    pub(crate) fn hazard(&self, wrapper: &Wrapper<'_>) -> Option<FixHazard> {
        if self.is_for_hcl1() || !self.is_evaluated(wrapper) {
            return Some(FixHazard::NeedsQuotes);
        }
        wrapper.may_disambiguate_key().then_some(FixHazard::AmbiguousKey)
    }

    /// Checks for a wrapper like `"${HOST}"`, around a bare name that has no value in HCL. It's meant for a program
    /// like `envsubst`, which only finds it with the `${…}`.
    pub(crate) fn is_placeholder(&self, wrapper: &Wrapper<'_>) -> bool {
        matches!(bare(wrapper.expression), [name] if name.kind == TokenKind::Identifier)
            && !self.is_evaluated(wrapper)
    }

    /// Returns the spans of all [placeholders](Self::is_placeholder) in the file, in order.
    pub(crate) fn placeholders(&self) -> Vec<Span> {
        let placeholders = self.wrappers().filter(|wrapper| self.is_placeholder(wrapper));
        placeholders.map(|wrapper| wrapper.around.span).collect()
    }

    fn wrappers(&self) -> impl Iterator<Item = Wrapper<'a>> {
        let TokenDocument { text, tokens, outline, .. } = self.doc;
        let starts = Document::Native { text, tokens, outline }.words(TokenKind::OpenInterpolation);
        find_wrappers(text, tokens, starts)
    }

    /// Checks for a string that starts with a name without a value in HCL, like `"${PROJECT}-logs"`.
    pub(crate) fn has_free_word(&self) -> bool {
        wrapped_words(self.doc.tokens).any(|word| self.is_free_name(word))
    }

    /// Checks for a wrapper like `"${stage}"`, around a name that no loop defines. If the reader is unknown, the file
    /// may then be a template, in which `"${lower(stage)}"` needs its wrapper just as much.
    pub(crate) fn has_bare_name(&self) -> bool {
        *self.has_bare_name.get_or_init(|| {
            self.wrappers().any(
                |wrapper| matches!(bare(wrapper.expression), [name] if self.is_free_name(name.span)),
            )
        })
    }

    fn is_free_name(&self, word: Span) -> bool {
        let names = &self.value_around(word).free_names;
        names.binary_search_by_key(&word.start, |name| name.span.start).is_ok()
    }

    /// Checks for a wrapper that only stays because the file has the signature of a program that reads HCL 1.
    pub(crate) fn keeps_wrapper_for_hcl1(&self) -> bool {
        self.wrappers().any(|wrapper| {
            self.is_for_hcl1()
                && self.rules.covers(self.role(&wrapper))
                && self.is_evaluated(&wrapper)
        })
    }

    /// Returns the first wrapper that only stays because another program may fill it in.
    pub(crate) fn first_possible_placeholder(&self) -> Option<Span> {
        let mut covered = self.wrappers().filter(|wrapper| self.rules.covers(self.role(wrapper)));
        Some(covered.find(|wrapper| !self.is_evaluated(wrapper))?.around.span)
    }

    /// See [`WrapperRules::is_for_hcl1`].
    pub(super) fn is_for_hcl1(&self) -> bool {
        *self.is_for_hcl1.get_or_init(|| self.rules.is_for_hcl1(self.doc.text))
    }

    /// Checks whether HCL 2 evaluates a wrapper, and no other program fills it in.
    fn is_evaluated(&self, wrapper: &Wrapper<'_>) -> bool {
        let expression = bare(wrapper.expression);
        let is_whole_value = self.is_whole_value(wrapper);
        match self.rules {
            // `terraform fmt` removes these, and no placeholder is named `self` or has a comment or newline.
            WrapperRules::Terraform | WrapperRules::TerraformExcerpt
                if is_whole_value
                    && let [name] = expression
                    && (name.text(self.doc.text) == "self"
                        || wrapper.tokens.iter().any(|token| is_trivia(token.kind))) =>
            {
                return true;
            }
            // Fast path: only a bare name needs the tree.
            WrapperRules::Terraform | WrapperRules::Terragrunt | WrapperRules::Packer
                if expression.len() > 1 =>
            {
                return true;
            }
            // No program fills in a literal, except that `${1}` is usually a regex group or a shell argument.
            _ if is_literal(self.doc.text, expression)
                && !is_single_digit(&self.doc.text[span_of(expression).range()]) =>
            {
                return true;
            }
            _ => {}
        }

        let value = self.value_around(wrapper.around.span);
        let [first, end] = [wrapper.around.span.start, wrapper.around.span.end]
            .map(|offset| value.free_names.partition_point(|name| name.span.start < offset));
        (is_whole_value && value.is_constant_string)
            || self.evaluates_names(wrapper, &value.free_names[first..end])
    }

    /// Checks whether HCL 2 evaluates a `wrapper` with these free `names`.
    fn evaluates_names(&self, wrapper: &Wrapper<'_>, names: &[Name<'_>]) -> bool {
        let expression = bare(wrapper.expression);
        if let ([_], [bare_name]) = (expression, names) {
            return self.rules == WrapperRules::Bake
                && self.bake_variable(bare_name) == Some(BakeVariable::Evaluated);
        }

        let has_only_evaluated_names =
            names.iter().all(|name| EVALUATED_ROOTS.contains(&&*name.text));
        let has_runtime_name = names.iter().any(|name| RUNTIME_ROOTS.contains(&&*name.text));
        let is_for_runtime = || {
            has_runtime_name
                || (names.iter().any(|name| name.text == "config")
                    && has_waypoint_reference(self.doc.text, wrapper.tokens))
        };
        let reads_only_variables = has_only_evaluated_names && !names.is_empty();
        let is_hcl2 = || {
            let TokenDocument { text, tokens, outline, .. } = self.doc;
            *self.is_evidently_hcl2.get_or_init(|| is_evidently_hcl2(text, tokens, outline))
        };

        match self.rules {
            WrapperRules::Terraform
            | WrapperRules::TerraformExcerpt
            | WrapperRules::Terragrunt
            | WrapperRules::Packer => true,
            WrapperRules::Hcl1 => false,
            WrapperRules::Bake => {
                let is_placeholder =
                    |name| self.bake_variable(name) == Some(BakeVariable::Placeholder);
                !has_runtime_name && !names.iter().any(is_placeholder)
            }
            WrapperRules::Hcl2 => !is_for_runtime(),
            WrapperRules::Unknown => {
                reads_only_variables || (!is_for_runtime() && is_hcl2() && !self.has_bare_name())
            }
            WrapperRules::UnknownTemplate => reads_only_variables,
            WrapperRules::VariableFile => names.is_empty(),
            // In a `config` block, Nomad reads an object literal as a block, but only without the wrapper.
            WrapperRules::Nomad => {
                has_only_evaluated_names
                    && !is_object(expression)
                    && (reads_only_variables || is_hcl2())
            }
        }
    }

    fn bake_variable(&self, name: &Name<'_>) -> Option<BakeVariable> {
        self.bake_variables.get_or_init(|| self.find_bake_variables()).get(&*name.text).copied()
    }

    fn find_bake_variables(&self) -> HashMap<&'a str, BakeVariable> {
        let doc = &self.doc;
        let is_default = |item: &usize| !doc.is_block(*item) && doc.name(*item) == "default";
        let definition = |item| match doc.name(item) {
            name if !doc.is_block(item) => Some((name, Some(item))),
            "variable" => {
                Some((doc.labels(item).next()?, doc.outline.body(Some(item)).find(is_default)))
            }
            _ => None,
        };

        let mut variables = HashMap::default();
        for (name, attribute) in doc.outline.body(None).filter_map(definition) {
            let variable = variables.entry(name).or_insert(BakeVariable::Evaluated);
            let mut tokens = attribute.into_iter().flat_map(|attribute| doc.value(attribute));
            if tokens.any(|token| token.text(doc.text) == name && self.is_free_name(token.span)) {
                *variable = BakeVariable::Placeholder;
            }
        }
        variables
    }

    fn attribute_around(&self, span: Span) -> usize {
        let token = self.doc.tokens.partition_point(|token| token.span.start < span.start);
        self.doc.outline.last_starting_by(token).expect("a wrapper is in an attribute")
    }

    fn is_whole_value(&self, wrapper: &Wrapper<'_>) -> bool {
        span_of(self.doc.value(self.attribute_around(wrapper.around.span))) == wrapper.around.span
    }

    fn value_around(&self, span: Span) -> Rc<ValueFacts> {
        let attribute = self.attribute_around(span);
        let mut last_value = self.last_value.borrow_mut();
        if let Some((last, facts)) = &*last_value
            && *last == attribute
        {
            return Rc::clone(facts);
        }

        let TokenDocument { text, tokens, outline, .. } = self.doc;
        let facts = Document::Native { text, tokens, outline }.tree_around(span).map_or_else(
            || ValueFacts::of_unparsed(self.doc.value(attribute), text),
            |tree| ValueFacts::of(&tree, &self.iterators_around(attribute)),
        );
        Rc::clone(&last_value.insert((attribute, Rc::new(facts))).1)
    }

    /// Returns the variables of the `dynamic` blocks around an attribute.
    fn iterators_around(&self, attribute: usize) -> Vec<&'a str> {
        let doc = &self.doc;
        let all = self.iterators.get_or_init(|| {
            let blocks = (0..doc.outline.len()).filter(|&item| doc.is_block(item));
            blocks.filter_map(|block| Some((block, iterator_of(doc, block)?))).collect()
        });

        // The variable isn't defined yet in the block's own `for_each`.
        let is_around = |block: usize| {
            (block..doc.outline.after(block)).contains(&attribute)
                && !(doc.name(attribute) == "for_each"
                    && doc.outline.body(Some(block)).any(|item| item == attribute))
        };
        all.iter().filter(|(block, _)| is_around(*block)).map(|(_, name)| *name).collect()
    }
}

impl ValueFacts {
    fn of(tree: &ValueTree<'_>, iterators: &[&str]) -> Self {
        let mut free_names: Vec<_> =
            selections(tree).into_iter().filter_map(|chain| chain.root).collect();
        let has_references = !free_names.is_empty();
        free_names.retain(|name| !iterators.contains(&&*name.text));
        free_names.sort_by_key(|name| name.span.start);

        let mut object_parts = HashMap::default();
        let mut has_call = false;
        visit_parts(tree.expression(), &mut |part, _| {
            has_call |= part.is_func_call();
            for (key, item) in part.as_object().into_iter().flatten() {
                object_parts.insert(tree.span_of(key), WrapperRole::Key);
                object_parts.insert(tree.span_of(item.expr()), WrapperRole::Value);
            }
        });

        let is_constant_string =
            !has_references && !has_call && static_string(tree.expression(), tree.source()).is_ok();
        Self { free_names, object_parts, is_constant_string }
    }

    /// Returns the facts about a `value` that hcl-edit rejects. Any name in it may start a reference.
    fn of_unparsed(value: &[Token], text: &str) -> Self {
        let roots = value.array_windows().filter(|[before, name]| {
            before.kind != TokenKind::Dot && name.kind == TokenKind::Identifier
        });
        let free_names = roots
            .map(|[_, name]| Name { text: name.text(text).to_owned().into(), span: name.span })
            .collect();
        Self { free_names, ..Self::default() }
    }
}

/// Returns the variable of a `dynamic` block, which is its `iterator` or else its label.
fn iterator_of<'a>(doc: &TokenDocument<'a>, block: usize) -> Option<&'a str> {
    if doc.name(block) != "dynamic" {
        return None;
    }

    match doc.outline.body(Some(block)).find(|&item| doc.name(item) == "iterator") {
        Some(iterator) => Some(bare(doc.value(iterator)).first()?.text(doc.text)),
        None => doc.labels(block).next(),
    }
}

fn is_object(expression: &[Token]) -> bool {
    expression.first().is_some_and(|first| first.kind == TokenKind::OpenBrace)
        && group(expression) == Some(expression.len())
}
