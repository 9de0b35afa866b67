//! Tests of the output formats.

mod files;
mod formats;
mod logs;
mod sarif;
mod text;
mod unchecked_files;
