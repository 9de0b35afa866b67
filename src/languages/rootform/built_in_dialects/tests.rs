//! Tests that the tables are consistent.

use super::*;
use crate::languages::rootform::builtins;
use crate::languages::rootform::evidence::type_kind;
use crate::languages::rootform::typing::SymbolKind;
use crate::providers::{address, in_any_release, is_built_in};

/// The types that Rootform lists and the built-in schemas may lack. There is no schema of
/// `google-beta`, and Rootform binds other releases than `rf` has: databricks 1.129, grafana 4.45 and vault 5.11.
const TYPES_WITHOUT_SCHEMA: &[&str] = &[
    "databricks_feature_engineering_kafka_config",
    "databricks_feature_engineering_materialized_feature",
    "google_bigquery_analytics_hub_data_exchange_subscription",
    "google_api_gateway_gateway",
    "google_compute_instance_from_machine_image",
    "google_ces_evaluation",
    "google_ces_security_settings",
    "google_dataflow_flex_template_job",
    "google_dataplex_data_asset",
    "google_firebase_database_instance",
    "google_tpu_v2_vm",
    "google_os_config_guest_policies",
    "grafana_agento11y_collection",
    "grafana_agento11y_evaluation_rule",
    "grafana_agento11y_evaluator",
    "grafana_agento11y_hook_rule",
    "grafana_agento11y_rule_action",
    "grafana_apps_productactivation_dbo11yconfig_v1alpha1",
    "grafana_cloud_integration",
    "vault_agent_registration",
    "vault_config_control_group",
    "vault_config_group_policy_application",
    "vault_gcpkms_secret_backend",
    "vault_gcpkms_secret_backend_key",
    "vault_kerberos_auth_backend_config",
    "vault_kerberos_auth_backend_group",
    "vault_kerberos_auth_backend_ldap_config",
    "vault_oauth_resource_server_config_profile",
    "vault_radius_auth_backend",
    "vault_transform_key_configuration",
];

#[test]
fn each_symbol_resolves() {
    for dialect in &BUILT_IN_DIALECTS {
        let root = dialect.root();
        for key in root.references() {
            let name = &*key.name.name;
            let is_defined = match key.owner() {
                Some(owner) => owner == builtins::OWNER && key.kind.built_in().contains(&name),
                None => root.names.may_define(key.kind, name),
            };
            assert!(is_defined, "{}: {key:?}", dialect.name);
        }
    }
}

#[test]
fn no_rule_is_listed_twice() {
    for dialect in &BUILT_IN_DIALECTS {
        let distinct_names = dialect.root().names.of_kind(SymbolKind::Rule);
        assert_eq!(distinct_names.len(), dialect.table().rules.len(), "{}", dialect.name);
    }
}

#[test]
fn each_type_is_in_the_schema_of_its_provider() {
    let mut unknown_types = Vec::new();

    for dialect in &BUILT_IN_DIALECTS {
        for rule in &dialect.table().rules {
            let kind = type_kind(Some(rule.kind)).expect(rule.name);
            let mut providers = dialect.root().bindings().iter();
            let provider = providers.find(|binding| binding.owns(rule.type_name)).expect(rule.name);

            let address = &provider.address;
            if is_built_in(address) && in_any_release(address, kind, rule.type_name).is_none() {
                unknown_types.push(rule.type_name);
            }
        }
    }

    // A provider update may add some of the listed types, and must not fail for that.
    unknown_types.retain(|type_name| !TYPES_WITHOUT_SCHEMA.contains(type_name));
    assert!(unknown_types.is_empty(), "{unknown_types:?}");
}

#[test]
fn providers_are_written_as_addresses() {
    for provider in BUILT_IN_DIALECTS.iter().flat_map(BuiltInDialect::providers) {
        assert_eq!(provider, address(provider));
    }
}

#[test]
fn a_table_is_not_parsed_for_a_dialect_with_other_providers() {
    // Other tests parse the shared table, so this test needs its own.
    let shared = BuiltInDialect::named("vault").unwrap();
    let vault = BuiltInDialect { table: OnceLock::new(), root: OnceLock::new(), ..*shared };
    let other = BuiltInDialect::named("kestra").unwrap().root();

    assert!(!vault.shares_provider_with(other));
    assert!(vault.table.get().is_none());
}
