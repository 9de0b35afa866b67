//! Operands that fail for a variable's empty default, behind a test that only protects them in newer releases.
//!
//! ```hcl
//! is_north = length(var.zones) > 0 && var.zones[0] == "north" # `default = []`
//! ```
//!
//! Type inference reports them for any value that it sees. If the repository gives a module no inputs, its defaults are
//! the only values there are.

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
    let is_empty = |default: &Type| default.is_null() || default.length() == Some(0);
    for failure in failures_with_defaults(is_empty, typing, context.sources(), context.files()) {
        let UnitDiagnostic { file, diagnostic } = failure;
        if diagnostic.lint == NAME
            && !typing.has_mistake_at(file, diagnostic.span)
            && !context.scenarios().has_mistake_at(file, diagnostic.span)
            && !context.scenarios().has_inputs()
        {
            context.report(file, diagnostic);
        }
    }
}
