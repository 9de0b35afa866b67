//! Operands that fail for a variable's empty default, behind a test that only protects them in newer releases.
//!
//! ```hcl
//! is_north = length(var.zones) > 0 && var.zones[0] == "north" # `default = []`
//! ```
//!
//! Type inference reports them for any value that it sees, but nothing else evaluates a module with its defaults.

use super::NAME;
use crate::diagnostic::UnitDiagnostic;
use crate::languages::terraform::evaluation::failures_with_defaults;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::tool::features::SHORT_CIRCUIT;
use crate::semantic::types::Type;

pub(super) fn check(context: &ModuleContext<'_>) {
    if !context.toolchain().lacks(SHORT_CIRCUIT) {
        return;
    }

    let typing = context.typing();
    let is_empty = |default: &Type| default.length() == Some(0);
    for failure in failures_with_defaults(is_empty, typing, context.sources(), context.files()) {
        let UnitDiagnostic { file, diagnostic } = failure;
        if diagnostic.lint == NAME
            && !typing.has_mistake_at(file, diagnostic.span)
            && !context.scenarios().has_mistake_at(file, diagnostic.span)
        {
            context.report(file, diagnostic);
        }
    }
}
