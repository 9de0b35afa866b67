//! Recognition of files that have nothing to do with HCL, for files that are given by name.

use super::FileType;
use ignore::types::{Types, TypesBuilder};
use std::path::Path;
use std::sync::LazyLock;

/// Ends of names that the table of `ignore` assigns to other formats, and that HCL files have too.
const SHARED_ENDS: [&str; 3] = [".cfg", ".conf", ".config"];

/// Names that are common next to HCL, and that the table of `ignore` lacks.
const FURTHER_NAMES: [&str; 8] = [
    "{.env,.env.*,*.env,.envrc,.npmrc,.editorconfig,.flake8,.pylintrc}",
    "{.gitattributes,.gitkeep,.gitmodules,.keep,.*ignore,CODEOWNERS}",
    "{.*-version,.tool-versions,VERSION,Procfile,Vagrantfile,Jenkinsfile}",
    "*.{tftpl,tmpl,tpl,template,gotmpl}",
    "*.{tfstate,tfstate.backup,tfplan,rego,sentinel}",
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
    !has_hcl_name(path) && OTHER_FORMATS.matched(path, false).is_whitelist()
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
