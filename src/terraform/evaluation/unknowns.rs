//! Explains why a value is not known in a scenario.

use super::planner::Planner;
use super::scenario::{Scenario, Unset, quoted_path};
use crate::syntax::document::Node;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::FUNCTIONS;
use crate::types::{StepBudget, Type};
use foldhash::HashSet;
use indexmap::IndexSet;

impl<'m> Planner<'m> {
    /// Returns the reason why a scenario gives a variable no known value.
    pub(crate) fn why_unknown(
        &self,
        variable: &Declaration,
        scenario: &Scenario,
    ) -> Option<String> {
        let reason = match scenario.given(variable.id) {
            Some((given, _)) if given.value.is_present() || given.value.is_null() => return None,
            Some((given, layer)) if layer.is_inline() || !given.name_span.is_empty() => {
                "the value is invalid, computed, too large or a placeholder"
            }
            Some((_, layer)) if scenario.environment.as_ref() == Some(&layer.path) => {
                "the file is a sample, is broken, or may be combined with another"
            }
            Some((_, layer)) => {
                return Some(format!(
                    "{} cannot be read",
                    quoted_path(&layer.path, self.facts.files)
                ));
            }
            None if scenario.unset == Unset::Unknown => "some keys of `inputs` are not known",
            None => match self.typing.given.defaults.get(&variable.id) {
                Some(default) => self.doubt_about_default(default, variable.symbol.name())?,
                None => "not set, and no default",
            },
        };
        Some(reason.to_owned())
    }

    /// Returns a sentence for each input and function that can make the values in some `items` unknown. They refer to
    /// the `pending` declarations.
    pub(super) fn unknown_sources(
        &self,
        items: &[Node<'_>],
        mut pending: Vec<&'m Declaration>,
        scenario: &Scenario,
    ) -> Vec<String> {
        let mut notes =
            items.iter().flat_map(|item| unknown_words(*item, scenario)).collect::<IndexSet<_>>();
        let mut seen = HashSet::default();
        pending.reverse();
        while let Some(declaration) = pending.pop() {
            let is_known = self.values.of[declaration.id].as_ref().is_some_and(is_known);
            if (is_known && declaration.resource().is_none()) || !seen.insert(declaration.id) {
                continue;
            }

            let address = &declaration.symbol.address;
            match declaration.symbol.kind {
                SymbolKind::Variable => {
                    notes.insert(format!(
                        "`{address}` is unknown: {}",
                        self.why_variable_is_unknown(declaration, scenario)
                    ));
                    continue;
                }
                SymbolKind::Local => {}
                // All arguments of a remote call would be named, although none of them is the cause.
                SymbolKind::Module if self.typing.interface.called(declaration).is_none() => {
                    notes.insert(format!(
                        "the module of `{address}` is not installed, or is not known"
                    ));
                    continue;
                }
                SymbolKind::Module => {
                    notes.insert(format!("`{address}` has outputs that are not known; `rf eval` in its module says why"));
                    continue;
                }
                _ => {
                    notes.insert(format!("the attributes of `{address}` come from its provider"));
                    continue;
                }
            }
            notes.extend(
                self.facts
                    .sources
                    .nodes(declaration)
                    .flat_map(|node| unknown_words(node, scenario)),
            );
            pending.extend(self.typing.interface.referenced_by(declaration));
        }

        if self.budget().is_exhausted() || self.output_budget.is_exhausted() {
            notes.insert(StepBudget::REASON.to_owned());
        }
        if notes.is_empty() {
            notes.insert("a function is not computed for these arguments, or the value is too large or invalid".to_owned());
        }
        notes.into_iter().collect()
    }

    fn why_variable_is_unknown(&self, variable: &Declaration, scenario: &Scenario) -> String {
        match (scenario.given(variable.id), scenario.call_site()) {
            (Some((given, _)), _) if given.rejection.is_some() => {
                "its type or a validation rejects the value".to_owned()
            }
            (Some(_), Some(call)) => {
                format!("the argument of `{}` is not known", call.block().symbol.address)
            }
            _ if scenario.layers.is_empty() && scenario.unset == Unset::Unknown => {
                "no known run sets it".to_owned()
            }
            _ => self
                .why_unknown(variable, scenario)
                .unwrap_or_else(|| "a part of it is computed or invalid".to_owned()),
        }
    }
}

/// Checks whether all parts of a value are known.
pub(super) const fn is_known(value: &Type) -> bool {
    value.is_constant() || value.is_null()
}

/// Returns a sentence for each function and built-in name in an item whose value is not known.
fn unknown_words(item: Node<'_>, scenario: &Scenario) -> Vec<String> {
    let text = item.text(item.extent());
    let tokens = lex(text);
    let notes = tokens.windows(3).filter_map(|tokens| {
        let [before, word, after] = [0, 1, 2].map(|at| tokens[at].text(text));
        match (word, after) {
            ("fileset", "(") => {
                Some("`fileset` is only computed for a few files of the repository".to_owned())
            }
            (_, "(") if tokens[1].kind == TokenKind::Identifier => {
                let is_unknown = before == "::"
                    || FUNCTIONS.get(word).is_some_and(|known| !known.is_evaluated());
                is_unknown.then(|| format!("`rf` does not compute the function `{word}`"))
            }
            ("terraform" | "tofu", ".") if before != "." && scenario.workspace.is_none() => {
                Some("`terraform.workspace` is not declared; pass `--workspace`".to_owned())
            }
            ("path", ".") if before != "." => {
                Some("`path.module` and the other paths depend on where Terraform runs".to_owned())
            }
            _ => None,
        }
    });
    notes.collect()
}
