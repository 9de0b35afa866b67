//! Tests of replacing files: preserved metadata, rejected changes, and no leftover files.

use crate::source::Source;
use crate::source::atomic_write::{ReplaceErrorKind, Replacer};
use crate::tests::helpers::rerun::{NOBODY, is_unprivileged, rerun_as_nobody, rerun_path};
use std::fs::{self, Permissions};
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown, symlink};
use std::path::{Path, PathBuf};
use tempfile::TempDir;

/// Creates a directory with a file `a.hcl`, and reads the file.
fn file() -> (TempDir, PathBuf, Source) {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("a.hcl");
    fs::write(&path, "old").unwrap();
    let source = Source::read(&path).unwrap();
    (dir, path, source)
}

fn names(dir: &Path) -> Vec<String> {
    let mut names: Vec<_> = fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    names.sort();
    names
}

/// Checks that replacing the text of `source` fails without changing the directory. Returns the
/// reason.
fn refused(source: &Source, text: &str) -> (ReplaceErrorKind, String) {
    let dir = source.path.parent().unwrap();
    let before = names(dir);
    let error = Replacer::default().replace(source, "new").unwrap_err();
    assert_eq!(names(dir), before);
    assert_eq!(fs::read_to_string(&source.path).unwrap(), text);
    let message = error.to_string();
    (error.kind, message)
}

#[test]
fn write_replaces_the_text_and_keeps_the_permissions() {
    let (dir, path, source) = file();
    for mode in [0o640, 0o755, 0o600, 0o4711] {
        fs::write(&path, "old").unwrap();
        fs::set_permissions(&path, Permissions::from_mode(mode)).unwrap();
        Replacer::default().replace(&source, "new").unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "new");
        assert_eq!(fs::metadata(&path).unwrap().mode() & 0o7777, mode);
    }
    assert_eq!(names(dir.path()), ["a.hcl"]);
}

#[test]
fn file_can_become_empty() {
    let (_dir, path, source) = file();
    Replacer::default().replace(&source, "").unwrap();
    assert_eq!(fs::read_to_string(path).unwrap(), "");
}

#[test]
fn symlink_is_kept_and_its_target_is_replaced() {
    let (dir, path, _) = file();
    fs::create_dir(dir.path().join("links")).unwrap();
    let link = dir.path().join("links/b.hcl");
    symlink("../a.hcl", dir.path().join("links/c.hcl")).unwrap();
    symlink("c.hcl", &link).unwrap();
    Replacer::default().replace(&Source::read(&link).unwrap(), "new").unwrap();
    assert_eq!(fs::read_link(&link).unwrap(), Path::new("c.hcl"));
    assert!(!path.is_symlink());
    assert_eq!(fs::read_to_string(path).unwrap(), "new");
    assert_eq!(names(dir.path()), ["a.hcl", "links"]);
}

#[test]
fn file_that_changed_after_reading_is_not_written() {
    let (_dir, path, source) = file();
    // The file has the same size and modification time, so only its contents reveal the change.
    let time = fs::metadata(&path).unwrap().modified().unwrap();
    fs::write(&path, "odd").unwrap();
    fs::File::options().write(true).open(&path).unwrap().set_modified(time).unwrap();
    let (kind, message) = refused(&source, "odd");
    assert!(matches!(kind, ReplaceErrorKind::Changed));
    assert!(
        message.ends_with("a.hcl`: it changed since it was read; run the command again"),
        "{message}"
    );
}

#[test]
fn file_replaced_by_the_same_text_is_written() {
    let (dir, path, source) = file();
    fs::write(dir.path().join("b.hcl"), "old").unwrap();
    fs::rename(dir.path().join("b.hcl"), &path).unwrap();
    Replacer::default().replace(&source, "new").unwrap();
    assert_eq!(fs::read_to_string(path).unwrap(), "new");
}

#[test]
fn file_removed_after_reading_is_not_created_again() {
    let (dir, path, source) = file();
    fs::remove_file(&path).unwrap();
    let error = Replacer::default().replace(&source, "new").unwrap_err();
    assert!(matches!(error.kind, ReplaceErrorKind::Removed), "{error}");
    assert_eq!(names(dir.path()), [""; 0]);
    fs::create_dir(&path).unwrap();
    let error = Replacer::default().replace(&source, "new").unwrap_err();
    assert!(matches!(error.kind, ReplaceErrorKind::Changed), "{error}");
}

#[test]
fn hard_linked_file_is_refused() {
    let (dir, path, source) = file();
    fs::hard_link(&path, dir.path().join("b.hcl")).unwrap();
    let (kind, message) = refused(&source, "old");
    assert!(matches!(kind, ReplaceErrorKind::HardLinked(2)));
    assert!(message.contains("it has 2 hard links"), "{message}");
}

#[test]
fn read_only_file_is_refused() {
    if !is_unprivileged() {
        return;
    }

    let (_dir, path, source) = file();
    fs::set_permissions(&path, Permissions::from_mode(0o444)).unwrap();
    let (kind, message) = refused(&source, "old");
    assert!(matches!(kind, ReplaceErrorKind::ReadOnly));
    assert!(message.contains("it is read-only"), "{message}");
}

