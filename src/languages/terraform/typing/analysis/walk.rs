//! A *walk* is one pass over the declarations of a module.
//!
//! There are three walks: the validation for all inputs, the plan for one set of inputs, and the query of an
//! editor. All three evaluate code in the same way. They differ in which code they evaluate, and in which
//! results they keep.

use super::context::{Occasions, ValueContext};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{Declaration, Module};
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::languages::terraform::typing::inputs::requirements::ForwardTarget;
use crate::providers::SchemaMember;
use crate::semantic::types::{Type, TypeProblem, ValueReference};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use std::path::{Path, PathBuf};

/// The hooks through which a walk steers an evaluation and receives its results.
///
/// The default methods are right for the validation.
pub(crate) trait ModuleWalk {
    /// Receives the value of each expression.
    fn observe(&mut self, file: FileId, span: Span, value: &Type);

    /// Receives all other events of the evaluation.
    fn on_event(&mut self, event: WalkEvent<'_>);

    /// Returns the files that the declarations have read so far, so that a message can name one of them.
    fn read_files(&self) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Checks whether an argument or a nested block has to be evaluated.
    fn needs_item(&self, _item: Node<'_>, _context: &ValueContext) -> bool {
        true
    }

    /// Checks whether an attribute has to be inferred although no check uses its value.
    fn needs_value(&self, attribute: Node<'_>) -> bool {
        // A literal cannot have a mistake.
        !attribute.value().is_some_and(is_literal)
    }

    /// Checks whether to report a problem in a value that Terraform evaluates on these occasions.
    fn keeps_problem(&self, _problem: &TypeProblem, _occasions: Occasions) -> bool {
        true
    }

    /// Checks whether references to a declaration resolve to its value. Otherwise their value is unknown.
    fn trusts_declaration(&self, declaration: &Declaration, module: &Module) -> bool {
        module.is_reliable(declaration)
    }

    /// Returns the value of a resource whose schema may not match the version in use.
    fn guess_instance(&self, _schema: &SchemaMember) -> Option<Type> {
        None
    }

    /// Checks whether Terraform has all inputs at this point, as it has in a plan.
    fn has_inputs(&self) -> bool {
        false
    }

    /// Checks whether the current code contains a secret value.
    fn is_at_secret(&self) -> bool {
        false
    }

    /// Returns the directories of the modules whose calls lead here, starting with the outermost.
    fn read_callers(&mut self) -> &[PathBuf] {
        &[]
    }
}

/// An event in an evaluation, other than a value or a problem.
pub(crate) enum WalkEvent<'a> {
    /// An attribute is about to be inferred.
    Attribute { attribute: Node<'a>, owner: Option<&'a Declaration>, context: &'a ValueContext },
    /// A declaration refers to another declaration.
    Dependency(&'a DeclarationUse<'a>),
    /// A declaration refers to `terraform.workspace`.
    Workspace { owner: DeclarationId, file: FileId, span: Span },
    /// A reference uses a resource or a nested block as a whole, and so passes on its deprecated attributes.
    PassedResource(DeclarationId),
    /// The value of the current attribute is secret.
    Secret,
    /// A declaration reads a data file or a template.
    ReadFile(DeclarationId, &'a Path),
    /// A declaration reads a file that some Terragrunt units replace or leave out.
    ReplacedFile(DeclarationId),
    /// Terraform may never look at the value of an item, such as an argument of an unused provider.
    OptionalValue(Node<'a>),
    /// A `dynamic` block may never produce this content.
    GuardedContent(Node<'a>),
    /// The `count` or `for_each` of a declaration is known.
    KnownInstances(DeclarationId),
    /// The `for_each` of a `dynamic` block in a declaration is known.
    KnownElements(DeclarationId, Node<'a>),
    /// Every plan passes an argument of a call to this variable of the called module.
    ForwardedArgument(Node<'a>, ForwardTarget),
}

/// A reference from the `owner` of a value to another declaration.
pub(crate) struct DeclarationUse<'a> {
    pub(crate) owner: DeclarationId,
    pub(crate) referring_part: ReferringPart,
    pub(crate) target: &'a Declaration,
    pub(crate) file: FileId,
    pub(crate) reference: &'a ValueReference<'a>,
    /// The number of steps of the reference that belong to the address of the target: 1 in `var.a.b`, and
    /// 2 in `data.aws_ami.main.id`.
    pub(crate) address_steps: usize,
}

/// Checks whether a value is a string or a number, or a list of them, without any expression.
fn is_literal(value: ValueRef<'_>) -> bool {
    let ValueRef::Native([first, rest @ ..]) = value else { return false };

    // A later `[` can start an index, which can fail, as in `[1][2]`.
    (is_literal_token(first.kind) || first.kind == TokenKind::OpenBracket)
        && rest.iter().all(|token| is_literal_token(token.kind))
}

const fn is_literal_token(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::OpenQuote
            | TokenKind::QuotedText
            | TokenKind::CloseQuote
            | TokenKind::Number
            | TokenKind::Comma
            | TokenKind::Newline
            | TokenKind::OpenHeredoc
            | TokenKind::HeredocText
            | TokenKind::CloseHeredoc
            | TokenKind::LineComment
            | TokenKind::CloseBracket
    )
}
