//! The routing table of the simulated Cloudflare API: path template, method, permissions and handler of each endpoint.
//!
//! This module finds the entry that matches a request, and `call` dispatches it.

use std::sync::LazyLock;

use jiff::Timestamp;

use super::call::Call;
use super::envelope::{ApiErrors, Reply};
use super::gateway::Gateway;
use super::products::{self, Handler};
use super::state::World;
use super::token::Permission;
use super::{account, dns, hold, subscription, token_calls, tunnel, user, zone_calls};

type CoreHandler = fn(&mut World, Timestamp, &Call) -> Result<Reply, ApiErrors>;

/// The handler of an operation.
#[derive(Clone, Copy, Debug)]
pub(super) enum Endpoint {
    /// A route of a registered product, whose account or zone is checked first.
    Product(Handler),
    Core(CoreHandler),
}

/// What the body of a request is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum BodyKind {
    Ignored,
    Json,
    Multipart,
    /// The handler checks the content type.
    Any,
}

/// One operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Row {
    pub(super) method: &'static str,
    pub(super) template: &'static str,
    pub(super) endpoint: Endpoint,
    pub(super) permission: Option<Permission>,
    pub(super) body: BodyKind,
}

impl Row {
    /// The method and the last segment of the path, which tell apart the operations of one handler.
    pub(super) fn action(&self) -> (&'static str, &'static str) {
        (self.method, self.template.rsplit('/').next().unwrap_or_default())
    }

    pub(super) fn verifies_token(&self) -> bool {
        self.template.ends_with("/tokens/verify")
    }
}

const fn read(template: &'static str, handler: CoreHandler, permission: Option<Permission>) -> Row {
    Row { method: "GET", template, endpoint: Endpoint::Core(handler), permission, body: BodyKind::Ignored }
}

const fn write(
    method: &'static str,
    template: &'static str,
    handler: CoreHandler,
    permission: Permission,
) -> Row {
    Row { body: BodyKind::Json, ..bare(method, template, handler, permission) }
}

const fn bare(
    method: &'static str,
    template: &'static str,
    handler: CoreHandler,
    permission: Permission,
) -> Row {
    Row { method, ..read(template, handler, Some(permission)) }
}

const ACCOUNT: &str = "/accounts/{account_id}";
const ACCOUNT_TOKENS: &str = "/accounts/{account_id}/tokens";
const ACCOUNT_TOKEN: &str = "/accounts/{account_id}/tokens/{token_id}";
const USER_TOKEN: &str = "/user/tokens/{token_id}";
const ZONE: &str = "/zones/{zone_id}";
const SUBSCRIPTION: &str = "/zones/{zone_id}/subscription";
const HOLD: &str = "/zones/{zone_id}/hold";
const RECORDS: &str = "/zones/{zone_id}/dns_records";
const RECORD: &str = "/zones/{zone_id}/dns_records/{record_id}";
const TUNNELS: &str = "/accounts/{account_id}/cfd_tunnel";
const TUNNEL: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}";
const CONNECTIONS: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/connections";
const CONNECTOR: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/connectors/{connector_id}";
const CONFIGURATION: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/configurations";
const TUNNEL_TOKEN: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/token";
const TUNNEL_MANAGEMENT: &str = "/accounts/{account_id}/cfd_tunnel/{tunnel_id}/management";
/// Placeholders of identifiers that are UUIDs.
const UUIDS: [&str; 11] = [
    "{database_id}",
    "{network_route_id}",
    "{hostname_route_id}",
    "{virtual_network_id}",
    "{tunnel_id}",
    "{connector_id}",
    "{app_id}",
    "{policy_id}",
    "{group_id}",
    "{identity_provider_id}",
    "{service_token_id}",
];

