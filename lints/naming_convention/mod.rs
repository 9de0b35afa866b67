//! `naming-convention`: a name in a Terraform module that does not follow the convention.
//!
//! ```hcl
//! resource "example_server" "WebServer" {} # not in snake_case
//! ```
//!
//! Besides its pass, these modules report it:
//!
//! - `src/project/terraform/tflint/naming.rs`

use crate::config::OptionEntry;
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{Place, SymbolKind, WrittenDefinition};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::span::Span;
use regex::Regex;

declare_lint! {
    name: "naming-convention",
    group: Pedantic,
    summary: "name not written in snake_case",
    languages: [Terraform],
    options: [
        OptionEntry::one_of(
            "format",
            &["snake_case", "mixed_snake_case", "kebab-case"],
            "the required naming style",
        ),
        OptionEntry::pattern("pattern", "a regular expression that all names must match, used instead of `format`"),
        OptionEntry::pattern("check-pattern", "overrides `pattern` for check names"),
        OptionEntry::pattern("data-pattern", "overrides `pattern` for data source names"),
        OptionEntry::pattern("locals-pattern", "overrides `pattern` for local value names"),
        OptionEntry::pattern("module-pattern", "overrides `pattern` for module names"),
        OptionEntry::pattern("output-pattern", "overrides `pattern` for output names"),
        OptionEntry::pattern("resource-pattern", "overrides `pattern` for resource names"),
        OptionEntry::pattern("variable-pattern", "overrides `pattern` for variable names"),
    ],
    traits: [SelfContained],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let convention = NamingConvention::from_options(context);

    for (file_id, file) in FileId::enumerate(&context.module.files) {
        let definitions =
            file.definitions.iter().filter_map(|definition| DefinedName::of_definition(definition));
        let checks = file.check_block_labels.iter().map(DefinedName::of_check_block);

        for name in definitions.chain(checks) {
            if let Some(diagnostic) = convention.check(&name) {
                context.report(file_id, diagnostic);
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
    /// Whether Terraform replaces objects if the name changes without a `moved` block.
    needs_moved_block: bool,
}

impl<'a> DefinedName<'a> {
    /// Returns `None` for a `provider` block, since the provider decides its name.
    fn of_definition(definition: &'a WrittenDefinition) -> Option<Self> {
        let kind = definition.symbol.kind;
        if kind == SymbolKind::Provider {
            return None;
        }

        Some(Self {
            block_type: kind.block_type(),
            noun: kind.noun(),
            text: definition.symbol.name(),
            span: definition.name,
            needs_moved_block: matches!(kind, SymbolKind::Resource | SymbolKind::Module),
        })
    }

    fn of_check_block(label: &'a Place) -> Self {
        Self {
            block_type: "check",
            noun: "check",
            text: &label.name,
            span: label.span,
            needs_moved_block: false,
        }
    }
}

/// The options of the lint. For each name, the first of these fields that is set applies.
struct NamingConvention {
    /// The options such as `data-pattern`, each with its block type.
    block_patterns: Vec<(&'static str, Regex)>,
    pattern: Option<Regex>,
    format: NameFormat,
}

impl NamingConvention {
    fn from_options(context: &ModuleContext<'_>) -> Self {
        let options = &context.options;

        let mut block_patterns = Vec::new();
        for option in DECLARATION.options {
            if let Some(block_type) = option.name.strip_suffix("-pattern")
                && let Some(pattern) = options.pattern(option.name)
            {
                block_patterns.push((block_type, pattern));
            }
        }

        Self {
            block_patterns,
            pattern: options.pattern("pattern"),
            format: NameFormat::from_option(options.text("format")),
        }
    }

    /// Returns a diagnostic if a name does not follow the convention.
    fn check(&self, name: &DefinedName<'_>) -> Option<Diagnostic> {
        let problem = match self.pattern_for(name.block_type) {
            Some(pattern) if !pattern.is_match(name.text) => format!("does not match `{pattern}`"),
            None if !self.format.accepts(name.text) => {
                format!("is not in {}", self.format.as_str())
            }
            _ => return None,
        };

        let message = format!("the name of {} `{}` {problem}", name.noun, name.text);
        let help = if name.needs_moved_block {
            "rename it, and add a `moved` block so that nothing is replaced"
        } else {
            "rename it"
        };
        Some(Diagnostic::new(NAME, name.span, message).help(help))
    }

    fn pattern_for(&self, block_type: &str) -> Option<&Regex> {
        match self.block_patterns.iter().find(|(pattern_type, _)| *pattern_type == block_type) {
            Some((_, pattern)) => Some(pattern),
            None => self.pattern.as_ref(),
        }
    }
}

/// The value of the option `format`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum NameFormat {
    /// `web_server`
    Snake,
    /// `Web_Server`
    MixedSnake,
    /// `web-server`
    Kebab,
}

impl NameFormat {
    const ALL: [Self; 3] = [Self::Snake, Self::MixedSnake, Self::Kebab];

    fn from_option(value: &str) -> Self {
        Self::ALL.into_iter().find(|format| format.as_str() == value).unwrap_or(Self::Snake)
    }

    const fn as_str(self) -> &'static str {
        match self {
            Self::Snake => "snake_case",
            Self::MixedSnake => "mixed_snake_case",
            Self::Kebab => "kebab-case",
        }
    }

    /// Checks whether a name has this format. It can start with an underscore, which often marks a local value as
    /// internal.
    fn accepts(self, name: &str) -> bool {
        let separator = if self == Self::Kebab { '-' } else { '_' };
        let allows_uppercase = self == Self::MixedSnake;
        let is_allowed = |c: char| c.is_alphanumeric() && (allows_uppercase || !c.is_uppercase());

        let name = name.trim_prefix('_');
        name.split(separator).all(|word| !word.is_empty() && word.chars().all(is_allowed))
    }
}

#[cfg(test)]
mod tests {
    use super::NameFormat::{self, Kebab, MixedSnake, Snake};

    #[test]
    fn names_consist_of_words() {
        let cases: [(&str, &[NameFormat]); _] = [
            ("main", &[Snake, MixedSnake, Kebab]),
            ("web_server2", &[Snake, MixedSnake]),
            ("Web_Server", &[MixedSnake]),
            ("web-server", &[Kebab]),
            ("_web_server", &[Snake, MixedSnake]),
            ("web__server", &[]),
        ];

        for (name, accepting_formats) in cases {
            for format in NameFormat::ALL {
                let expected = accepting_formats.contains(&format);
                assert_eq!(format.accepts(name), expected, "{name}: {format:?}");
            }
        }
    }
}
