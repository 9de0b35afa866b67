//! `naming-convention`: a name in a Terraform module that does not follow the convention.

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};
use regex::Regex;

declare_lint! {
    name: "naming-convention",
    group: Pedantic,
    summary: "name that is not in snake_case",
    languages: [Terraform],
    options: [
        OptionEntry::one_of(
            "format",
            &["snake_case", "mixed_snake_case", "kebab-case"],
            "the form that names must have",
        ),
        OptionEntry::pattern("pattern", "a regular expression that all names must match, in place of `format`"),
        OptionEntry::pattern("check-pattern", "like `pattern`, only for the names of checks"),
        OptionEntry::pattern("data-pattern", "like `pattern`, only for the names of data sources"),
        OptionEntry::pattern("locals-pattern", "like `pattern`, only for the names of local values"),
        OptionEntry::pattern("module-pattern", "like `pattern`, only for the names of modules"),
        OptionEntry::pattern("output-pattern", "like `pattern`, only for the names of outputs"),
        OptionEntry::pattern("resource-pattern", "like `pattern`, only for the names of resources"),
        OptionEntry::pattern("variable-pattern", "like `pattern`, only for the names of variables"),
    ],
    is_self_contained: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let convention = Convention::from_options(context);

    for (index, file) in FileId::enumerate(&context.module.files) {
        for definition in &file.definitions {
            let symbol = &definition.symbol;
            let noun = symbol.kind.noun();
            let block_type = match symbol.kind {
                SymbolKind::Provider => continue,
                SymbolKind::Data => "data",
                SymbolKind::Local => "locals",
                _ => noun,
            };

            let name = DefinedName { block_type, noun, text: symbol.name(), span: definition.name };
            if let Some(diagnostic) = convention.check(&name) {
                context.report(index, diagnostic);
            }
        }

        for label in &file.checks {
            let name = DefinedName {
                block_type: "check",
                noun: "check",
                text: &label.name,
                span: label.span,
            };
            if let Some(diagnostic) = convention.check(&name) {
                context.report(index, diagnostic);
            }
        }
    }
}

/// A name in its definition.
struct DefinedName<'a> {
    /// The type of the block that defines it, such as `locals`.
    block_type: &'a str,
    /// The kind of definition in messages, such as "local value".
    noun: &'a str,
    text: &'a str,
    span: Span,
}

/// The options of the lint. For each name, the first of these that is set applies.
struct Convention<'a> {
    /// The options such as `data-pattern`, each with its block type.
    block_patterns: Vec<(&'static str, Regex)>,
    pattern: Option<Regex>,
    format: &'a str,
}

impl<'a> Convention<'a> {
    fn from_options(context: &'a ModuleContext<'_>) -> Self {
        let options = &context.options;

        let mut block_patterns = Vec::new();
        for option in DECLARATION.options {
            if let Some(block_type) = option.name.strip_suffix("-pattern")
                && let Some(pattern) = options.pattern(option.name)
            {
                block_patterns.push((block_type, pattern));
            }
        }

        Self { block_patterns, pattern: options.pattern("pattern"), format: options.text("format") }
    }

    fn pattern_for(&self, block_type: &str) -> Option<&Regex> {
        match self.block_patterns.iter().find(|(other, _)| *other == block_type) {
            Some((_, pattern)) => Some(pattern),
            None => self.pattern.as_ref(),
        }
    }

    fn check(&self, name: &DefinedName<'_>) -> Option<Diagnostic> {
        let problem = match self.pattern_for(name.block_type) {
            Some(pattern) if !pattern.is_match(name.text) => format!("does not match `{pattern}`"),
            None if !follows(name.text, self.format) => format!("is not in {}", self.format),
            _ => return None,
        };

        let message = format!("the name of {} `{}` {problem}", name.noun, name.text);
        let help = match name.block_type {
            "resource" | "module" => {
                "rename it, and add a `moved` block so that nothing is replaced"
            }
            _ => "rename it",
        };
        Some(Diagnostic::new(NAME, name.span, message).help(help))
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
                let expected = formats.split(' ').any(|known| known == format);
                assert_eq!(follows(name, format), expected, "{name}: {format}");
            }
        }
    }
}
