//! Messages of `unknown-symbol`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::{Name, Span};
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{listed, spelled};

/// Reference in a dialect to an undefined symbol.
pub(crate) struct UndefinedSymbol<'a> {
    /// Span of the whole reference.
    pub(crate) span: Span,
    /// Kind of symbol, such as "concept".
    pub(crate) kind: &'static str,
    /// Name without the kind and the dialect.
    pub(crate) name: &'a Name<'a>,
    /// Rootform's error code.
    pub(crate) code: &'static str,
}

impl UndefinedSymbol<'_> {
    /// Reports a symbol that the dialect does not define. `defined` are the symbols that it defines.
    /// `built_in` replaces the reference with the built-in symbol of this name, if there is one. `unused` is a
    /// definition that may have had this name before.
    pub(crate) fn in_dialect(
        &self,
        defined: &[&str],
        built_in: Option<Fix>,
        unused: Option<&str>,
    ) -> Diagnostic {
        let kind = self.kind;
        let name = &self.name.text;
        let diagnostic =
            Diagnostic::new(NAME, self.span, format!("unknown {kind} `{name}`")).code(self.code);

        match (similar_name(name, defined), built_in) {
            (Some(suggestion), _) => diagnostic.suggest(self.name.span, suggestion),
            (None, Some(fix)) => diagnostic.fix(fix),
            (None, None) => {
                let define = format!("define it with `{kind} \"{name}\" {{ … }}`");
                diagnostic.help(match unused {
                    Some(unused) => {
                        format!("did you mean `{unused}`, which is unused? if not, {define}")
                    }
                    None => define,
                })
            }
        }
    }

    /// Reports an unknown symbol of the built-in dialect `rf`. `defined` are the symbols that it
    /// defines.
    pub(crate) fn built_in(&self, defined: &[&str]) -> Diagnostic {
        let kind = self.kind;
        let name = &self.name.text;
        let message = format!("unknown built-in {kind} `{name}`");
        let diagnostic = Diagnostic::new(NAME, self.span, message).code(self.code);

        match similar_name(name, defined) {
            Some(suggestion) => diagnostic.suggest(self.name.span, suggestion),
            None => diagnostic.help(format!("use {}", listed(defined, "or"))),
        }
    }
}

/// Reports the first use of a `variable` in a Terraform directory that does not look like a module. `local` is
/// the address of a local value with the same name.
pub(crate) fn fragment(span: Span, variable: &str, local: Option<&str>) -> Diagnostic {
    let message = format!("`{variable}` is used, but this directory declares no variables");
    Diagnostic::new(NAME, span, message)
        .help("is `variables.tf` missing? if this directory is a module of its own, declare the variables")
        .help_if_any(local.map(did_you_mean))
        .likely_mistake()
}

/// Changes the diagnostic for a name in a Nomad job, if the file at `part` declares it.
pub(crate) fn in_part_of_job(mut diagnostic: Diagnostic, part: &str) -> Diagnostic {
    diagnostic.fix = None;
    let help = format!(
        "`{part}` declares it, but Nomad only reads one file; unless a script joins them, move it here"
    );
    diagnostic.help(help).caution()
}

/// Completes the diagnostic of a probable typo. It has no fix, since an unknown part of the module may
/// define the name as it is written.
pub(crate) fn probable_typo(diagnostic: Diagnostic, suggestion: &str) -> Diagnostic {
    diagnostic
        .label("not defined in the files that could be read")
        .help(did_you_mean(suggestion))
        .given(Assumptions::TYPO)
        .likely_mistake()
}

/// Reports a definition that is only in override files.
pub(crate) fn nothing_to_override(span: Span, noun: &str, name: &str) -> Diagnostic {
    let message = format!("there is no {noun} `{name}` to override");
    Diagnostic::new(NAME, span, message).help("move it to a file that is not an override file")
}

/// Reports an undefined provider configuration. `suggestion` replaces its alias.
pub(crate) fn provider_alias(
    span: Span,
    name: &str,
    suggestion: Option<(Span, &str)>,
) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, format!("unknown provider configuration `{name}`"));
    match suggestion {
        Some((span, alias)) => diagnostic.suggest(span, alias),
        None => diagnostic.help("add a `provider` block, or add it to `configuration_aliases`"),
    }
}

/// Reports a call that leaves a provider configuration of the called module undefined.
pub(crate) fn provider_not_passed(span: Span, name: &str) -> Diagnostic {
    let message = format!("the module needs the provider configuration `{name}`");
    Diagnostic::new(NAME, span, message).help(format!("add `{name} = …` to `providers`"))
}

/// Reports a name that nothing defines. The fix replaces `span` with the suggestion.
pub(crate) fn unknown(span: Span, noun: &str, name: &str, suggestion: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown {noun} `{}`", spelled(name)));
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic,
    }
}

/// Like [`unknown`], for a suggestion that cannot simply replace `span`.
pub(crate) fn unknown_without_fix(
    span: Span,
    noun: &str,
    name: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let diagnostic = unknown(span, noun, name, None);
    match suggestion {
        Some(suggestion) => diagnostic.help(did_you_mean(suggestion)),
        None => diagnostic,
    }
}

/// Reports a name that is defined, but not for this place.
pub(crate) fn unavailable(span: Span, name: &str, help: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` is not available here")).help(help)
}

/// Reports a Packer source in `only` or `except` that has `new_names` in all builds. Packer ignores such an entry.
pub(crate) fn renamed_source(span: Span, name: &str, new_names: &[&str]) -> Diagnostic {
    let mut new_names = new_names.to_vec();
    new_names.sort_unstable();
    new_names.dedup();

    Diagnostic::new(NAME, span, format!("no build has a source named `{name}`"))
        .help(format!("use the name that it gets in the build: {}", listed(&new_names, "or")))
        .likely_mistake()
}

/// Reports a provider that a `run` block passes to its module, but that its file does not define.
pub(crate) fn provider_of_test(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown provider configuration `{name}`"))
        .help("add a `provider` or `mock_provider` block to this file")
        .likely_mistake()
}

/// Reports a `generate` block of Terragrunt whose code uses a name that the module does not define.
pub(crate) fn in_generated_file(span: Span, noun: &str, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown {noun} `{}` in the generated file", spelled(name)))
}

/// Reports a Terragrunt unit whose module still uses a definition from a `file` that Terraform does not get.
pub(crate) fn lost_in_unit(span: Span, address: &str, file: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{address}` is not defined for this unit"))
        .label(format!("defined in the module's `{file}`, which the unit replaces or excludes"))
}
