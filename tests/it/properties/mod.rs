//! Properties of the program, tested with random repositories. `PROPTEST_CASES` sets their number.
//! The properties that need internals are in `src/tests/properties`.

mod renames;
mod rootform_habits;
mod spelling;
#[cfg(unix)]
mod upgrades;
