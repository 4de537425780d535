//! Kind-specific logic, one module per kind: building request bodies, normalizing objects for comparison, and
//! validation. Hooks are pure: they do no I/O, read no clock, and do not panic on any JSON input. Declarative facts
//! (fields, routes, identity) belong in `kinds/<kind>.toml`.

pub mod access_application;
pub mod access_group;
pub(crate) mod access_identity_provider;
pub mod access_policy;
pub mod access_references;
pub mod access_require;
mod access_rules;
pub(crate) mod access_service_token;
pub(crate) mod api_token;
pub(crate) mod bulk_redirect_list;
pub(crate) mod bulk_redirect_rule;
pub mod cloudflare_account;
pub(crate) mod derived;
pub mod dns_publisher;
pub mod dns_record;
pub mod domain_name;
pub(crate) mod email_routing;
pub(crate) mod email_routing_address;
pub(crate) mod email_routing_rule;
pub mod external_dns;
pub mod header_credentials;
pub(crate) mod health_check;
pub mod host_header;
pub(crate) mod hyperdrive;
pub mod ip_list;
mod json_field;
pub(crate) mod load_balancer;
pub(crate) mod load_balancer_monitor;
pub(crate) mod load_balancer_pool;
pub(crate) mod logpush_job;
pub mod managed_transform;
mod nested;
pub(crate) mod notification_policy;
pub(crate) mod notification_webhook;
mod overrides;
pub(crate) mod pages_domain;
pub(crate) mod pages_project;
pub mod pool_tunnels;
pub(crate) mod queue;
pub(crate) mod r2_bucket;
pub(crate) mod r2_custom_domain;
pub mod rule;
pub mod settings;
pub mod tunnel;
pub mod tunnel_configuration;
pub(crate) mod tunnel_hostname_route;
pub(crate) mod tunnel_route;
pub(crate) mod virtual_network;
pub mod worker_custom_domain;
pub mod worker_route;
pub mod worker_script;
pub mod zone;
pub(crate) mod zone_settings;

pub(crate) use self::overrides::hooks;
