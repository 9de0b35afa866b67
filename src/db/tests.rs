//! Tests of what is computed again after a change.

use super::*;
use crate::config::ConfigChoice;
use std::sync::Barrier;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// The length of a file. Its readers are kept if a change leaves it as it was.
#[derive(PartialEq)]
struct TextLength(usize);

impl Derived for TextLength {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self(files.text(path).unwrap().len())
    }
}

/// The sum of the lengths of the files in a directory.
struct TotalLength(usize);

impl Derived for TotalLength {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        Self(listing.entries.iter().map(|entry| files.get::<TextLength>(&entry.path).0).sum())
    }
}

fn in_memory() -> Workspace {
    let documents = Arc::<Documents>::default();
    let finder = ConfigFinder::new(
        ConfigChoice::None,
        Arc::clone(&documents),
        |_| Vec::new(),
        <_>::default(),
    );
    let mut workspace = Workspace::new(documents, finder, Schemas::default());
    workspace.storage = Storage::Memory;
    workspace
}

#[test]
fn only_values_that_depend_on_a_change_are_discarded() {
    let mut workspace = in_memory();

    // Returns the number of discarded totals, and the totals of `/a` and `/b`.
    let mut set = |path: &str, text| {
        workspace.set_text(Path::new(path), text);
        let discarded = workspace.apply_changes::<TotalLength>().len();
        (
            discarded,
            ["/a", "/b"].map(|path| workspace.files().get::<TotalLength>(Path::new(path)).0),
        )
    };

    assert_eq!(set("/a/x.hcl", Some("1")), (0, [1, 0]));
    assert_eq!(set("/b/x.hcl", Some("22")), (1, [1, 2]));
    assert_eq!(set("/b/x.hcl", Some("33")), (0, [1, 2]));
    assert_eq!(set("/b/x.hcl", Some("444")), (1, [1, 3]));
    assert_eq!(set("/a/x.hcl", None), (1, [0, 3]));
}

#[test]
fn without_readers_a_change_discards_everything() {
    let mut workspace = in_memory();
    workspace.tuning.records_readers = false;
    for text in ["1", "22"] {
        workspace.set_text(Path::new("/a/x.hcl"), Some(text));
        workspace.apply_changes::<TotalLength>();
        assert_eq!(workspace.files().get::<TotalLength>(Path::new("/a")).0, text.len());
    }
}

#[test]
fn parent_and_name_agree_with_the_standard_library() {
    const PIECES: [&str; 4] = ["", "a", "/", "."];

    // Each digit of the number in base 4 selects a piece, which gives all texts of up to six characters.
    for number in 0..4_usize.pow(6) {
        let text: String = (0..6).map(|digit| PIECES[(number >> (2 * digit)) % 4]).collect();
        let path = Path::new(&text);
        assert_eq!(super::parent(path).as_os_str(), path.parent().unwrap_or(path).as_os_str());
        assert_eq!(crate::source::path::file_name(path), path.file_name());
    }
}

#[test]
fn files_share_their_syntax_while_they_are_equal() {
    let mut workspace = in_memory();
    let mut is_shared_with = |path: &str, text| {
        workspace.set_text(Path::new(path), Some(text));
        workspace.apply_changes::<TotalLength>();
        let syntax = |path: &str| workspace.files().get::<ParsedFile>(Path::new(path));
        assert_eq!(*syntax(path).text, *text);
        Arc::ptr_eq(&syntax("/a/main.tf"), &syntax(path))
    };

    assert!(is_shared_with("/a/main.tf", "a = 1"));
    assert!(is_shared_with("/b/main.tf", "a = 1"));
    assert!(!is_shared_with("/b/other.tf", "a = 1"));
    assert!(!is_shared_with("/b/main.tf", "a = 2"));
}

/// Reads the value of the next path among `/a`, `/b`, and `/a` again.
struct Circular;

/// Holds back each thread that computes a [`Circular`], until all of them have entered the cycle.
struct Rendezvous(Barrier, AtomicUsize);

impl Derived for Circular {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        if let Some(Rendezvous(barrier, arrivals)) = files.option()
            && arrivals.fetch_add(1, Ordering::SeqCst) < 2
        {
            barrier.wait();
        }

        files.get::<Self>(Path::new(if path == Path::new("/a") { "/b" } else { "/a" }));
        Self
    }
}

#[test]
#[should_panic(expected = "depends on itself: Circular(/a) -> Circular(/b) -> Circular(/a)")]
fn a_value_that_depends_on_itself_panics() {
    in_memory().files().get::<Circular>(Path::new("/a"));
}

#[test]
fn a_cycle_through_two_threads_panics_in_both() {
    let mut workspace = in_memory();
    workspace.set_option(Rendezvous(Barrier::new(2), AtomicUsize::new(0)));
    let files = workspace.files();

    thread::scope(|scope| {
        let threads =
            ["/a", "/b"].map(|path| scope.spawn(move || files.get::<Circular>(Path::new(path))));
        for thread in threads {
            let panic = thread.join().err().expect("a panic");
            let message = panic.downcast::<String>().unwrap();
            assert!(message.contains("Circular(/b) -> Circular(/a)"), "{message}");
        }
    });
}
