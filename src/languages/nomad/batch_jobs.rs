//! The blocks that turn a job into a template for batch jobs. Only a server rejects their mistakes.
//!
//! ```hcl
//! job "report" {
//!   type = "batch"
//!
//!   periodic {
//!     crons = ["@daily"]
//!   }
//! }
//! ```

use crate::languages::table_checker::{TableChecker, TableItem};
use crate::messages::conflicting_attributes;

/// Checks the `periodic` and `parameterized` blocks of a `job`.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, job: TableItem<'a>) {
    for block in job.children().filter(|item| item.is_block) {
        match block.name() {
            "parameterized" => check_job_type(checker, job, block),
            "periodic" if is_enabled(checker, block) => {
                check_job_type(checker, job, block);
                check_schedules(checker, block);
            }
            _ => {}
        }
    }
}

/// Checks whether a `periodic` block is definitely enabled. Nomad doesn't validate a disabled one.
fn is_enabled<'a>(checker: &mut TableChecker<'a>, periodic: TableItem<'a>) -> bool {
    let switch = periodic.attribute("enabled");
    switch.is_none_or(|switch| checker.type_of(switch).as_bool() == Some(true))
}

fn check_job_type<'a>(checker: &mut TableChecker<'a>, job: TableItem<'a>, block: TableItem<'a>) {
    let job_type = job.attribute("type");

    // The schema reports an unknown type.
    if job_type.is_none_or(|it| matches!(checker.type_of(it).as_str(), Some("service" | "system")))
    {
        let diagnostic =
            conflicting_attributes::needs_batch_job(block.key(), job_type.map(TableItem::span));
        checker.report_structure(block, diagnostic.likely_mistake());
    }
}

/// Reports `cron` next to `crons`. An empty value is the same as none.
fn check_schedules<'a>(checker: &mut TableChecker<'a>, periodic: TableItem<'a>) {
    if let Some(cron) = periodic.attribute("cron")
        && let Some(crons) = periodic.attribute("crons")
        && checker.type_of(cron).as_str().is_some_and(|schedule| !schedule.is_empty())
        && checker.type_of(crons).length().is_some_and(|count| count > 0)
    {
        let diagnostic = conflicting_attributes::conflict(crons.key(), cron.key());
        checker.report_structure(cron, diagnostic.likely_mistake());
    }
}
