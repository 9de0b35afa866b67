//! The size of user data. EC2 limits it *before* any encoding, so an encoded argument is traced to its text.
//!
//! ```hcl
//! user_data        = base64encode(local.script)
//! user_data_base64 = filebase64("${path.module}/boot.sh")
//! ```

use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{SymbolKind, has_callers};
use crate::languages::terraform::pass::{ModuleContext, ScenarioInstance};
use crate::semantic::types::partial::MODULE_GAP;
use crate::semantic::types::{Type, known_parts};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{builtin_name, unwrapped};
use hcl_edit::expr::Expression;

/// Maximum number of local values that are followed. They can form a cycle.
const MAX_LOCALS: usize = 8;

/// The form in which an argument takes user data.
#[derive(Clone, Copy)]
pub(super) enum Encoding {
    /// The provider counts the text as it's given, even if that is Base64.
    Text,
    Base64,
}

/// Returns the arguments with user data in a type of resource.
pub(super) fn arguments_of(type_name: &str) -> &'static [(&'static str, Encoding)] {
    match type_name {
        "aws_instance" | "aws_launch_configuration" | "aws_spot_instance_request" => {
            &[("user_data", Encoding::Text), ("user_data_base64", Encoding::Base64)]
        }
        "aws_launch_template" => &[("user_data", Encoding::Base64)],
        _ => &[],
    }
}

/// Returns the number of bytes that the user data in an `argument` has at least, unless nothing is known about it.
pub(super) fn min_size<'a>(
    argument: Node<'a>,
    encoding: Encoding,
    instance: ScenarioInstance<'a>,
    context: &ModuleContext<'a>,
) -> Option<usize> {
    if let Encoding::Text = encoding {
        return known_size(&instance.value_of(argument));
    }

    let (mut attribute, mut instance) = (argument, instance);
    for _ in 0..MAX_LOCALS {
        let tree = attribute.tree()?;
        let expression = without_marking(tree.expression());
        let names = plain_reference(expression).unwrap_or_default();
        let ["local", name] = names[..] else {
            return decoded_size(expression, &tree, attribute.file, instance, context);
        };

        let local = context.module.find_by_names(SymbolKind::Local, &[name])?;
        if !context.module.is_reliable(local) {
            return None;
        }
        attribute = context.sources().nodes(local).last()?;
        instance = context.single_instance_in(local, instance.id.scenario);
    }
    None
}

/// Removes the calls of `sensitive` around an expression.
fn without_marking(expression: &Expression) -> &Expression {
    match only_argument(unwrapped(expression)) {
        Some(("sensitive", value)) => without_marking(value),
        _ => unwrapped(expression),
    }
}

/// Returns the size of what a call encodes. `base64gzip` compresses it first, so it has no known size.
fn decoded_size(
    call: &Expression,
    tree: &ValueTree<'_>,
    file: FileId,
    instance: ScenarioInstance<'_>,
    context: &ModuleContext<'_>,
) -> Option<usize> {
    let (function, argument) = only_argument(call)?;
    let value = instance.value_at(file, tree.span_of(argument))?;
    match function {
        "base64encode" => known_size(&value),
        "filebase64" => file_size(&value, context),
        _ => None,
    }
}

/// Returns the name and the argument of a call of a built-in function.
fn only_argument(expression: &Expression) -> Option<(&str, &Expression)> {
    let call = expression.as_func_call().filter(|call| call.args.len() == 1)?;
    Some((builtin_name(call)?, call.args.get(0)?))
}

fn known_size(text: &Type) -> Option<usize> {
    Some(known_parts(text.text()?).map(str::len).sum())
}

fn file_size(path: &Type, context: &ModuleContext<'_>) -> Option<usize> {
    let (directory, files) = (&context.module.directory, context.files());
    let relative = match path.as_path()?.strip_prefix(MODULE_GAP) {
        Some(rest) => rest.strip_prefix('/')?,
        // Any other path starts in the directory of the root module.
        None => path.as_str().filter(|_| !has_callers(directory, files))?,
    };
    let file = files.file(directory, relative)?;
    usize::try_from(files.size(&file)?).ok()
}
