//! Source roots with several files, a dialect and a policy pack: the diagnostics are valid and do
//! not depend on the order of the roots.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use super::FILE_SEPARATOR;
use super::sound::diagnostics_are_sound;
use rf_lint::diagnostic::{FileDiagnostic, RelatedFile};
use rf_lint::languages::FileType;
use rf_lint::lint::{Context, LintSet, Linter, Options, check_root};
use rf_lint::rootform::root::{Linked, Root, RootKind};
use std::sync::Arc;

/// Checks all of these properties for `text`. The first half of its files (rounded up) is one
/// source root, and the rest another.
pub fn assert_roots_are_checked(text: &str) {
    let files: Vec<&str> = text.split(FILE_SEPARATOR).take(8).collect();
    let (first, second) = files.split_at(files.len().div_ceil(2));
    let roots = [first, second].map(root);
    for (root, files) in roots.iter().zip([first, second]) {
        let texts = |file: usize| Arc::new(RelatedFile::new(format!("{file}.rf.hcl"), files[file]));
        let context = Context { texts: &texts, options: &Options::default() };
        for expected in [false, true] {
            are_sound(files, check_root(root, expected, &context, LintSet::ALL));
        }
    }
    let (mut packs, mut dialects) = (Vec::new(), Vec::new());
    for (root, files) in roots.into_iter().zip([first, second]) {
        match root.kind {
            RootKind::Pack => packs.push((root, files)),
            RootKind::Dialect => dialects.push(root),
        }
    }
    for complete in [false, true] {
        let linked = Linked::new(&dialects, complete, &|_| None);
        let turned = Linked::new(dialects.iter().rev(), complete, &|_| None);
        for (pack, files) in &packs {
            let found = linked.check(pack);
            assert_eq!(found, turned.check(pack));
            are_sound(files, found);
        }
    }
}

fn root(files: &[&str]) -> Root {
    let mut linter = Linter::default();
    let indexes = files.iter().map(|text| {
        let json = text.trim_start().starts_with('{');
        let file_type = if json { FileType::ROOTFORM_JSON } else { FileType::ROOTFORM };
        linter.lint(text, file_type).index.expect("it is a Rootform source")
    });
    Root::new(indexes)
}

fn are_sound(files: &[&str], diagnostics: Vec<FileDiagnostic>) {
    for FileDiagnostic { file, diagnostic } in diagnostics {
        diagnostics_are_sound(files[file], &[diagnostic]);
    }
}
