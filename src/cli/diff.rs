//! Unified diffs of changes, which `patch` and `git apply` accept.

use crate::diff::operations;
use crate::project::Change;
use crate::report::{logs, masked};
use crate::source::raw_bytes::Escapes;
use similar::udiff::UnifiedHunkHeader;
use similar::{ChangeTag, group_diff_ops};
use std::fmt::Write as _;
use std::path::Path;

/// Number of unchanged lines to show around a change.
const CONTEXT: usize = 3;

const BOLD: &str = "\x1b[1m";
const RED: &str = "\x1b[31m";
const GREEN: &str = "\x1b[32m";
const CYAN: &str = "\x1b[36m";

/// How a diff is written.
#[derive(Clone, Copy, Default)]
pub(super) struct DiffStyle {
    pub(super) color: bool,
    /// Whether control characters are shown as symbols. Otherwise the diff can be applied.
    pub(super) is_terminal: bool,
}

/// Returns a change as a unified diff, without its sensitive values.
pub(super) fn unified(change: &Change, style: DiffStyle) -> Vec<u8> {
    let texts = [&change.before, &change.after];
    let [before, after] = texts.map(|text| masked(&text.text, &text.sensitive));

    // The real lines are compared, so that a change inside of a secret still shows as one.
    let diff = diff([&change.path; 2], texts.map(|text| &*text.text), [&before, &after], style);
    encoded(diff, change, style)
}

/// Returns the renaming of a file `from` another path as a diff that `git apply` accepts.
pub(super) fn renamed(from: &Path, change: &Change, style: DiffStyle) -> Vec<u8> {
    let [old, new] = [from, &change.path].map(header_name);
    let texts = [&*change.before.text, &*change.after.text];
    let content = diff([from, &change.path], texts, texts, style);
    let diff = format!("diff --git {old} {new}\nrename from {old}\nrename to {new}\n{content}");
    encoded(diff, change, style)
}

/// Restores the bytes of a file that are not UTF-8. A terminal can take them for control characters.
fn encoded(diff: String, change: &Change, style: DiffStyle) -> Vec<u8> {
    let escapes = Escapes::of(&change.before.text);
    if style.is_terminal {
        escapes.display(diff).into_bytes()
    } else {
        escapes.encode(&diff).into_owned()
    }
}

/// Returns the diff between the old and the new one of `texts`; empty if they are equal. It has the lines
/// of `shown`, which are the same texts without their secrets.
fn diff(paths: [&Path; 2], texts: [&str; 2], shown: [&str; 2], style: DiffStyle) -> String {
    let [old, new] = texts.map(lines);
    let [old_shown, new_shown] = shown.map(lines);
    let hunks = group_diff_ops(operations(&old, &new, None), CONTEXT);

    let mut out = String::new();
    let mut line = |color: &str, text: &str| push_line(text, color, style, &mut out);
    for (index, hunk) in hunks.iter().enumerate() {
        if index == 0 {
            let [old, new] = paths.map(header_name);
            line(BOLD, &format!("--- {old}\n"));
            line(BOLD, &format!("+++ {new}\n"));
        }

        line(CYAN, &format!("{}\n", UnifiedHunkHeader::new(hunk)));
        for change in hunk.iter().flat_map(|operation| operation.iter_changes(&old, &new)) {
            let color = match change.tag() {
                ChangeTag::Delete => RED,
                ChangeTag::Insert => GREEN,
                ChangeTag::Equal => "",
            };
            // The last line is missing if all of it is hidden.
            let before = change.old_index().map(|index| *old_shown.get(index).unwrap_or(&""));
            let after = change.new_index().map(|index| *new_shown.get(index).unwrap_or(&""));

            // A line can be secret on one side only.
            let is_hidden = |text: &&str| *text != change.value();
            let text = [before, after].into_iter().flatten().find(is_hidden);
            line(color, &format!("{}{}", change.tag(), text.unwrap_or(change.value())));
        }
    }
    out
}

/// Appends a line of a diff. An empty `color` is that of ordinary text.
fn push_line(text: &str, color: &str, style: DiffStyle, out: &mut String) {
    let text = if style.is_terminal { logs::for_terminal(text) } else { text.into() };
    let (content, end) = match text.strip_suffix('\n') {
        Some(content) => (content, "\n"),
        None => (&*text, "\n\\ No newline at end of file\n"),
    };

    if style.color && !color.is_empty() {
        let _ = write!(out, "{color}{content}\x1b[0m");
    } else {
        out.push_str(content);
    }
    out.push_str(end);
}

