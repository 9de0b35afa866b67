//! The passes of lints for modules.

use super::{LocalModules, Module};
use crate::analysis::{Options, Pass};
use crate::diagnostic::{FileDiagnostic, Texts};

/// What a pass gets besides the module.
pub(crate) struct ModuleContext<'a> {
    pub(crate) texts: Texts<'a>,
    pub(crate) options: &'a Options,
}

/// Checks a module.
pub(crate) struct ModulePass(
    pub(crate) fn(&Module<'_>, LocalModules<'_>, &ModuleContext<'_>, &mut Vec<FileDiagnostic>),
);

impl Pass for ModulePass {
    fn reads_unit(&self) -> bool {
        true
    }
}
