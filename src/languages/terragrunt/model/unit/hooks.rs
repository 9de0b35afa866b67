//! Detects the hooks that may add unknown files to the module of a unit.

use crate::languages::terragrunt::model::evaluation::UnitConfig;
use crate::semantic::types::Type;
use crate::syntax::document::Node;

/// The programs with which a hook can add files to the module.
const COPYING_PROGRAMS: [&str; 3] = ["cp", "ln", "rsync"];

/// Checks whether a `terraform` block has a hook that may copy files into the module:
///
/// ```hcl
/// before_hook "providers" {
///   execute = ["cp", "../providers.tf", "."]
/// }
/// ```
pub(super) fn may_copy_files(block: Node<'_>, config: UnitConfig<'_>) -> bool {
    block
        .items()
        .iter()
        .filter(|item| item.name().ends_with("_hook"))
        .filter_map(|hook| hook.attribute("execute"))
        .any(|command| has_copying_program(&config.evaluate_attribute(command)))
}

fn has_copying_program(command: &Type) -> bool {
    // All words are searched, since the program can be in a script, as in `["sh", "-c", "cp a b"]`.
    let is_separator = |c: char| c.is_whitespace() || "/&|;(".contains(c);
    command
        .parts()
        .filter_map(Type::text)
        .flat_map(|argument| argument.split(is_separator))
        .any(|word| COPYING_PROGRAMS.contains(&word))
}

/// Checks whether a `terraform` block has a hook that runs before a plan, and whose program may change files.
pub(super) fn runs_script_first(block: Node<'_>, config: UnitConfig<'_>) -> bool {
    const HARMLESS_PROGRAMS: [&str; 5] = ["echo", "terraform", "terragrunt", "tflint", "tofu"];

    block.items().iter().filter(|item| item.name().ends_with("_hook")).any(|hook| {
        let setting = |name| {
            hook.attribute(name).map_or(Type::UNKNOWN, |list| config.evaluate_attribute(list))
        };
        let follows_copy = |command: &Type| {
            matches!(command.as_str(), Some("init-from-module" | "terragrunt-read-config"))
        };
        let is_harmless = |program: &str| HARMLESS_PROGRAMS.contains(&program);

        // A hook that only runs before `apply` comes too late.
        let commands = setting("commands");
        let may_precede_plan = !commands.is_constant()
            || commands.parts().any(|command| matches!(command.as_str(), Some("init" | "plan")));

        ((hook.is("before_hook") && may_precede_plan) || commands.parts().any(follows_copy))
            && !setting("execute").parts().next().and_then(Type::as_str).is_some_and(is_harmless)
    })
}
