//! Messages of `invalid-type`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::Span;
use crate::suggest::similar_name;
use hcl_edit::expr::Expression;

const KEYWORDS: [&str; 4] = ["string", "number", "bool", "any"];
const CONSTRUCTORS: [&str; 6] = ["list", "set", "map", "tuple", "object", "optional"];
const HELP: &str = "write a type such as `string`, `list(number)` or `object({ name = string })`";

/// Reports a single name that is not a type, as in `type = integer` or `type = list`.
pub(crate) fn invalid_keyword(span: Span, word: &str) -> Diagnostic {
    wrong_arguments(span, word).unwrap_or_else(|| {
        unknown_type(span, word, suggest_keyword(word)).help_if_any(name_remedy("type", word))
    })
}

/// Reports the name of a call that is not a type, as in `type = array(string)` or `type = list()`.
pub(crate) fn invalid_constructor(span: Span, word: &str) -> Diagnostic {
    wrong_arguments(span, word)
        .unwrap_or_else(|| unknown_type(span, word, suggest_constructor(word)))
}

/// Reports a known name that has the wrong arguments. Returns `None` for an unknown name.
fn wrong_arguments(span: Span, word: &str) -> Option<Diagnostic> {
    let expected_argument = |example: &str| {
        Diagnostic::new(NAME, span, format!("expected one type argument for `{word}`"))
            .help(format!("write `{word}({example})`"))
    };

    let diagnostic = match word {
        "list" | "set" | "map" => expected_argument("string"),
        "tuple" => expected_argument("[string, number]"),
        "object" => expected_argument("{ name = string }"),
        "optional" => {
            let message = "`optional(…)` is only allowed for attributes of an `object` type";
            Diagnostic::new(NAME, span, message)
                .help("write the type alone, and make the variable optional with `default = null`")
        }
        _ if KEYWORDS.contains(&word) => {
            Diagnostic::new(NAME, span, format!("`{word}` takes no arguments"))
        }
        _ => return None,
    };
    Some(diagnostic)
}

/// Reports an unknown name. If it is misspelled or from another language, the fix renames it.
fn unknown_type(span: Span, word: &str, suggestion: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown type `{word}`"))
        .given(Assumptions::KNOWN_RELEASE);
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help(HELP),
    }
}

fn suggest_keyword(word: &str) -> Option<&'static str> {
    match word {
        "boolean" => Some("bool"),
        "str" | "text" => Some("string"),
        "int" | "integer" | "float" | "num" => Some("number"),
        _ => similar_name(word, &KEYWORDS),
    }
}

fn suggest_constructor(word: &str) -> Option<&'static str> {
    match word {
        "array" => Some("list"),
        "dict" => Some("map"),
        _ => similar_name(word, &CONSTRUCTORS),
    }
}

/// Reports a type in quotes, such as `type = "list"`.
pub(crate) fn quoted(span: Span, text: &str) -> Diagnostic {
    let mut diagnostic = Diagnostic::new(NAME, span, "expected a type, found a string");
    if matches!(text, "string" | "list" | "map") {
        diagnostic = diagnostic.given(Assumptions::TERRAFORM_0_15);
    }

    let suggestion = match text {
        "list" | "map" => format!("{text}(string)"),
        _ if KEYWORDS.contains(&text) => text.to_owned(),
        _ => return diagnostic.help("write the type without quotes"),
    };
    diagnostic
        .fix(Fix::unsafe_edits(format!("write `{suggestion}`"), [Edit::replace(span, suggestion)]))
}

/// Like [`quoted`], for a variable whose default needs the type `suggestion`.
pub(crate) fn quoted_for_default(span: Span, text: &str, suggestion: &str) -> Diagnostic {
    quoted(span, text).write(span, suggestion)
}

/// Reports an expression that is not a type.
pub(crate) fn not_a_type(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "expected a type").help(HELP).given(Assumptions::KNOWN_RELEASE)
}

/// Like [`not_a_type`], with a help for the way in which other languages write the type.
pub(crate) fn value_as_type(span: Span, value: &Expression) -> Diagnostic {
    let help = match value {
        Expression::Array(_) => "write `list(string)`, with the type of the elements",
        Expression::Object(_) => {
            let edits = Edit::around(span, "object(", ")");
            return not_a_type(span)
                .help("put `object(…)` around the braces")
                .fix_from_help(Some(edits));
        }
        Expression::Traversal(_) => {
            "write the type of the elements in parentheses, as in `list(string)`"
        }
        Expression::Number(_) => {
            "write `number`; an attribute with a default is `optional(number, DEFAULT)`"
        }
        Expression::Bool(_) => {
            "write `bool`; an attribute with a default is `optional(bool, DEFAULT)`"
        }
        _ => HELP,
    };
    not_a_type(span).help(help)
}

/// Reports a key in an object type that is not a name.
pub(crate) fn attribute_name(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "expected an attribute name without quotes")
}

/// Reports the second type for one attribute of an object type.
pub(crate) fn repeated_attribute(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the attributes of an object type must be unique")
        .given(Assumptions::TERRAFORM_1_7)
}

/// Reports `optional(…)` with the wrong number of arguments.
pub(crate) fn optional_arguments(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "expected a type and at most one default for `optional`")
}

/// Reports a default in `optional(…)` with a reference or a call.
pub(crate) fn computed_default(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the default of an attribute cannot use references or functions")
}

/// Reports `optional(…)` in a job, which has no way to name the release of Nomad that runs it.
pub(crate) fn optional_in_nomad(span: Span) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, "optional attributes need Nomad 2.1")
        .help("for an older release, remove `optional`, and set the attribute to `null` where it has no value");
    diagnostic.advice()
}

/// Reports `optional(…)` in a template that allows releases of Packer without it.
pub(crate) fn optional_in_old_packer(span: Span, is_pinned: bool) -> Diagnostic {
    let help = if is_pinned {
        "pin Packer 1.16 or later, or remove `optional`"
    } else {
        "set `required_version = \">= 1.16\"`, or remove `optional`"
    };
    Diagnostic::new(NAME, span, "optional attributes need Packer 1.16").help(help)
}
