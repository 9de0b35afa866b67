//! Unit tests that span several modules, and the properties of the fuzz targets.

#![allow(clippy::too_many_lines, reason = "tables of inputs are written as they stand in a file")]
#![cfg_attr(not(test), allow(dead_code, reason = "the tests use more than the fuzz targets"))]

pub(crate) mod fuzz;
pub(crate) mod helpers;

#[cfg(test)]
mod canonical;
#[cfg(test)]
mod file_names;
#[cfg(test)]
mod properties;
#[cfg(test)]
mod registry;
#[cfg(test)]
mod rootform;
#[cfg(test)]
mod schema_cache;
#[cfg(test)]
mod syntax;
