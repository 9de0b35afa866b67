//! The reasons for which a module is evaluated.

/// The reason for which scenarios are evaluated. It decides what happens where the inputs are not known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EvaluationPurpose {
    /// Only what certainly happens counts. So a block is skipped if it is not known whether it has instances.
    Mistakes,
    /// Everything that may happen counts, since a fix has to be right in every case. Each block is evaluated,
    /// and a variable that nothing sets has its default. A variable without a default is assumed not to be
    /// `null`.
    Proof,
    /// A caller needs the values of outputs. They are computed as for [`Self::Mistakes`], but nothing is reported.
    Outputs,
    /// A user asks for a value, with `rf eval` or in an editor. All code is evaluated, also with assumptions that a
    /// lint must not make, and nothing is reported.
    Answer,
}
