// Generated from kinds/*.toml by kindgen, do not edit.
//! The metadata and CRD of every kind.

pub(crate) mod access_application;
pub(crate) mod access_group;
pub(crate) mod access_identity_provider;
pub(crate) mod access_policy;
pub(crate) mod access_service_token;
pub(crate) mod api_token;
pub(crate) mod bot_management;
pub(crate) mod bulk_redirect_list;
pub(crate) mod bulk_redirect_rule;
pub(crate) mod cache_response_rule;
pub(crate) mod cache_rule;
pub(crate) mod cloudflare_account;
pub(crate) mod compression_rule;
pub(crate) mod configuration_rule;
pub(crate) mod custom_error_rule;
pub(crate) mod custom_hostname;
pub(crate) mod d1_database;
pub(crate) mod dns_publisher;
pub(crate) mod dns_record;
pub(crate) mod email_routing;
pub(crate) mod email_routing_address;
pub(crate) mod email_routing_rule;
pub(crate) mod health_check;
pub(crate) mod hyperdrive;
pub(crate) mod ip_list;
pub(crate) mod kv_namespace;
pub(crate) mod load_balancer;
pub(crate) mod load_balancer_monitor;
pub(crate) mod load_balancer_pool;
pub(crate) mod log_fields_rule;
pub(crate) mod logpush_job;
pub(crate) mod managed_ruleset;
pub(crate) mod managed_ruleset_exception;
pub(crate) mod managed_transform;
pub(crate) mod notification_policy;
pub(crate) mod notification_webhook;
pub(crate) mod origin_rule;
pub(crate) mod pages_domain;
pub(crate) mod pages_project;
pub(crate) mod queue;
pub(crate) mod r2_bucket;
pub(crate) mod r2_custom_domain;
pub(crate) mod rate_limit_rule;
pub(crate) mod redirect_rule;
pub(crate) mod transform_rule;
pub(crate) mod tunnel;
pub(crate) mod tunnel_configuration;
pub(crate) mod tunnel_hostname_route;
pub(crate) mod tunnel_route;
pub(crate) mod turnstile_widget;
pub(crate) mod virtual_network;
pub(crate) mod waf_custom_rule;
pub(crate) mod worker_custom_domain;
pub(crate) mod worker_route;
pub(crate) mod worker_script;
pub(crate) mod zone;
pub(crate) mod zone_settings;

use crate::Kind;

/// The metadata of all kinds, parents first.
pub static KINDS: &[&Kind] = &[
    &cloudflare_account::KIND,
    &access_identity_provider::KIND,
    &access_service_token::KIND,
    &access_group::KIND,
    &access_policy::KIND,
    &d1_database::KIND,
    &dns_publisher::KIND,
    &email_routing_address::KIND,
    &hyperdrive::KIND,
    &ip_list::KIND,
    &kv_namespace::KIND,
    &load_balancer_monitor::KIND,
    &notification_webhook::KIND,
    &queue::KIND,
    &r2_bucket::KIND,
    &pages_project::KIND,
    &tunnel::KIND,
    &load_balancer_pool::KIND,
    &tunnel_configuration::KIND,
    &tunnel_hostname_route::KIND,
    &turnstile_widget::KIND,
    &virtual_network::KIND,
    &tunnel_route::KIND,
    &worker_script::KIND,
    &zone::KIND,
    &access_application::KIND,
    &api_token::KIND,
    &bot_management::KIND,
    &bulk_redirect_list::KIND,
    &bulk_redirect_rule::KIND,
    &cache_response_rule::KIND,
    &cache_rule::KIND,
    &compression_rule::KIND,
    &configuration_rule::KIND,
    &custom_error_rule::KIND,
    &custom_hostname::KIND,
    &dns_record::KIND,
    &email_routing::KIND,
    &email_routing_rule::KIND,
    &health_check::KIND,
    &load_balancer::KIND,
    &log_fields_rule::KIND,
    &logpush_job::KIND,
    &managed_ruleset::KIND,
    &managed_ruleset_exception::KIND,
    &managed_transform::KIND,
    &notification_policy::KIND,
    &origin_rule::KIND,
    &pages_domain::KIND,
    &r2_custom_domain::KIND,
    &rate_limit_rule::KIND,
    &redirect_rule::KIND,
    &transform_rule::KIND,
    &waf_custom_rule::KIND,
    &worker_custom_domain::KIND,
    &worker_route::KIND,
    &zone_settings::KIND,
];

/// The CRDs as JSON, in the same order as `KINDS`.
pub static CRDS: &[&str] = &[
    include_str!("crds/cloudflareaccounts.json"),
    include_str!("crds/accessidentityproviders.json"),
    include_str!("crds/accessservicetokens.json"),
    include_str!("crds/accessgroups.json"),
    include_str!("crds/accesspolicies.json"),
    include_str!("crds/d1databases.json"),
    include_str!("crds/dnspublishers.json"),
    include_str!("crds/emailroutingaddresses.json"),
    include_str!("crds/hyperdrives.json"),
    include_str!("crds/iplists.json"),
    include_str!("crds/kvnamespaces.json"),
    include_str!("crds/loadbalancermonitors.json"),
    include_str!("crds/notificationwebhooks.json"),
    include_str!("crds/queues.json"),
    include_str!("crds/r2buckets.json"),
    include_str!("crds/pagesprojects.json"),
    include_str!("crds/tunnels.json"),
    include_str!("crds/loadbalancerpools.json"),
    include_str!("crds/tunnelconfigurations.json"),
    include_str!("crds/tunnelhostnameroutes.json"),
    include_str!("crds/turnstilewidgets.json"),
    include_str!("crds/virtualnetworks.json"),
    include_str!("crds/tunnelroutes.json"),
    include_str!("crds/workerscripts.json"),
    include_str!("crds/zones.json"),
    include_str!("crds/accessapplications.json"),
    include_str!("crds/apitokens.json"),
    include_str!("crds/botmanagements.json"),
    include_str!("crds/bulkredirectlists.json"),
    include_str!("crds/bulkredirectrules.json"),
    include_str!("crds/cacheresponserules.json"),
    include_str!("crds/cacherules.json"),
    include_str!("crds/compressionrules.json"),
    include_str!("crds/configurationrules.json"),
    include_str!("crds/customerrorrules.json"),
    include_str!("crds/customhostnames.json"),
    include_str!("crds/dnsrecords.json"),
    include_str!("crds/emailroutings.json"),
    include_str!("crds/emailroutingrules.json"),
    include_str!("crds/healthchecks.json"),
    include_str!("crds/loadbalancers.json"),
    include_str!("crds/logfieldsrules.json"),
    include_str!("crds/logpushjobs.json"),
    include_str!("crds/managedrulesets.json"),
    include_str!("crds/managedrulesetexceptions.json"),
    include_str!("crds/managedtransforms.json"),
    include_str!("crds/notificationpolicies.json"),
    include_str!("crds/originrules.json"),
    include_str!("crds/pagesdomains.json"),
    include_str!("crds/r2customdomains.json"),
    include_str!("crds/ratelimitrules.json"),
    include_str!("crds/redirectrules.json"),
    include_str!("crds/transformrules.json"),
    include_str!("crds/wafcustomrules.json"),
    include_str!("crds/workercustomdomains.json"),
    include_str!("crds/workerroutes.json"),
    include_str!("crds/zonesettings.json"),
];
