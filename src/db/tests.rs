//! Tests of what is computed again after a change.

use super::*;
use crate::config::ConfigChoice;

#[derive(PartialEq)]
struct Length(usize);

impl Derived for Length {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self(files.text(path).unwrap().len())
    }
}

struct Total(usize);

impl Derived for Total {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        Self(listing.entries.iter().map(|entry| files.get::<Length>(&entry.path).0).sum())
    }
}

fn in_memory() -> Workspace {
    let documents = Arc::<Documents>::default();
    let finder = ConfigFinder::new(ConfigChoice::None, Arc::clone(&documents), |_| Vec::new());
    let mut workspace = Workspace::new(documents, finder, Schemas::default());
    workspace.storage = Storage::Memory;
    workspace
}

#[test]
fn only_values_that_depend_on_a_change_are_discarded() {
    let mut workspace = in_memory();
    let mut set = |path: &str, text| {
        workspace.set_text(Path::new(path), text);
        let discarded = workspace.apply_changes::<Total>().len();
        (discarded, ["/a", "/b"].map(|path| workspace.files().get::<Total>(Path::new(path)).0))
    };
    assert_eq!(set("/a/x.hcl", Some("1")), (0, [1, 0]));
    assert_eq!(set("/b/x.hcl", Some("22")), (1, [1, 2]));
    assert_eq!(set("/b/x.hcl", Some("33")), (0, [1, 2]));
    assert_eq!(set("/b/x.hcl", Some("444")), (1, [1, 3]));
    assert_eq!(set("/a/x.hcl", None), (1, [0, 3]));
}

#[test]
fn without_readers_a_change_discards_everything() {
    let mut workspace = Workspace { records_readers: false, ..in_memory() };
    for text in ["1", "22"] {
        workspace.set_text(Path::new("/a/x.hcl"), Some(text));
        workspace.apply_changes::<Total>();
        assert_eq!(workspace.files().get::<Total>(Path::new("/a")).0, text.len());
    }
}

#[test]
fn parent_and_name_agree_with_the_standard_library() {
    for number in 0..4_usize.pow(6) {
        let text: String = (0..6).map(|at| ["", "a", "/", "."][(number >> (2 * at)) % 4]).collect();
        let path = Path::new(&text);
        assert_eq!(super::parent(path).as_os_str(), path.parent().unwrap_or(path).as_os_str());
        assert_eq!(crate::path::file_name(path), path.file_name());
    }
}

#[test]
fn files_share_their_syntax_while_they_are_equal() {
    let mut workspace = in_memory();
    let mut is_shared_with = |path: &str, text| {
        workspace.set_text(Path::new(path), Some(text));
        workspace.apply_changes::<Total>();
        let syntax = |path: &str| workspace.files().get::<ParsedFile>(Path::new(path));
        assert_eq!(*syntax(path).text, *text);
        Arc::ptr_eq(&syntax("/a/main.tf"), &syntax(path))
    };

    assert!(is_shared_with("/a/main.tf", "a = 1"));
    assert!(is_shared_with("/b/main.tf", "a = 1"));
    assert!(!is_shared_with("/b/other.tf", "a = 1"));
    assert!(!is_shared_with("/b/main.tf", "a = 2"));
}
