//! Syntax of conditions: traversal of subexpressions, and edits of parentheses.

pub use crate::semantic::condition::signs::{
    Parent, first_sign, last_sign, parentheses, spans_lines, walk, without_parentheses,
};