/// Rows with a word come before rows with a placeholder in its place.
const ROWS: &[Row] = {
    use Permission as P;
    &[
        read("/user/tokens/verify", token_calls::verify, None),
        read("/user/tokens/permission_groups", token_calls::groups, Some(P::UserTokensRead)),
        read("/user/tokens", token_calls::list, Some(P::UserTokensRead)),
        write("POST", "/user/tokens", token_calls::create, P::UserTokensEdit),
        read(USER_TOKEN, token_calls::get, Some(P::UserTokensRead)),
        write("PUT", USER_TOKEN, token_calls::update, P::UserTokensEdit),
        bare("DELETE", USER_TOKEN, token_calls::delete, P::UserTokensEdit),
        write("PUT", "/user/tokens/{token_id}/value", token_calls::roll, P::UserTokensEdit),
        // These three say first that they are not for account-owned tokens, so they check permissions themselves.
        read("/user", user::get, None),
        read("/memberships", user::memberships, None),
        read("/accounts", account::list, None),
        write("POST", "/accounts", account::create, P::AccountSettingsEdit),
        read(ACCOUNT, account::get, Some(P::AccountSettingsRead)),
        write("PUT", ACCOUNT, account::update, P::AccountSettingsEdit),
        bare("DELETE", ACCOUNT, account::delete, P::AccountSettingsEdit),
        read("/accounts/{account_id}/tokens/verify", token_calls::verify, None),
        read(
            "/accounts/{account_id}/tokens/permission_groups",
            token_calls::groups,
            Some(P::AccountTokensRead),
        ),
        read(ACCOUNT_TOKENS, token_calls::list, Some(P::AccountTokensRead)),
        write("POST", ACCOUNT_TOKENS, token_calls::create, P::AccountTokensEdit),
        read(ACCOUNT_TOKEN, token_calls::get, Some(P::AccountTokensRead)),
        write("PUT", ACCOUNT_TOKEN, token_calls::update, P::AccountTokensEdit),
        bare("DELETE", ACCOUNT_TOKEN, token_calls::delete, P::AccountTokensEdit),
        write(
            "PUT",
            "/accounts/{account_id}/tokens/{token_id}/value",
            token_calls::roll,
            P::AccountTokensEdit,
        ),
        read("/accounts/{account_id}/dns_records/usage", dns::calls::account_usage, Some(P::DnsRead)),
        read("/zones", zone_calls::list, Some(P::ZoneRead)),
        write("POST", "/zones", zone_calls::create, P::ZoneEdit),
        read(ZONE, zone_calls::get, Some(P::ZoneRead)),
        write("PATCH", ZONE, zone_calls::patch, P::ZoneEdit),
        bare("DELETE", ZONE, zone_calls::delete, P::ZoneEdit),
        bare("PUT", "/zones/{zone_id}/activation_check", zone_calls::activation_check, P::ZoneEdit),
        read(SUBSCRIPTION, subscription::get, Some(P::BillingRead)),
        write("POST", SUBSCRIPTION, subscription::create, P::BillingEdit),
        write("PUT", SUBSCRIPTION, subscription::update, P::BillingEdit),
        read(HOLD, hold::get, Some(P::ZoneRead)),
        bare("POST", HOLD, hold::create, P::ZoneEdit),
        write("PATCH", HOLD, hold::patch, P::ZoneEdit),
        bare("DELETE", HOLD, hold::delete, P::ZoneEdit),
        write("POST", "/zones/{zone_id}/purge_cache", zone_calls::purge_cache, P::CachePurge),
        read("/zones/{zone_id}/dns_records/export", dns::zone_file::export, Some(P::DnsRead)),
        read("/zones/{zone_id}/dns_records/usage", dns::calls::usage, Some(P::DnsRead)),
        read("/zones/{zone_id}/dns_records/scan/review", dns::scan::answer, Some(P::DnsRead)),
        write("POST", "/zones/{zone_id}/dns_records/scan/review", dns::scan::answer, P::DnsEdit),
        bare("POST", "/zones/{zone_id}/dns_records/scan/trigger", dns::scan::answer, P::DnsEdit),
        bare("POST", "/zones/{zone_id}/dns_records/scan", dns::scan::answer, P::DnsEdit),
        write("POST", "/zones/{zone_id}/dns_records/batch", dns::batch::run, P::DnsEdit),
        Row {
            method: "POST",
            template: "/zones/{zone_id}/dns_records/import",
            endpoint: Endpoint::Core(dns::zone_file::import),
            permission: Some(P::DnsEdit),
            body: BodyKind::Multipart,
        },
        read(RECORDS, dns::list::list, Some(P::DnsRead)),
        write("POST", RECORDS, dns::calls::create, P::DnsEdit),
        read(RECORD, dns::calls::get, Some(P::DnsRead)),
        write("PUT", RECORD, dns::calls::change, P::DnsEdit),
        write("PATCH", RECORD, dns::calls::change, P::DnsEdit),
        bare("DELETE", RECORD, dns::calls::delete, P::DnsEdit),
        read("/accounts/{account_id}/tunnels", tunnel::calls::list, Some(P::TunnelRead)),
        read(TUNNELS, tunnel::calls::list, Some(P::TunnelRead)),
        write("POST", TUNNELS, tunnel::calls::create, P::TunnelEdit),
        read(TUNNEL, tunnel::calls::get, Some(P::TunnelRead)),
        write("PATCH", TUNNEL, tunnel::calls::patch, P::TunnelEdit),
        bare("DELETE", TUNNEL, tunnel::calls::delete, P::TunnelEdit),
        read(CONNECTIONS, tunnel::calls::connections, Some(P::TunnelRead)),
        bare("DELETE", CONNECTIONS, tunnel::calls::clean_up, P::TunnelEdit),
        read(CONNECTOR, tunnel::calls::connector, Some(P::TunnelRead)),
        read(TUNNEL_TOKEN, tunnel::calls::token, Some(P::TunnelEdit)),
        write("POST", TUNNEL_MANAGEMENT, tunnel::calls::management, P::TunnelEdit),
        read(CONFIGURATION, tunnel::configuration::get, Some(P::TunnelRead)),
        write("PUT", CONFIGURATION, tunnel::configuration::put, P::TunnelEdit),
    ]
};

