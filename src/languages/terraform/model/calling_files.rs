//! Finds the files that may call a module of their own repository, without parsing them.
//!
//! Finding the callers of a module needs a search of the whole repository. Most calls in a large repository are of
//! remote packages, so most files can be skipped. The search of the text only skips work: the files that remain are
//! parsed.

use super::SourceParts;
use super::directories::terraform_files;
use crate::db::{Derived, Files, Listing};
use memchr::memmem::Finder;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

const KEYWORD: &str = "module";

/// The files in a directory that may have a call whose source is local, computed or a part of a remote package.
#[derive(PartialEq, Eq)]
pub(crate) struct CallingFiles(pub(crate) Vec<PathBuf>);

impl Derived for CallingFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let may_call = |path: &&Path| {
            if path.as_os_str().as_encoded_bytes().ends_with(b".json") {
                files.may_contain(path, KEYWORD)
            } else {
                files.text(path).is_some_and(|text| may_call_module_in_repository(&text))
            }
        };

        let listing = files.get::<Listing>(directory);
        Self(terraform_files(&listing).filter(may_call).map(Path::to_owned).collect())
    }
}

/// Checks whether a text in native syntax may have a call of anything but a whole remote package.
fn may_call_module_in_repository(text: &str) -> bool {
    static FINDER: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new(KEYWORD));

    FINDER.find_iter(text.as_bytes()).any(|start| may_start_call_in_repository(text, start))
}

/// Checks whether the keyword `module` at `start` may begin a call of anything but a whole remote package.
fn may_start_call_in_repository(text: &str, start: usize) -> bool {
    // The keyword follows a word or starts a comment, as in `submodule`, `the module` or `# module`.
    let before_keyword = text[..start].trim_end_matches([' ', '\t']);
    if before_keyword.ends_with(|c: char| c.is_alphanumeric() || "_-#".contains(c)) {
        return false;
    }

    // No label follows, as in `module.network` or `modules`.
    let after_keyword = &text[start + KEYWORD.len()..];
    if !after_keyword.starts_with([' ', '\t', '"', '/']) {
        return false;
    }

    !leading_source(after_keyword).is_some_and(is_whole_package)
}

/// Returns the source of a call if it is a plain string in the first line of the body:
///
/// ```hcl
/// module "network" {
///   source = "example/network/aws"
/// ```
fn leading_source(after_keyword: &str) -> Option<&str> {
    let mut lines = after_keyword.lines().map(str::trim);

    // After a comment or a closing brace, the next line may not be in the body.
    let header = lines.next()?;
    if !header.ends_with('{') || header.contains(['#', '/', '}']) {
        return None;
    }

    let attribute = lines.find(|line| !is_blank_or_comment(line))?;
    let value = attribute.strip_prefix("source")?.trim_start().strip_prefix('=')?.trim_start();
    let (source, rest) = value.strip_prefix('"')?.split_once('"')?;

    // The string can be the start of a longer expression, as in `"a/b/c" == local.a ? "./a" : local.b`.
    if !is_blank_or_comment(rest.trim_start()) {
        return None;
    }

    let may_have_escape_or_template = source.contains(['\\', '$', '%']);
    if may_have_escape_or_template { None } else { Some(source) }
}

fn is_blank_or_comment(line: &str) -> bool {
    line.is_empty() || line.starts_with('#') || line.starts_with("//")
}

/// Checks whether a source is remote, and does not select a directory with `//`.
fn is_whole_package(source: &str) -> bool {
    !source.starts_with('.') && SourceParts::split(source).subdirectory.is_none()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::db::ParsedFile;
    use crate::languages::terraform::model::{CallDetails, FileDefinitions};
    use crate::source::file_types::FileType;
    use proptest::prelude::*;
    use proptest::sample::select;

    #[test]
    fn calls_of_whole_packages_are_skipped() {
        let text = "# The module for queues.\nmodule \"a\" {\n\n  # A comment.\n  source = \"git::https://example.com/a?ref=1\" # b\n  \
                    b = module.b.id\n}\n";
        assert!(!may_call_module_in_repository(text));
    }

    proptest! {
        #[test]
        fn no_other_call_is_skipped(
            before in select(&["", "\u{feff}", "a {}\n", "/* a */ ", "# module\n", "a = b\r\n  "]),
            header in select(&[" \"a\" {\n", "\"a\"{\r\n", " a {\n", "/* a */ a { # {\n", " a { ", " a {} # {\n"]),
            first in select(&["", "count = 1\n", "# a\n", "/*\nsource = \"a/b/c\"\n*/\n", "sources = \"a/b/c\"\n"]),
            source in select(&[
                "\"a/b/c\"", "\"./a\"", "\"..\"", "\"a/b/c//d\"", "\"https://a//b\"", "\"\\u002e/a\"", "\"${a}\"", "a",
                "\"a/b/c\" == a ? \"./a\" : b", "(\"./a\")", "<<E\n./a\nE",
            ]),
        ) {
            let text = format!("{before}module{header}{first}source = {source}\n}}\n");
            let parsed = ParsedFile::new(text.as_str().into(), FileType::TERRAFORM);
            let file = FileDefinitions::of_file(&parsed, "main.tf".as_ref());

            let is_relevant = |call: &CallDetails| {
                let Some(source) = &call.source else { return true };
                source.local_path().is_some() || source.subdirectory().is_some()
            };
            let has_relevant_call = file.definitions.iter().filter_map(|definition| definition.call()).any(is_relevant);
            prop_assert!(!has_relevant_call || may_call_module_in_repository(&text), "{text}");
        }
    }
}
