//! Objects with too many keys to parse are listed as not checked.

use crate::helpers::program::TestDir;

fn object(keys: usize) -> String {
    let entries: Vec<String> = (0..keys).map(|key| format!("  k{key} = 1\n")).collect();
    format!("{{\n{}}}", entries.concat())
}

#[test]
fn an_object_above_the_limit_is_listed_in_every_language() {
    for (name, text) in [
        ("terraform.tfvars", "sizes = OBJECT\n"),
        ("other.tf", "locals {\n  sizes = [OBJECT]\n}\n"),
        ("terragrunt.hcl", "locals {\n  sizes = OBJECT\n}\n"),
        ("a.pkr.hcl", "locals {\n  sizes = OBJECT\n}\n"),
        ("a.hcl", "sizes = OBJECT\n"),
    ] {
        for (keys, is_listed) in [(2000, false), (2001, true)] {
            let text = text.replace("OBJECT", &object(keys));
            let dir = TestDir::new(&[("main.tf", "variable \"sizes\" {}\n"), (name, &text)]);

            let run = dir.rf(&["lint", "--deny-unchecked=values", "--format", "json"]);
            assert_eq!(run.out.contains("more than 2000 keys"), is_listed, "{name}: {}", run.out);
            assert_eq!(run.status, Some(i32::from(is_listed)), "{name}: {}", run.err);
        }
    }
}
