//! The parenthesis check, which keeps a rewritten expression from merging with the code around it.
//!
//! ```hcl
//! (true ? var.n : null)-1    # would become the name `var.n-1`
//! 60/"${/* half */ 2}"       # would start a `//` comment
//! { on ? true : false = 1 }  # would become the literal key `on`
//! ```
//!
//! The edits of a fix are applied twice: as they are, and with parentheses around the smallest expression that
//! contains them. If the two results have different trees, the fix gets the parentheses. A lint therefore only has to
//! show that its replacement has the right value. Conversely, a fix that would leave `((a || b))` loses one pair,
//! and one that reduces `(a == true)` to `a` removes the parentheses with the operator.

use super::LintTrait;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::refusal::Refusal;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::native::Reader;
use crate::syntax::parse::expression;
use crate::syntax::visit::{self, Visit};
use crate::text::is_name_part;
use hcl_edit::expr::{Expression, ObjectKey, ObjectValue};
use std::iter;

/// The check for the fixes of one file.
#[derive(Default)]
pub(crate) struct ParenthesisCheck {
    /// The value with the previous fix. It can have thousands of fixes, so it is only traversed once.
    value: ValueOutline,
    /// The last attribute whose value hcl-edit has rejected. It isn't parsed again for its other fixes.
    rejected: Option<Span>,
}

impl ParenthesisCheck {
    /// Checks the fix of a diagnostic in the file `text`, if its lint rewrites expressions. Adds parentheses where the
    /// fix needs them, and withholds it if they do not help. Most fixes are settled without calling `parse`.
    pub(crate) fn run<'t>(
        &mut self,
        diagnostic: &mut Diagnostic,
        text: &str,
        parse: impl FnOnce() -> Option<Document<'t>>,
    ) {
        // Fast path: few diagnostics have a fix.
        if diagnostic.fix.is_none() || !diagnostic.lint_has(LintTrait::RewritesExpressions) {
            return;
        }
        let Some(fix) = &mut diagnostic.fix else { return };
        let Some(extent) = fix.edits.iter().map(|edit| edit.span).reduce(Span::to) else { return };

        // A single insertion, like `? 1 : 0` after a value, doesn't show which expression it extends.
        if extent.is_empty() {
            return;
        }

        if fix.is_migration()
            || self.rejected.is_some_and(|attribute| attribute.covers(extent))
            || is_plainly_separate(text, extent, &fix.edits)
        {
            return;
        }

        // Without a tree, there is nothing to compare with.
        let Some(document) = parse() else { return };
        if !self.value.covers(extent) {
            let Some(tree) = document.tree_around(extent) else {
                // In JSON, each string of an attribute has its own tree.
                let attribute = document.attribute_at(extent).filter(|_| !document.is_json());
                self.rejected = attribute.map(Node::extent);
                return;
            };
            self.value = ValueOutline::of(&tree);
        }
        let enclosing = self.value.enclosing(extent);
        let Some(target) = enclosing.last() else { return };

        // In JSON, a string with several parts is a template without quotes of its own.
        let code = &enclosing[usize::from(self.value.is_bare_template)..];

        // Quotes keep the text of a template apart from other code, but not from other edits of that text.
        if code.is_empty() || (target.form == Form::Template && target.span.start < extent.start) {
            fix.edited_template = Some(target.span);
            return;
        }

        match FixContext::around(code, document).separate(&fix.edits, target.span) {
            Separation::Unneeded => {
                if let Some(edit) = without_surplus_parentheses(text, target.span, &fix.edits) {
                    fix.edits = vec![edit];
                } else if let [.., outer, _] = code
                    && are_parentheses_left_over(text, outer, target, &fix.edits)
                {
                    remove_parentheses(&mut fix.edits, outer.span, target.span);
                }
            }
            Separation::Parenthesized(edits) => fix.edits = edits,
            Separation::Impossible => diagnostic.withhold_fix(Refusal::MergesWithSurroundings),
        }
    }
}

