//! Lexers, parsers and syntax checks for HCL native syntax and JSON.

pub(crate) mod byte_scan;
pub mod comments;
pub(crate) mod conflict;
pub mod document;
pub mod duplicates;
pub mod escape;
pub(crate) mod fingerprint;
pub(crate) mod hcl1;
pub mod invisible_chars;
pub mod json;
pub mod lexer;
pub mod literal;
pub(crate) mod named_values;
pub mod native;
pub mod other_format;
pub mod outline;
pub mod parse;
pub(crate) mod pattern;
pub(crate) mod recent;
pub(crate) mod recent_trees;
mod repeated_keys;
pub(crate) mod selections;
pub(crate) mod tags;
pub mod template;
pub(crate) mod template_parts;
pub mod token;
pub mod validator;
