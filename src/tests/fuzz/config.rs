//! Parser of `rf-lint.toml`: any text is either accepted or rejected with valid spans, and an
//! accepted configuration can be applied to any file.

use crate::config::{ConfigChoice, ConfigError, ConfigFinder};
use crate::project::{Overrides, Project};
use crate::source::Documents;
use std::path::PathBuf;
use std::sync::Arc;

const CONFIG: &str = "/project/rf-lint.toml";

/// Files in the directory of the configuration, below it, and outside it. Some name a schema by its URL.
const FILES: [(&str, &str); 7] = [
    ("/project/a/b.hcl", "a = 1\n"),
    ("/project/x.rf.hcl", "concept \"a\" {}\n"),
    ("/project/main.tf", "variable \"a\" {}\n"),
    ("/project/url.hcl", "__schema = \"https://example.com/a/b.hcl\"\n"),
    ("/project/empty.hcl", "__schema = \"\"\n"),
    ("/project/parent.hcl", "__schema = \"https://example.com/../../x\"\n"),
    ("/elsewhere/a.hcl", "a = 1\n"),
];

/// Checks all of these properties for `text`.
pub(crate) fn assert_config_is_read(text: &str) {
    let files = FILES.into_iter().chain([(CONFIG, text)]);
    let files = files.map(|(path, text)| (PathBuf::from(path), text.to_owned()));
    let mut project = match Project::in_memory(files, Overrides::default()) {
        Ok(project) => project,
        Err(errors) => {
            assert!(!errors.is_empty(), "no reason is given");
            return errors.iter().for_each(|error| is_sound(text, error));
        }
    };

    project.check();
    for (_, diagnostic) in project.diagnostics().flat_map(|file| file.diagnostics) {
        assert_ne!(diagnostic.lint, "unchecked-file", "{}", diagnostic.message);
    }

    // A search of directories also matches the globs, but a project in memory has none.
    let documents = Arc::new(Documents::default());
    documents.set(CONFIG.as_ref(), Some(text));
    let finder = ConfigFinder::new(
        ConfigChoice::File(CONFIG.into()),
        documents,
        |_| Vec::new(),
        <_>::default(),
    );
    let config = finder.for_file(FILES[0].0.as_ref());
    for path in FILES.map(|(path, _)| path).into_iter().chain(["/project"]) {
        let path = path.as_ref();
        let _ = (config.takes(path), config.excludes_entry(path));
        assert!(config.schemas_for(path).all(|schema| schema.value.is_absolute()));
    }
}

fn is_sound(text: &str, error: &ConfigError) {
    let shown = error.to_string();
    assert!(shown.contains("rf-lint.toml"), "{shown}");
    assert!(shown.lines().count() < 12 + text.lines().count(), "{shown}");
}
