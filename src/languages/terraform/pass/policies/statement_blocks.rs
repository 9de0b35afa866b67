//! Reads an `aws_iam_policy_document` as the JSON that the provider writes for it.
//!
//! ```hcl
//! data "aws_iam_policy_document" "logs" {
//!   statement {
//!     actions = ["s3:GetObject"] # `"Action": ["s3:GetObject"]`
//!   }
//! }
//! ```

use super::part::{PolicyEntry, PolicyPart, PolicyPlace, PolicyValue};
use super::reader::PolicyReader;
use crate::languages::terraform::constructs::nested_blocks::{NestedBlock, blocks_of_type};
use crate::syntax::document::Node;

/// The arguments of a `statement` block, each with its key in JSON.
const STATEMENT_ARGUMENTS: [(&str, &str); 6] = [
    ("sid", "Sid"),
    ("effect", "Effect"),
    ("actions", "Action"),
    ("not_actions", "NotAction"),
    ("resources", "Resource"),
    ("not_resources", "NotResource"),
];

/// The types of the blocks with principals in a `statement` block, each with its key in JSON.
const PRINCIPAL_BLOCKS: [(&str, &str); 2] =
    [("principals", "Principal"), ("not_principals", "NotPrincipal")];

impl PolicyReader<'_, '_> {
    /// Reads the instance as an `aws_iam_policy_document`.
    pub(super) fn read_document(self) -> PolicyPart {
        let data_source = self.instance.declaration;
        let place = PolicyPlace::new(data_source.file, data_source.header);
        let items = self.context.sources().items(data_source);

        // An argument such as `override_policy_documents` can replace any statement.
        if items.iter().any(|item| item.name().starts_with("override_")) {
            return PolicyPart::unknown(place);
        }

        let mut statements = self.read_statements(&items);

        // `source_policy_documents` can add further statements.
        statements.push(PolicyPart::unknown(place));

        let statements = PolicyPart { place, value: PolicyValue::List(statements) };
        PolicyPart {
            place,
            value: PolicyValue::Object(vec![entry_at_value("Statement", statements)]),
        }
    }

    /// Reads the `statement` blocks among the `items` of a document.
    pub(super) fn read_statements(self, items: &[Node<'_>]) -> Vec<PolicyPart> {
        let blocks = blocks_of_type(items, "statement");
        blocks.iter().map(|block| self.read_statement(block.node).mark_if_dynamic(block)).collect()
    }

    /// Reads a `statement` block as the object that the provider writes for it. For example,
    /// `statement { actions = ["s3:*"] }` becomes `{ "Action": ["s3:*"], "Effect": "Allow", "Condition": {} }`.
    fn read_statement(self, block: Node<'_>) -> PolicyPart {
        let place = PolicyPlace::new(block.file, block.header());
        let items: Vec<Node<'_>> = block.items().iter().collect();

        let mut entries = Vec::new();
        for (name, key) in STATEMENT_ARGUMENTS {
            // An argument that is `null` is not set.
            if let Some(value) = self.read_block_argument(block, name)
                && !value.is_null()
            {
                entries.push(entry_at_value(key, value));
            }
        }

        // The default of `effect`.
        if entries.iter().all(|entry| entry.key != "Effect") {
            let allow = PolicyPart { place, value: PolicyValue::Text("Allow".to_owned()) };
            entries.push(entry_at_value("Effect", allow));
        }

        for (block_type, key) in PRINCIPAL_BLOCKS {
            let principals = blocks_of_type(&items, block_type);
            if !principals.is_empty() {
                entries.push(entry_at_value(key, self.read_principals(&principals, place)));
            }
        }

        entries.push(entry_at_value("Condition", self.read_conditions(&items, place)));
        PolicyPart { place, value: PolicyValue::Object(entries) }
    }

    /// Reads the `condition` blocks among the `items` of a statement. Only their operators are checked, so each
    /// operator gets an unknown value.
    fn read_conditions(self, items: &[Node<'_>], place: PolicyPlace) -> PolicyPart {
        let mut operators = Vec::new();
        for condition in blocks_of_type(items, "condition") {
            if let Some(test) = self.read_block_argument(condition.node, "test")
                && let Some(operator) = test.constant()
            {
                let value = PolicyPart::unknown(test.place.at(condition.node.extent()));
                operators.push(PolicyEntry { key: operator.to_owned(), place: test.place, value });
            }
        }
        PolicyPart { place, value: PolicyValue::Object(operators) }
    }

    /// Reads `principals` blocks as an object with the identifiers of each type.
    fn read_principals(self, blocks: &[NestedBlock<'_>], place: PolicyPlace) -> PolicyPart {
        // `dynamic` blocks can have no elements, so the statement may have no principals at all.
        if blocks.iter().all(|block| block.is_dynamic) {
            return PolicyPart::unknown(place);
        }

        let mut identifiers_by_type = Vec::new();
        for block in blocks {
            if let Some(identifiers) = self.read_block_argument(block.node, "identifiers")
                && let Some(principal_type) = self.read_block_argument(block.node, "type")
                && let Some(principal_type) = principal_type.constant()
            {
                identifiers_by_type
                    .push(entry_at_value(principal_type, identifiers.mark_if_dynamic(block)));
            }
        }
        PolicyPart { place, value: PolicyValue::Object(identifiers_by_type) }
    }

    /// Reads an argument of a block in a policy document. Its lists are sets, so duplicates are removed.
    fn read_block_argument(self, block: Node<'_>, name: &str) -> Option<PolicyPart> {
        Some(self.read_attribute(block.attribute(name)?).into_set())
    }
}

/// Creates an entry whose key is not written in the source, and is therefore reported at its value.
fn entry_at_value(key: &str, value: PolicyPart) -> PolicyEntry {
    PolicyEntry { key: key.to_owned(), place: value.place, value }
}
