//! Recognition of files that have nothing to do with HCL.

use super::FileType;
use crate::source::text::strip_bom;
use ignore::types::{Types, TypesBuilder};
use std::path::Path;
use std::sync::LazyLock;

/// Suffixes that the table of `ignore` assigns to other formats, and that HCL files have too.
const SHARED_SUFFIXES: [&str; 3] = [".cfg", ".conf", ".config"];

/// Suffixes of sample files, which are meant to be copied to the name without the suffix.
const SAMPLE_SUFFIXES: [&str; 4] = [".dist", ".example", ".in", ".sample"];

/// Names that are common next to HCL, and that the table of `ignore` lacks.
const FURTHER_NAMES: [&str; 8] = [
    "{.env*,*.env,env,env.*,.npmrc,.editorconfig,.flake8,.pylintrc}",
    "{.gitattributes,.gitkeep,.gitmodules,.keep,.*ignore,CODEOWNERS}",
    "{.*-version,.tool-versions,VERSION,Procfile,Caddyfile,Jenkinsfile,Vagrantfile}",
    "*.{tftpl,tmpl,tpl,template,gotmpl}",
    "*.{tfstate,tfstate.backup,tfplan,tsv,bats,prisma,rego,sentinel}",
    "*.{crt,key,pem,pub,asc,gpg}",
    "*.{gif,ico,jpeg,jpg,png,webp,drawio}",
    "*.{jar,tar,tgz,zip}",
];

/// The names of the files of all known formats other than HCL.
static OTHER_FORMATS: LazyLock<Types> = LazyLock::new(|| {
    let mut types = TypesBuilder::new();
    types.add_defaults().clear("tf");
    for glob in FURTHER_NAMES {
        types.add("further", glob).expect("the name of the type is valid");
    }
    types.select("all").build().expect("the globs are valid")
});

/// Checks whether the name of a file shows another format. The names of HCL languages take precedence.
pub(crate) fn has_unrelated_name(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let name = SAMPLE_SUFFIXES.iter().find_map(|suffix| name.strip_suffix(suffix)).unwrap_or(&name);
    if has_hcl_name(name.as_ref()) {
        return false;
    }

    let is_other_format = |name: &str| OTHER_FORMATS.matched(name, false).is_whitelist();
    is_other_format(name) || is_other_format(&name.to_lowercase())
}

/// Checks whether a file has a name that HCL files usually have.
pub(crate) fn has_hcl_name(path: &Path) -> bool {
    let name = path.as_os_str().as_encoded_bytes();
    FileType::recognize(path).is_some()
        || SHARED_SUFFIXES.iter().any(|suffix| name.ends_with(suffix.as_bytes()))
}

/// Checks whether a text is a script. Bake and some other programs run HCL files like scripts too.
pub(crate) fn is_script(text: &str) -> bool {
    let first_line = text.lines().next().unwrap_or_default();
    let hcl_programs = ["bake", "nomad", "packer", "terraform", "tofu"];
    first_line.starts_with("#!") && !hcl_programs.iter().any(|name| first_line.contains(name))
}

/// Checks whether a text starts with a section such as `[metadata]`, as an INI file does.
pub(crate) fn is_ini(text: &str) -> bool {
    let first_line =
        text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with(['#', ';']));
    let section = first_line.and_then(|line| line.strip_circumfix('[', ']'));
    section.is_some_and(|name| name.starts_with(char::is_alphabetic))
}

/// Checks whether a text only sets environment variables, as in `REGION="north"`.
pub(crate) fn is_environment(text: &str) -> bool {
    has_only_lines_like(text, sets_environment_variable)
}

/// Like [`is_environment`], but also accepts names in lowercase, as in `region="north"`.
pub(crate) fn has_only_shell_settings(text: &str) -> bool {
    has_only_lines_like(text, |line| sets_environment_variable(line) || sets_shell_variable(line))
}

/// Checks whether a text has code, and all of its lines other than comments are `accepted`.
fn has_only_lines_like(text: &str, accepted: impl Fn(&str) -> bool) -> bool {
    let lines = strip_bom(text).lines().map(str::trim);
    let mut code = lines.filter(|line| !line.is_empty() && !line.starts_with('#')).peekable();
    code.peek().is_some() && code.all(accepted)
}

/// Checks for a line like `region=north`, but not `zones=["a"]`, which is HCL.
fn sets_shell_variable(line: &str) -> bool {
    let line = line.trim_prefix("export ");
    let Some((name, value)) = line.split_once('=') else { return false };
    !name.is_empty()
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
        && !value.starts_with([' ', '[', '{'])
}

/// Checks whether a line starts like `REGION=` or `export REGION=`.
fn sets_environment_variable(line: &str) -> bool {
    let line = line.trim_prefix("export ");
    let is_in_name = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
    line.starts_with(is_in_name) && line.trim_start_matches(is_in_name).starts_with('=')
}
