//! Lexers, parsers and syntax checks for HCL native syntax and JSON.

pub(crate) mod byte_scan;
pub mod comments;
pub mod duplicates;
pub mod escape;
pub mod invisible_chars;
pub mod json;
pub mod lexer;
pub mod literal;
pub mod native;
pub mod other_format;
pub mod outline;
pub mod parse;
pub(crate) mod pattern;
pub mod template;
pub mod token;
pub mod validator;
