//! Very many files in one directory.

use super::{TIDY, UNTIDY};
use crate::helpers::program::TestDir;
use std::fs;

#[test]
#[ignore = "makes 100,000 files; .ci/run long-tests runs it"]
fn one_directory_with_a_hundred_thousand_files() {
    const COUNT: usize = 100_000;
    let dir = TestDir::new(&[]);
    let name = |number: usize| format!("f{number:05}.rf.hcl");
    for number in 0..COUNT {
        // Every tenth file is unformatted.
        let text = if number % 10 == 0 { UNTIDY } else { TIDY };
        fs::write(dir.path(&name(number)), text.replace("\"c\"", &format!("\"c-{number}\"")))
            .unwrap();
    }
    let names: String = (0..COUNT).step_by(10).map(|number| name(number) + "\n").collect();
    dir.rf(&["fmt", "--check"]).status(1).out(&names).err("");
    dir.rf(&["fmt"]).status(0).out(&names).err("");
    dir.rf(&["fmt"]).status(0).out("").err("");
    for number in 0..COUNT {
        assert_eq!(dir.read(&name(number)), TIDY.replace("\"c\"", &format!("\"c-{number}\"")));
    }
    assert_eq!(fs::read_dir(dir.path("")).unwrap().count(), COUNT + 1);
    let run = dir.rf(&["lint", "--statistics"]);
    assert!(matches!(run.status, Some(0 | 1)), "{run:?}");
}
