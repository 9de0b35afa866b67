//! Recognition of files that have nothing to do with HCL, for files that are given by name.

use super::FileType;
use ignore::types::{Types, TypesBuilder};
use std::path::Path;
use std::sync::LazyLock;

/// Ends of names that the table of `ignore` assigns to other formats, and that HCL files have too.
const SHARED_ENDS: [&str; 3] = [".cfg", ".conf", ".config"];

/// Ends of the names of files that are meant to be copied without them.
const COPY_ENDS: [&str; 4] = [".dist", ".example", ".in", ".sample"];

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

/// Checks whether the name of a file shows another format. The names of HCL languages win.
pub(crate) fn has_unrelated_name(path: &Path) -> bool {
    static OTHER_FORMATS: LazyLock<Types> = LazyLock::new(|| {
        let mut types = TypesBuilder::new();
        types.add_defaults().clear("tf");
        for glob in FURTHER_NAMES {
            types.add("further", glob).expect("the name of the type is valid");
        }
        types.select("all").build().expect("the globs are valid")
    });
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let name = COPY_ENDS.iter().find_map(|end| name.strip_suffix(end)).unwrap_or(&name);
    let is_other = |name: &str| OTHER_FORMATS.matched(name, false).is_whitelist();
    !has_hcl_name(name.as_ref()) && (is_other(name) || is_other(&name.to_lowercase()))
}

/// Checks whether a file has a name that HCL files usually have.
pub(crate) fn has_hcl_name(path: &Path) -> bool {
    let name = path.as_os_str().as_encoded_bytes();
    FileType::recognize(path).is_some()
        || SHARED_ENDS.iter().any(|end| name.ends_with(end.as_bytes()))
}

/// Checks whether a text is a script. Bake and some other programs run HCL files like scripts too.
pub(crate) fn is_script(text: &str) -> bool {
    let first_line = text.lines().next().unwrap_or_default();
    let hcl_programs = ["bake", "nomad", "packer", "terraform", "tofu"];
    first_line.starts_with("#!") && !hcl_programs.iter().any(|name| first_line.contains(name))
}

/// Checks whether a text only sets environment variables, as in `REGION="north"`.
pub(crate) fn is_environment(text: &str) -> bool {
    let is_upper_case = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
    let is_assignment = |line: &str| {
        line.starts_with(is_upper_case) && line.trim_start_matches(is_upper_case).starts_with('=')
    };
    let mut lines =
        text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('#')).peekable();
    lines.peek().is_some() && lines.all(is_assignment)
}
