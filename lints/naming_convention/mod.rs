//! `naming-convention`: a name in a Terraform module that does not follow the convention.

use crate::config::OptionEntry;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass, SymbolKind};

declare_lint! {
    name: "naming-convention",
    group: Pedantic,
    summary: "name that is not in snake_case",
    languages: [Terraform],
    options: [
        OptionEntry::one_of(
            "format",
            &["snake_case", "mixed_snake_case", "kebab-case"],
            "the convention",
        ),
        OptionEntry::pattern("pattern", "replaces `format`"),
        OptionEntry::pattern("check-pattern", "for checks"),
        OptionEntry::pattern("data-pattern", "for data sources"),
        OptionEntry::pattern("locals-pattern", "for local values"),
        OptionEntry::pattern("module-pattern", "for modules"),
        OptionEntry::pattern("output-pattern", "for outputs"),
        OptionEntry::pattern("resource-pattern", "for resources"),
        OptionEntry::pattern("variable-pattern", "for variables"),
    ],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let format = DECLARATION.options_in(context.options).text("format");
    let patterns: Vec<_> = (DECLARATION.options.iter())
        .filter_map(|it| {
            Some((
                it.name.strip_suffix("-pattern")?,
                DECLARATION.options_in(context.options).pattern(it.name)?,
            ))
        })
        .collect();
    let general = DECLARATION.options_in(context.options).pattern("pattern");
    let mut check = |file, block: &str, noun: &str, name: &str, span| {
        let own = patterns.iter().find(|(of, _)| *of == block).map(|(_, pattern)| pattern);
        let problem = match own.or(general.as_ref()) {
            Some(pattern) if !pattern.is_match(name) => format!("does not match `{pattern}`"),
            None if !follows(name, format) => format!("is not in {format}"),
            _ => return,
        };
        let help = match block {
            "resource" | "module" => {
                "rename it, and add a `moved` block so that nothing is replaced"
            }
            _ => "rename it",
        };
        let message = format!("the name of {noun} `{name}` {problem}");
        let diagnostic = Diagnostic::new(NAME, span, message).help(help);
        out.push(FileDiagnostic { file, diagnostic });
    };
    for (file, index) in module.files.iter().enumerate() {
        for definition in &index.definitions {
            let symbol = &definition.symbol;
            let block = match symbol.kind {
                SymbolKind::Provider => continue,
                SymbolKind::Data => "data",
                SymbolKind::Local => "locals",
                kind => kind.noun(),
            };
            check(file, block, symbol.kind.noun(), symbol.name(), definition.name);
        }
        for label in module.connections.get(file).into_iter().flat_map(|it| &it.checks) {
            check(file, "check", "check", &label.name, label.span);
        }
    }
}

/// Checks whether `name` consists of words as in `format`. It can start with an underscore, which
/// often marks a local value as internal.
fn follows(name: &str, format: &str) -> bool {
    let separator = if format == "kebab-case" { '-' } else { '_' };
    let is_letter =
        |c: char| c.is_alphanumeric() && (format == "mixed_snake_case" || !c.is_uppercase());
    let name = name.strip_prefix('_').unwrap_or(name);
    name.split(separator).all(|word| !word.is_empty() && word.chars().all(is_letter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_consist_of_words() {
        for (name, formats) in [
            ("main", "snake_case mixed_snake_case kebab-case"),
            ("web_server2", "snake_case mixed_snake_case"),
            ("Web_Server", "mixed_snake_case"),
            ("web-server", "kebab-case"),
            ("_web_server", "snake_case mixed_snake_case"),
            ("web__server", ""),
        ] {
            for format in ["snake_case", "mixed_snake_case", "kebab-case"] {
                let expected = formats.split(' ').any(|it| it == format);
                assert_eq!(follows(name, format), expected, "{name}: {format}");
            }
        }
    }
}
