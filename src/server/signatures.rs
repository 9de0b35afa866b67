//! Signature help: the parameters of the function whose arguments are being written.

use super::place::Place;
use super::session::Session;
use super::syntax::Syntax;
use crate::syntax::token::TokenKind;
use gen_lsp_types::{
    ActiveParameter, ParameterInformation, ParameterInformationLabel, SignatureHelp,
    SignatureHelpParams, SignatureInformation,
};

pub(super) fn help(session: &mut Session, params: &SignatureHelpParams) -> Option<SignatureHelp> {
    let params = &params.text_document_position_params;
    let opened = session.checked(&params.text_document)?;
    let syntax = Syntax::new(opened.text);
    let place = Place::new(&opened, &syntax, opened.positions.offset(params.position));

    let call = place.levels.iter().rfind(|level| {
        let name = syntax.tokens()[..level.start]
            .last()
            .filter(|token| token.kind == TokenKind::Identifier);
        level.kind == TokenKind::OpenParen
            && name.is_some_and(|name| !matches!(name.text(opened.text), "in" | "if"))
    })?;
    let signature = place.function(call.start)?;

    let parameters = signature.parameters.iter().map(|parameter| ParameterInformation {
        label: ParameterInformationLabel::String(parameter.label.to_owned()),
        documentation: None,
    });
    // All further arguments of a variadic function belong to its last parameter.
    let active = match signature.parameter(call.commas) {
        Some(_) => call.commas.min(signature.parameters.len() - 1),
        None => call.commas,
    };
    Some(SignatureHelp {
        signatures: vec![SignatureInformation {
            label: signature.label.to_owned(),
            documentation: None,
            parameters: Some(parameters.collect()),
            active_parameter: None,
        }],
        active_signature: Some(0),
        active_parameter: Some(ActiveParameter::Int(active as u32)),
    })
}
