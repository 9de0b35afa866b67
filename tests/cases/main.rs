//! Runs each case of the Markdown files in this directory as a test, and the fixtures of each lint as another.
//! `README.md` describes the cases.

#[path = "../it/helpers"]
#[expect(dead_code, reason = "the tests in `tests/it` use the rest")]
mod helpers {
    pub(crate) mod catalog;
    pub(crate) mod mdtest;
    pub(crate) mod program;
    pub(crate) mod snapshot;
    pub(crate) mod tokens;
    pub(crate) mod worker;
}

mod fixtures;
mod quotations;
mod subjects;
mod variations;

use libtest_mimic::{Arguments, FormatSetting, Trial};
use std::process::ExitCode;

fn main() -> ExitCode {
    helpers::worker::serve_if_worker();

    let mut args = Arguments::from_args();
    let runs_all_cases = args.filter.is_none() && args.skip.is_empty() && !args.list;
    let is_sample = !args.ignored && !args.include_ignored;
    args.format.get_or_insert(FormatSetting::Terse);

    let trials = helpers::mdtest::cases().iter().map(|case| {
        let needs_unix = case.variants.iter().any(|variant| !variant.links.is_empty());
        Trial::test(&case.name, || Ok(case.run()?)).with_ignored_flag(needs_unix && !cfg!(unix))
    });
    let varied = helpers::mdtest::cases()
        .iter()
        .filter(|case| variations::applies_to(case))
        .filter(|case| !is_sample || variations::is_in_sample(case))
        .map(|case| {
            let name = format!("variations of {}", case.name);
            Trial::test(name, || Ok(variations::run(case)?)).with_ignored_flag(!is_sample)
        });

    let fixtures = helpers::catalog::lints().iter().map(|lint| {
        Trial::test(format!("fixtures::{}", lint.name.replace('-', "_")), || {
            fixtures::check(lint);
            Ok(())
        })
    });

    let misquoted = variations::misquoted::SPELLINGS.iter().map(|(name, value)| {
        Trial::test(format!("secret with {name}"), || Ok(variations::misquoted::check(value)?))
    });

    let broken = variations::misquoted::BROKEN_DECLARATIONS.iter().map(|(name, text)| {
        let check = || Ok(variations::misquoted::check_declaration(text)?);
        Trial::test(format!("secret of a variable with {name}"), check)
    });

    // These run each fixture four times for each of its strings.
    let quotations = helpers::catalog::lints().iter().map(|lint| {
        let name = format!("quotations::{}", lint.name.replace('-', "_"));
        Trial::test(name, || Ok(quotations::check(lint)?)).with_ignored_flag(true)
    });

    // This runs all fixtures and cases again.
    let subjects = Trial::test("subjects", || Ok(subjects::check()?)).with_ignored_flag(true);

    let all_trials = [subjects]
        .into_iter()
        .chain(fixtures)
        .chain(quotations)
        .chain(trials)
        .chain(varied)
        .chain(misquoted)
        .chain(broken);
    let conclusion = libtest_mimic::run(&args, all_trials.collect());
    if runs_all_cases {
        variations::assert_counts(is_sample);
        if is_sample {
            println!(
                "ran a sample of the variations; to run all, use `cargo test --test cases -- --ignored`\n"
            );
        } else {
            variations::exceptions::assert_all_are_needed();
        }
    }
    conclusion.exit_code()
}
