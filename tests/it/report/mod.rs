//! Tests of the output formats.

mod files;
mod logs;
mod sarif;
mod unchecked_files;
