//! The lint options of the command line, which apply after the configuration.

use super::level::refers_to;
use super::{LevelError, Levels, LintDeclaration, LintSet, Selection};
use crate::config::Config;
use crate::diagnostic::Level;
use crate::languages::lint_files::custom::CustomLint;
use crate::lints::unused_allow;
use std::path::Path;
use std::sync::Arc;

/// Lint options of the command line.
#[derive(Clone, Default, Debug)]
pub(crate) struct LintOverrides {
    /// The names of lints or groups with their levels, in the order in which they apply.
    levels: Vec<(String, Level)>,
    selection: Selection,
    /// The names in `--select`. They are kept because `selection` only knows the built-in lints.
    select: Vec<String>,
    /// The names in `--ignore`.
    ignore: Vec<String>,
}

impl LintOverrides {
    /// Creates the options from `levels`, in the order in which they apply, and the selected lints. Accepts unknown
    /// names, because they may refer to custom lints.
    pub(crate) fn new(
        levels: Vec<(String, Level)>,
        select: Vec<String>,
        ignore: Vec<String>,
    ) -> Result<Self, LevelError> {
        let selection = Selection::new(&select, &ignore)?;

        let built_in = levels.iter().filter(|(name, _)| LintDeclaration::named(name).is_some());
        Levels::resolve(built_in.map(|(name, level)| (name.as_str(), *level)))?;

        Ok(Self { levels, selection, select, ignore })
    }

    /// Returns the levels for the file at `path`. The configuration applies first, then `--select`,
    /// and then the levels on the command line.
    pub(super) fn levels_for(
        &self,
        config: &Config,
        custom: &[Arc<CustomLint>],
        path: &Path,
    ) -> Levels {
        let mut levels =
            Levels::with_custom(custom.iter().map(|lint| (lint.name, lint.level)).collect());

        // Errors of `set` are ignored: the names were validated before, but the command line can name a
        // custom lint that only a different configuration defines.
        for (name, level) in config.levels_for(path) {
            let _ = levels.set(name, level);
        }

        self.selection.raise(&mut levels);
        if self.selection.is_explicit() {
            for lint in custom.iter().filter(|lint| self.selects_custom(lint.name)) {
                let raised = levels.level(lint.name).max(Level::Warn);
                let _ = levels.set(lint.name, raised);
            }
        }

        for (name, level) in &self.levels {
            let _ = levels.set(name, *level);
        }
        levels
    }

    /// Returns the names that `-F` forbids, in order.
    pub(super) fn forbidden_names(&self) -> impl Iterator<Item = &str> {
        self.levels.iter().filter(|(_, level)| *level == Level::Forbid).map(|(name, _)| &**name)
    }

    /// Returns the built-in lints that are both selected and enabled.
    pub(super) fn reported_lints(&self, levels: &Levels) -> LintSet {
        let selected = self.selection.lints();
        LintSet::matching(|lint| selected.has(lint.name) && levels.is_enabled(lint.name))
    }

    /// Returns the enabled lints that `--select` leaves out, but that `unused-allow` needs. Only a lint that
    /// runs can show that its suppression is unused.
    pub(super) fn unselected_lints(
        &self,
        reported: LintSet,
        levels: &Levels,
        custom: &[Arc<CustomLint>],
    ) -> Vec<&'static str> {
        if !self.selection.is_explicit() || !reported.has(unused_allow::NAME) {
            return Vec::new();
        }

        let without_select = Self {
            selection: Selection::new(&[], &self.ignore).unwrap_or_default(),
            ..self.clone()
        };
        let built_in_names =
            without_select.selection.lints().without(reported).iter().map(|lint| lint.name);
        let custom_names = custom
            .iter()
            .map(|lint| lint.name)
            .filter(|name| without_select.selects_custom(name) && !self.selects_custom(name));

        built_in_names.chain(custom_names).filter(|name| levels.is_enabled(name)).collect()
    }

    /// Checks whether `--ignore` names the built-in lint, or its group.
    pub(super) fn ignores(&self, name: &str) -> bool {
        Selection::new(&[], &self.ignore).is_ok_and(|rest| !rest.lints().has(name))
    }

    /// Checks whether `--select` leaves out a lint that is reported in any case, like `syntax-error`.
    pub(crate) fn leaves_out(&self, name: &str) -> bool {
        !self.select.is_empty() && !self.select.iter().any(|argument| refers_to(argument, name))
    }

    /// Checks whether `--select` and `--ignore` let the custom lint with this name run.
    pub(super) fn selects_custom(&self, name: &str) -> bool {
        let is_named_in = |names: &[String]| names.iter().any(|argument| argument == name);

        let is_selected = self.selection.includes_custom() || is_named_in(&self.select);
        is_selected && !is_named_in(&self.ignore)
    }
}
