//! Quotes users' text for the shell, TOML, and Markdown, so that no part of it is read as syntax.

use toml_writer::{ToTomlValue as _, TomlStringBuilder};

/// Minimum number of backticks around a code block in Markdown.
const MIN_FENCE_LENGTH: usize = 3;

/// Returns a `word` of a suggested command, in quotes if a shell would split or expand it.
pub(crate) fn quote_for_shell(word: &str) -> String {
    let quoted = shlex::Quoter::new().allow_nul(true).quote(word);
    quoted.expect("only NUL can't be quoted").into_owned()
}

/// Returns a path in a form that can't be mistaken for a flag.
pub(crate) fn as_argument(path: &str) -> String {
    if path.starts_with('-') { format!("./{path}") } else { path.to_owned() }
}

/// Returns a path as one argument of a suggested command.
pub(crate) fn path_for_shell(path: &str) -> String {
    quote_for_shell(&as_argument(path))
}

/// Returns a TOML string on one line, which is also valid as a key.
pub(crate) fn toml_string(text: &str) -> String {
    TomlStringBuilder::new(text).as_basic().to_toml_value()
}

/// Returns a TOML array of strings on one line.
pub(crate) fn toml_array(texts: &[impl AsRef<str>]) -> String {
    let strings = texts.iter().map(|text| TomlStringBuilder::new(text.as_ref()).as_basic());
    strings.collect::<Vec<_>>().to_toml_value()
}

/// Returns a Markdown block of HCL that no line of the `code` can close.
pub(crate) fn code_block(code: &str) -> String {
    let fence = "`".repeat(MIN_FENCE_LENGTH.max(longest_backtick_run(code) + 1));
    format!("{fence}hcl\n{code}\n{fence}")
}

/// Returns inline code in Markdown that no part of the `text` can close.
pub(crate) fn code_span(text: &str) -> String {
    // Inline code shows a newline as a space, but the next line could start a new block.
    let text = text.replace(['\n', '\r'], " ");

    let fence = "`".repeat(longest_backtick_run(&text) + 1);
    let touches_fence = text.is_empty() || text.starts_with('`') || text.ends_with('`');
    let padding = if touches_fence { " " } else { "" };
    format!("{fence}{padding}{text}{padding}{fence}")
}

/// Returns each text as [inline code](code_span), with commas between them.
pub(crate) fn code_list(texts: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let spans: Vec<String> = texts.into_iter().map(|text| code_span(text.as_ref())).collect();
    spans.join(", ")
}

fn longest_backtick_run(text: &str) -> usize {
    text.split(|c| c != '`').map(str::len).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use pulldown_cmark::{Event, Parser};
    use toml::de::DeTable;

    const TEXTS: [&str; 7] =
        ["a", "`", "a``b", "```\n![x](y)", "a\n\n# b\r````", "\"a\\b' \u{7f}\u{1b}", "e\u{301}"];

    #[test]
    fn path_is_one_argument() {
        for (path, argument) in
            [("a/b.hcl", "a/b.hcl"), ("-a b", "'./-a b'"), ("it's $(x)", r#""it's "'$(x)'"#)]
        {
            assert_eq!(path_for_shell(path), argument);
        }
    }

    #[test]
    fn toml_keeps_the_text() {
        for text in TEXTS {
            let line = format!("{} = {}", toml_string(text), toml_array(&[text]));
            assert_eq!(line.lines().count(), 1, "{line}");

            let table = DeTable::parse(&line).unwrap().into_inner();
            let (key, value) = table.iter().next().unwrap();
            assert_eq!(key.get_ref(), text);
            assert_eq!(value.get_ref().as_array().unwrap()[0].get_ref().as_str(), Some(text));
        }
    }

    #[test]
    fn no_text_leaves_its_code_span() {
        for text in TEXTS {
            let markdown = code_span(text);
            let events: Vec<_> = Parser::new(&markdown).collect();
            assert!(matches!(events[..], [_, Event::Code(_), _]), "{events:?}");
        }
    }

    #[test]
    fn no_text_leaves_its_code_block() {
        for text in TEXTS {
            let markdown = code_block(text);
            let elements = Parser::new(&markdown).filter(|event| matches!(event, Event::Start(_)));
            assert_eq!(elements.count(), 1, "{markdown}");
        }
    }
}
