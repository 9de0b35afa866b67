//! The number of values in the conditions of a load balancer's listener rule.
//!
//! ```hcl
//! condition {
//!   path_pattern { values = ["/cart", "/orders"] } # two values
//! }
//! condition {
//!   query_string { value = "beta" } # one value
//! }
//! ```

use super::part::PolicyPart;
use super::reader::PolicyReader;
use crate::languages::terraform::constructs::nested_blocks::blocks_of_type;
use crate::languages::terraform::typing::provider_rules::SizeLimit;
use crate::syntax::document::Node;
use foldhash::HashSet;

/// AWS calls this quota "Condition Values per Rule," and doesn't raise it.
pub(super) const CONDITION_VALUES: SizeLimit =
    SizeLimit { is_often_filled: true, ..SizeLimit::new("a listener rule", 5, "condition values") };

/// The types of the blocks in a `condition`. Each has the argument with its values, and any argument that names the
/// header or parameter that they're compared with.
const MATCHERS: [(&str, &str, Option<&str>); 6] = [
    ("host_header", "values", None),
    ("http_header", "values", Some("http_header_name")),
    ("http_request_method", "values", None),
    ("path_pattern", "values", None),
    ("query_string", "value", Some("key")),
    ("source_ip", "values", None),
];

/// Returns the blocks of a type among `items`, without those that `dynamic` blocks generate.
pub(super) fn static_blocks<'t>(items: &[Node<'t>], block_type: &str) -> Vec<Node<'t>> {
    let blocks = blocks_of_type(items, block_type).into_iter();
    blocks.filter(|block| !block.is_dynamic).map(|block| block.node).collect()
}

impl PolicyReader<'_, '_> {
    /// Counts the distinct, fully known values in `conditions`. The provider stores them in sets.
    pub(super) fn count_condition_values(self, conditions: &[Node<'_>]) -> usize {
        let items: Vec<_> = conditions.iter().flat_map(|block| block.items().iter()).collect();

        let mut distinct = HashSet::default();
        for (block_type, values_argument, name_argument) in MATCHERS {
            for matcher in static_blocks(&items, block_type) {
                let Some(values) = matcher.attribute(values_argument) else { continue };

                // Unknown names might all be the same, so they don't tell values apart.
                let name = name_argument
                    .and_then(|name| matcher.attribute(name))
                    .and_then(|name| self.read_attribute(name).constant().map(str::to_owned));

                let values = self.read_attribute(values);
                for value in values.elements().iter().filter_map(PolicyPart::constant) {
                    distinct.insert((block_type, name.clone(), value.to_owned()));
                }
            }
        }
        distinct.len()
    }
}
