//! Tests of the output formats.

mod formats;
mod text;
