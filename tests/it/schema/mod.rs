//! Tests of schemas for HCL files.

mod attributes;
mod blocks;
mod command;
mod diagnostics;
mod documents;
mod manual;
mod renames;
mod usage;
