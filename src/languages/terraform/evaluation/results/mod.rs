//! What an evaluation produces: the values it records, and the mistakes it reports.

pub(super) mod declaration_values;
mod reported_spans;
pub(super) mod reporting;
pub(super) mod scenario_results;
pub(super) mod scenario_values;
