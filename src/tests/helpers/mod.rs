//! Code that the unit tests of several modules share.

#[cfg(test)]
pub(crate) mod disk;
pub(crate) mod memory;
#[cfg(all(test, unix))]
pub(crate) mod rerun;
#[cfg(test)]
#[expect(dead_code, reason = "the fixtures in `tests/cases` use the rest")]
#[path = "../../../tests/it/helpers/snapshot.rs"]
pub(crate) mod snapshot;
#[cfg(test)]
pub(crate) mod to_json;
