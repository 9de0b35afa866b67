//! `legacy-lookup`: a call of Terraform's `lookup` function without a default value.

use crate::analysis::{UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::syntax::document::ValueTree;
use crate::syntax::lexer::lex;
use crate::syntax::reach::{Reach, visit_parts};
use crate::syntax::token::TokenKind;
use crate::terraform::identifiers::plain_reference;
use crate::types::{Collection, Marks};
use hcl_edit::Ident;
use hcl_edit::expr::{Expression, FuncCall, TraversalOperator};
use std::ops::Range;

declare_lint! {
    name: "legacy-lookup",
    group: Deprecated,
    summary: "`lookup` without a default value",
    languages: [Terraform],
    fix: Either,
    no_fix: "an index could mean something else here, or would remove a comment",
    is_self_contained: true,
    passes: [UnitPass(check)],
}

fn check(context: &UnitContext<'_>) {
    context.visit_values(&["lookup"], |file, tree| {
        let mut lookups = Lookups { context, file, tree, is_in_try: false, key_starts: Vec::new() };
        visit_parts(tree.expression(), &mut |part, reach| lookups.visit(part, reach));
    });
}

/// Visitor that reports the calls.
struct Lookups<'a, 'u> {
    context: &'a UnitContext<'u>,
    file: FileId,
    tree: &'a ValueTree<'a>,
    /// Whether the visitor is inside of `try` or `can`, which turn errors into values.
    is_in_try: bool,
    /// The offsets of the computed keys of objects. A call at such an offset starts the key.
    key_starts: Vec<usize>,
}

impl Lookups<'_, '_> {
    fn visit(&mut self, part: &Expression, reach: Reach<'_>) {
        self.is_in_try = reach.is_caught;
        for (key, _) in part.as_object().into_iter().flatten().filter(|(key, _)| key.is_expr()) {
            self.key_starts.extend(self.range(key).map(|range| range.start));
        }

        if let Some(node) = part.as_func_call()
            && node.name.namespace.is_empty()
            && node.name.name.as_str() == "lookup"
            && let (Some(map), Some(key), None) =
                (node.args.get(0), node.args.get(1), node.args.get(2))
            && !node.args.expand_final()
            && let Some(diagnostic) = self.check_lookup(node, map, key)
        {
            self.context.report(self.file, diagnostic);
        }
    }
}

/// The ranges of a call `lookup(map, key)` and its arguments in the source of the value.
struct LookupRanges {
    call: Range<usize>,
    map: Range<usize>,
    key: Range<usize>,
}

impl Lookups<'_, '_> {
    fn check_lookup(
        &self,
        call: &FuncCall,
        map: &Expression,
        key: &Expression,
    ) -> Option<Diagnostic> {
        let safety = self.fix_safety(map, key);
        let ranges =
            LookupRanges { call: self.range(call)?, map: self.range(map)?, key: self.range(key)? };

        let span = self.tree.place(ranges.call.clone().into());
        let diagnostic =
            Diagnostic::new(NAME, span, "`lookup` without a default value").quoting_no_secret();
        if may_have_instances(map) {
            match self
                .context
                .is_single_instance(&plain_reference(map).unwrap_or_default().join("."))
            {
                Some(true) => return Some(self.with_attribute_fix(diagnostic, ranges, key)),
                Some(false) => {}
                None => {
                    return Some(diagnostic.help(
                        "write an attribute after a dot, or the key of an instance in brackets",
                    ));
                }
            }
        }

        let Some(edits) = self.rewrite_as_index(ranges, map) else {
            return Some(diagnostic.help("write the key in brackets after the map"));
        };
        Some(diagnostic.fix(Fix { message: "write the key in brackets".to_owned(), safety, edits }))
    }

    /// Adds the fix for `lookup(RESOURCE, "name")`. In brackets, Terraform would take the name for the key of an instance.
    fn with_attribute_fix(
        &self,
        diagnostic: Diagnostic,
        ranges: LookupRanges,
        key: &Expression,
    ) -> Diagnostic {
        let LookupRanges { call, map, .. } = ranges;
        let delimiters = [call.start..map.start, map.end..call.end];
        let is_replaceable =
            !self.key_starts.contains(&call.start) && !has_comment(&self.tree.source()[call]);

        let name = key.as_str().filter(|name| is_replaceable && Ident::try_new(*name).is_ok());
        let edits = name.map(|name| {
            let [before, after] = delimiters.map(|range| self.tree.place(range.into()));
            [Edit::delete(before), Edit::replace(after, format!(".{name}"))]
        });
        diagnostic.help("write the name of the attribute after a dot").fix_from_help(edits)
    }

    /// Returns `Safe` if `map[key]` certainly behaves like `lookup(map, key)`.
    fn fix_safety(&self, map: &Expression, key: &Expression) -> Safety {
        // On a map, an index behaves like `lookup` for any key. A deferred type is only certain in a plan.
        let map_type = self.context.type_at(self.file, self.tree.span_of(map));
        let is_map =
            map_type.kind() == Some(Collection::Map) && !map_type.marks().has(Marks::DEFERRED);

        let is_safe =
            !self.is_in_try && (is_map || is_attribute_name(key)) && !may_have_instances(map);
        if is_safe { Safety::Safe } else { Safety::Unsafe }
    }

    /// Returns the edits that turn `lookup(map, key)` into `map[key]`, or `None` if they would remove a
    /// comment or break a heredoc.
    fn rewrite_as_index(&self, ranges: LookupRanges, map_expr: &Expression) -> Option<Vec<Edit>> {
        let LookupRanges { call, map, key } = ranges;
        let source = |range: &Range<usize>| &self.tree.source()[range.clone()];

        // The text around the arguments: `lookup(`, `, ` and `)`.
        let delimiters = [call.start..map.start, map.end..key.start, key.end..call.end];
        if delimiters.iter().any(|delimiter| has_comment(source(delimiter))) {
            return None;
        }
        // A heredoc must be followed by a line break.
        if has_heredoc(source(&map)) || has_heredoc(source(&key)) {
            return None;
        }

        // The three delimiters become `(map)[key]`, `(map[key])` or `map[key]`.
        let replacements = if !can_be_indexed(map_expr) || source(&map).contains('\n') {
            ["(", ")[", "]"]
        } else if self.key_starts.contains(&call.start) {
            // A reference as an object key is an error without parentheses.
            ["(", "[", "])"]
        } else {
            ["", "[", "]"]
        };

        let mut edits = Vec::new();
        for (delimiter, replacement) in delimiters.into_iter().zip(replacements) {
            edits.push(Edit::replace(self.tree.place(delimiter.into()), replacement));
        }
        Some(edits)
    }

    /// Returns the range of a node without surrounding whitespace.
    fn range(&self, node: &impl hcl_edit::Span) -> Option<Range<usize>> {
        let range = node.span()?;
        let text = self.tree.source().get(range.clone())?;
        let start = range.start + (text.len() - text.trim_start().len());
        Some(start..(range.start + text.trim_end().len()).max(start))
    }
}

/// Returns whether the text between arguments, which has no strings, contains a comment.
fn has_comment(delimiter: &str) -> bool {
    ["#", "//", "/*"].iter().any(|start| delimiter.contains(start))
}

fn has_heredoc(source: &str) -> bool {
    lex(source).iter().any(|token| token.kind == TokenKind::OpenHeredoc)
}

/// Returns whether an index after the expression applies to its value. After a splat, it would apply
/// to each element.
fn can_be_indexed(expr: &Expression) -> bool {
    match expr {
        Expression::Variable(_) | Expression::FuncCall(_) | Expression::Parenthesis(_) => true,
        Expression::Traversal(traversal) => traversal.operators.iter().all(|operator| {
            matches!(operator.value(), TraversalOperator::GetAttr(_) | TraversalOperator::Index(_))
        }),
        _ => false,
    }
}

/// Returns whether a key is a literal string that is not a number.
///
/// With other keys, an index can differ from `lookup`. A number is a valid index of a list, on which `lookup`
/// fails. A computed key may be sensitive, which makes the result of `lookup` sensitive, but not the
/// attribute of an object.
fn is_attribute_name(key: &Expression) -> bool {
    let may_start_number = |c: char| c.is_ascii_digit() || matches!(c, '+' | '-' | '.');
    key.as_str().is_some_and(|key| !key.starts_with(may_start_number))
}

/// Returns whether the expression may be a whole resource or module call. Terraform reads an index
/// after these as the key of an instance.
fn may_have_instances(expr: &Expression) -> bool {
    let Expression::Traversal(traversal) = expr else { return false };

    // The number of names after the root: two in `data.TYPE.NAME`, one in `TYPE.NAME` and `module.NAME`.
    let name_count = match traversal.expr.as_variable().map(Ident::as_str) {
        None | Some("var" | "local" | "each" | "self") => return false,
        Some("data" | "ephemeral" | "resource") => 2,
        Some(_) => 1,
    };
    traversal.operators.len() == name_count
}
