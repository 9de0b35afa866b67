//! Types of HCL values, their conversion and unification, and their inference for expressions.
//!
//! A [`Type`] holds everything that is known about a value without running a program: nothing, its
//! type, or parts of the value itself. An unknown type is accepted everywhere, and an expression
//! with a mistake is unknown, so that the mistake is reported once.
//!
//! This module knows no language. Names, functions and files come from an [`InferenceScope`]. "The tool" is
//! the program that evaluates the configuration, such as Terraform.
//!
//! [`value`] represents types, [`mod@infer`] computes them for each kind of expression, and [`functions`] does so for
//! calls. These are groups and not layers, since inference and functions call each other.

mod assertion;
mod budget;
mod causes;
mod constraint;
mod convert;
mod failures;
mod functions;
mod infer;
mod json;
mod misspellings;
mod passed;
mod quoted_literals;
mod remedies;
mod scope;
mod secret_flags;
mod source;
mod table;
mod template_file;
mod unify;
mod validation;
mod value;

pub(crate) use assertion::is_assertion;
pub(crate) use budget::StepBudget;
pub(crate) use causes::{AnswerSettings, CauseTable, UnknownCause};
pub(crate) use constraint::{TypeConstructor, declared_type};
pub(crate) use convert::{PathKey, TypeMismatch, convert, is_known_to_fit};
pub(crate) use failures::{FailureSearch, UnknownTypes};
pub(crate) use functions::{
    FunctionProperty, FunctionSignature, FunctionTable, IpNetwork, READING_FUNCTIONS,
    STANDARD_FUNCTIONS, STANDARD_TABLE, TemplateSpans, check_template_file, decode_yaml,
    encode_json, is_data_file, lines_of_plain_scalars, may_be_key_file, unchecked_file,
};
pub(crate) use infer::false_elements::{false_elements, false_elements_in};
pub(crate) use misspellings::misspelled_attributes;
pub(crate) use passed::{PassedReference, passed_references};
pub(crate) use quoted_literals::{find_quoted_literals, quoted_literal_spans};
pub(crate) use remedies::{FailedOperation, Operand};
pub(crate) use scope::{
    Certainty, EagerOperands, FileLookup, FileRequest, InferenceScope, NoScope, ResolvedSymbol,
    StepAccess, TraversalStep, TypeProblem, ValueReference, Witness,
};
pub(crate) use secret_flags::{
    SECRET_FLAGS, has_secret_flag, may_hide_secret_flag, secret_variables,
};
pub(crate) use source::{
    InferredValue, constant_bool, infer, infer_attribute, infer_constant, infer_tree, infer_value,
};
pub(crate) use table::TypeTable;
pub(crate) use template_file::TemplateFile;
pub(crate) use unify::common as common_type;
pub(crate) use validation::ValidationScope;
pub(crate) use value::marks::Marks;
pub(crate) use value::partial::{self, UNKNOWN_GAP, is_gap, known_parts, may_equal};
pub(crate) use value::{CollectionKind, ObjectField, Type, TypeShape};
