//! Tests of the commands that have no directory of their own, and of coming from other tools.

#[cfg(unix)]
mod action;
mod adoption;
mod check;
mod habits;
mod hints;
mod hooks;
#[cfg(unix)]
mod open_branches;
mod others;
#[cfg(unix)]
mod pre_commit;
mod subdirectory;
mod terminal;
// Windows allows no quotes or backslashes in names.
#[cfg(unix)]
mod suggested_settings;
