//! Signature help: the parameters of the function whose arguments are being written.

use super::cursor_context::{CursorContext, GroupKind, OpenGroup};
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    ActiveParameter, Documentation, ParameterInformation, ParameterInformationLabel, SignatureHelp,
    SignatureHelpParams, SignatureInformation,
};

/// Returns the signature of the innermost call around a position.
pub(super) fn help(session: &mut Session, params: &SignatureHelpParams) -> Option<SignatureHelp> {
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let syntax = DocumentSyntax::new(document.text);
    let offset = document.positions.offset(params.position);
    let context = CursorContext::new(&document, &syntax, offset);

    let call = innermost_call(&context)?;
    let signature = context.called_function(call.start)?;

    let parameters = signature.parameters.iter().map(|parameter| ParameterInformation {
        label: ParameterInformationLabel::String(parameter.label.to_owned()),
        documentation: None,
    });

    // All further arguments of a variadic function belong to its last parameter.
    let active_index = match signature.parameter(call.commas) {
        Some(_) => call.commas.min(signature.parameters.len() - 1),
        None => call.commas,
    };

    Some(SignatureHelp {
        signatures: vec![SignatureInformation {
            label: signature.label.to_owned(),
            documentation: signature.description.map(|text| Documentation::String(text.to_owned())),
            parameters: Some(parameters.collect()),
            active_parameter: None,
        }],
        active_signature: Some(0),
        active_parameter: Some(ActiveParameter::Int(active_index as u32)),
    })
}

/// Checks whether a group is the parentheses of a call, unlike those in `for x in (…)` or `if (…)`.
fn is_argument_list(group: &OpenGroup<'_>, syntax: &DocumentSyntax<'_>) -> bool {
    let Some(previous) = syntax.tokens()[..group.start].last() else { return false };

    group.kind == GroupKind::Parentheses
        && previous.kind == TokenKind::Identifier
        && !matches!(previous.text(syntax.text), "in" | "if")
}

/// Returns the arguments of the innermost call around the cursor.
pub(super) fn innermost_call<'c>(context: &'c CursorContext<'_>) -> Option<&'c OpenGroup<'c>> {
    context.groups.iter().rfind(|group| is_argument_list(group, context.syntax))
}
