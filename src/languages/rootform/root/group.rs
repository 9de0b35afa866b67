//! Grouping of files into source roots. A directory that contains a file with a manifest is a root,
//! and a file belongs to the nearest root above it.

use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Source root that a file belongs to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Membership {
    /// The file belongs to the root in this directory.
    Root(PathBuf),
    /// The file does not belong to a root.
    Alone,
}

/// Returns the root that each of `files` belongs to. Each file is given as its path and whether it
/// contains a manifest.
///
/// Paths are compared as written, so they must all be absolute or all be relative to the same
/// directory.
#[deprecated(note = "use `project::Project`, which finds the source roots")]
pub fn group(files: &[(&Path, bool)]) -> Vec<Membership> {
    let roots: HashSet<&Path> = files
        .iter()
        .filter(|(_, has_manifest)| *has_manifest)
        .filter_map(|(path, _)| path.parent())
        .collect();

    files.iter().map(|(path, _)| membership(path, &roots)).collect()
}

fn membership(file: &Path, roots: &HashSet<&Path>) -> Membership {
    let directory = file.parent().unwrap_or(Path::new(""));
    match directory.ancestors().find(|ancestor| roots.contains(ancestor)) {
        Some(root) => Membership::Root(root.to_owned()),
        None => Membership::Alone,
    }
}

#[cfg(test)]
mod tests {
    #![expect(deprecated)]

    use super::*;

    #[test]
    fn file_belongs_to_the_nearest_root() {
        let files = [
            ("a/dialect.rf.hcl", true),
            ("a/x/y.rf.hcl", false),
            ("a/x/z/pack.rf.hcl", true),
            ("a/x/z/w/p.rf.hcl", false),
            ("b/c.rf.hcl", false),
            ("d.rf.hcl", false),
        ];
        let files = files.map(|(path, has_manifest)| (Path::new(path), has_manifest));
        let root = |path: &str| Membership::Root(PathBuf::from(path));
        assert_eq!(
            group(&files),
            [
                root("a"),
                root("a"),
                root("a/x/z"),
                root("a/x/z"),
                Membership::Alone,
                Membership::Alone
            ]
        );
    }

    #[test]
    fn root_can_be_the_current_directory() {
        let files = [(Path::new("dialect.rf.hcl"), true), (Path::new("a/b.rf.hcl"), false)];
        assert_eq!(group(&files), vec![Membership::Root(PathBuf::new()); 2]);
    }
}
