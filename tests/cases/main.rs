//! Runs each case of the Markdown files in this directory as a test. `README.md` describes them.

#[path = "../it/helpers"]
#[expect(dead_code, reason = "the tests in `tests/it` use the rest")]
mod helpers {
    pub(crate) mod mdtest;
    pub(crate) mod program;
    pub(crate) mod worker;
}

use libtest_mimic::{Arguments, Trial};
use std::process::ExitCode;

fn main() -> ExitCode {
    helpers::worker::serve_if_worker();

    let trials = helpers::mdtest::cases().iter().map(|case| {
        let needs_unix = case.variants.iter().any(|variant| !variant.links.is_empty());
        Trial::test(&case.name, || Ok(case.run()?)).with_ignored_flag(needs_unix && !cfg!(unix))
    });
    libtest_mimic::run(&Arguments::from_args(), trials.collect()).exit_code()
}
