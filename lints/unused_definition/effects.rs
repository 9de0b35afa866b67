//! Decides whether a data source has an effect although nothing refers to it.
//!
//! Terraform reads every data source. People use that to check inputs, and to wait for other resources. So a data
//! source is assumed to have an effect unless it is known to be harmless.

use super::failures::may_fail;
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::ModuleContext;
use crate::syntax::document::Node;

/// The prefixes of the types of data sources that only look something up or compute it. The data sources of
/// other providers can run programs, write files, send requests or create credentials.
const READING_TYPES: [&str; 6] =
    ["aws_", "azuread_", "azurerm_", "cloudinit_", "google_", "terraform_"];

/// The data sources that have a prefix in [`READING_TYPES`], but change something.
const ACTING_TYPES: [&str; 1] = ["aws_lambda_invocation"];

/// The items which suggest that a data source exists to wait for something (`depends_on`, `timeouts`) or to
/// check something under a condition (`count`, `for_each`, `lifecycle`).
const WAITING_ITEMS: [&str; 5] = ["count", "depends_on", "for_each", "lifecycle", "timeouts"];

/// Checks whether reading a data source may change something, wait for something, or fail because of an
/// argument.
pub(super) fn data_source_has_effect(
    data: &Declaration,
    block: Node<'_>,
    context: &ModuleContext<'_>,
) -> bool {
    let type_name = data.symbol.type_name().unwrap_or_default();
    let has_known_schema = context.schema(data).is_some();
    let only_reads = has_known_schema
        && READING_TYPES.iter().any(|start| type_name.starts_with(start))
        && !ACTING_TYPES.contains(&type_name);
    if !only_reads {
        return true;
    }

    if WAITING_ITEMS.iter().any(|name| block.items().find(name).is_some()) {
        return true;
    }

    // `provider` is an address, and not a value.
    let items = block.items().iter().filter(|item| !item.is("provider"));
    attributes_in(items).any(|argument| may_fail(argument, context))
}
