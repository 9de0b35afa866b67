//! Reports the items that a tool deprecates from some release on, unless the unit only allows older releases.

use super::{TableChecker, TableItem};
use crate::id::{FileId, Id};
use crate::schema::Body;
use crate::schema::tool_deprecation::{AffectedReleases, ToolDeprecation};
use crate::syntax::document::BodyItems;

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

            let fix =
                match (item.deprecation.affected_among(&allowed), &item.deprecation.replacement) {
                    (AffectedReleases::None, _) => continue,
                    (AffectedReleases::All, Some(replacement)) => item.fix(replacement).ok(),
                    (AffectedReleases::Newer, _) | (_, None) => None,
                };
            self.report_in(file, [item.diagnostic().fix_if_any(fix)]);
        }
    }
}
