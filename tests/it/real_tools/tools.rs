//! Fixes keep the values that Packer and Bake compute.

use super::Tool;
use crate::helpers::program::TestDir;
use indoc::formatdoc;

#[test]
#[ignore = "needs packer and docker-buildx"]
fn values_stay_without_their_interpolations() {
    let values = ["1", "true", "null", "\"a\"", "[\"a\"]", "{ a = 1 }"];
    for value in values {
        let packer = formatdoc! {r#"
            locals {{
              a = {value}
              b = jsonencode(["${{local.a}}"])
            }}
        "#};
        let bake = formatdoc! {r#"
            a = {value}
            target "default" {{
              args = {{ b = jsonencode(["${{a}}"]) }}
            }}
        "#};
        for (program, args, name, text) in [
            ("packer", &["console", "a.pkr.hcl"][..], "a.pkr.hcl", packer),
            ("docker-buildx", &["bake", "--progress=quiet", "--print"], "docker-bake.hcl", bake),
        ] {
            let dir = TestDir::new(&[(name, &text)]);
            let result = || Tool(program).run(&dir, args, "local.b\n").status(0).out;
            let before = result();
            dir.rf(&["lint", "--fix", "--select", "interpolation-only"]).status(0);
            assert!(!dir.read(name).contains("${"), "{text}");
            assert_eq!(result(), before, "{text}");
        }
    }
}
