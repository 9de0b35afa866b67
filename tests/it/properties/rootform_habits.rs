//! `rf check --fix` restores a valid Rootform condition after parts of it were wrapped in `"${…}"`, or after it was
//! put in quotes. The valid condition never changes.

use crate::helpers::program::TestDir;
use crate::helpers::properties::config;
use indoc::indoc;
use proptest::prelude::*;
use proptest::sample::select;

/// A condition as it should be, and with wrappers around some of its parts.
#[derive(Clone, Debug)]
struct Condition {
    valid: String,
    wrapped: String,
}

impl Condition {
    fn new(text: &str) -> Self {
        Self { valid: text.to_owned(), wrapped: text.to_owned() }
    }

    /// Puts the `parts` in place of each `@` in a `form`.
    fn join(form: &str, parts: &[Self]) -> Self {
        parts.iter().fold(Self::new(form), |whole, part| Self {
            valid: whole.valid.replacen('@', &part.valid, 1),
            wrapped: whole.wrapped.replacen('@', &part.wrapped, 1),
        })
    }
}

fn maybe_wrapped(part: impl Strategy<Value = Condition>) -> impl Strategy<Value = Condition> {
    (part, prop::bool::weighted(0.3)).prop_map(|(part, is_wrapped)| Condition {
        wrapped: if is_wrapped { format!("\"${{{}}}\"", part.wrapped) } else { part.wrapped },
        valid: part.valid,
    })
}

fn one_of(texts: &'static [&'static str]) -> impl Strategy<Value = Condition> {
    maybe_wrapped(select(texts).prop_map(Condition::new))
}

fn comparison() -> impl Strategy<Value = Condition> {
    let path = one_of(&["source.size", "source.disk[0].kind", "source.size /* GiB */"]);
    let literal = one_of(&["2", "\"2\"", "\"a # b\"", "true"]);
    (select(&["@ == @", "@ != @"][..]), path, literal)
        .prop_map(|(form, path, literal)| Condition::join(form, &[path, literal]))
}

fn query() -> impl Strategy<Value = Condition> {
    let symbol = one_of(&["rf.context.network", "rf.context.runtime /* VM */"]);
    let call = maybe_wrapped(symbol.prop_map(|symbol| Condition::join("contexts(@)", &[symbol])));
    (select(&["exists(@)", "length(@) > 1"][..]), call)
        .prop_map(|(form, call)| Condition::join(form, &[call]))
}

/// Generates conditions that have all parentheses which their grouping needs.
fn condition(leaf: impl Strategy<Value = Condition> + 'static) -> impl Strategy<Value = Condition> {
    let leaf = maybe_wrapped(leaf).boxed();
    leaf.clone().prop_recursive(3, 8, 2, move |inner| {
        let forms = select(&["(@) && @", "(@) || @", "!(@) && @", "(\n@ # why\n) || @"][..]);
        let joined = (forms, inner, leaf.clone())
            .prop_map(|(form, left, right)| Condition::join(form, &[left, right]));
        maybe_wrapped(joined)
    })
}

/// Returns the `file` after all fixes of errors, with a `condition` in place of its `@`.
fn fixed(file: &str, condition: &str) -> String {
    let dir = TestDir::new(&[("a.rf.hcl", &file.replace('@', condition))]);
    dir.rf(&["check", "--fix", "--unsafe-fixes", "--select", "correctness"]).status(0);
    dir.read("a.rf.hcl")
}

fn check_restored(file: &str, condition: &Condition) {
    let dir = TestDir::new(&[("a.rf.hcl", &file.replace('@', &condition.valid))]);
    dir.rf(&["fmt"]).status(0);
    let expected = dir.read("a.rf.hcl");

    let escaped = condition.valid.replace('"', "\\\"").replace('\n', "\\n");
    for written in [&condition.valid, &condition.wrapped, &format!("\"{escaped}\"")] {
        assert_eq!(fixed(file, written), expected, "{written}");
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_where_is_restored(condition in condition(comparison())) {
        let file = indoc! {r#"
            dialect "acme" {
              version = "0.1.0"

              provider "acme/acme" {
                version = ">= 1.0.0"
              }
            }

            rule "disk" {
              match {
                type  = "acme_disk"
                where = @
              }

              as = rf.concept.subnet
            }
        "#};
        check_restored(file, &condition);
    }

    #[test]
    fn an_assertion_is_restored(condition in condition(query())) {
        let file = indoc! {r#"
            policy_pack "house" {
              version = "0.1.0"
            }

            policy "placed" {
              target {
                concept = rf.concept.subnet
              }

              assert  = @
              message = "It must be placed."
            }
        "#};
        check_restored(file, &condition);
    }
}