/// Checks whether the `edits` replace a whole value, argument or item with code that cannot reach beyond it. This only
/// saves time: it holds for most fixes, and `rf lint` computes thousands of them just to count them.
fn is_plainly_separate(text: &str, extent: Span, edits: &[Edit]) -> bool {
    // A delimiter in the text of a template means nothing. An edit there starts with a tag or with whitespace.
    let starts_expression = |c: char| c.is_alphanumeric() || matches!(c, '"' | '(' | '!');
    if !text[extent.range()].starts_with(starts_expression) || !has_plain_delimiters(text, extent) {
        return false;
    }

    // In JSON, a new quote would end the string that contains the expression.
    if !text[extent.range()].contains('"') && edits.iter().any(|edit| edit.text.contains('"')) {
        return false;
    }

    // Unlike those of a call, the parentheses in `(a == false)` may become needless.
    let before_parenthesis = text[..extent.start as usize].trim_end().strip_suffix('(');
    if before_parenthesis.is_some_and(|before| !before.ends_with(is_name_part)) {
        return false;
    }

    let follows_parenthesis = before_parenthesis.is_some();
    apply_within(&text[extent.range()], extent, edits).is_some_and(|code| {
        let may_double_parentheses = follows_parenthesis && code.starts_with('(');
        !may_double_parentheses
            && !code.starts_with("for")
            && !code.contains(['\n', '#'])
            && !code.contains("//")
    })
}

/// Returns an edit that replaces the `edits`, if they'd leave the expression at `target` in a second pair of parentheses.
fn without_surplus_parentheses(text: &str, target: Span, edits: &[Edit]) -> Option<Edit> {
    let (before, after) = (&text[..target.start as usize], &text[target.end as usize..]);
    if !before.trim_end().ends_with('(') || !after.trim_start().starts_with(')') {
        return None;
    }

    // `(a) || (b)` starts and ends with parentheses too.
    let code = apply_within(&text[target.range()], target, edits)?;
    let content = code.strip_circumfix('(', ')')?;
    expression(&code)?.is_parenthesis().then(|| Edit::replace(target, content))
}

/// Checks whether `outer` is a pair of parentheses that only grouped the operation at `target`, and the `edits` leave
/// a single term like `a.b`, `f(a)`, or `!a` in it.
fn are_parentheses_left_over(
    text: &str,
    outer: &ExpressionPlace,
    target: &ExpressionPlace,
    edits: &[Edit],
) -> bool {
    // In `{ (a) = 1 }`, they make the key a reference.
    if outer.form != Form::Parentheses
        || target.form != Form::Operation
        || outer.delimiters == Some(Delimiters::Key)
    {
        return false;
    }

    // They can also hold comments and newlines, or keep the term apart: `if(a)`, `(a)-1`, `(a[*].b)[0]`.
    let (before, after) = (&text[..outer.span.start as usize], &text[outer.span.end as usize..]);
    let content = text[outer.span.range()].strip_circumfix('(', ')').unwrap_or_default();
    if content.trim_matches(' ') != &text[target.span.range()]
        || before.ends_with(is_name_part)
        || after.starts_with(is_name_part)
        || after.trim_start().starts_with(['.', '['])
    {
        return false;
    }

    let Some(code) = apply_within(&text[target.span.range()], target.span, edits) else {
        return false;
    };
    // `[for]` would start a loop.
    let is_plain = !code.contains(['\n', '#'])
        && !code.starts_with(['/', '-', '{', '('])
        && !code.contains("//")
        && code.split(|c| !is_name_part(c)).next() != Some("for");
    is_plain && expression(&code).is_some_and(|term| !term.is_binary_op() && !term.is_conditional())
}

/// Extends the `edits` of the expression at `target` so that they also delete the `parentheses` around it.
fn remove_parentheses(edits: &mut Vec<Edit>, parentheses: Span, target: Span) {
    match edits.iter_mut().find(|edit| edit.span.start == target.start) {
        Some(first) => first.span.start = parentheses.start,
        None => edits.insert(0, Edit::delete(Span { end: target.start, ..parentheses })),
    }
    match edits.iter_mut().rfind(|edit| edit.span.end == target.end) {
        Some(last) => last.span.end = parentheses.end,
        None => edits.push(Edit::delete(Span { start: target.end, ..parentheses })),
    }
}

/// Checks whether the text alone shows that `span` is a whole value, argument, or element.
fn has_plain_delimiters(text: &str, span: Span) -> bool {
    let before = text[..span.start as usize].trim_end_matches([' ', '\t']);
    let after = &text[span.end as usize..];

    if let Some(name) = before.strip_suffix('=') {
        let is_operator = name.ends_with(['=', '!', '<', '>']);
        let is_ended = after.trim_start_matches([' ', '\t']).starts_with(['\r', '\n', ',', '}']);
        return is_ended && !is_operator;
    }

    // At the end of an earlier line, a comma might belong to a comment.
    let previous_code = before.trim_end();
    if previous_code.len() < before.len() {
        let line = previous_code.rsplit('\n').next().unwrap_or_default();
        if line.contains('#') || line.contains("//") {
            return false;
        }
    }

    let is_opened = previous_code.ends_with(['(', '[', ',', ':']) || previous_code.ends_with("${");
    is_opened && after.trim_start().starts_with([')', ']', ',', '}'])
}

