//! Pipes, sockets, devices, directories and links in place of a source.

use super::{TIDY, UNTIDY, left_behind};
use crate::helpers::program::{EXPORT, TestDir, make_pipe};
use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt, symlink};
use std::os::unix::net::UnixListener;
use std::path::Path;
use std::process::Command;

/// Creates a directory with an unformatted source and the files that `make` creates.
fn beside(make: impl FnOnce(&TestDir)) -> TestDir {
    let dir = TestDir::new(&[("z.rf.hcl", UNTIDY)]);
    make(&dir);
    dir
}

/// Checks that `fmt` prints `sentence` as an error and formats the other file.
fn assert_said(dir: &TestDir, sentence: &str) {
    let sentence = format!("error: {sentence}\n");
    dir.rf(&["fmt"]).status(4).out("z.rf.hcl\n").err(&sentence);
    assert_eq!(dir.read("z.rf.hcl"), TIDY);
    assert_eq!(left_behind(&dir.path("")), [""; 0]);
}

/// Checks that the `a.rf.hcl` that `make` creates is reported and not opened.
fn assert_not_regular(make: impl FnOnce(&Path)) {
    let sentence = "`a.rf.hcl` is not a regular file; exclude it or pass its content on \
        standard input (FILE_NOT_REGULAR)";
    let dir = beside(|dir| make(&dir.path("a.rf.hcl")));

    dir.rf(&["lint", "-A", "all"]).status(4).out("").err(&format!("error: {sentence}\n"));
    assert_said(&dir, sentence);
}

#[test]
fn only_regular_files_are_opened() {
    assert_not_regular(make_pipe);
    assert_not_regular(|path| drop(UnixListener::bind(path).unwrap()));
    assert_not_regular(|path| symlink("/dev/zero", path).unwrap());
    assert_not_regular(|path| symlink("/dev/tty", path).unwrap());
}

#[test]
#[ignore = "needs root and mknod"]
fn a_device_is_not_opened() {
    assert_not_regular(|path| {
        let status = Command::new("mknod").arg(path).args(["c", "1", "5"]).status().unwrap();
        assert!(status.success());
    });
}

#[test]
fn named_pipe_as_configuration_or_schema_does_not_block() {
    let dir = TestDir::new(&[("a.hcl", "a = 1\n"), ("z.rf.hcl", TIDY)]);
    make_pipe(&dir.path("pipe"));
    let said = "error: cannot read `pipe`: it is not a regular file";
    dir.rf(&["fmt", "--config", "pipe"]).status(2).err_contains(&[said]);
    dir.rf(&["schema", "check", "pipe"]).status(4).err_contains(&[said]);
    dir.rf(&["providers", "--save", "pipe"]).status(2).err_contains(&[said, "`--save -`"]);
    dir.rf(&["lint", "--var-file", "pipe"])
        .status(2)
        .err_contains(&["file; save the values in a file"]);
    let run = dir.rf(&["lint", "--schema", "pipe"]).status(1);
    assert!(run.out.contains("`pipe`: it is not a regular file"), "{run:?}");
    fs::rename(dir.path("pipe"), dir.path("rf-lint.toml")).unwrap();
    dir.rf(&["fmt"]).status(2).err_contains(&["cannot read `rf-lint.toml`"]);
}

#[test]
fn named_pipe_as_ignore_file_does_not_block() {
    for (pipe, left) in [
        ("a/b/.gitignore", "z.rf.hcl"),
        ("a/.ignore", "z.rf.hcl"),
        (".gitignore", ""),
        (".git/info/exclude", ""),
    ] {
        let dir = TestDir::new(&[("a/b/c.rf.hcl", UNTIDY), ("z.rf.hcl", UNTIDY)]);
        std::fs::create_dir_all(dir.path(".git/info")).unwrap();
        make_pipe(&dir.path(pipe));
        let said = format!("`{pipe}` is not a regular file");
        let run = dir.rf(&["fmt", "--check"]).status(4).err_contains(&[&said]);
        assert_eq!(run.out.lines().collect::<Vec<_>>().join(" "), left);
        // Files in the parent directories matter as well.
        dir.rf(&["fmt", "--check", "a/b"]).status(4).err_contains(&[pipe]);
        let run = dir.rf(&["fmt", "--check", "--no-ignore"]).status(1);
        assert_eq!(run.out, "a/b/c.rf.hcl\nz.rf.hcl\n");
    }
}

#[test]
fn directory_is_not_a_source_file() {
    let dir = beside(|dir| dir.write("a.hcl/b.rf.hcl", UNTIDY));
    dir.rf(&["fmt"]).status(0).out("a.hcl/b.rf.hcl\nz.rf.hcl\n").err("");
    dir.write("rf-lint.toml/x", "");
    dir.rf(&["fmt"]).status(2).err("error: cannot read `rf-lint.toml`: it is a directory\n");
}

#[test]
fn file_with_several_paths_is_written_once() {
    let dir = beside(|dir| symlink("z.rf.hcl", dir.path("a.rf.hcl")).expect("it is new"));
    let names = ["fmt", "a.rf.hcl", "z.rf.hcl", "./z.rf.hcl", ".", "a.rf.hcl"];
    dir.rf(&names).status(0).out("z.rf.hcl\n").err("");
    assert_eq!(dir.read("z.rf.hcl"), TIDY);
    assert!(dir.path("a.rf.hcl").is_symlink());
}

