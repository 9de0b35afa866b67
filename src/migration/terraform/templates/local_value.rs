//! Writes the local value that replaces a `template_file`. With `count` or `for_each`, it's a `for` expression.

use super::rendering::{VariableUses, check_template};
use super::{refusal, refusal_at};
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::refusal::{MigrationRefusal, TemplateProblem};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::migration::error::{MigrationError, MigrationResult, OrUnusualForm};
use crate::migration::fragment::formatted;
use crate::migration::item::{comments_in, selections_in};
use crate::migration::terraform::MigrationFixer;
use crate::migration::terraform::patch::{EditsByFile, MigrationPatch};
use crate::semantic::types::{TemplateFile, Type, TypeShape};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::edit::line_break;
use crate::syntax::parse::{builtin_call, keys, unwrapped};
use crate::text::{find_word, is_ascii_name_part};

const ARGUMENTS: [&str; 4] = ["template", "vars", "count", "for_each"];

/// A part of the data source that moves into the local value.
struct MovedCode {
    span: Span,
    /// The edits in that span, with offsets in the file.
    edits: Vec<Edit>,
}

/// The variables of the `for` expression that takes the place of `count` or `for_each`.
#[derive(Default)]
struct LoopVariables {
    /// The name for `count.index` or `each.key`.
    key: String,
    value: String,
    /// The edits that write these names.
    edits: Vec<Edit>,
}

impl MigrationFixer<'_> {
    pub(super) fn patch_template_file(
        &self,
        data_source: &Declaration,
        block: Node<'_>,
    ) -> MigrationResult<MigrationPatch> {
        if let Some(other) = block.items().iter().find(|item| !ARGUMENTS.contains(&&*item.name())) {
            return Err(refusal_at(
                other,
                TemplateProblem::OtherArgument { name: other.name().into_owned() },
            ));
        }

        if let Some(nested) = block.items().iter().find(|item| item.is_block()) {
            return Err(MigrationError::unusual_form(nested));
        }

        let (path, uses) = self.read_template(block)?;
        let variables = match block.attribute("vars") {
            Some(variables) => {
                self.check_sensitivity(data_source, variables)?;
                Some(self.convert_variables(variables, &uses)?)
            }
            None if uses.names.is_empty() => None,
            None => return Err(refusal(TemplateProblem::MissingVariable)),
        };

        let name = self.free_local_name(data_source)?;
        let code = locals_block(block, &name, path, variables).or_unusual_form(block)?;

        let mut edits = EditsByFile::new();
        self.add_edits(
            &mut edits,
            block.file,
            [block.edit().replace(code).or_unusual_form(block)?],
        )?;
        self.redirect_readers(data_source, &format!("local.{name}"), &mut edits)?;
        self.joint_patch(
            format!("replace it with `local.{name}`, which calls `templatefile`"),
            edits,
        )
    }

    /// Returns the span of `PATH` in `template = file(PATH)`, and how that file uses its variables.
    fn read_template(&self, block: Node<'_>) -> MigrationResult<(Span, VariableUses)> {
        let attribute = block.attribute("template").or_unusual_form(block)?;
        let refuse = |problem| refusal_at(attribute, problem);

        let tree = attribute.tree().or_unusual_form(attribute)?;
        let call =
            builtin_call(unwrapped(tree.expression()), "file").filter(|call| call.args.len() == 1);
        let argument = call
            .and_then(|call| call.args.get(0))
            .ok_or_else(|| refuse(TemplateProblem::Inline))?;
        let span = tree.span_of(argument);

        let files = self.context.files();
        let path = self.context.template_at(block.file, span);
        let (path, text) = path
            .and_then(|path| Some((path, files.text_up_to(path, TemplateFile::MAX_SIZE)?)))
            .ok_or_else(|| refuse(TemplateProblem::Unreadable))?;
        Ok((span, check_template(&files.get(path), &text).map_err(refuse)?))
    }

    /// Returns the value of `vars` with the conversions to strings that the provider makes, where they matter.
    fn convert_variables(
        &self,
        variables: Node<'_>,
        uses: &VariableUses,
    ) -> MigrationResult<MovedCode> {
        let tree = variables.tree().or_unusual_form(variables)?;
        let value = self.context.value_of(variables);
        let refuse = |problem| Err(refusal_at(variables, problem));

        let Some(fields) = value.fields().filter(|_| value.is_present()) else {
            return refuse(TemplateProblem::UnknownVariables);
        };
        if !fields.iter().all(|field| is_variable_name(&field.name)) {
            return refuse(TemplateProblem::InvalidName);
        }
        if !uses.names.iter().all(|name| value.field(name).is_some()) {
            return refuse(TemplateProblem::MissingVariable);
        }

        let is_string = |value: &Type| matches!(value.shape(), TypeShape::String(_));
        let needs_conversion = |name: &str| {
            uses.computed_with.contains(name) && !value.field(name).is_some_and(is_string)
        };

        let (object, span) = (unwrapped(tree.expression()), variables.value_span());
        let edits =
            if object.as_object().is_some_and(|entries| entries.len() == keys(object).count()) {
                let converted = keys(object).filter(|key| needs_conversion(key.name));
                converted
                    .flat_map(|key| Edit::around(tree.span_of(key.value), "tostring(", ")"))
                    .collect()
            } else if fields.iter().any(|field| needs_conversion(&field.name)) {
                Edit::around(span, "{ for name, value in ", " : name => tostring(value) }").into()
            } else {
                Vec::new()
            };
        Ok(MovedCode { span, edits })
    }

    /// Returns the name of the data source, or a longer one if a local value has that.
    fn free_local_name(&self, data_source: &Declaration) -> MigrationResult<String> {
        let module = self.context.module;
        let name = data_source.symbol.name();
        let longer = format!("{name}_rendered");
        let is_free = |name: &str| {
            module.find_by_names(SymbolKind::Local, &[name]).is_none() && !module.may_hide(&[name])
        };

        if is_free(name) {
            Ok(name.to_owned())
        } else if is_free(&longer)
            && module.find_by_names(SymbolKind::Data, &["template_file", &longer]).is_none()
        {
            Ok(longer)
        } else if let Some(gap) = module.gap_hiding(&[name, &longer]) {
            Err(MigrationError::new(MigrationRefusal::Gap(gap)))
        } else {
            Err(MigrationError::new(MigrationRefusal::AddressInUse {
                address: format!("local.{name}"),
            }))
        }
    }
}

