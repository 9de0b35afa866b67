//! Unified diffs of changes, which `patch` and `git apply` accept.

use super::{CommandOutput, ci_log};
use crate::project::Change;
use crate::report::{logs, masked};
use crate::source::diff::operations;
use crate::source::raw_bytes::ByteEscapes;
use crate::text::PathText;
use anstyle::{AnsiColor, Style};
use similar::udiff::UnifiedHunkHeader;
use similar::{ChangeTag, group_diff_ops};
use std::borrow::Cow;
use std::fmt::Write as _;
use std::path::Path;

/// Number of unchanged lines to show around a change.
const CONTEXT: usize = 3;

const BOLD: Style = Style::new().bold();
const RED: Style = AnsiColor::Red.on_default();
const GREEN: Style = AnsiColor::Green.on_default();
const CYAN: Style = AnsiColor::Cyan.on_default();

/// How a diff is written.
#[derive(Clone, Copy, Default)]
pub(crate) struct DiffStyle {
    pub(super) color: bool,
    /// Whether control characters are shown as symbols. Otherwise the diff can be applied.
    pub(super) is_terminal: bool,
}

/// The old or the new version of a file.
#[derive(Clone, Copy)]
struct DiffSide<'a> {
    path: &'a Path,
    /// The text that is compared. It has its secrets, so that a change inside of a secret still shows as a change.
    text: &'a str,
    /// The text whose lines are printed.
    shown: &'a str,
}

impl<'a> DiffSide<'a> {
    const fn unmasked(path: &'a Path, text: &'a str) -> Self {
        Self { path, text, shown: text }
    }
}

/// Prints a change as a unified diff, without its sensitive values.
pub(crate) fn print_diff(change: &Change, output: &mut CommandOutput) {
    print_with_header("", &change.path, change, output);
}

/// Like [`print_diff`], for a file that is renamed `from` another path, in the form that `git apply` accepts.
pub(crate) fn print_rename(from: &Path, change: &Change, output: &mut CommandOutput) {
    let old = header_name(from);
    let new = header_name(&change.path);
    let header = format!("diff --git {old} {new}\nrename from {old}\nrename to {new}\n");
    print_with_header(&header, from, change, output);
}

fn print_with_header(header: &str, old_path: &Path, change: &Change, output: &mut CommandOutput) {
    let Change { path, before, after, .. } = change;
    let style = output.diff_style();

    let old = DiffSide::unmasked(old_path, &before.text);
    let new = DiffSide::unmasked(path, &after.text);
    let shown = diff(
        DiffSide { shown: &masked(&before.text, &before.sensitive), ..old },
        DiffSide { shown: &masked(&after.text, &after.sensitive), ..new },
        style,
    );

    // Only the secrets in the printed lines matter.
    let has_secrets = !before.sensitive.is_empty() || !after.sensitive.is_empty();
    let hides_secret = has_secrets && shown != diff(old, new, style);

    print_patch(format!("{header}{shown}"), change, output);
    if hides_secret {
        output.note(&format!(
            "the diff of `{}` hides a secret, so it cannot be applied as a patch",
            path.with_slashes()
        ));
    }
}

/// Prints the `diff` of a change, without the commands that a CI service would run.
fn print_patch(diff: String, change: &Change, output: &mut CommandOutput) {
    let style = output.diff_style();
    if logs::has_commands(&diff) && ci_log::may_be_stdout() {
        output.print(encoded(logs::without_commands(diff), change, style));
        output.note(&format!(
            "the diff of `{}` escapes a CI command, so it cannot be applied as a patch; redirect it to a file instead",
            change.path.with_slashes()
        ));
    } else {
        output.print(encoded(diff, change, style));
    }
}

/// Restores the bytes of a file that are not UTF-8. A terminal can take them for control characters.
fn encoded(diff: String, change: &Change, style: DiffStyle) -> Vec<u8> {
    let escapes = ByteEscapes::of(&change.before.text);
    if style.is_terminal {
        escapes.display(diff).into_bytes()
    } else {
        escapes.encode(&diff).into_owned()
    }
}

