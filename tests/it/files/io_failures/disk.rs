//! Full disks, read-only file systems and files that cannot be written.

use super::{UNTIDY, count_tidy, left_behind, name, script, source, with_mounts, write_untidy};
use crate::helpers::program::{Run, TestDir};
use indoc::indoc;

/// Mounts a small disk at `disk`, copies the sources to it, and fills it except for `$ROOM` bytes.
const FULL_DISK: &str = "mkdir disk; mount -t tmpfs -o size=2m tmpfs disk; \
    cp -r d0 d1 d2 disk; mkdir disk/.git; head -c $ROOM /dev/zero > disk/room; \
    head -c 4m /dev/zero > disk/filler 2> /dev/null || true; rm disk/room; cd disk; ";

/// Copies the files from the disk, which is only mounted for the script.
const KEEP: &str = "rm -rf ../d0 ../d1 ../d2; cp -a d0 d1 d2 ..";

#[test]
#[ignore = "needs unshare, and the right to mount"]
fn full_disk_does_not_lose_data() {
    for (room, some) in [(0, false), (40_000, true)] {
        let dir = TestDir::new(&[]);
        write_untidy(&dir, 60);
        let run = format!(
            "ROOM={room}; {FULL_DISK} status=0; \"$RF\" fmt || status=$?; {KEEP}; exit $status"
        );
        let run = with_mounts(&dir, &run);
        let tidy = count_tidy(&dir, 60);
        assert_eq!(left_behind(&dir.path("d0")), [""; 0]);
        assert_eq!(run.out.lines().count(), tidy, "it names the files that it wrote");
        if some {
            // There is enough space for the temporary files, so all files can be written.
            assert_eq!((run.status, tidy), (Some(0), 60), "{run:?}");
        } else {
            assert_eq!((run.status, tidy), (Some(4), 0), "{run:?}");
            for number in 0..60 {
                let sentence =
                    format!("error: cannot write `{}`: no space left on device\n", name(number));
                assert!(run.err.contains(&sentence), "{}", run.err);
            }
        }
    }
}

#[test]
#[ignore = "needs unshare, and the right to mount"]
fn full_disk_does_not_leave_partial_files() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, 60);
    let run = format!(
        "ROOM=0; {FULL_DISK} printf old > ../report || true; \
         \"$RF\" lint --report json=new.json > /dev/null || echo $?; ls new.json || true; \
         \"$RF\" init || echo $?; ls rf-lint.toml || true; ls -A",
    );
    let run = with_mounts(&dir, &run);
    assert_eq!(
        run.out,
        indoc! {"
            4
            4
            .git
            d0
            d1
            d2
            filler
        "},
        "{}",
        run.err
    );
    for what in ["the report `new.json`", "`rf-lint.toml`"] {
        let sentence = format!("error: cannot write {what}: no space left on device");
        assert!(run.err.contains(&sentence), "{}", run.err);
    }
}

#[test]
#[ignore = "needs unshare, and the right to mount"]
fn read_only_file_system_is_reported() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, 6);
    dir.write("a.rf.hcl", UNTIDY);
    let run = "mount --bind d0 d0; mount -o remount,bind,ro d0; \"$RF\" fmt";
    let run = with_mounts(&dir, run);
    assert_eq!(run.status, Some(4));
    assert_eq!(count_tidy(&dir, 6), 4, "{}", run.err);
    for number in [0, 3] {
        assert!(run.err.contains(&format!(
            "error: cannot write `{}`: it is read-only; make it writable or exclude it\n",
            name(number)
        )));
    }
    assert_eq!(run.err.lines().count(), 2);
}

/// Runs `rf fmt` while `chattr` has set the attribute `flag` on `what`.
fn with_attribute(dir: &TestDir, flag: &str, what: &str) -> Run {
    let run = format!(
        "chattr +{flag} {what} || exit 99; \"$RF\" fmt; status=$?; chattr -{flag} {what}; exit $status"
    );
    script(dir, &run)
}

#[test]
#[ignore = "needs root and chattr"]
fn read_only_directory_does_not_stop_other_files() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, 6);
    let run = with_attribute(&dir, "i", "d1");
    assert_eq!(run.status, Some(4), "{run:?}");
    assert_eq!(count_tidy(&dir, 6), 4);
    let sentence =
        "`d1/f1.rf.hcl`: cannot create a file in its directory: operation not permitted\n";
    assert!(run.err.contains(sentence), "{}", run.err);
}

#[test]
#[ignore = "needs root and chattr"]
fn immutable_and_append_only_files_are_not_written() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, 6);
    for flag in ["i", "a"] {
        let run = with_attribute(&dir, flag, "d1/f1.rf.hcl");
        assert_eq!(run.status, Some(4), "{run:?}");
        assert!(run.err.contains("`d1/f1.rf.hcl`: it is read-only"), "{}", run.err);
        assert_eq!(count_tidy(&dir, 6), 5);
    }
}

/// The superuser can write everywhere, so this test runs `rf` as another user.
#[test]
#[ignore = "needs root and setpriv"]
fn directory_of_another_user_is_not_changed() {
    let dir = TestDir::new(&[]);
    write_untidy(&dir, 6);
    // Other users must be able to read the directory.
    let run = "chmod -R a+rX . && chmod a+w d0 d0/* && d=$(mktemp -d) && cp \"$RF\" \"$d/rf\" && \
        chmod -R a+rX \"$d\" && setpriv --reuid 65534 --regid 65534 --clear-groups \"$d/rf\" fmt; \
        status=$?; rm -rf \"$d\"; exit $status";
    let run = script(&dir, run);
    assert_eq!(run.status, Some(4), "{run:?}");
    assert_eq!((run.out.as_str(), count_tidy(&dir, 6)), ("", 0), "{}", run.err);
    for (file, why) in [
        ("d1/f1.rf.hcl", "it is read-only; make it writable or exclude it"),
        (
            "d0/f0.rf.hcl",
            "cannot preserve its ownership by user 0 and group 0; run the command as its owner",
        ),
    ] {
        assert!(run.err.contains(&format!("cannot write `{file}`: {why}\n")), "{}", run.err);
    }
    assert_eq!(dir.read(&name(0)), source(0, false));
    assert_eq!(left_behind(&dir.path("d0")), [""; 0]);
}
