//! A baseline hides the failing elements of a collection that it has recorded, and no others.
//!
//! An element *fails* if the mistake shows when it's the only element, but not when the collection is empty. That's decided
//! without a baseline. A copy of each element is then added under a new key, and has to be reported exactly if it fails.

use super::repository::Repository;
use hcl_edit::Span as _;
use hcl_edit::expr::{Array, Object};
use hcl_edit::visit::{Visit, visit_array, visit_object};
use std::collections::BTreeSet;
use std::ops::Range;

pub(super) const FAILING_COPY: &str = "copy of a failing instance";
pub(super) const VALID_COPY: &str = "copy of a valid instance";

const BASELINE: &str = "rf-baseline.jsonl";

/// Maximum number of elements of one collection that are copied.
const MAX_COPIES: usize = 3;

/// The path and the lint of a mistake. Its line moves when elements are removed.
type Mistake = (String, String);

/// One copy of an element, with the lint of the mistake and what the baseline got wrong, if anything.
pub(super) struct Outcome {
    pub(super) kind: &'static str,
    pub(super) lint: String,
    pub(super) fault: Option<String>,
}

/// A list or object that is written in a file.
struct Collection<'a> {
    repository: &'a Repository,
    path: &'a str,
    /// The text between its brackets.
    inside: Range<usize>,
    elements: Vec<Range<usize>>,
}

pub(super) fn check(repository: &Repository) -> Vec<Outcome> {
    let has_loop = |text: &String| text.contains("for_each") || text.contains("for ");
    let hides_mistakes = repository.files.contains_key(BASELINE)
        || repository.files.values().any(|text| text.contains("rf-lint:"));
    if !repository.files.values().any(has_loop) || hides_mistakes {
        return Vec::new();
    }
    let original = mistakes(repository);
    if original.is_empty() {
        return Vec::new();
    }

    let recorded = repository.appended(BASELINE, "{\"version\":1}\n");
    let recorded = recorded.after(&["lint", "--write-baseline"]);

    let mut outcomes = Vec::new();
    for collection in Collection::all_in(repository) {
        let due_to_elements = &original - &mistakes(&collection.with_only(""));
        if due_to_elements.is_empty() {
            continue;
        }

        for copy in collection.copies() {
            let failures = mistakes(&collection.with_only(&copy));
            let grown = collection.with_first(&copy).appended(BASELINE, &recorded.files[BASELINE]);
            let reported = mistakes(&grown);

            for mistake in &due_to_elements {
                let fails = failures.contains(mistake);
                let (kind, fault) =
                    if fails { (FAILING_COPY, "hides") } else { (VALID_COPY, "reports") };
                let fault =
                    (fails != reported.contains(mistake)).then(|| format!("{fault} {copy}"));
                outcomes.push(Outcome { kind, lint: mistake.1.clone(), fault });
            }
        }
    }
    outcomes
}

fn mistakes(repository: &Repository) -> BTreeSet<Mistake> {
    let report = repository.lint(&[]);
    report.mistakes().map(|found| (found.path.clone(), found.lint.clone())).collect()
}

impl<'a> Collection<'a> {
    /// Returns the collections that aren't empty, and that are in a file that hcl-edit parses.
    fn all_in(repository: &'a Repository) -> Vec<Self> {
        let mut collections = Vec::new();
        let is_setting = |path: &str| path == "rf-lint.toml" || path.ends_with(".lint.hcl");
        for (path, text) in repository.files.iter().filter(|(path, _)| !is_setting(path)) {
            let Ok(body) = hcl_edit::parser::parse_body(text) else { continue };

            let mut finder = CollectionFinder(Vec::new());
            finder.visit_body(&body);
            for (span, elements) in finder.0.into_iter().filter(|(_, it)| !it.is_empty()) {
                let inside = span.start + 1..span.end - 1;
                collections.push(Self { repository, path, inside, elements });
            }
        }
        collections
    }

    /// Returns copies of its first elements. A key, or a string in a list, gets one more letter.
    fn copies(&self) -> Vec<String> {
        let text = &self.repository.files[self.path];
        let is_object = text[..self.inside.start].ends_with('{');

        let copy = |element: &Range<usize>| {
            let element = &text[element.clone()];
            let name_end = match element.strip_prefix('"') {
                Some(string) => string.find('"').map(|length| 1 + length),
                None => element.find([' ', '=', ':']).filter(|_| is_object),
            };
            match name_end {
                Some(end) => format!("{}x{}", &element[..end], &element[end..]),
                None => element.to_owned(),
            }
        };
        self.elements.iter().take(MAX_COPIES).map(copy).collect()
    }

    fn with_only(&self, element: &str) -> Repository {
        self.edited(self.inside.clone(), element)
    }

    fn with_first(&self, element: &str) -> Repository {
        let start = self.elements[0].start;
        self.edited(start..start, &format!("{element}, "))
    }

    fn edited(&self, range: Range<usize>, text: &str) -> Repository {
        let mut copy = self.repository.clone();
        copy.files.get_mut(self.path).unwrap().replace_range(range, text);
        copy
    }
}

/// Collects the span of each list and object, with those of its elements.
struct CollectionFinder(Vec<(Range<usize>, Vec<Range<usize>>)>);

impl Visit for CollectionFinder {
    fn visit_array(&mut self, array: &Array) {
        let elements = array.iter().filter_map(hcl_edit::Span::span).collect();
        self.0.extend(array.span().map(|span| (span, elements)));
        visit_array(self, array);
    }

    fn visit_object(&mut self, object: &Object) {
        let items = object
            .iter()
            .filter_map(|(key, value)| Some(key.span()?.start..value.expr().span()?.end));
        self.0.extend(object.span().map(|span| (span, items.collect())));
        visit_object(self, object);
    }
}