/// Returns the diff between two versions of a file, which is empty if they are equal.
fn diff(old: DiffSide<'_>, new: DiffSide<'_>, style: DiffStyle) -> String {
    let old_lines = lines(old.text);
    let new_lines = lines(new.text);
    let hunks = group_diff_ops(operations(&old_lines, &new_lines, None), CONTEXT);

    let mut out = String::new();
    if hunks.is_empty() {
        return out;
    }
    push_line(&format!("--- {}\n", header_name(old.path)), Some(BOLD), style, &mut out);
    push_line(&format!("+++ {}\n", header_name(new.path)), Some(BOLD), style, &mut out);

    let old_shown = lines(old.shown);
    let new_shown = lines(new.shown);
    for hunk in &hunks {
        push_line(&format!("{}\n", UnifiedHunkHeader::new(hunk)), Some(CYAN), style, &mut out);

        for line in hunk.iter().flat_map(|operation| operation.iter_changes(&old_lines, &new_lines))
        {
            let color = match line.tag() {
                ChangeTag::Delete => Some(RED),
                ChangeTag::Insert => Some(GREEN),
                ChangeTag::Equal => None,
            };
            let text = shown_line(&line, &old_shown, &new_shown);
            push_line(&format!("{}{text}", line.tag()), color, style, &mut out);
        }
    }
    out
}

/// Returns the text to print for a `line` of a diff. If it has a secret in either version, that version is shown.
fn shown_line<'a>(
    line: &similar::Change<&'a str>,
    old_shown: &[&'a str],
    new_shown: &[&'a str],
) -> &'a str {
    for (index, shown_lines) in [(line.old_index(), old_shown), (line.new_index(), new_shown)] {
        let Some(index) = index else { continue };

        // The last line is missing if all of it is hidden.
        let shown = shown_lines.get(index).copied().unwrap_or_default();
        if shown != line.value() {
            return shown;
        }
    }
    line.value()
}

/// Appends a line of a diff.
fn push_line(text: &str, color: Option<Style>, style: DiffStyle, out: &mut String) {
    let text = if style.is_terminal { logs::for_terminal(text) } else { text.into() };
    let (content, end) = match text.strip_suffix('\n') {
        Some(content) => (content, "\n"),
        None => (&*text, "\n\\ No newline at end of file\n"),
    };

    match color {
        Some(color) if style.color => {
            let _ = write!(out, "{color}{content}{color:#}");
        }
        _ => out.push_str(content),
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
    let path = as_in_git(path);
    let needs_quotes = |name: &str| is_unsafe(name) || name.contains(['"', '\\']);
    match path.to_str() {
        Some(name) if !needs_quotes(name) && name.contains(' ') => format!("{name}\t"),
        Some(name) if !needs_quotes(name) => name.to_owned(),
        _ => quoted(path.as_os_str().as_encoded_bytes()),
    }
}

/// Returns a path with `/` as its separator. On Unix, it keeps the bytes that are not UTF-8.
fn as_in_git(path: &Path) -> Cow<'_, Path> {
    if cfg!(windows) { Cow::Owned(path.with_slashes().into()) } else { Cow::Borrowed(path) }
}

/// Returns the name of a file for a line of its own. It is only changed if a terminal or a CI service
/// would act on it.
pub(crate) fn listed_name(path: &Path) -> Vec<u8> {
    let path = as_in_git(path);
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

/// Checks whether a terminal or a CI service would act on a part of a name.
fn is_unsafe(name: &str) -> bool {
    name.contains(char::is_control) || logs::has_inline_command(name)
}

/// Returns a name in quotes, with the escapes of Git.
fn quoted(bytes: &[u8]) -> String {
    let mut name = String::from("\"");
    for chunk in bytes.utf8_chunks() {
        for character in chunk.valid().chars() {
            match character {
                '\t' => name.push_str("\\t"),
                '\n' => name.push_str("\\n"),
                '\r' => name.push_str("\\r"),
                '"' | '\\' => name.extend(['\\', character]),
                '[' if logs::ends_with_command_prefix(&name) => push_octal(b"[", &mut name),
                _ if character.is_control() => {
                    push_octal(character.to_string().as_bytes(), &mut name);
                }
                _ => name.push(character),
            }
        }
        push_octal(chunk.invalid(), &mut name);
    }
    name.push('"');
    name
}

/// Appends each byte as an escape such as `\033`.
fn push_octal(bytes: &[u8], out: &mut String) {
    for byte in bytes {
        let _ = write!(out, "\\{byte:03o}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(path: &str, old: &str, new: &str) -> String {
        let side = |text| DiffSide::unmasked(Path::new(path), text);
        diff(side(old), side(new), DiffStyle::default())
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
        let side = |text| DiffSide::unmasked(Path::new("a"), text);
        let diff = diff(side("-- b\n"), side("++ b\n"), style);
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
