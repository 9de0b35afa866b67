//! Reads the arguments that `lint` and `migration` blocks have in common.

use super::{BlockCondition, BlockPattern};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_value;
use crate::semantic::eval::{Constant, Value, evaluate};
use crate::semantic::types::{STANDARD_FUNCTIONS, infer_constant};
use crate::source::file_types::Language;
use crate::syntax::document::Node;
use crate::text::listed;

/// The reader of the blocks of a `*.lint.hcl` file, with the errors found so far.
pub(crate) struct LintFileReader {
    pub(crate) errors: Vec<Diagnostic>,
}

impl LintFileReader {
    /// Reads `blocks = ["resource.aws_*"]`.
    pub(crate) fn read_blocks(&mut self, block: Node<'_>) -> Option<Vec<BlockPattern>> {
        self.read_list(block, "blocks", "paths such as `resource.aws_*`", BlockPattern::parse)
    }

    /// Reads `languages = ["terraform"]`. Returns `None` if it is missing or invalid.
    pub(crate) fn read_languages(&mut self, block: Node<'_>) -> Option<Vec<Language>> {
        block.attribute("languages")?;
        self.read_list(block, "languages", &listed(&Language::names(), "or"), Language::named)
    }

    /// Reads an attribute whose value is a condition on a block.
    pub(crate) fn read_condition(&mut self, attribute: Node<'_>) -> Option<BlockCondition> {
        let Some(tree) = attribute.tree() else {
            self.reject(attribute, "a simpler expression");
            return None;
        };
        Some(BlockCondition::new(&tree, &STANDARD_FUNCTIONS, &mut self.errors))
    }

    /// Returns the value of the attribute `name`, if it is set to a constant string.
    pub(crate) fn read_text(&mut self, block: Node<'_>, name: &str) -> Option<String> {
        let attribute = block.attribute(name)?;
        let value = attribute.tree().map(|tree| evaluate(tree.expression(), tree.source()));
        let Some(Constant::Known(Value::String(text))) = value else {
            self.reject(attribute, "a constant string");
            return None;
        };
        Some(normalize_text(&text))
    }

    /// Returns the elements of a constant list of strings, if `parse` accepts all of them.
    fn read_list<T>(
        &mut self,
        block: Node<'_>,
        name: &str,
        expected: &str,
        parse: impl Fn(&str) -> Option<T>,
    ) -> Option<Vec<T>> {
        let attribute = block.attribute(name)?;
        let value = infer_constant(attribute).value;

        let parsed: Option<Vec<T>> = match value.items() {
            Some(elements) => elements.iter().map(|element| parse(element.as_str()?)).collect(),
            None => None,
        };
        if parsed.is_none() {
            self.reject(attribute, &format!("a list of {expected}"));
        }
        parsed
    }

    /// Reports the value of `attribute` as invalid, unless there already is an error in it.
    pub(crate) fn reject(&mut self, attribute: Node<'_>, expected: &str) {
        let span = attribute.value_span();
        if self.errors.iter().all(|error| !span.covers(error.span)) {
            self.errors.push(invalid_value::expected(span, &attribute.name(), expected));
        }
    }
}

/// Returns `text` without carriage returns and trailing whitespace.
pub(crate) fn normalize_text(text: &str) -> String {
    text.replace('\r', "").trim_end().to_owned()
}
