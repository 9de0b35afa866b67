//! Checks that no text of a diagnostic shows what an excerpt redacts.
//!
//! It puts each form of secret that `rf` recognizes by itself into each string of each lint's bad fixtures, and searches
//! the output in all formats for it.

use crate::fixtures;
use crate::helpers::catalog::Lint;
use std::cell::RefCell;
use std::fs;
use std::path::Path;

/// Texts for a string, each with `@@` in place of its secret.
const FORMS: [&str; 4] = [
    "postgres://app:@@@db/shop",
    "DB_PASSWORD=@@",
    "https://example.com/hook?token=@@",
    "run -e API_TOKEN=@@ app",
];

/// No fixture has it, and its start is enough to recognize a shortened quotation.
const SECRET: &str = "zqx7wombat";

const FORMATS: [&str; 7] = ["concise", "json", "sarif", "github", "gitlab", "junit", "checkstyle"];

pub(crate) fn check(lint: &'static Lint) -> Result<(), String> {
    let leaks = RefCell::new(Vec::new());
    let flags = FORMATS.map(|format| format!("--report={format}=.{format}"));
    let flags = flags.each_ref().map(String::as_str);

    fixtures::visit_bad(lint, &|name, directory, run| {
        for path in hcl_files(directory) {
            let original = fs::read_to_string(&path).unwrap_or_default();
            for (start, end) in strings(&original) {
                for form in FORMS {
                    let string = form.replacen("@@", SECRET, 1);
                    fs::write(&path, [&original[..start], &string, &original[end..]].concat())
                        .unwrap();

                    let run = run(&flags);
                    let reports = FORMATS
                        .map(|it| fs::read_to_string(directory.join(format!(".{it}"))).unwrap());
                    let mut lines =
                        [&run.out, &run.err].into_iter().chain(&reports).flat_map(|it| it.lines());
                    if let Some(line) = lines.find(|line| line.contains(&SECRET[..3])) {
                        leaks
                            .borrow_mut()
                            .push(format!("{name}, at {:?}: {line}", &original[start..end]));
                    }
                }
            }
            fs::write(&path, original).unwrap();
        }
    });

    let leaks = leaks.into_inner();
    if leaks.is_empty() { Ok(()) } else { Err(leaks.join("\n")) }
}

/// Returns the files of a fixture in native syntax, without its schemas.
fn hcl_files(directory: &Path) -> Vec<std::path::PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files.extend(hcl_files(&path));
        } else if path
            .extension()
            .is_some_and(|it| ["hcl", "tf", "tfvars"].iter().any(|known| it == *known))
            && !crate::helpers::catalog::is_schema(&path)
        {
            files.push(path);
        }
    }
    files
}

/// Returns the start and the end of the content of each plain string that is a value, and not a label or a key.
fn strings(text: &str) -> Vec<(usize, usize)> {
    let mut strings = Vec::new();
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        let quotes: Vec<usize> = line.match_indices('"').map(|(index, _)| index).collect();
        for &[open, close] in quotes.as_chunks().0 {
            let after = line[close + 1..].trim_start();
            let is_label = !line[..open].contains('=') && line.contains('{');
            let is_key = after.starts_with('=') && !after.starts_with("==");
            if !is_label && !is_key && !line.contains(['\\', '$']) {
                strings.push((offset + open + 1, offset + close));
            }
        }
        offset += line.len();
    }
    strings
}
