//! The built-in schemas of the languages.

use crate::helpers::program::TestDir;

#[test]
fn built_in_schemas_are_valid_and_formatted() {
    let dir = TestDir::new(&[]);
    for language in [
        "terraform",
        "nomad",
        "packer",
        "bake", // Its top level is open.
        "terragrunt",
        "terragrunt-stack",
    ] {
        dir.write("a.schema.hcl", dir.rf(&["schema", "show", language]).status(0).out);
        dir.rf(&["schema", "check", "a.schema.hcl"]).status(0).out("");
        dir.rf(&["fmt", "--check"]).status(0);
    }
    dir.rf(&["schema", "show", "vault"]).status(2).err_contains(&["`nomad`"]);
}
