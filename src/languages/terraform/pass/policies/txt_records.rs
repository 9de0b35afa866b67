//! The length of the strings in a Route 53 TXT record. Quotes split a value into several strings.
//!
//! ```hcl
//! records = ["first string\"\"second string"]
//! ```

use super::part::PolicyPart;
use super::reader::PolicyReader;
use crate::languages::terraform::typing::provider_rules::SizeLimit;
use crate::semantic::types::known_parts;
use crate::syntax::document::Node;

/// Source: <https://www.rfc-editor.org/rfc/rfc1035#section-3.3>.
pub(super) const TXT_STRING: SizeLimit = SizeLimit {
    is_often_filled: true,
    ..SizeLimit::new("a string in a TXT record", 255, "characters")
};

impl PolicyReader<'_, '_> {
    /// Returns the minimum length of the longest string in the `records` argument.
    pub(super) fn longest_txt_string(self, records: Node<'_>) -> usize {
        let records = self.read_attribute(records);
        let values = records.elements().iter().filter_map(PolicyPart::text);

        // An unknown part might contain quotes, and an escape like `\052` is a single character.
        let strings = values.flat_map(known_parts).flat_map(|part| part.split('"'));
        let unescaped = strings.filter(|string| !string.contains('\\'));
        unescaped.map(|string| string.chars().count()).max().unwrap_or(0)
    }
}
