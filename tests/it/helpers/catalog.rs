//! The built-in lints, as `rf lints --format json` lists them.

use super::program::TestDir;
use serde::Deserialize;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

#[derive(Deserialize)]
pub(crate) struct Lint {
    pub(crate) name: String,
    /// The default level.
    pub(crate) level: String,
    pub(crate) codes: Vec<String>,
    pub(crate) languages: Vec<String>,
    /// The safety of its fixes, or an empty string if it has none.
    pub(crate) fix: String,
}

impl Lint {
    /// Returns the directory with its page and its fixtures.
    pub(crate) fn folder(&self) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("lints").join(self.name.replace('-', "_"))
    }

    pub(crate) fn page(&self) -> String {
        fs::read_to_string(self.folder().join("page.md")).expect("a lint has a page")
    }
}

pub(crate) fn lints() -> &'static [Lint] {
    static LINTS: LazyLock<Vec<Lint>> = LazyLock::new(|| {
        let run = TestDir::new(&[]).rf(&["lints", "--format", "json"]).status(0);
        serde_json::from_str(&run.out).expect("a list of lints")
    });
    &LINTS
}

pub(crate) fn lint_named(name: &str) -> Option<&'static Lint> {
    lints().iter().find(|lint| lint.name == name)
}

/// Checks whether a file among the fixtures of a lint is a schema.
pub(crate) fn is_schema(path: &Path) -> bool {
    let path = path.to_string_lossy();
    path.ends_with(".schema.hcl") || path.ends_with(".schema.hcl.json")
}
