//! `invalid-task-size`: a combination of CPU and memory that AWS Fargate does not offer.
//!
//! ```hcl
//! resource "aws_ecs_task_definition" "api" {
//!   requires_compatibilities = ["FARGATE"]
//!   cpu                      = 1024
//!   memory                   = 1024 # must be at least 2048 for this `cpu`
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::{
    InstanceValue, ModuleContext, ModulePass, ScenarioInstance,
};
use crate::lint::declare_lint;
use crate::semantic::types::{Type, convert};

declare_lint! {
    name: "invalid-task-size",
    group: Suspicious,
    summary: "CPU and memory combination not supported by Fargate",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// The amounts of memory in MiB that a task with a certain number of CPU units can have.
enum MemorySizes {
    OneOf([usize; 3]),
    Range { min: usize, max: usize, step: usize },
}

impl MemorySizes {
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

/// One GiB, in MiB.
const GIB: usize = 1024;

/// The numbers of CPU units that Fargate offers, in ascending order, each with its amounts of memory.
const SIZES: [(usize, MemorySizes); 7] = [
    (256, MemorySizes::OneOf([512, GIB, 2 * GIB])),
    (512, MemorySizes::Range { min: GIB, max: 4 * GIB, step: GIB }),
    (1024, MemorySizes::Range { min: 2 * GIB, max: 8 * GIB, step: GIB }),
    (2048, MemorySizes::Range { min: 4 * GIB, max: 16 * GIB, step: GIB }),
    (4096, MemorySizes::Range { min: 8 * GIB, max: 30 * GIB, step: GIB }),
    (8192, MemorySizes::Range { min: 16 * GIB, max: 60 * GIB, step: 4 * GIB }),
    (16384, MemorySizes::Range { min: 32 * GIB, max: 120 * GIB, step: 8 * GIB }),
];

fn check(context: &ModuleContext<'_>) {
    for task in context.resources("aws_ecs_task_definition") {
        for instance in context.instances(task) {
            check_instance(&instance, context);
        }
    }
}

fn check_instance(task: &ScenarioInstance<'_>, context: &ModuleContext<'_>) {
    let value_of = |name: &str| Some(task.value_of(context.argument(task.declaration, name)?));

    let Some(launch_types) = value_of("requires_compatibilities") else { return };
    if !launch_types.parts().any(|launch_type| launch_type.as_str() == Some("FARGATE")) {
        return;
    }

    let Some(cpu) = value_of("cpu") else { return };
    let Some(units) = whole_number(&cpu) else { return };

    let next_size = SIZES.iter().find(|(offered_units, _)| *offered_units >= units);
    // A size above those in the table may be valid, since AWS adds larger sizes from time to time.
    let Some((offered_units, offered_memory)) = next_size else { return };

    if *offered_units != units {
        let message = format!("Fargate has no tasks with {units} CPU units");
        let help = format!("the next larger size has {offered_units}");
        context.report_value(&cpu, Diagnostic::new(NAME, cpu.span, message).help(help));
        return;
    }

    if let Some(memory) = value_of("memory")
        && let Some(size) = whole_number(&memory)
        && !offered_memory.allows(size)
    {
        let message =
            format!("Fargate has no tasks with {units} CPU units and {size} MiB of memory");
        let diagnostic = Diagnostic::new(NAME, memory.span, message).help(offered_memory.help());
        context.report_conflicting_values(&[&memory, &cpu], diagnostic);
    }
}

/// Returns a value as a whole number, if it is known and may be shown.
fn whole_number(value: &InstanceValue) -> Option<usize> {
    if value.is_secret() {
        return None;
    }
    convert(value, &Type::NUMBER).ok()?.as_number()?.as_index()
}
