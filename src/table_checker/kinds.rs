//! The kinds of names that a language can have.

/// A kind of names.
pub(crate) struct Kind {
    /// The word for users, which also identifies the kind in its language.
    pub(crate) noun: &'static str,
    /// The word that references start with. It is empty if they are bare names, and `None` if the
    /// rules of the language find them.
    pub(crate) root: Option<&'static str>,
    pub(crate) definers: &'static [Definer],
    pub(crate) repeats: Repeats,
    /// Whether it names a value, which is useless without a reference and cannot refer to itself.
    pub(crate) is_value: bool,
    /// Whether command lines and files outside of the unit can use the name.
    pub(crate) is_public: bool,
    /// Why the name cannot be changed, if it cannot.
    pub(crate) fixed: Option<&'static str>,
}

/// Items that define names.
pub(crate) enum Definer {
    /// The labels of the top-level blocks of this type, joined with dots.
    Labels { block_type: &'static str, count: usize },
    /// The attributes in the top-level blocks of this type.
    Attributes { block_type: &'static str },
    /// The attributes at the top level.
    TopLevel,
}

impl Definer {
    /// Returns the definer for blocks with one label.
    pub(crate) const fn label(block_type: &'static str) -> Self {
        Self::Labels { block_type, count: 1 }
    }
}

/// Whether a name can have several definitions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Repeats {
    Allowed,
    Rejected,
}

pub(crate) const VARIABLE: Kind = Kind {
    noun: "variable",
    root: Some("var"),
    definers: &[Definer::label("variable"), Definer::Attributes { block_type: "variables" }],
    repeats: Repeats::Rejected,
    is_value: true,
    is_public: true,
    fixed: None,
};

pub(crate) const LOCAL: Kind = Kind {
    noun: "local value",
    root: Some("local"),
    definers: &[Definer::Attributes { block_type: "locals" }],
    repeats: Repeats::Allowed,
    is_public: false,
    ..VARIABLE
};

impl Kind {
    /// Returns a kind whose names are labels that may repeat.
    pub(crate) const fn block(noun: &'static str, definers: &'static [Definer]) -> Self {
        Self { noun, root: Some(noun), definers, is_value: false, is_public: true, ..LOCAL }
    }

    /// Returns the number of parts of a name.
    pub(crate) fn parts(&self) -> usize {
        if let [Definer::Labels { count, .. }, ..] = self.definers { *count } else { 1 }
    }
}