#[test]
fn files_with_several_hard_links_are_refused() {
    let dir = beside(|dir| {
        dir.write("a.rf.hcl", UNTIDY);
        fs::hard_link(dir.path("a.rf.hcl"), dir.path("backup")).expect("it is new");
    });
    assert_said(
        &dir,
        "cannot write `a.rf.hcl`: it has 2 hard links, which writing would break; \
         replace them with copies or symlinks, or exclude it",
    );
}

#[test]
fn symlink_cycle_ends() {
    let dir = beside(|dir| {
        dir.write("d/a.rf.hcl", UNTIDY);
        symlink("..", dir.path("d/up")).expect("it is new");
        symlink("d", dir.path("again")).expect("it is new");
        symlink("round.rf.hcl", dir.path("round.rf.hcl")).expect("it is new");
    });
    let run = dir.rf(&["fmt"]).status(4).out("d/a.rf.hcl\nz.rf.hcl\n");
    run.err(
        "error: `round.rf.hcl` is a broken symlink; restore its target or \
         remove it (FILE_UNREADABLE)\n",
    );
}

#[test]
fn symlink_target_outside_is_written_only_if_named() {
    let outside = TestDir::new(&[("a.rf.hcl", UNTIDY), ("more/b.rf.hcl", UNTIDY)]);
    let dir = beside(|dir| {
        symlink(outside.path("a.rf.hcl"), dir.path("a.rf.hcl")).expect("it is new");
        symlink(outside.path("more"), dir.path("more")).expect("it is new");
    });
    for args in [&["fmt"][..], &["lint", "--fix", "-W", "all"]] {
        let run = dir.rf(args).status(4);
        assert_eq!(run.err.matches("(SYMLINK_OUTSIDE_ROOT)").count(), 2, "{run:?}");
        assert_eq!(
            (outside.read("a.rf.hcl"), outside.read("more/b.rf.hcl")),
            (UNTIDY.into(), UNTIDY.into())
        );
    }
    dir.rf(&["fmt", "a.rf.hcl", "more"]).status(0).out("a.rf.hcl\nmore/b.rf.hcl\n");
    assert_eq!(
        (outside.read("a.rf.hcl"), outside.read("more/b.rf.hcl")),
        (TIDY.into(), TIDY.into())
    );
    assert!(dir.path("a.rf.hcl").is_symlink() && dir.path("more").is_symlink());
}

#[test]
#[ignore = "needs root"]
fn permissions_and_owner_are_kept() {
    let dir = beside(|_| {});
    let path = dir.path("z.rf.hcl");
    std::os::unix::fs::chown(&path, Some(12_345), Some(54_321)).unwrap();
    fs::set_permissions(&path, fs::Permissions::from_mode(0o4751)).unwrap();
    dir.rf(&["fmt"]).status(0).out("z.rf.hcl\n").err("");
    let metadata = fs::metadata(&path).unwrap();
    assert_eq!(metadata.mode() & 0o7777, 0o4751);
    assert_eq!((metadata.uid(), metadata.gid()), (12_345, 54_321));
}

#[test]
#[ignore = "needs root"]
fn root_keeps_the_owner_of_generated_files() {
    let dir = TestDir::new(&EXPORT);

    for (args, name) in [
        (&["lint", "--write-baseline"][..], "rf-baseline.jsonl"),
        (&["lint", "--report", "json=report.json"], "report.json"),
        (&["providers", "--save", "export.json"], ".rf/providers/example/shop/1.2.0.json"),
    ] {
        dir.rf(args).status(0);
        std::os::unix::fs::chown(dir.path(name), Some(12_345), Some(54_321)).unwrap();

        dir.rf(args).status(0);
        let metadata = fs::metadata(dir.path(name)).unwrap();
        assert_eq!((metadata.uid(), metadata.gid()), (12_345, 54_321), "{name}");
    }
}

/// Returns an access control list of Linux that lets `user` write, and gives the group no access.
#[cfg(target_os = "linux")]
fn access_list(user: u32) -> Vec<u8> {
    // Each entry has a tag (owner, user, group, mask, others), permissions and an id.
    let entries: [(u16, u16, u32); 5] =
        [(1, 6, !0), (2, 6, user), (4, 0, !0), (16, 6, !0), (32, 0, !0)];
    let mut list = 2_u32.to_le_bytes().to_vec();
    for (tag, permissions, id) in entries {
        list.extend(
            [&tag.to_le_bytes()[..], &permissions.to_le_bytes(), &id.to_le_bytes()].concat(),
        );
    }
    list
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs a file system with access control lists and extended attributes"]
fn access_lists_and_extended_attributes_are_kept() {
    const ACCESS: &str = "system.posix_acl_access";
    let dir = tempfile::tempdir().unwrap();
    let [listed, plain] = ["listed.hcl", "plain.hcl"].map(|name| dir.path().join(name));
    fs::write(&listed, "a=1\n").unwrap();
    fs::write(&plain, "a=1\n").unwrap();
    xattr::set(&listed, ACCESS, &access_list(1234)).unwrap();
    xattr::set(&listed, "user.origin", b"template").unwrap();
    xattr::set(dir.path(), "system.posix_acl_default", &access_list(4321)).unwrap();

    crate::helpers::program::run_in(dir.path(), &["fmt"], b"")
        .status(0)
        .out("listed.hcl\nplain.hcl\n");
    assert_eq!(xattr::get(&listed, ACCESS).unwrap(), Some(access_list(1234)));
    assert_eq!(xattr::get(&listed, "user.origin").unwrap().unwrap(), b"template");
    assert_eq!(xattr::get(&plain, ACCESS).unwrap(), None);
}
