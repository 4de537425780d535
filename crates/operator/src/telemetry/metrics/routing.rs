//! Routing metrics. Those that STRRL's ingress controller also has keep its names, because kflare can
//! replace it.

use std::sync::atomic::AtomicU64;

use jiff::Timestamp;
use prometheus_client::encoding::EncodeLabelSet;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

/// A Cloudflare operation, named as in the `operation` label of STRRL's ingress controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Reads the tunnel's rules.
    GetTunnelConfiguration,
    /// Writes the tunnel's rules.
    UpdateTunnelConfiguration,
    /// Lists the zones of the account.
    ListZones,
    /// Lists the DNS records of a zone.
    ListDnsRecords,
    /// Creates a DNS record.
    CreateDnsRecord,
    /// Updates a DNS record.
    UpdateDnsRecord,
    /// Deletes a DNS record.
    DeleteDnsRecord,
    /// Looks up or creates the tunnel, or fetches its token.
    Tunnel,
}

impl Operation {
    const fn name(self) -> &'static str {
        match self {
            Self::GetTunnelConfiguration => "get_tunnel_configuration",
            Self::UpdateTunnelConfiguration => "update_tunnel_configuration",
            Self::ListZones => "list_zones",
            Self::ListDnsRecords => "list_dns_records",
            Self::CreateDnsRecord => "create_dns_record",
            Self::UpdateDnsRecord => "update_dns_record",
            Self::DeleteDnsRecord => "delete_dns_record",
            Self::Tunnel => "tunnel",
        }
    }

    /// Returns the `operation` label for a DNS record write, or `None` for other operations.
    const fn verb(self) -> Option<&'static str> {
        match self {
            Self::CreateDnsRecord => Some("create"),
            Self::UpdateDnsRecord => Some("update"),
            Self::DeleteDnsRecord => Some("delete"),
            _ => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Failed {
    operation: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RecordLabels {
    operation: &'static str,
    record_type: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Connector {
    connector: String,
}

/// Routing metrics.
#[derive(Debug, Default)]
pub struct RoutingMetrics {
    synced: Gauge<f64, AtomicU64>,
    exposures: Gauge,
    errors: Family<Failed, Counter>,
    records: Family<RecordLabels, Counter>,
    overwrites: Counter,
    unavailable: Family<Connector, Gauge>,
}

impl RoutingMetrics {
    pub(super) fn register(&self, registry: &mut Registry) {
        registry.register(
            "cloudflare_tunnel_ingress_controller_last_successful_sync_timestamp_seconds",
            "Unix time at which the tunnel rules were last known to be in sync",
            self.synced.clone(),
        );
        registry.register(
            "cloudflare_tunnel_ingress_controller_managed_exposures",
            "Number of Ingress and HTTPRoute paths being served",
            self.exposures.clone(),
        );
        registry.register(
            "cloudflare_tunnel_ingress_controller_cloudflare_api_errors",
            "Failed Cloudflare requests of the Ingress controller",
            self.errors.clone(),
        );
        registry.register(
            "cloudflare_tunnel_ingress_controller_dns_record_operations",
            "DNS record writes for Ingress hostnames",
            self.records.clone(),
        );
        registry.register(
            "kflare_tunnel_rules_overwritten",
            "Times that another writer replaced a tunnel's rules again after kflare had restored them",
            self.overwrites.clone(),
        );
        registry.register(
            "kflare_connector_unavailable",
            "1 if a cloudflared Deployment has had no available Pod for two minutes",
            self.unavailable.clone(),
        );
    }

    /// Records whether the connector with this namespace and name is unavailable. `None` removes its series.
    pub fn connector(&self, connector: String, is_unavailable: Option<bool>) {
        let label = Connector { connector };
        match is_unavailable {
            Some(is_unavailable) => _ = self.unavailable.get_or_create(&label).set(is_unavailable.into()),
            None => _ = self.unavailable.remove(&label),
        }
    }

    /// Records that the tunnel's rules were in sync at `at` and served `exposures` paths.
    pub fn synced(&self, at: Timestamp, exposures: usize) {
        self.synced.set(at.as_duration().as_secs_f64());
        self.exposures.set(i64::try_from(exposures).unwrap_or(i64::MAX));
    }

    /// Counts a repeated replacement of a tunnel's rules by another writer.
    pub fn overwritten(&self) {
        self.overwrites.inc();
    }

    /// Counts a failed Cloudflare request.
    pub fn failed(&self, operation: Operation) {
        self.errors.get_or_create(&Failed { operation: operation.name() }).inc();
    }

    /// Counts a DNS record write.
    pub fn wrote(&self, operation: Operation, record_type: &str) {
        let record_type = if record_type == "TXT" { "TXT" } else { "CNAME" };
        if let Some(operation) = operation.verb() {
            self.records.get_or_create(&RecordLabels { operation, record_type }).inc();
        }
    }
}
