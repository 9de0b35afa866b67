//! Messages of `conflicting-attributes`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::{Name, Span};

/// Reports two attributes that cannot be used together.
pub(crate) fn conflict(first: &Name<'_>, second: &Name<'_>) -> Diagnostic {
    let message = format!("`{}` and `{}` must not be set together", first.text, second.text);
    let help = match (&*first.text, &*second.text) {
        ("count", "for_each") | ("for_each", "count") => {
            "remove one of them; for a condition, write `for_each = CONDITION ? … : {}`, with `[]` for a set"
        }
        ("crons", "cron") => "remove `cron`, and list all schedules in `crons`",
        _ => "remove one of them",
    };
    Diagnostic::new(NAME, second.span, message)
        .with_subjects([&first.text])
        .related(first.span, format!("`{}` is set here", first.text))
        .help(help)
}

/// Reports an argument such as `count` in the call of a module that has its own `provider` block.
pub(crate) fn module_with_provider(name: &Name<'_>) -> Diagnostic {
    let message =
        format!("a module that configures a provider cannot be called with `{}`", name.text);
    Diagnostic::new(NAME, name.span, message).help("move its `provider` blocks to the root module")
}

/// Reports a provider that is passed to a module which configures it in its own `block`.
pub(crate) fn replaced_provider(span: Span, name: &str, block: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("cannot pass `{name}` to a module that configures it"))
        .related_at(block, "configured here")
        .help("remove this entry, or the `provider` block of the module")
}

/// Like [`module_with_provider`], if the provider is in a module further down.
pub(crate) fn provider_below(name: &Name<'_>) -> Diagnostic {
    module_with_provider(name).label("the `provider` block is in a module that this one calls")
}

/// Reports a block like `periodic` in a Nomad job that runs continuously. `job_type` is the value of its `type`.
pub(crate) fn needs_batch_job(block: &Name<'_>, job_type: Option<Span>) -> Diagnostic {
    let message = format!("`{}` requires a job of type `batch` or `sysbatch`", block.text);
    let diagnostic = Diagnostic::new(NAME, block.span, message)
        .help("set `type = \"batch\"` in the job, or remove this block");
    match job_type {
        Some(span) => diagnostic.related(span, "the type is set here"),
        None => diagnostic.label("the default type is `service`"),
    }
}
