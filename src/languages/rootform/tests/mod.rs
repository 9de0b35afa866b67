//! Tests of the shared analyses on Rootform expressions.

mod conditions;
