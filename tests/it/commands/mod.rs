//! Tests of the commands that have no directory of their own, and of coming from other tools.

mod adoption;
mod check;
mod habits;
mod others;
