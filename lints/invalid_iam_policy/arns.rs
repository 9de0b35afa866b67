//! The form of the ARNs in `Resource`.

use crate::terraform::policies::{ANY, FIELD, Service};

const FORM: &str =
    "write `arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE`, of which some fields can be empty";

/// Returns the help for a resource with gaps that is certainly not an ARN. With `needs_arn`, nothing
/// but `*` may stand in its place.
pub(super) fn mistake(text: &str, needs_arn: bool) -> Option<String> {
    if !text.starts_with("arn:") {
        let is_other = text != "*" && !text.contains([ANY, FIELD]) && !text.contains("${");
        return (is_other && needs_arn).then(|| FORM.to_owned());
    }
    let fields: Vec<&str> = text.splitn(6, ':').collect();
    let partition = fields[1];
    if partition.starts_with(FIELD) && partition.len() > 1 && !partition.contains(ANY) {
        return Some(FORM.to_owned());
    }
    let [_, _, service, _, _, resource] = fields[..] else {
        // A wildcard at the end, a gap, or a variable of the policy can stand for the other fields.
        let may_have_more = text.ends_with('*') || text.contains(ANY) || text.contains("${");
        return (!may_have_more).then(|| FORM.to_owned());
    };
    if fields[..5].iter().any(|field| field.contains(ANY)) {
        return None;
    }
    let written = &resource[..=resource.find([':', '/'])?];
    let starts = || Service::get(service).into_iter().flat_map(Service::resource_starts);
    let intended =
        starts().find(|start| start[..start.len() - 1] == written[..written.len() - 1])?;
    // In S3, the word can be the name of a bucket.
    (service != "s3" && !starts().any(|start| start == written))
        .then(|| format!("the last field starts with `{intended}`"))
}
