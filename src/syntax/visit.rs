//! Walks an hcl-edit tree.
//!
//! This has the interface of hcl-edit's `visit` module: override the methods for the nodes that matter, and call the
//! function of the same name to continue with their children. Unlike that module, it also visits the collection in
//! `%{ for name in collection }`, so use it for every walk.

use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Conditional, Expression, ForCond, ForExpr, ForIntro, FuncArgs,
    FuncCall, ObjectKey, ObjectValue, Traversal, TraversalOperator, UnaryOp, UnaryOperator,
};
use hcl_edit::template::{
    Directive, Element, ForDirective, ForTemplateExpr, IfTemplateExpr, Interpolation, Template,
};
use hcl_edit::visit as original;
use hcl_edit::{Decorated, Formatted, Ident, Number, Spanned};

/// Lets hcl-edit's functions call a [`Visit`].
struct Adapter<'v, V>(&'v mut V);

macro_rules! define_visitor {
    (
        leaves { $($leaf:ident($leaf_type:ty),)+ }
        branches { $($branch:ident($($part:ident: $part_type:ty),+),)+ }
    ) => {
        /// A walk over the nodes of an expression. By default, a method visits the children of its node.
        pub(crate) trait Visit: Sized {
            $(fn $leaf(&mut self, _node: &$leaf_type) {})+

            $(fn $branch(&mut self, $($part: &$part_type),+) {
                $branch(self, $($part),+);
            })+
        }

        $(pub(crate) fn $branch(visitor: &mut impl Visit, $($part: &$part_type),+) {
            original::$branch(&mut Adapter(visitor), $($part),+);
        })+

        impl<V: Visit> original::Visit for Adapter<'_, V> {
            $(fn $leaf(&mut self, node: &$leaf_type) {
                self.0.$leaf(node);
            })+

            $(fn $branch(&mut self, $($part: &$part_type),+) {
                self.0.$branch($($part),+);
            })+

            fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
                self.0.visit_expr(&node.collection_expr);
                original::visit_for_template_expr(self, node);
            }
        }
    };
}

// To override another of hcl-edit's methods, add it here.
define_visitor! {
    leaves {
        visit_binary_operator(Decorated<BinaryOperator>),
        visit_bool(Decorated<bool>),
        visit_ident(Decorated<Ident>),
        visit_literal(Spanned<String>),
        visit_number(Formatted<Number>),
        visit_string(Decorated<String>),
        visit_u64(Decorated<u64>),
        visit_unary_operator(Spanned<UnaryOperator>),
    }
    branches {
        visit_binary_op(node: BinaryOp),
        visit_conditional(node: Conditional),
        visit_directive(node: Directive),
        visit_element(node: Element),
        visit_expr(node: Expression),
        visit_for_cond(node: ForCond),
        visit_for_directive(node: ForDirective),
        visit_for_expr(node: ForExpr),
        visit_for_intro(node: ForIntro),
        visit_func_args(node: FuncArgs),
        visit_func_call(node: FuncCall),
        visit_if_template_expr(node: IfTemplateExpr),
        visit_interpolation(node: Interpolation),
        visit_object_item(key: ObjectKey, value: ObjectValue),
        visit_object_key(node: ObjectKey),
        visit_object_value(node: ObjectValue),
        visit_template(node: Template),
        visit_traversal(node: Traversal),
        visit_traversal_operator(node: TraversalOperator),
        visit_unary_op(node: UnaryOp),
    }
}

/// Visits the parts of a `for` expression that are evaluated for each element: the key, the value and
/// the condition.
pub(crate) fn visit_loop_body(visitor: &mut impl Visit, node: &ForExpr) {
    if let Some(key) = &node.key_expr {
        visitor.visit_expr(key);
    }
    visitor.visit_expr(&node.value_expr);
    if let Some(condition) = &node.cond {
        visitor.visit_expr(&condition.expr);
    }
}
