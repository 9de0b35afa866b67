//! The arguments that have a syntax of their own, with the source of each fact.

use super::{check_pattern, google, machine_types, schedules};
use crate::languages::terraform::model::{Symbol, SymbolKind};
use crate::semantic::types::Type;
use foldhash::HashMap;
use std::sync::LazyLock;

/// A small language in strings, and the arguments that have it.
pub(super) struct ArgumentSyntax {
    /// The name of a value in messages.
    pub(super) noun: &'static str,
    /// Returns the reason if a string or a number is invalid, whatever its unknown parts are.
    pub(super) check: fn(&Type) -> Result<(), String>,
    /// Rows with a resource type, followed by the paths of its arguments. The type of a data source starts with
    /// `data.`, and a path that starts with `**.` is a name at any depth.
    arguments: &'static [&'static str],
}

static SYNTAXES: [ArgumentSyntax; 10] = [
    // https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-scheduled-rule-pattern.html
    ArgumentSyntax {
        noun: "schedule",
        check: schedules::check_rule_schedule,
        arguments: &["aws_cloudwatch_event_rule schedule_expression"],
    },
    // https://docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html
    ArgumentSyntax {
        noun: "schedule",
        check: schedules::check_scheduler_schedule,
        arguments: &["aws_scheduler_schedule schedule_expression"],
    },
    // https://docs.aws.amazon.com/aws-backup/latest/devguide/plan-options-and-configuration.html
    // https://docs.aws.amazon.com/dlm/latest/APIReference/API_CreateRule.html
    // https://docs.aws.amazon.com/glue/latest/dg/monitor-data-warehouse-schedule.html
    ArgumentSyntax {
        noun: "schedule",
        check: schedules::check_cron_only,
        arguments: &[
            "aws_backup_plan rule.schedule",
            "aws_dlm_lifecycle_policy policy_details.schedule.create_rule.cron_expression",
            "aws_glue_crawler schedule",
            "aws_glue_trigger schedule",
        ],
    },
    // https://docs.aws.amazon.com/autoscaling/ec2/APIReference/API_PutScheduledUpdateGroupAction.html
    ArgumentSyntax {
        noun: "schedule",
        check: schedules::check_crontab,
        arguments: &["aws_autoscaling_schedule recurrence"],
    },
    // The documentation of each argument in the provider, and
    // https://protobuf.dev/reference/protobuf/google.protobuf/#duration
    ArgumentSyntax {
        noun: "duration",
        check: google::check_duration,
        arguments: &[
            "google_cloud_run_v2_job template.template.timeout",
            "google_cloud_run_v2_service template.timeout",
            "google_cloud_scheduler_job attempt_deadline retry_config.max_retry_duration",
            "google_cloud_scheduler_job retry_config.min_backoff_duration retry_config.max_backoff_duration",
            "google_cloud_tasks_queue retry_config.min_backoff retry_config.max_backoff",
            "google_cloudbuild_trigger build.timeout build.queue_ttl",
            "google_firestore_backup_schedule retention",
            "google_kms_crypto_key rotation_period",
            "google_monitoring_alert_policy **.duration **.alignment_period **.auto_close **.period",
            "google_monitoring_uptime_check_config timeout period",
            "google_privateca_certificate lifetime",
            "google_privateca_certificate_authority lifetime",
            "google_pubsub_subscription message_retention_duration expiration_policy.ttl",
            "google_pubsub_subscription retry_policy.minimum_backoff retry_policy.maximum_backoff",
            "google_pubsub_topic message_retention_duration",
            "google_secret_manager_secret ttl rotation.rotation_period",
            "google_storage_transfer_job schedule.repeat_interval",
        ],
    },
    // The validation in the provider, and https://cloud.google.com/iam/docs/principal-identifiers
    ArgumentSyntax {
        noun: "member",
        check: google::check_member,
        arguments: &[
            "google_*_iam_binding members",
            "google_*_iam_member member",
            "data.google_iam_policy binding.members",
        ],
    },
    // The provider compiles these, and `terraform validate` rejects an invalid one.
    ArgumentSyntax {
        noun: "regular expression",
        check: check_pattern,
        arguments: &[
            "aws_wafv2_regex_pattern_set regular_expression.regex_string",
            "aws_wafv2_rule_group **.regex_string",
            "aws_wafv2_web_acl **.regex_string",
            "data.aws_ami name_regex",
            "data.aws_ami_ids name_regex",
            "data.aws_iam_roles name_regex",
            "data.aws_iam_users name_regex",
        ],
    },
    // https://docs.aws.amazon.com/ec2/latest/instancetypes/instance-type-names.html
    ArgumentSyntax {
        noun: "instance type",
        check: machine_types::check_aws,
        arguments: &[
            "aws_db_instance instance_class",
            "aws_eks_node_group instance_types",
            "aws_elasticache_cluster node_type",
            "aws_elasticache_replication_group node_type",
            "aws_instance instance_type",
            "aws_launch_configuration instance_type",
            "aws_launch_template instance_type",
            "aws_rds_cluster_instance instance_class",
        ],
    },
    // https://cloud.google.com/compute/docs/machine-resource
    ArgumentSyntax {
        noun: "machine type",
        check: machine_types::check_google,
        arguments: &[
            "google_compute_instance machine_type",
            "google_compute_instance_template machine_type",
            "google_container_cluster node_config.machine_type",
            "google_container_node_pool node_config.machine_type",
        ],
    },
    // https://learn.microsoft.com/azure/virtual-machines/vm-naming-conventions
    ArgumentSyntax {
        noun: "size",
        check: machine_types::check_azure,
        arguments: &[
            "azurerm_kubernetes_cluster default_node_pool.vm_size",
            "azurerm_kubernetes_cluster_node_pool vm_size",
            "azurerm_linux_virtual_machine size",
            "azurerm_windows_virtual_machine size",
        ],
    },
];

/// An argument that has a syntax.
pub(super) struct SyntaxUse {
    /// The path through the nested blocks, such as `rule.schedule`.
    pub(super) path: &'static str,
    pub(super) syntax: &'static ArgumentSyntax,
}

/// The arguments in [`SYNTAXES`], by the kind and the type of their resource.
static BY_TYPE: LazyLock<HashMap<(SymbolKind, &str), Vec<SyntaxUse>>> = LazyLock::new(|| {
    let mut by_type: HashMap<_, Vec<SyntaxUse>> = HashMap::default();
    for syntax in &SYNTAXES {
        for (type_name, paths) in syntax.arguments.iter().filter_map(|row| row.split_once(' ')) {
            let key = match type_name.strip_prefix("data.") {
                Some(type_name) => (SymbolKind::Data, type_name),
                None => (SymbolKind::Resource, type_name),
            };
            let uses = paths.split(' ').map(|path| SyntaxUse { path, syntax });
            by_type.entry(key).or_default().extend(uses);
        }
    }
    by_type
});

/// Returns the arguments of a resource or a data source that have a syntax.
pub(super) fn arguments_of(resource: &Symbol) -> &[SyntaxUse] {
    let type_name = resource.type_name().unwrap_or_default();

    // The IAM resources of Google Cloud are alike for all kinds of objects.
    let type_name = match type_name.strip_prefix("google_") {
        Some(rest) if rest.ends_with("_iam_binding") => "google_*_iam_binding",
        Some(rest) if rest.ends_with("_iam_member") => "google_*_iam_member",
        _ => type_name,
    };
    BY_TYPE.get(&(resource.kind, type_name)).map_or(&[], Vec::as_slice)
}