/// Returns the code of the `locals` block for the `block` of a data source.
fn locals_block(
    block: Node<'_>,
    name: &str,
    path: Span,
    variables: Option<MovedCode>,
) -> Option<String> {
    let repetition = block.attribute("count").or(block.attribute("for_each"));
    let loop_variables = match repetition {
        Some(repetition) => LoopVariables::of(block, repetition)?,
        None => LoopVariables::default(),
    };

    let mut moved_spans = vec![path];
    moved_spans.extend(variables.as_ref().map(|code| code.span));
    moved_spans.extend(repetition.map(Node::value_span));

    let moved = |mut code: MovedCode| {
        code.edits.extend_from_slice(&loop_variables.edits);
        apply_within(block.text(code.span), code.span, &code.edits)
    };
    let path = moved(MovedCode { span: path, edits: Vec::new() })?;
    let variables = variables.map_or(Some("{}".to_owned()), moved)?;
    let call = format!("templatefile({path}, {variables})");

    let mut lines = vec!["locals {".to_owned()];
    lines.extend(comments_outside(block, moved_spans).into_iter().map(str::to_owned));
    match repetition {
        Some(repetition) => lines.extend(loop_variables.lines(name, repetition, &call)),
        None => lines.push(format!("{name} = {call}")),
    }
    lines.push("}".to_owned());
    formatted(&lines.join(line_break(block.document().text())))
}

/// Returns the comments in a `block` that aren't in one of the `spans`.
fn comments_outside(block: Node<'_>, mut spans: Vec<Span>) -> Vec<&str> {
    let Span { mut start, end } = block.extent();
    spans.sort_unstable();
    spans.push(Span { start: end, end });

    let mut comments = Vec::new();
    for span in spans {
        comments.extend(comments_in(block, Span { start, end: span.start }));
        start = span.end;
    }
    comments
}

impl LoopVariables {
    /// Chooses the names for a `block` with the `repetition` argument. Returns `None` if it uses `each` as a whole.
    fn of(block: Node<'_>, repetition: Node<'_>) -> Option<Self> {
        let (root, key_name) =
            if repetition.is("count") { ("count", "index") } else { ("each", "key") };
        let reads: Vec<_> =
            selections_in(block)?.into_iter().filter(|it| it.root_named(root).is_some()).collect();

        // A loop inside the block may have a variable with the usual name, and the block may use a resource type.
        let source = block.text(block.extent()).replace(&format!("{root}."), root);
        let free_name = |name: &str| {
            let is_taken = |name: &str| find_word(&source, name).is_some();
            [name.to_owned(), format!("{root}_{name}")].into_iter().find(|name| !is_taken(name))
        };

        let mut variables =
            Self { key: free_name(key_name)?, value: free_name("value")?, edits: Vec::new() };
        for read in &reads {
            let (root, step) = (read.root.as_ref()?, read.step(0)?);
            let span = root.span.to(step.span);
            if block.text(span) != format!("{}.{}", root.text, step.text) {
                return None;
            }
            let name = if step.text == key_name { &variables.key } else { &variables.value };
            variables.edits.push(Edit::replace(span, name));
        }
        Some(variables)
    }

    /// Returns the lines of the local value `name`, which makes a `call` for each instance.
    fn lines(&self, name: &str, repetition: Node<'_>, call: &str) -> [String; 4] {
        let Self { key, value, .. } = self;
        let source = repetition.text(repetition.value_span());

        if repetition.is("count") {
            let header = format!("for {key} in range({source}) :");
            [format!("{name} = ["), header, call.to_owned(), "]".to_owned()]
        } else {
            let header = format!("for {key}, {value} in {source} :");
            [format!("{name} = {{"), header, format!("{key} => {call}"), "}".to_owned()]
        }
    }
}

/// Checks whether `templatefile` accepts a key of its variables.
fn is_variable_name(key: &str) -> bool {
    key.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_')
        && key.chars().all(is_ascii_name_part)
}
