//! Tests of the formatter.

mod command;
mod full;
mod layout;
mod same_values;
mod standard_input;
