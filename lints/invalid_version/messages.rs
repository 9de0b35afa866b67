//! Messages of `invalid-version`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text;
use std::fmt::Display;

/// Reports a malformed part of a constraint.
pub(crate) fn malformed_constraint(span: Span, clause: &str) -> Diagnostic {
    let reason = "expected a form such as `1.2.3`, `~> 1.2` or `>= 1.2, < 2.0`";
    Diagnostic::new(NAME, span, text::invalid("version constraint", clause, reason))
}

/// Reports a constraint whose parts exclude each other.
pub(crate) fn contradictory(span: Span) -> Diagnostic {
    let message = "no version satisfies all parts of this constraint";
    Diagnostic::new(NAME, span, message)
}

/// Reports a pre-release in `required_version`.
pub(crate) fn prerelease(span: Span, clause: &str) -> Diagnostic {
    let message = text::invalid("version constraint", clause, "it names a pre-release");
    Diagnostic::new(NAME, span, message)
        .help("name the release; its pre-releases are then accepted too")
}

/// Reports the `version` of a module that does not come from a registry.
pub(crate) fn without_registry(span: Span, source: Span) -> Diagnostic {
    let message = "only modules from a registry can have a `version`";
    Diagnostic::new(NAME, span, message)
        .related(source, "not the address of a registry module")
        .help("remove `version`; for Git, add `?ref=` to the source")
}

/// Reports a value in a lock file that is not a version.
pub(crate) fn not_exact(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "expected an exact version, such as `\"1.2.3\"`")
        .help_with_command("remove this block, and run", "init")
}

/// Reports a version or a constraint in a lock file that Terraform would write as `normalized`.
pub(crate) fn not_normalized(span: Span, normalized: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("expected the normalized form `{normalized}`"))
        .help("write that; Terraform rejects any other form in a lock file")
}

/// Reports two constraints that no version meets together. Without a `provider`, they are for Terraform.
pub(crate) fn conflict(
    span: Span,
    provider: Option<&str>,
    first: &str,
    second: &str,
) -> Diagnostic {
    let subject = match provider {
        Some(address) => format!("provider `{address}`"),
        None => "Terraform".to_owned(),
    };

    let message = format!("no version of {subject} satisfies both `{first}` and `{second}`");
    Diagnostic::new(NAME, span, message)
        .help("change one of them; a module and its child modules must agree on one version")
}

/// Reports a constraint that the version in the lock file does not meet. This is a warning, since
/// `terraform init -upgrade` resolves it.
pub(crate) fn excluded_lock(
    span: Span,
    provider: &str,
    locked: &str,
    constraint: &str,
) -> Diagnostic {
    let message = format!(
        "the locked version {locked} of provider `{provider}` does not satisfy `{constraint}`"
    );
    Diagnostic::new(NAME, span, message).help_with_command("run", "init -upgrade").likely_mistake()
}

/// Reports a constraint that only allows versions before `first`, to which the run upgrades.
pub(crate) fn excludes_upgrade(
    span: Span,
    constraint: &dyn Display,
    provider: &str,
    first: &dyn Display,
) -> Diagnostic {
    let message = format!("`{constraint}` does not allow {provider} {first} or later");
    Diagnostic::new(NAME, span, message)
}

/// Reports a constraint that allows a release which the upgraded code does not work with.
pub(crate) fn allows_too_old(
    span: Span,
    constraint: &dyn Display,
    provider: &str,
    needed: &dyn Display,
) -> Diagnostic {
    let message = format!(
        "the upgraded code needs {provider} {needed}, but `{constraint}` allows older releases"
    );
    Diagnostic::new(NAME, span, message)
}