/// Splits a text as a diff does: lines end with `\n`, and a `\r` before it is part of the line.
fn lines(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

/// Returns the name of a file as `git diff` writes it: quoted and escaped if necessary, and with a
/// tab at the end if `patch` would otherwise end the name at a space.
fn header_name(path: &Path) -> String {
    let with_slashes = cfg!(windows).then(|| path.to_string_lossy().replace('\\', "/"));
    let path = with_slashes.as_ref().map_or(path, Path::new);
    match path.to_str().filter(|name| !is_unsafe(name) && !name.contains(['"', '\\'])) {
        Some(name) if name.contains(' ') => format!("{name}\t"),
        Some(name) => name.to_owned(),
        None => quoted(path.as_os_str().as_encoded_bytes()),
    }
}

/// Returns the name of a file for a line of its own. It is only changed if a terminal or a CI service
/// would act on it.
pub(super) fn listed_name(path: &Path) -> Vec<u8> {
    let bytes = path.as_os_str().as_encoded_bytes();
    let name = path.to_string_lossy();
    if is_unsafe(&name) {
        quoted(bytes).into_bytes()
    } else if logs::starts_command(&name) {
        [b"./", bytes].concat()
    } else {
        bytes.to_vec()
    }
}

fn is_unsafe(name: &str) -> bool {
    name.contains(char::is_control) || name.contains(logs::INLINE_COMMAND)
}

/// Returns a name in quotes, with the escapes of Git.
fn quoted(bytes: &[u8]) -> String {
    let mut name = String::from("\"");
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match c {
                '\t' => name.push_str("\\t"),
                '\n' => name.push_str("\\n"),
                '\r' => name.push_str("\\r"),
                '"' | '\\' => name.extend(['\\', c]),
                '[' if name.ends_with("##") => octal(b'[', &mut name),
                c if c.is_control() => {
                    c.to_string().bytes().for_each(|byte| octal(byte, &mut name));
                }
                c => name.push(c),
            }
        }
        chunk.invalid().iter().for_each(|byte| octal(*byte, &mut name));
    }
    name.push('"');
    name
}

fn octal(byte: u8, out: &mut String) {
    let _ = write!(out, "\\{byte:03o}");
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(path: &str, old: &str, new: &str) -> String {
        diff(
            [Path::new(path); 2],
            [old, new],
            [old, new],
            DiffStyle { color: false, is_terminal: false },
        )
    }

    #[test]
    fn carriage_return_does_not_end_a_line() {
        assert_eq!(
            plain("a", "# a\rb\nx=1\r\n", "# a\rb\nx = 1\r\n"),
            "--- a\n+++ a\n@@ -1,2 +1,2 @@\n # a\rb\n-x=1\r\n+x = 1\r\n"
        );
    }

    #[test]
    fn missing_final_line_break_is_marked() {
        let no_newline = "\\ No newline at end of file\n";
        assert_eq!(
            plain("a", "x=1", "x = 1\n"),
            format!("--- a\n+++ a\n@@ -1 +1 @@\n-x=1\n{no_newline}+x = 1\n")
        );
        assert_eq!(
            plain("a", "x=1\n# c\r", "x = 1\n# c\r"),
            format!("--- a\n+++ a\n@@ -1,2 +1,2 @@\n-x=1\n+x = 1\n # c\r\n{no_newline}")
        );
        assert_eq!(plain("a", "x = 1\n", "x = 1\n"), "");
    }

    #[test]
    fn only_headers_are_bold() {
        let style = DiffStyle { color: true, is_terminal: false };
        let texts = ["-- b\n", "++ b\n"];
        let diff = diff([Path::new("a"); 2], texts, texts, style);
        assert!(diff.ends_with("\x1b[31m--- b\x1b[0m\n\x1b[32m+++ b\x1b[0m\n"), "{diff:?}");
    }

    #[test]
    fn quoted_names_can_be_read_by_patch() {
        for (name, header) in [
            ("a/b.hcl", "a/b.hcl"),
            ("été.hcl", "été.hcl"),
            ("a b.hcl", "a b.hcl\t"),
            ("a\nb c.hcl", r#""a\nb c.hcl""#),
            ("a\t\"\u{1b}\u{7f}é", r#""a\t\"\033\177é""#),
            (r"a\b", if cfg!(windows) { "a/b" } else { r#""a\\b""# }),
        ] {
            assert_eq!(header_name(Path::new(name)), header);
        }
    }

    #[cfg(unix)]
    #[test]
    fn name_that_is_not_utf8_keeps_its_bytes() {
        use std::os::unix::ffi::OsStrExt as _;
        let name = std::ffi::OsStr::from_bytes(b"x\xff\xc3.hcl");
        assert_eq!(header_name(Path::new(name)), r#""x\377\303.hcl""#);
    }
}
