//! `for` expressions:
//!
//! ```hcl
//! [for item in list : value if condition]
//! { for key, item in map : key => value... if condition }
//! ```

use super::frame::{ForKind, FrameKind};
use super::{CheckerState, Events, StepResult, SyntaxChecker, value_messages};
use crate::diagnostic::Diagnostic;
use crate::syntax::token::TokenKind;

/// The description of the closing bracket in an error.
const EXPECTED_END: &str = "the end of the `for` expression";

impl<E: Events> SyntaxChecker<'_, E> {
    /// Checks the part between `for` and the collection.
    pub(super) fn check_for_start(&mut self, kind: ForKind) -> StepResult {
        self.continue_with(FrameKind::ForCollection(kind));
        self.check_loop_variables()?;
        Ok(CheckerState::Operand)
    }

    /// Checks `item in` or `key, item in`, in an expression or in a directive.
    pub(super) fn check_loop_variables(&mut self) -> Result<(), Box<Diagnostic>> {
        if !self.eat(TokenKind::Identifier) {
            return Err(self.expected_in_for("a name for the element"));
        }
        if self.eat(TokenKind::Comma) && !self.eat(TokenKind::Identifier) {
            return Err(self.expected_in_for("a name for the value"));
        }
        if !self.eat_word("in") {
            return Err(self.expected_in_for("`in` before the collection"));
        }
        Ok(())
    }

    /// Checks for the `:` after the collection.
    pub(super) fn check_after_for_collection(&mut self, kind: ForKind) -> StepResult {
        if !self.eat(TokenKind::Colon) {
            return Err(self.expected_in_for("`:` after the collection"));
        }

        self.continue_with(match kind {
            ForKind::Tuple => FrameKind::ForValue(kind),
            ForKind::Object => FrameKind::ForKey,
        });
        Ok(CheckerState::Operand)
    }

    /// Checks for the `=>` after the key.
    pub(super) fn check_after_for_key(&mut self) -> StepResult {
        if !self.eat(TokenKind::FatArrow) {
            let expected = "`=>` between key and value";
            if !matches!(self.peek(), Some(TokenKind::Equal | TokenKind::Colon)) {
                return Err(self.expected_in_for(expected));
            }

            // The separator of an ordinary object is read as `=>`.
            let error = self.expected_quoting_source(expected);
            let separator =
                if self.line_before(self.position).ends_with(' ') { "=>" } else { " =>" };
            let help = self.replace_token("write `=>` instead", separator);
            self.errors.push(self.add_help(error, Some(help)));
            self.bump();
        }

        self.continue_with(FrameKind::ForValue(ForKind::Object));
        Ok(CheckerState::Operand)
    }

    /// Checks what follows the value: `...` in an object, and then `if` or the end.
    pub(super) fn check_after_for_value(&mut self, kind: ForKind) -> StepResult {
        let is_grouped = kind == ForKind::Object && self.eat(TokenKind::Ellipsis);
        if self.eat_word("if") {
            self.continue_with(FrameKind::ForCondition(kind));
            return Ok(CheckerState::Operand);
        }

        let expected =
            if is_grouped { "`if` or the end of the `for` expression" } else { EXPECTED_END };
        self.check_for_end(kind, expected)
    }

    pub(super) fn check_after_for_condition(&mut self, kind: ForKind) -> StepResult {
        self.check_for_end(kind, EXPECTED_END)
    }

    /// Checks for the closing bracket. `expected` describes the valid tokens if it is missing.
    fn check_for_end(&mut self, kind: ForKind, expected: &str) -> StepResult {
        if self.eat(kind.closing_token()) {
            self.pop();
            return Ok(CheckerState::AfterOperand);
        }

        // [for item in list : key => value]
        if kind == ForKind::Tuple && self.peek() == Some(TokenKind::FatArrow) {
            self.errors.push(value_messages::arrow_in_tuple(self.next_span()));
            self.bump();
            return Ok(CheckerState::Operand);
        }
        Err(self.expected_in_for(expected))
    }
}
