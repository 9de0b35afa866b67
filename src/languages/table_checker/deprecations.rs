//! Reports the items that a tool deprecates from some release on, unless the unit only allows older releases.

use super::{TableChecker, TableItem, VARIABLE};
use crate::diagnostic::refusal::Refusal;
use crate::id::{FileId, Id};
use crate::schema::Body;
use crate::schema::tool_deprecation::{AffectedReleases, ToolDeprecation};
use crate::semantic::types::{Type, TypeShape};
use crate::syntax::document::BodyItems;
use crate::syntax::parse::{is_call_of, step_name, unwrapped};
use hcl_edit::expr::{Expression, Traversal};

/// Maximum number of locals that are followed from a value to a variable.
const MAX_LOCALS: usize = 4;

impl<'a> TableChecker<'a> {
    pub(super) fn check_deprecations(&mut self) {
        let unit = self.unit;

        for (file, (path, parsed)) in FileId::enumerate(unit.paths.iter().zip(unit.parsed)) {
            if let Some(document) = parsed.valid_document()
                && self.tool.rules.describes(path, parsed)
            {
                self.report_deprecated(file, document.top_level(), self.tool.top_level());
            }
        }

        for block in unit.all() {
            if let Some(body) = block.body {
                self.check_deprecations_in(block, self.tool.body(body));
            }
        }
    }

    /// Reports the deprecated items directly in a `block`, whose schema is `body`.
    pub(crate) fn check_deprecations_in(&mut self, block: TableItem<'a>, body: &'static Body) {
        self.report_deprecated(block.file, block.node.items(), body);
    }

    /// Compares a deprecation with the releases that the unit allows.
    pub(crate) fn affected_releases(&self, deprecation: &ToolDeprecation) -> AffectedReleases {
        deprecation.affected_among(&self.tool.rules.allowed_versions(self.unit.paths, self.files))
    }

    fn report_deprecated(&mut self, file: FileId, items: BodyItems<'a>, body: &'static Body) {
        if body.tool_deprecations.is_empty() || self.has_user_schema[file] {
            return;
        }

        for item in body.deprecated_items(items) {
            let allowed = self.tool.rules.allowed_versions(self.unit.paths, self.files);
            if self.tool.rules.has_removed(item.deprecation, &allowed) {
                self.report_in(file, [item.removal()]);
                continue;
            }

            let replacement = match item.deprecation.affected_among(&allowed) {
                AffectedReleases::None => continue,
                AffectedReleases::Newer => None,
                AffectedReleases::All => item.deprecation.replacement.as_ref(),
            };

            let mut diagnostic = item.diagnostic();
            if let Some(replacement) = replacement {
                let attribute = self.unit.item_around(file, item.node.name_span());
                if replacement.wraps_in_list() && attribute.is_some_and(|it| !self.fits_in_list(it))
                {
                    diagnostic.refuse_fix(Refusal::NotListElement);
                } else {
                    diagnostic = diagnostic.fix_if_any(item.fix(replacement).ok());
                }
            }
            self.report_in(file, [diagnostic]);
        }
    }

    /// Checks whether the value of an `attribute` means the same as the only element of a list.
    fn fits_in_list(&mut self, attribute: TableItem<'a>) -> bool {
        is_element(&self.type_of(attribute))
            && attribute.node.tree().is_none_or(|tree| {
                !self.is_unfit_by_default(tree.expression(), attribute.file, MAX_LOCALS)
            })
    }

    /// Checks whether a `value` may be `null` or a default that is no [element](is_element). Its type doesn't show
    /// that, because a default can be overridden.
    fn is_unfit_by_default(&mut self, value: &Expression, file: FileId, locals: usize) -> bool {
        let value = unwrapped(value);
        let mut is_unfit = |part| self.is_unfit_by_default(part, file, locals);
        match value {
            Expression::Conditional(it) => is_unfit(&it.true_expr) || is_unfit(&it.false_expr),
            Expression::FuncCall(call) if is_call_of(call, &["lookup", "try"]) => {
                call.args.iter().last().is_some_and(is_unfit)
            }
            Expression::Traversal(reference) => match definition_name(reference) {
                Some(("var", name)) => {
                    self.default_of(name, file).is_some_and(|default| !is_element(&default))
                }
                Some(("local", name)) => {
                    self.unit.local_definition(name).is_some_and(|definition| {
                        locals == 0 || self.is_unfit_by_default(&definition, file, locals - 1)
                    })
                }
                _ => false,
            },
            other => other.is_null() || other.as_str() == Some(""),
        }
    }

    fn default_of(&mut self, variable: &str, file: FileId) -> Option<Type> {
        let item = self.defining_item(self.definition(&VARIABLE, variable, file)?);
        Some(self.type_of(if item.is_block { item.attribute("default")? } else { item }))
    }
}

/// Checks whether a `value` may be a single setting. `null` and `""` leave an attribute unset, but not inside a list.
fn is_element(value: &Type) -> bool {
    let is_list = matches!(value.shape(), TypeShape::Tuple(_) | TypeShape::Collection(..));
    !is_list && !value.is_null() && value.as_str() != Some("")
}

/// Returns the two names in a reference like `var.schedule`.
fn definition_name(reference: &Traversal) -> Option<(&str, &str)> {
    let [step] = &reference.operators[..] else { return None };
    Some((reference.expr.as_variable()?.as_str(), step_name(step)?))
}
