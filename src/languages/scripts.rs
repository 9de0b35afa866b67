//! The names of files that are not HCL, and that can run Terraform or add files to its modules.

use std::path::Path;

/// The extensions of scripts, of workflows and their settings, and of templates.
#[rustfmt::skip]
const EXTENSIONS: [&str; 25] = [
    "bash", "bat", "cmd", "env", "fish", "go", "gradle", "groovy", "j2", "js", "mjs", "mk", "ps1", "psm1",
    "py", "rake", "rb", "sh", "tmpl", "toml", "tpl", "ts", "yaml", "yml", "zsh",
];

/// The starts of the names of such files that can have any extension.
const STEMS: [&str; 6] =
    [".env", ".tool-versions", "Dockerfile", "Jenkinsfile", "Makefile", "package.json"];

/// Checks whether the name of a file is that of a script, a workflow or a template, or is one such as
/// `pool.tf.disabled`.
pub(crate) fn may_run_terraform(path: &Path) -> bool {
    let Some(name) = path.file_name().and_then(|name| name.to_str()) else { return false };
    let Some((stem, extension)) = name.rsplit_once('.') else { return true };

    EXTENSIONS.contains(&extension)
        || STEMS.iter().any(|start| name.starts_with(start))
        || (stem.rsplit('.').next() == Some("tf") && !name.starts_with('.'))
}