#[test]
fn read_only_directory_is_refused() {
    if !is_unprivileged() {
        return;
    }

    let (dir, _, source) = file();
    fs::set_permissions(dir.path(), Permissions::from_mode(0o555)).unwrap();
    let (kind, message) = refused(&source, "old");
    fs::set_permissions(dir.path(), Permissions::from_mode(0o755)).unwrap();
    assert!(matches!(kind, ReplaceErrorKind::Directory(_)));
    assert!(message.contains("cannot create a file in its directory"), "{message}");
}

#[test]
#[ignore = "needs root"]
fn owner_and_group_are_kept() {
    let (_dir, path, source) = file();
    chown(&path, Some(12_345), Some(54_321)).unwrap();
    fs::set_permissions(&path, Permissions::from_mode(0o4750)).unwrap();
    Replacer::default().replace(&source, "new").unwrap();
    let metadata = fs::metadata(&path).unwrap();
    assert_eq!((metadata.uid(), metadata.gid()), (12_345, 54_321));
    assert_eq!(metadata.mode() & 0o7777, 0o4750);
}

#[test]
#[ignore = "needs root"]
fn file_of_another_owner_is_refused() {
    let Some(path) = rerun_path() else {
        let (dir, path, _) = file();
        fs::set_permissions(dir.path(), Permissions::from_mode(0o777)).unwrap();
        fs::set_permissions(&path, Permissions::from_mode(0o666)).unwrap();
        return rerun_as_nobody(&path);
    };
    let source = Source::read(path).unwrap();
    let (kind, message) = refused(&source, "old");
    assert!(matches!(kind, ReplaceErrorKind::Owner { user: 0, .. }), "{message}");
    assert!(message.contains("its ownership by user 0"), "{message}");
    assert!(message.ends_with("run the command as its owner"), "{message}");
}

/// Creates a file as `chown -R nobody` leaves it: that user isn't in its group.
fn file_with_foreign_group(mode: u32) -> (TempDir, PathBuf) {
    let (dir, path, _) = file();
    chown(dir.path(), Some(NOBODY), None).unwrap();
    chown(&path, Some(NOBODY), Some(54_321)).unwrap();
    fs::set_permissions(&path, Permissions::from_mode(mode)).unwrap();
    (dir, path)
}

#[test]
#[ignore = "needs root"]
fn group_without_own_rights_is_dropped() {
    if let Some(path) = rerun_path() {
        return Replacer::default().replace(&Source::read(path).unwrap(), "new").unwrap();
    }

    for mode in [0o644, 0o600, 0o755] {
        let (_dir, path) = file_with_foreign_group(mode);
        rerun_as_nobody(&path);
        assert_eq!(fs::read_to_string(&path).unwrap(), "new");
        assert_eq!(fs::metadata(&path).unwrap().mode() & 0o7777, mode);
    }
}

#[test]
#[ignore = "needs root"]
fn group_with_own_rights_is_refused() {
    if let Some(path) = rerun_path() {
        let (kind, message) = refused(&Source::read(path).unwrap(), "old");
        assert!(matches!(kind, ReplaceErrorKind::Group(54_321)), "{message}");
        assert!(message.contains("use `chgrp`"), "{message}");
        return;
    }

    for mode in [0o664, 0o640, 0o604, 0o2755] {
        let (_dir, path) = file_with_foreign_group(mode);
        rerun_as_nobody(&path);
    }

    // The mode shows the list's mask, and hides that the group itself can't read the file.
    #[cfg(target_os = "linux")]
    {
        let (owner, named_user, group, mask, others) = (0x01, 0x02, 0x04, 0x10, 0x20);
        let entries: [(u16, u16); 5] =
            [(owner, 6), (named_user, 4), (group, 0), (mask, 4), (others, 4)];
        let mut acl = 2_u32.to_le_bytes().to_vec();
        for (tag, rights) in entries {
            acl.extend([tag, rights].into_iter().flat_map(u16::to_le_bytes));
            acl.extend(12_345_u32.to_le_bytes());
        }

        let (_dir, path) = file_with_foreign_group(0o644);
        xattr::set(&path, "system.posix_acl_access", &acl).unwrap();
        rerun_as_nobody(&path);
    }
}

#[test]
fn file_with_two_changes_is_restored() {
    let (dir, path, source) = file();
    let other = dir.path().join("b.hcl");
    fs::write(&other, "edited").unwrap();

    let changes = [
        (source, "halfway"),
        (Source { path: path.clone(), text: "halfway".into() }, "new"),
        (Source { path: other, text: "old".into() }, "new"),
    ];
    let errors = Replacer::default().replace_together(&changes).unwrap_err();
    assert_eq!(errors.len(), 1, "{errors:?}");
    assert_eq!(fs::read_to_string(path).unwrap(), "old");
}
