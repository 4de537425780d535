//! One oracle per kind: what Cloudflare must hold while a resource is Ready, and what justifies its other reasons.
//!
//! Oracles are written from Cloudflare's API and the documented behaviour. They do not call a kind's hooks or read its
//! field mappings, or they would share their bugs. To add a kind, describe it as a [`Model`] and list it in [`MODELS`].
//! A rule kind gets a [`RuleModel`] instead.

mod access;
mod custom_hostname;
mod destinations;
mod email_rules;
mod ip_list;
mod load_balancing;
mod managed_transform;
mod model;
mod pages;
mod r2;
mod redirect_list;
mod references;
mod rule;
mod rule_models;
mod settings;
mod storage;
mod turnstile;
mod worker;
mod worker_route;

#[cfg(test)]
mod organisation_tests;
#[cfg(test)]
mod rule_tests;
#[cfg(test)]
mod tests;

use harness::checker::account;
use harness::checker::history::History;
use harness::checker::object::{is_ready, text};
use harness::world::World;
use sandbox::cloudflare::CloudObject;
use serde_json::Value;

pub(in crate::simulation) use self::managed_transform::{MANAGED_TRANSFORM, TRANSFORMS, listed};
pub(in crate::simulation) use self::model::{Draw, Model, Planned};
pub(in crate::simulation) use self::rule::{
    LIST, NO_ANCHOR, QUOTA_MESSAGE, UNBALANCED, redirects_manifest, ref_of,
};
pub(in crate::simulation) use self::rule_models::{MANAGED_PHASE, RULE_MODELS, RuleModel};
pub(in crate::simulation) use self::settings::{INBOX, SETTINGS_MODELS, SettingsModel};
pub(in crate::simulation) use self::worker::{INPUT_NAME, config_map, secret};
use super::{grants, ready};

/// The kinds that are drawn and checked generically. A kind comes after those that it references.
pub(in crate::simulation) const MODELS: &[&Model] = &[
    &storage::KV_NAMESPACE,
    &storage::R2_BUCKET,
    &storage::D1_DATABASE,
    &storage::QUEUE,
    &destinations::HYPERDRIVE,
    &worker::WORKER_SCRIPT,
    &worker_route::WORKER_ROUTE,
    &ip_list::IP_LIST,
    &redirect_list::REDIRECT_LIST,
    &turnstile::TURNSTILE_WIDGET,
    &worker_route::WORKER_CUSTOM_DOMAIN,
    &r2::R2_CUSTOM_DOMAIN,
    &access::PROVIDER,
    &access::TOKEN,
    &access::GROUP,
    &access::POLICY,
    &access::APPLICATION,
    &pages::PROJECT,
    &pages::DOMAIN,
    &email_rules::ADDRESS,
    &email_rules::RULE,
    &load_balancing::MONITOR,
    &load_balancing::POOL,
    &load_balancing::BALANCER,
    &load_balancing::HEALTH_CHECK,
    &destinations::WEBHOOK,
    &destinations::POLICY,
    &destinations::LOGPUSH_JOB,
    &custom_hostname::CUSTOM_HOSTNAME,
];

/// A resource that is being checked, and the state around it.
pub(in crate::simulation) struct Subject<'s> {
    pub(super) world: &'s World,
    pub(super) facts: &'s History,
    /// Every object in Cloudflare.
    pub(super) live: &'s [CloudObject],
    pub(super) kind: &'static str,
    pub(super) object: &'s Value,
}

/// Judges the Ready condition of one kind.
#[derive(Clone, Copy)]
pub(super) enum Oracle {
    /// A kind with its own generator, and with this comparison. `reasons` knows its reasons.
    Custom(fn(&Subject<'_>) -> Option<String>),
    Model(&'static Model),
    Rule,
    ManagedTransform,
    Settings(&'static SettingsModel),
}

impl Oracle {
    pub(super) fn of(kind: &str) -> Option<Self> {
        Some(match kind {
            "CloudflareAccount" => Self::Custom(|subject| account::problem(subject.world, subject.object)),
            "Zone" => Self::Custom(ready::zone_mismatches),
            "DNSRecord" => Self::Custom(ready::record_mismatches),
            "Tunnel" => Self::Custom(ready::tunnel_mismatches),
            "TunnelConfiguration" => Self::Custom(ready::configuration_mismatches),
            "APIToken" => Self::Custom(|subject| grants::token_mismatch(subject.world, subject.object)),
            "TunnelRoute" | "TunnelHostnameRoute" | "VirtualNetwork" => {
                Self::Custom(|subject| grants::route_mismatch(subject.world, subject.object))
            }
            MANAGED_TRANSFORM => Self::ManagedTransform,
            _ if RuleModel::is_rule_kind(kind) => Self::Rule,
            _ => Model::of_kind(kind).map(Self::Model).or(SettingsModel::of_kind(kind).map(Self::Settings))?,
        })
    }

    /// Why the resource must not be Ready.
    pub(super) fn mismatch(self, subject: &Subject<'_>) -> Option<String> {
        match self {
            Self::Custom(mismatch) => mismatch(subject),
            Self::Model(model) => model.mismatch(subject),
            Self::Settings(model) => model.mismatch(subject).err(),
            Self::Rule => rule::mismatch(subject).err(),
            Self::ManagedTransform => managed_transform::mismatch(subject).err(),
        }
    }

    /// Whether a reason that is not common to all kinds is true.
    pub(super) fn explains(self, subject: &Subject<'_>, reason: &str, message: &str) -> bool {
        match self {
            Self::Custom(_) => subject.is_explained_by_cloudflare(reason, message),
            Self::Model(_) if reason == "AccessApplicationNotReady" && awaits_login(subject) => true,
            Self::Model(model) => model.explains(subject, reason),
            Self::Settings(model) => model.explains(subject, reason),
            Self::Rule => rule::explains(subject, reason, message),
            Self::ManagedTransform => managed_transform::explains(subject, reason),
        }
    }
}

/// Whether the subject is a custom domain, and an application for its host is not Ready.
fn awaits_login(subject: &Subject<'_>) -> bool {
    let field = match subject.kind {
        "WorkerCustomDomain" => "/spec/hostname",
        "R2CustomDomain" => "/spec/domain",
        "PagesDomain" => "/spec/name",
        _ => return false,
    };
    let is_for_host = |application: &&Value| {
        text(application, "/spec/domain").split('/').next() == Some(text(subject.object, field))
    };
    subject
        .world
        .kubernetes
        .list("AccessApplication")
        .iter()
        .filter(is_for_host)
        .any(|application| !is_ready(application))
}
