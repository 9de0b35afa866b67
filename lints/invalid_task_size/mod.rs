//! `invalid-task-size`: a combination of CPU and memory that AWS Fargate does not offer.

use crate::analysis::{Resource, UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::syntax::document::Node;
use crate::types::{Marks, Type, convert};

declare_lint! {
    name: "invalid-task-size",
    group: Suspicious,
    summary: "combination of CPU and memory that Fargate does not offer",
    languages: [Terraform],
    passes: [UnitPass(check)],
}

/// The memory in MiB that a task with a number of CPU units can have.
enum Memory {
    OneOf([usize; 3]),
    Range { min: usize, max: usize, step: usize },
}

const GIB: usize = 1024;

/// The sizes by their CPU units, in ascending order.
const SIZES: [(usize, Memory); 7] = [
    (256, Memory::OneOf([512, GIB, 2 * GIB])),
    (512, Memory::Range { min: GIB, max: 4 * GIB, step: GIB }),
    (1024, Memory::Range { min: 2 * GIB, max: 8 * GIB, step: GIB }),
    (2048, Memory::Range { min: 4 * GIB, max: 16 * GIB, step: GIB }),
    (4096, Memory::Range { min: 8 * GIB, max: 30 * GIB, step: GIB }),
    (8192, Memory::Range { min: 16 * GIB, max: 60 * GIB, step: 4 * GIB }),
    (16384, Memory::Range { min: 32 * GIB, max: 120 * GIB, step: 8 * GIB }),
];

impl Memory {
    fn allows(&self, size: usize) -> bool {
        match *self {
            Self::OneOf(sizes) => sizes.contains(&size),
            Self::Range { min, max, step } => {
                (min..=max).contains(&size) && size.is_multiple_of(step)
            }
        }
    }

    fn help(&self) -> String {
        match self {
            Self::OneOf([small, medium, large]) => format!("use {small}, {medium} or {large}"),
            Self::Range { min, max, step } => format!("use {min} to {max}, in steps of {step}"),
        }
    }
}

fn check(context: &UnitContext<'_>) {
    for task in context.resources("aws_ecs_task_definition") {
        if requires_fargate(context, &task) {
            check_task(context, &task);
        }
    }
}

fn requires_fargate(context: &UnitContext<'_>, task: &Resource<'_>) -> bool {
    let launch_types =
        task.attribute("requires_compatibilities").map(|list| context.value_of(list));
    let launch_types = launch_types.as_ref().and_then(Type::items).unwrap_or_default();
    launch_types.iter().any(|launch_type| launch_type.as_str() == Some("FARGATE"))
}

fn check_task(context: &UnitContext<'_>, task: &Resource<'_>) {
    let Some((cpu, units)) = whole_number(context, task, "cpu") else { return };
    // AWS adds larger sizes from time to time.
    let Some((offered, memory)) = SIZES.iter().find(|(offered, _)| *offered >= units) else {
        return;
    };
    if *offered != units {
        let message = format!("Fargate has no tasks with {units} CPU units");
        let help = format!("the next larger size has {offered}");
        context.report(cpu.file, Diagnostic::new(NAME, cpu.value_span(), message).help(help));
    } else if let Some((attribute, size)) = whole_number(context, task, "memory")
        && !memory.allows(size)
    {
        let message =
            format!("Fargate has no tasks with {units} CPU units and {size} MiB of memory");
        let diagnostic = Diagnostic::new(NAME, attribute.value_span(), message);
        context.report(attribute.file, diagnostic.help(memory.help()));
    }
}

/// Returns an argument with its value, if that is a known whole number that may be shown.
fn whole_number<'a>(
    context: &UnitContext<'_>,
    task: &Resource<'a>,
    name: &str,
) -> Option<(Node<'a>, usize)> {
    let attribute = task.attribute(name)?;
    let value = convert(&context.value_of(attribute), &Type::NUMBER).ok()?;
    let number = value.as_number().filter(|_| !value.marks().has(Marks::SECRET))?;
    Some((attribute, number.as_index()?))
}
