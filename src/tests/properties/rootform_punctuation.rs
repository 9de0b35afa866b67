//! `rf lint --fix` restores a valid dialect and policy pack after slips in their punctuation, with every comment.

use crate::diagnostic::Level;
use crate::diagnostic::edit::Safety;
use crate::lint::LintOverrides;
use crate::project::Overrides;
use crate::properties::config;
use crate::tests::helpers::memory::{path_of, project};
use crate::tests::helpers::to_json::to_json;
use indoc::indoc;
use proptest::prelude::*;
use proptest::sample::select;

/// `‹valid|slip›` marks a place for a slip, `§` a place for a comment, and `@` the name of a concept.
const DIALECT: &str = indoc! {r#"
    dialect "farm" {
      version = "1.0.0"

      provider "acme/farm" {
        version = ">= 1.0.0"
      }
    }

    concept "@" {}

    rule "hen" {
      match {§
        kind = ‹"data"|data›§
        type = ‹"farm_hen"|farm_hen›§
      }

      as = ‹concept.@|"concept.@"›§

      identity {
        attributes = ["id"]
        scope = ‹"global"|global›§
      }

      ‹endpoint|endpoint =› {§
        attributes = ["id"]§
      }
    }

    rule "coop" {
      ‹match|match =› {§
        type = "farm_coop"
        where = ‹source.open == true|"source.open == true"›§
      }

      context {
        as = ‹rf.context.network|"rf.context.network"›§
        to = ‹rf.concept.subnet|"rf.concept.subnet"›§
        via = ‹source.subnet_id|[source.subnet_id]›§
        on_null = ‹"absent"|absent›§
        on_empty = ‹"indeterminate"|indeterminate›§
      }

      relation "houses" {
        to = ‹farm.concept.@|"farm.concept.@"›§
        via = ‹source.hen_ids|"source.hen_ids"›§
        on_null = "absent"
        on_empty = "absent"

        match {
          by = ‹target.id|"target.id"›§
          strategy = ‹"last-segment"|last-segment›§
        }
      }
    }
"#};

const PACK: &str = indoc! {r#"
    policy_pack "care" {
      version = "1.0.0"
    }

    policy "housed" {
      target {
        rules = ‹[farm.rule.coop]|farm.rule.coop›§
      }

      assert = exists(relations(‹farm.relation.houses|"farm.relation.houses"›, ‹farm.concept.@|"farm.concept.@"›))§
      message = "A coop needs a hen."
    }

    policy "placed" {
      ‹target|target =› {§
        concept = farm.concept.@
      }

      assert = ‹exists(contexts(rf.context.network))|"exists(contexts(rf.context.network))"›§
      message = "A hen needs a place."
    }
"#};

/// The random decisions for both files.
#[derive(Clone, Debug)]
struct Choices {
    concept: &'static str,
    slips: Vec<bool>,
    comments: Vec<&'static str>,
}

fn choices() -> impl Strategy<Value = Choices> {
    let concept = select(&["bird", "laying-hen", "h2"][..]);
    let comment = select(&["", "", " # why", " // \"[a]\"", " /* b */"][..]);
    (concept, prop::collection::vec(any::<bool>(), 17), prop::collection::vec(comment, 13))
        .prop_map(|(concept, slips, comments)| Choices { concept, slips, comments })
}

impl Choices {
    /// Fills in a `template`, with the chosen slips if `has_slips` is set.
    fn render(&self, template: &str, has_slips: bool) -> String {
        let mut text = template.replace('@', self.concept);
        for comment in self.comments.iter().cycle().take(template.matches('§').count()) {
            text = text.replacen('§', comment, 1);
        }

        let mut slips = self.slips.iter().cycle();
        let mut parts = text.split(['‹', '›']);
        let mut rendered = parts.next().unwrap().to_owned();
        while let Some((valid, slip)) = parts.next().and_then(|place| place.split_once('|')) {
            rendered += if has_slips && *slips.next().unwrap() { slip } else { valid };
            rendered += parts.next().unwrap();
        }
        rendered
    }

    /// Converts the valid form of a `template` to JSON, and removes the chosen `${…}`.
    fn json(&self, template: &str, has_slips: bool) -> String {
        let json = to_json(&self.render(&template.replace('§', ""), false));

        let mut slips = self.slips.iter().cycle();
        let mut parts = json.split("\"${");
        let mut rendered = parts.next().unwrap().to_owned();
        for part in parts {
            if has_slips && *slips.next().unwrap() {
                rendered.extend(["\"", &part.replacen("}\"", "\"", 1)]);
            } else {
                rendered.extend(["\"${", part]);
            }
        }
        rendered
    }
}

/// Returns the dialect and the pack after `--fix`, which has to leave no error.
fn fixed(extension: &str, [dialect, pack]: &[String; 2]) -> [String; 2] {
    let paths = ["farm/farm", "care/care"].map(|path| format!("{path}.rf.{extension}"));
    let lints = LintOverrides::new(Vec::new(), vec!["correctness".to_owned()], Vec::new()).unwrap();
    let files = [(&paths[0], dialect), (&paths[1], pack)];
    let mut project = project(files, "", Overrides { lints, ..Overrides::default() });

    project.fix(Safety::Safe);
    let left: Vec<_> = project.diagnostics().flat_map(|file| file.diagnostics).collect();
    assert!(left.iter().all(|(level, _)| *level != Level::Deny), "{left:?}");
    paths.map(|path| project.text(&path_of(path)).unwrap().to_string())
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn native_syntax_is_restored(choices in choices()) {
        let render = |has_slips| [DIALECT, PACK].map(|template| choices.render(template, has_slips));
        assert_eq!(fixed("hcl", &render(true)), render(false));
    }

    #[test]
    fn json_is_restored(choices in choices()) {
        let render = |has_slips| [DIALECT, PACK].map(|template| choices.json(template, has_slips));
        assert_eq!(fixed("json", &render(true)), render(false));
    }
}
