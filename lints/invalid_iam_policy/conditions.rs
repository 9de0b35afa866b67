//! Checks the operators in the `Condition` of a statement.
//!
//! ```hcl
//! Condition = {
//!   "ForAnyValue:StringEquals" = { "aws:TagKeys" = ["team"] }
//! }
//! ```

use super::{PolicyChecker, typo_help};
use crate::languages::terraform::pass::policies::PolicyPart;

/// The operators of conditions, without a prefix such as `ForAllValues:` and without the suffix `IfExists`.
const OPERATORS: [&str; 27] = [
    "ArnEquals",
    "ArnLike",
    "ArnNotEquals",
    "ArnNotLike",
    "BinaryEquals",
    "Bool",
    "DateEquals",
    "DateGreaterThan",
    "DateGreaterThanEquals",
    "DateLessThan",
    "DateLessThanEquals",
    "DateNotEquals",
    "IpAddress",
    "NotIpAddress",
    "Null",
    "NumericEquals",
    "NumericGreaterThan",
    "NumericGreaterThanEquals",
    "NumericLessThan",
    "NumericLessThanEquals",
    "NumericNotEquals",
    "StringEquals",
    "StringEqualsIgnoreCase",
    "StringLike",
    "StringNotEquals",
    "StringNotEqualsIgnoreCase",
    "StringNotLike",
];

impl PolicyChecker<'_> {
    pub(super) fn check_condition_operators(&self, statement: &PolicyPart) {
        let Some(condition) = statement.get("Condition") else { return };

        for entry in condition.entries() {
            let operator = entry
                .key
                .trim_start_matches("ForAllValues:")
                .trim_start_matches("ForAnyValue:")
                .trim_end_matches("IfExists");
            if OPERATORS.iter().any(|accepted| accepted.eq_ignore_ascii_case(operator)) {
                continue;
            }

            // The operators are too many to list.
            let help = typo_help(entry.place, operator, &OPERATORS)
                .unwrap_or_else(|| "use an operator such as `StringEquals`".to_owned());
            self.report_unknown(entry.place, "condition operator", operator, &help);
        }
    }
}