/// The punctuation on both sides of an expression, if nothing beyond it can become a part of the expression.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Delimiters {
    /// `name = …` or `name : …`, which a newline ends.
    Assignment,
    /// `{ … = value }`
    Key,
    /// `(…)`, `f(…)`, `[a, …]`, `${…}`, or `%{ if … }`
    Brackets,
}

/// The places of all expressions in a value.
#[derive(Default)]
struct ValueOutline {
    /// In the order of the source, so each expression comes before its parts.
    expressions: Vec<ExpressionPlace>,
    is_bare_template: bool,
}

#[derive(Clone, Copy)]
struct ExpressionPlace {
    /// Its span in the file.
    span: Span,
    form: Form,
    delimiters: Option<Delimiters>,
    /// The index of the expression around it.
    parent: Option<usize>,
}

/// The kinds of expressions that the check tells apart.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Template,
    Parentheses,
    /// An operator with its operands, or a conditional.
    Operation,
    Other,
}

impl Form {
    const fn of(expression: &Expression) -> Self {
        match expression {
            Expression::StringTemplate(_) | Expression::HeredocTemplate(_) => Self::Template,
            Expression::Parenthesis(_) => Self::Parentheses,
            Expression::UnaryOp(_) | Expression::BinaryOp(_) | Expression::Conditional(_) => {
                Self::Operation
            }
            _ => Self::Other,
        }
    }
}

impl ValueOutline {
    fn of(tree: &ValueTree<'_>) -> Self {
        let mut builder =
            OutlineBuilder { tree, expressions: Vec::new(), parent: None, delimiters: None };
        builder.visit_expr(tree.expression());
        Self { expressions: builder.expressions, is_bare_template: tree.has_added_line_break() }
    }

    fn covers(&self, extent: Span) -> bool {
        self.expressions.first().is_some_and(|whole| whole.span.covers(extent))
    }

    /// Returns the expressions that contain `extent`, starting with the outermost.
    fn enclosing(&self, extent: Span) -> Vec<ExpressionPlace> {
        let started = self.expressions.partition_point(|place| place.span.start <= extent.start);
        let ancestors = iter::successors(self.expressions[..started].last(), |place| {
            Some(&self.expressions[place.parent?])
        });

        let mut enclosing: Vec<_> =
            ancestors.filter(|place| place.span.covers(extent)).copied().collect();
        enclosing.reverse();
        enclosing
    }
}

struct OutlineBuilder<'a> {
    tree: &'a ValueTree<'a>,
    expressions: Vec<ExpressionPlace>,
    parent: Option<usize>,
    /// The delimiters of the next expression.
    delimiters: Option<Delimiters>,
}

impl Visit for OutlineBuilder<'_> {
    fn visit_object_item(&mut self, key: &ObjectKey, value: &ObjectValue) {
        self.delimiters = Some(Delimiters::Key);
        self.visit_object_key(key);
        self.delimiters = Some(Delimiters::Assignment);
        self.visit_object_value(value);
    }

    fn visit_expr(&mut self, node: &Expression) {
        let span = self.tree.span_of(node);
        let form = Form::of(node);
        let Self { parent, delimiters, .. } = *self;

        // A node without a span would disturb the order.
        if !span.is_empty() {
            self.parent = Some(self.expressions.len());
            self.expressions.push(ExpressionPlace { span, form, delimiters, parent });
        }

        let has_brackets = matches!(form, Form::Template | Form::Parentheses)
            || node.is_array()
            || node.is_func_call();
        self.delimiters = has_brackets.then_some(Delimiters::Brackets);
        visit::visit_expr(self, node);
        (self.parent, self.delimiters) = (parent, delimiters);
    }
}

/// What it takes to keep the result of a fix apart from the code around it.
enum Separation {
    Unneeded,
    /// The edits of the fix, with parentheses added.
    Parenthesized(Vec<Edit>),
    Impossible,
}