fn rows() -> impl Iterator<Item = &'static Row> {
    ROWS.iter().chain(products::ALL.iter().flat_map(|product| product.routes))
}

/// The rows that fit a path, each with what stands for its placeholders.
fn rows_of(path: &str) -> impl Iterator<Item = (&'static Row, Vec<String>)> {
    /// Split once, because every request is compared with every row.
    static SPLIT: LazyLock<Vec<(&Row, Vec<&str>)>> = LazyLock::new(|| {
        rows().map(|row| (row, row.template.trim_start_matches('/').split('/').collect())).collect()
    });
    let segments: Vec<&str> = path.trim_matches('/').split('/').collect();
    SPLIT.iter().filter_map(move |(row, template)| Some((*row, ids_of(template, &segments)?)))
}

/// A request that has a row.
#[derive(Clone, Debug)]
pub(super) struct Routed {
    pub(super) row: &'static Row,
    /// What stands for the placeholders, in order.
    pub(super) ids: Vec<String>,
}

/// The route that is logged for what has no row.
pub(super) const NO_ROUTE: &str = "(no route)";

/// Finds the row, or says like the gateway why there is none.
pub(super) fn find(method: &str, path: &str, routing_status: u16) -> Result<Routed, ApiErrors> {
    // A path with an empty id in it (`/zones//dns_records`) is one segment too long and finds nothing.
    let mut fits = rows_of(path).filter(|(row, ids)| are_well_formed(row.template, ids)).peekable();
    if fits.peek().is_none() {
        let refusal = ApiErrors::from(Gateway::NoObject { path: path.to_owned(), status: routing_status });
        let no_route = Gateway::NoRoute { status: routing_status };
        let code = super::envelope::Coded::code(&no_route);
        return Err(refusal.and(code, no_route.to_string()));
    }
    fits.find(|(row, _)| row.method == method)
        .map(|(row, ids)| Routed { row, ids })
        .ok_or_else(|| Gateway::WrongMethod.into())
}

/// The template for the log, also for requests with a wrong method or an ill-formed id.
pub(super) fn template_of(path: &str) -> &'static str {
    rows_of(path).next().map_or(NO_ROUTE, |(row, _)| row.template)
}

/// What stands for the placeholders of a path, whatever the method.
pub(super) fn ids(path: &str) -> Vec<String> {
    rows_of(path).next().map(|(_, ids)| ids).unwrap_or_default()
}

/// Every operation: method and template.
pub fn operations() -> impl Iterator<Item = (&'static str, &'static str)> {
    rows().map(|row| (row.method, row.template))
}

fn ids_of(template: &[&str], segments: &[&str]) -> Option<Vec<String>> {
    let pairs = || template.iter().zip(segments);
    let fits = template.len() == segments.len()
        && pairs()
            .all(|(wanted, given)| if wanted.starts_with('{') { !given.is_empty() } else { wanted == given });
    fits.then(|| {
        pairs().filter(|(wanted, _)| wanted.starts_with('{')).map(|(_, id)| (*id).to_owned()).collect()
    })
}

fn are_well_formed(template: &str, ids: &[String]) -> bool {
    let placeholders = template.split('/').filter(|word| word.starts_with('{'));
    placeholders.zip(ids).all(|(word, id)| match word {
        _ if UUIDS.contains(&word) => is_uuid(id),
        _ if word.ends_with("_id}") => is_hex32(id),
        // A name, which its product validates.
        _ => true,
    })
}

/// Cloudflare API docs: tunnels, their connectors and Access objects have UUIDs.
pub(super) fn is_uuid(text: &str) -> bool {
    const GROUPS: [usize; 5] = [8, 4, 4, 4, 12];
    let lengths = text.split('-').map(str::len);
    lengths.eq(GROUPS) && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f' | b'-'))
}

/// Cloudflare API docs: ids in paths are 32 lower-case hexadecimal digits.
pub(super) fn is_hex32(text: &str) -> bool {
    text.len() == 32 && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}
