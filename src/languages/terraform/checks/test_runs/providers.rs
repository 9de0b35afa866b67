//! Checks that the `providers` of a run name providers of its test file.
//!
//! ```hcl
//! mock_provider "aws" {
//!   alias = "fake"
//! }
//!
//! run "plans" {
//!   providers = { aws = aws.fake }
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::address::ObjectAddress;
use crate::languages::terraform::environments::test_run::TestRun;
use crate::messages::unknown_symbol;
use crate::syntax::document::Node;

/// Returns the diagnostics for the entries of `providers` that name no provider of the test file.
pub(super) fn find_undefined_providers(run: TestRun<'_>) -> Vec<Diagnostic> {
    let text = run.block.document().text();
    let entries = run.block.attribute("providers").and_then(Node::entries).unwrap_or_default();
    let provider_blocks =
        || run.top_level.blocks("provider", 1).chain(run.top_level.blocks("mock_provider", 1));

    let mut diagnostics = Vec::new();
    for (_, value) in entries {
        let Some(address) = ObjectAddress::of(text, value) else { continue };
        let Some(name) = address.name(0) else { continue };
        let alias = address.name(1);

        if !provider_blocks().any(|block| may_configure(block, name, alias)) {
            let full_name = match alias {
                Some(alias) => format!("{name}.{alias}"),
                None => name.to_owned(),
            };
            diagnostics.push(unknown_symbol::provider_of_test(value.span(), &full_name));
        }
    }
    diagnostics
}

/// Checks whether a `provider` or `mock_provider` block may have this name and alias.
fn may_configure(block: Node<'_>, name: &str, alias: Option<&str>) -> bool {
    let may_have_alias = match block.attribute("alias") {
        // An alias that is not a literal may have any value.
        Some(attribute) => attribute.literal().is_none_or(|literal| Some(&*literal.text) == alias),
        None => alias.is_none(),
    };
    may_have_alias && block.label().is_some_and(|label| label.text == name)
}
