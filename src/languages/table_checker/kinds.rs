//! The kinds of names that a language can have.

use crate::languages::interface::symbols::Symbol;

/// A kind of names, such as the variables or the targets of a language.
///
/// Each language declares its own kinds as constants. Compare them with `==`.
pub(crate) struct ToolNameKind {
    /// The word for users, which also identifies the kind in its language.
    pub(crate) noun: &'static str,
    pub(crate) reference: ReferenceForm,
    pub(crate) definers: &'static [NameDefiner],
    pub(crate) repeats: RepeatPolicy,
    /// Whether it names a value, which is useless without a reference and cannot refer to itself.
    pub(crate) is_value: bool,
    /// Whether command lines and files outside of the unit can use the name.
    pub(crate) is_public: bool,
    /// The reason why names of this kind cannot be renamed, if there is one.
    pub(crate) rename_refusal: Option<&'static str>,
}

/// Input variables:
///
/// ```hcl
/// variable "region" {}
/// variables { zone = "a" }
/// ```
pub(crate) const VARIABLE: ToolNameKind = ToolNameKind {
    noun: "variable",
    reference: ReferenceForm::Root("var"),
    definers: &[
        NameDefiner::label("variable"),
        NameDefiner::Attributes { block_type: "variables" },
    ],
    repeats: RepeatPolicy::Rejected,
    is_value: true,
    is_public: true,
    rename_refusal: None,
};

/// Local values:
///
/// ```hcl
/// locals { prefix = "shop" }
/// ```
pub(crate) const LOCAL: ToolNameKind = ToolNameKind {
    noun: "local value",
    reference: ReferenceForm::Root("local"),
    definers: &[NameDefiner::Attributes { block_type: "locals" }],
    repeats: RepeatPolicy::Allowed,
    is_value: true,
    is_public: false,
    rename_refusal: None,
};

impl ToolNameKind {
    /// Returns a kind whose names are labels that may repeat. Its references start with `noun`.
    pub(crate) const fn block(noun: &'static str, definers: &'static [NameDefiner]) -> Self {
        Self {
            noun,
            reference: ReferenceForm::Root(noun),
            definers,
            repeats: RepeatPolicy::Allowed,
            is_value: false,
            is_public: true,
            rename_refusal: None,
        }
    }

    /// Returns the word that references start with, such as `var`.
    pub(super) const fn root(&self) -> Option<&'static str> {
        match self.reference {
            ReferenceForm::Root(root) => Some(root),
            ReferenceForm::Bare | ReferenceForm::Custom => None,
        }
    }

    /// Returns the number of parts of a name, such as two for `docker.ubuntu`.
    pub(super) fn part_count(&self) -> usize {
        match self.definers.first() {
            Some(NameDefiner::Labels { count, .. }) => *count,
            _ => 1,
        }
    }

    /// Checks whether a symbol of an editor is of this kind.
    pub(super) fn is_kind_of(&self, symbol: &Symbol) -> bool {
        self.noun == symbol.kind
    }
}

impl PartialEq for ToolNameKind {
    fn eq(&self, other: &Self) -> bool {
        self.noun == other.noun
    }
}

/// The form in which expressions refer to the names of a kind.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReferenceForm {
    /// The name follows this word, as in `var.region`.
    Root(&'static str),
    /// The name stands alone, as in `REGION`.
    Bare,
    /// The rules of the language find the references, for example in calls or in strings.
    Custom,
}

/// Items that define names.
pub(crate) enum NameDefiner {
    /// The labels of the top-level blocks of this type, joined with dots.
    Labels { block_type: &'static str, count: usize },
    /// The attributes in the top-level blocks of this type.
    Attributes { block_type: &'static str },
    /// The attributes at the top level.
    TopLevel,
}

impl NameDefiner {
    /// Returns the definer for blocks with one label.
    pub(crate) const fn label(block_type: &'static str) -> Self {
        Self::Labels { block_type, count: 1 }
    }
}

/// Whether a name can have several definitions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RepeatPolicy {
    Allowed,
    Rejected,
}
