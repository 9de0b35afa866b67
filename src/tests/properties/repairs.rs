//! A repair of syntax errors keeps every comment, shows no secret, and is done after one run.

use crate::diagnostic::edit::Safety;
use crate::project::{Overrides, Text};
use crate::properties::config;
use crate::tests::helpers::memory::project;
use indoc::indoc;
use proptest::collection::vec;
use proptest::prelude::*;
use regex::{Captures, Regex};

const SECRET: &str = "amber-otter";

/// `‹valid¦slip›` marks a place for a slip, and `§` a place for a comment.
const MODULE: &str = indoc! {r#"
    variable "pin"‹ ¦
    ›{§
      type = string‹¦;›§
      default = ‹"amber-otter"¦'amber-otter'›§
      sensitive‹ =¦:› true§
    }

    variable "zones"‹¦:› {
      type = ‹list(string)¦list<string>›§
    }

    variable "names" {
      type = list(string)
    }

    output "all" {§
      sensitive = true‹¦,›§
      value = [§
        ‹"10.0.0.0/16"¦“10.0.0.0/16”›,§
        var.pin‹,¦›§
        length(var.zones) ‹==¦===› 1 ‹&&¦and› ‹!¦not ›contains(var.zones, "a"),§
        ‹[for name in var.names : upper(name)]¦[upper(name) for name in var.names]›,§
      ]§
    }
"#};

/// Returns the module with the slips and comments that are chosen, in the order of their places.
fn module(slips: &[bool], comments: &[bool]) -> String {
    let (mut slips, mut comments) = (slips.iter(), comments.iter().enumerate());
    let place = Regex::new("‹([^¦]*)¦([^›]*)›|§").unwrap();

    let fill = |found: &Captures<'_>| match (&found[0], found.get(1)) {
        (_, Some(_)) => found[1 + usize::from(slips.next() == Some(&true))].to_owned(),
        _ => match comments.next() {
            Some((number, true)) => format!(" # note {number}"),
            _ => String::new(),
        },
    };
    place.replace_all(MODULE, fill).into_owned()
}

fn shows_secret(Text { text, sensitive }: &Text) -> bool {
    let is_hidden = |offset| sensitive.iter().any(|span| span.contains(offset));
    text.match_indices(SECRET).any(|(start, _)| !(start..start + SECRET.len()).all(is_hidden))
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn slips_are_undone_in_one_run(slips in vec(any::<bool>(), 16), comments in vec(any::<bool>(), 16)) {
        let (valid, broken) = (module(&[], &comments), module(&slips, &comments));
        prop_assume!(valid != broken);

        let settings = "[lints]\nstyle = \"allow\"\n";
        let mut project = project([("main.tf", &broken)], settings, Overrides::default());
        project.check();
        for file in project.diagnostics() {
            prop_assert!(!format!("{:?}", file.diagnostics).contains(SECRET), "{broken}");
        }
        prop_assert!(project.fix(Safety::Safe).changes.is_empty());

        let changes = project.fix(Safety::Unsafe).changes;
        prop_assert_eq!(changes.len(), 1, "{}", broken);
        prop_assert_eq!(&changes[0].after.text, &valid);
        prop_assert!(!shows_secret(&changes[0].before) && !shows_secret(&changes[0].after), "{broken}");
        prop_assert!(project.fix(Safety::Unsafe).changes.is_empty());
    }
}
