//! A file has the same settings and the same name in reports, however the user spells its path.

use crate::helpers::program::TestDir;

const UNFORMATTED: &str = "locals {\n  port=80\n}\n";

fn project() -> TestDir {
    TestDir::new(&[
        ("rf-lint.toml", "[files]\nexclude = [\"modules/vpc\"]\n"),
        ("modules/vpc/main.tf", UNFORMATTED),
        ("modules/dns/main.tf", UNFORMATTED),
    ])
}

fn assert_only_included_file_is_formatted(dir: &TestDir) {
    assert_eq!(dir.read("modules/vpc/main.tf"), UNFORMATTED);
    assert_ne!(dir.read("modules/dns/main.tf"), UNFORMATTED);
}

#[test]
fn a_path_in_another_letter_case_has_the_settings_of_the_real_one() {
    let dir = project();
    let run = dir.rf(&["fmt", "Modules"]);

    if dir.path("MODULES").exists() {
        run.status(0);
        assert_only_included_file_is_formatted(&dir);
        dir.rf(&["fmt", "--force-exclude", "modules/VPC/Main.tf"]).status(0);
        assert_only_included_file_is_formatted(&dir);
    } else {
        run.err_contains(&["`Modules`"]);
    }
}

#[test]
#[cfg(windows)]
fn wildcards_are_expanded() {
    let dir = project();
    assert!(dir.command(&["fmt", r"modules\dns\*.tf"]).output().unwrap().status.success());
    assert_only_included_file_is_formatted(&dir);
}

#[test]
fn a_long_path_is_written() {
    let path = format!("{}main.tf", "a-directory-with-a-long-name/".repeat(10));
    let dir = TestDir::new(&[(&path, UNFORMATTED)]);
    dir.rf(&["fmt"]).status(0);
    assert_ne!(dir.read(&path), UNFORMATTED);
}

#[test]
#[cfg(windows)]
fn a_write_waits_for_a_program_that_has_the_file_open() {
    use std::os::windows::fs::OpenOptionsExt;
    const SHARE_READ: u32 = 1;

    let dir = project();
    let mut options = std::fs::File::options();
    let held = options.read(true).share_mode(SHARE_READ).open(dir.path("modules/dns/main.tf"));

    let child = dir.command(&["fmt"]).spawn().unwrap();
    std::thread::sleep(std::time::Duration::from_millis(700));
    drop(held.unwrap());
    assert!(child.wait_with_output().unwrap().status.success());
    assert_only_included_file_is_formatted(&dir);
}

#[cfg(unix)]
mod through_a_symlink {
    use super::*;
    use crate::helpers::program::{finish, temporary_directory};
    use std::os::unix::fs::symlink;

    /// Runs a `test` with a project, and with the path of a symlink to it.
    fn with_alias(test: impl Fn(&TestDir, &str)) {
        let (dir, outside) = (project(), temporary_directory());
        let alias = outside.path().join("alias");
        symlink(dir.path(""), &alias).unwrap();
        test(&dir, alias.to_str().unwrap());
    }

    #[test]
    fn exclusions_apply() {
        for line in [
            "--config ALIAS/rf-lint.toml",
            "--config ALIAS/rf-lint.toml ALIAS",
            "--config rf-lint.toml ALIAS/modules",
            "--config ALIAS/rf-lint.toml --force-exclude ALIAS/modules/dns modules/vpc/main.tf",
            "--no-config --exclude modules/vpc ALIAS",
        ] {
            with_alias(|dir, alias| {
                let line = format!("fmt {}", line.replace("ALIAS", alias));
                dir.rf(&line.split(' ').collect::<Vec<_>>()).status(0);
                assert_only_included_file_is_formatted(dir);
            });
        }
    }

    #[test]
    fn a_symlink_in_the_project_leads_to_the_configuration_or_to_the_files() {
        for (config, path) in [("alias", "real"), ("real", "alias"), ("alias", "alias")] {
            let dir = TestDir::new(&[
                ("real/rf-lint.toml", "[files]\nexclude = [\"vendored\"]\n"),
                ("real/vendored/main.tf", UNFORMATTED),
                ("real/main.tf", UNFORMATTED),
            ]);
            dir.link("alias", "real");

            dir.rf(&["fmt", "--config", &format!("{config}/rf-lint.toml"), path]).status(0);
            assert_eq!(dir.read("real/vendored/main.tf"), UNFORMATTED);
            assert_ne!(dir.read("real/main.tf"), UNFORMATTED);
        }
    }

    #[test]
    fn reports_start_at_the_repository() {
        with_alias(|dir, alias| {
            let mut command = dir.command(&["check", "--format", "github", alias]);
            let run = finish(command.env("GITHUB_WORKSPACE", alias), b"");
            assert!(run.out.contains("file=modules/dns/main.tf,"), "{run:#?}");
        });
    }
}
