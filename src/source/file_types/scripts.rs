//! The names of files that are not HCL, and that can run Terraform or add files to its modules.

use crate::source::path::file_name;
use std::path::Path;

/// The extensions of scripts, of workflows and their settings, and of templates.
#[rustfmt::skip]
const EXTENSIONS: [&str; 26] = [
    "bash", "bat", "cmd", "env", "fish", "go", "gradle", "groovy", "j2", "js", "just", "mjs", "mk", "ps1", "psm1",
    "py", "rake", "rb", "sh", "tmpl", "toml", "tpl", "ts", "yaml", "yml", "zsh",
];

/// The prefixes of the names of such files, which can have any extension.
const NAME_PREFIXES: [&str; 6] =
    [".env", ".tool-versions", "Dockerfile", "Jenkinsfile", "Makefile", "package.json"];

/// Checks whether the name of a file suggests a script, a workflow, a template or a disabled Terraform file.
pub(crate) fn may_run_terraform(path: &Path) -> bool {
    let Some(name) = file_name(path).and_then(|name| name.to_str()) else { return false };

    // Scripts often have no extension.
    let Some((stem, extension)) = name.rsplit_once('.') else { return true };

    if EXTENSIONS.contains(&extension)
        || NAME_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
    {
        return true;
    }

    // A file such as `pool.tf.disabled` becomes a part of its module if it is renamed.
    stem.rsplit('.').next() == Some("tf") && !name.starts_with('.')
}
