//! After a rename, Terraform has nothing to add, change or destroy.

use super::TERRAFORM;
use crate::server::rename::{APPLIED, IN_JSON, rename};

#[test]
#[ignore = "needs terraform"]
fn plan_is_empty_after_each_kind_of_rename() {
    for files in APPLIED.map(|(_, files)| files).into_iter().chain([IN_JSON]) {
        let renamed = rename(files, "new", |dir| {
            TERRAFORM.run(dir, &["init", "-backend=false"], "").status(0);
            TERRAFORM.run(dir, &["apply", "-auto-approve"], "").status(0);
        });
        let dir = &renamed.unwrap().dir;
        TERRAFORM.run(dir, &["init", "-backend=false"], "").status(0);
        let plan = TERRAFORM.run(dir, &["plan", "-no-color"], "").status(0).out;
        assert!(
            plan.contains("No changes.") || plan.contains(" 0 to add, 0 to change, 0 to destroy"),
            "{plan}"
        );
    }
}
