//! The costly facts about a module, which are only computed if a lint or a check asks for them.

use crate::db::Files;
use crate::terraform::model::{Module, Sources};
use crate::terraform::policies::Policies;
use crate::terraform::typing::Typing;
use std::cell::OnceCell;
use std::sync::Arc;

/// The syntax of a module, with the results that have been computed from it so far.
pub(crate) struct Analysis<'a> {
    pub(in crate::terraform) module: &'a Arc<Module>,
    pub(in crate::terraform) sources: &'a Sources<'a>,
    pub(in crate::terraform) files: Files<'a>,
    typing: OnceCell<Arc<Typing>>,
    pub(super) policies: OnceCell<Policies>,
}

impl<'a> Analysis<'a> {
    pub(in crate::terraform) fn new(
        module: &'a Arc<Module>,
        sources: &'a Sources<'a>,
        files: Files<'a>,
    ) -> Self {
        Self { module, sources, files, typing: OnceCell::new(), policies: OnceCell::new() }
    }

    pub(in crate::terraform) fn typing(&self) -> &Typing {
        self.typing.get_or_init(|| Typing::of(self.module, self.files))
    }

    /// Returns the types, if anything has asked for them.
    pub(in crate::terraform) fn typing_if_inferred(&self) -> Option<&Typing> {
        self.typing.get().map(Arc::as_ref)
    }
}