/// The code that a fix could merge with. A value can have thousands of fixes, so only this part of it is parsed again.
struct FixContext<'t> {
    document: Document<'t>,
    span: Span,
    delimiters: Delimiters,
}

impl<'t> FixContext<'t> {
    /// Returns the innermost of the `enclosing` expressions that has delimiters, or else the whole value.
    fn around(enclosing: &[ExpressionPlace], document: Document<'t>) -> Self {
        // In `%{ if(on) }`, only the parentheses separate the expression from the keyword.
        let follows_keyword = |place: &ExpressionPlace| {
            document.text()[..place.span.start as usize].ends_with(char::is_alphabetic)
        };
        let delimited =
            enclosing.iter().rev().filter(|place| !follows_keyword(place)).find_map(|place| {
                Some(Self { document, span: place.span, delimiters: place.delimiters? })
            });

        let delimiters =
            if document.is_json() { Delimiters::Brackets } else { Delimiters::Assignment };
        delimited.unwrap_or(Self { document, span: enclosing[0].span, delimiters })
    }

    /// Compares the result of the `edits` with the result in which the expression at `target` has parentheses.
    fn separate(&self, edits: &[Edit], target: Span) -> Separation {
        // The newline ends a heredoc or a line comment.
        let closing = if self.document.is_json() { "\\n)" } else { "\n)" };
        let Some(reference) = self.valid_code(&parenthesized(edits, target, closing)) else {
            return Separation::Impossible;
        };
        // The value is at one of the limits of hcl-edit.
        let Some(intended) = fingerprint(&reference) else { return Separation::Unneeded };

        let is_as_intended = |edits: &[Edit]| {
            self.valid_code(edits)
                .is_some_and(|code| fingerprint(&code).as_ref() == Some(&intended))
        };
        if is_as_intended(edits) {
            return Separation::Unneeded;
        }

        // In `{ a.0 = 1 }`, parentheses would already change the original key, so they are not what was meant.
        let tree_after = |edits: &[Edit]| fingerprint(&self.valid_code(edits)?);
        if let Some(original) = tree_after(&[])
            && tree_after(&parenthesized(&[], target, closing)).is_some_and(|tree| tree != original)
        {
            return Separation::Unneeded;
        }

        let edits = parenthesized(edits, target, ")");
        if is_as_intended(&edits) {
            Separation::Parenthesized(edits)
        } else {
            Separation::Impossible
        }
    }

    /// Returns the code after the `edits` in native syntax and between its delimiters, unless it has a syntax error.
    fn valid_code(&self, edits: &[Edit]) -> Option<String> {
        let text = self.document.text();
        let mut code = apply_within(&text[self.span.range()], self.span, edits)?;
        if self.document.is_json() {
            code = serde_json::from_str(&format!("\"{code}\"")).ok()?;
        }

        // A heredoc or a line comment at the end would swallow whatever follows it in the same line.
        let rest = text[self.span.end as usize..].trim_start_matches([' ', '\t', '\r']);
        let line_end = if rest.is_empty() || rest.starts_with('\n') { "\n" } else { "" };
        let value = match self.delimiters {
            Delimiters::Assignment => format!("{{ a = {code}{line_end} }}"),
            Delimiters::Key => format!("{{ {code} = a }}"),
            Delimiters::Brackets if rest.starts_with("...") => format!("f({code}...)"),
            Delimiters::Brackets => format!("[{code}{line_end}]"),
        };
        Reader::default().read(&format!("a = {value}\n")).is_empty().then_some(value)
    }
}

fn fingerprint(code: &str) -> Option<Fingerprint> {
    Some(Fingerprint::exact(ValueTree::of_text(code)?.expression(), code))
}

/// Returns the `edits` with `(` and `closing` around `target`. An edit at either end takes the parenthesis in, since
/// clients disagree about the order of edits at one offset.
fn parenthesized(edits: &[Edit], target: Span, closing: &str) -> Vec<Edit> {
    let mut edits = edits.to_vec();

    match edits.iter_mut().find(|edit| edit.span.start == target.start) {
        Some(first) => first.text.insert(0, '('),
        None => edits.insert(0, Edit::insert(target.start as usize, "(")),
    }
    match edits.iter_mut().rfind(|edit| edit.span.end == target.end) {
        Some(last) => last.text.push_str(closing),
        None => edits.push(Edit::insert(target.end as usize, closing)),
    }
    edits
}
