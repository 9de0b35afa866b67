//! Tests of the formatter.

mod canonical;
mod command;
mod full;
mod layout;
mod same_values;
