//! `legacy-lookup`: a call of Terraform's `lookup` function without a default value.
//!
//! ```hcl
//! size = lookup(var.sizes, "small")     # should be `var.sizes["small"]`
//! arn  = lookup(aws_sqs_queue.a, "arn") # should be `aws_sqs_queue.a.arn`
//! ```

mod edits;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::diagnostic::refusal::FixHazard;
use crate::id::FileId;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::ReferenceRoot;
use crate::lint::declare_lint;
use crate::semantic::types::{CollectionKind, Marks};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::builtin_call;
use crate::syntax::reach::{ExpressionReach, visit_parts};
use edits::LookupSource;
use hcl_edit::expr::{Expression, FuncCall};

declare_lint! {
    name: "legacy-lookup",
    group: Deprecated,
    summary: "`lookup` call without a default",
    languages: [Terraform],
    fix: Either,
    no_fix: "an index could mean something else here, or would remove a comment",
    traits: [RewritesExpressions, SelfContained],
    passes: [UnitPass(check)],
}

fn check(context: &UnitContext<'_>) {
    context.visit_values(&["lookup"], |file, tree| {
        let checker = LookupChecker { context, file, tree };
        visit_parts(tree.expression(), &mut |part, reach| checker.visit(part, reach));
    });
}

/// A call of the form `lookup(map, key)`.
struct LookupCall<'e> {
    call: &'e FuncCall,
    map: &'e Expression,
    key: &'e Expression,
}

impl<'e> LookupCall<'e> {
    fn of(expression: &'e Expression) -> Option<Self> {
        let call = builtin_call(expression, "lookup")?;
        // In `lookup(map, arguments...)`, the list can contain a default.
        if call.args.len() != 2 || call.args.expand_final() {
            return None;
        }
        Some(Self { call, map: call.args.get(0)?, key: call.args.get(1)? })
    }
}

/// What the first argument of `lookup` is. That decides how the call is written without `lookup`.
enum LookupTarget {
    /// A value in which an index selects the key: a map, an object, or the instances of a block.
    Indexable,
    /// A resource or a module call without instances. In brackets, Terraform would take the name of an attribute for
    /// the key of an instance.
    SingleInstance,
    /// A resource or a module call of which it is not known whether it has instances.
    UnknownBlock,
}

/// A checker for the calls in the value of one attribute.
struct LookupChecker<'a, 'u> {
    context: &'a UnitContext<'u>,
    file: FileId,
    tree: &'a ValueTree<'a>,
}

impl LookupChecker<'_, '_> {
    fn visit(&self, part: &Expression, reach: ExpressionReach<'_>) {
        if let Some(lookup) = LookupCall::of(part)
            && let Some(diagnostic) = self.check_lookup(&lookup, reach)
        {
            self.context.report(self.file, diagnostic);
        }
    }

    fn check_lookup(
        &self,
        lookup: &LookupCall<'_>,
        reach: ExpressionReach<'_>,
    ) -> Option<Diagnostic> {
        let safety = self.index_safety(lookup, reach);
        let source = LookupSource::new(lookup, self.tree)?;
        let diagnostic = Diagnostic::new(NAME, source.span(), "`lookup` without a default value")
            .quoting_no_secret();

        Some(match self.classify_target(lookup.map) {
            LookupTarget::Indexable => match source.rewrite_as_index() {
                Some(edits) => {
                    let hazard = if reach.is_caught {
                        FixHazard::CaughtError
                    } else {
                        FixHazard::UnusualLookup
                    };
                    let message = hazard.qualify("use index syntax", safety);
                    diagnostic.fix(Fix::new(message, safety, edits))
                }
                None => diagnostic.help("use index syntax, as in `map[key]`"),
            },
            LookupTarget::SingleInstance => diagnostic
                .help("use a dot to access the attribute")
                .fix_from_help(source.rewrite_as_attribute()),
            LookupTarget::UnknownBlock => diagnostic
                .help("write an attribute after a dot, or the key of an instance in brackets"),
        })
    }

    fn classify_target(&self, map: &Expression) -> LookupTarget {
        if !may_have_instances(map) {
            return LookupTarget::Indexable;
        }

        let address = plain_reference(map).unwrap_or_default().join(".");
        match self.context.is_single_instance(&address) {
            Some(true) => LookupTarget::SingleInstance,
            Some(false) => LookupTarget::Indexable,
            None => LookupTarget::UnknownBlock,
        }
    }

    /// Returns `Safe` if `map[key]` certainly behaves like `lookup(map, key)`.
    fn index_safety(&self, lookup: &LookupCall<'_>, reach: ExpressionReach<'_>) -> Safety {
        // On a map, an index behaves like `lookup` for any key. A deferred type is only certain in a plan.
        let map_type = self.context.type_at(self.file, self.tree.span_of(lookup.map));
        let is_map = map_type.kind() == Some(CollectionKind::Map)
            && !map_type.marks().intersects(Marks::DEFERRED);

        // `try` and `can` turn errors into values, so it matters there that `lookup` fails in more cases.
        if reach.is_caught {
            return Safety::Unsafe;
        }

        // After a resource or a module call, an index may be read as the key of an instance.
        if may_have_instances(lookup.map) {
            return Safety::Unsafe;
        }

        if is_map || is_attribute_name(lookup.key) { Safety::Safe } else { Safety::Unsafe }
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
/// after such a reference as the key of an instance.
fn may_have_instances(expr: &Expression) -> bool {
    let Expression::Traversal(traversal) = expr else { return false };
    let Some(root) = traversal.expr.as_variable() else { return false };

    let ReferenceRoot { kind, form } = ReferenceRoot::of(root);
    let is_value = kind.is_named_value() || matches!(root.as_str(), "each" | "self");
    !is_value && traversal.operators.len() == form.step_count()
}
