//! Tests of the parser.

mod errors;
mod reference_data;
mod valid;
