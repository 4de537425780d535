//! Sets the switches that select variants of Cloudflare's behaviour, from `world cf.SWITCH=VALUE` and `cf switch`.

use std::time::Duration;

use sandbox::cloudflare::{
    BatchErrorDetail, Cloudflare, CoexistenceCode, IdenticalCode, PrivateProxied, RateLimitCode, Switches,
    UnknownZone,
};

use super::script::Setup;
use super::tunnels;

const KNOWN: &str = "rate-limit, txt-quoted, lower-case-targets and \
    initializing (on, off), culprit=pointer, identical=81057, coexistence=specific, \
    private-proxied=unproxied|accept, hang-record=NAME|off, zone-names=unicode|punycode, \
    rate-limit-header=counting|constant, unknown-zone=404|400, rate-limit-code=971, record-quota=N, \
    lag=SECONDSs, access-lag=SECONDSs, route-lag=SECONDSs, policy-lag=SECONDSs, stores=PRODUCT/POINTER:VALUE|off, \
    bucket-name-lag=SECONDSs, worker-size=BYTES, list-quota=N, rule-quota=N, \
    list-operation-fails=TEXT, list-operations-exclusive=on|off, upload-keeps-secrets=on|off, \
    workers-subdomain=on|off, tunnel-unconfigured=not-found|version-0|version-1, \
    hostless-rules=refused|accepted, zero-trust=on|off, team-name=NAME, access-needs-active-zone=on|off, \
    require-access=on|off, require-access-exempt=ZONE|off, \
    email-needs-active-zone=on|off, email-address-cooldown=on|off, token-keeps-restrictions=on|off, \
    load-balancing=on|off, health-checks=on|off, webhooks=on|off, argo=on|off, \
    saas=on|off, origin-sni=on|off, slow-customers=on|off, \
    unknown-token=1003|7003, renamed-permission=OLD_NAME>NEW_NAME, \
    api-version=accepted|refused, tunnel-rules=N, tunnel-names-repeat, tunnel-warp-routing, tunnel-create-tells-token, \
    tunnel-origin-request, tunnel-lists-deleted, \
    tunnel-tells-connections and tunnel-connections-linger (on, off)";

/// The switches that the `world` line names.
pub(super) fn initial(setup: &Setup) -> Result<Switches, String> {
    let mut switches = Switches::default();
    for (name, value) in &setup.switches {
        set(&mut switches, name, value)?;
    }
    Ok(switches)
}

/// Sets one switch while the scenario runs.
pub(super) fn change(api: &Cloudflare, name: &str, value: &str) -> Result<(), String> {
    let mut switches = api.switches();
    set(&mut switches, name, value)?;
    api.set_switches(switches);
    Ok(())
}

fn set(switches: &mut Switches, name: &str, value: &str) -> Result<(), String> {
    let on = value == "on";
    match (name, value) {
        ("rate-limit", "on" | "off") => switches.rate_limit = on,
        ("txt-quoted", "on" | "off") => switches.txt_quoted = on,
        ("lower-case-targets", "on" | "off") => switches.lower_case_targets = on,
        ("initializing", "on" | "off") => switches.zone_status_initializing = on,
        ("culprit", "pointer") => switches.batch_names_culprit = BatchErrorDetail::Pointer,
        ("identical", "81057") => switches.identical_code = IdenticalCode::Code81057,
        ("coexistence", "specific") => switches.coexistence_code = CoexistenceCode::Specific,
        ("private-proxied", "unproxied") => switches.private_proxied = PrivateProxied::StayUnproxied,
        ("private-proxied", "accept") => switches.private_proxied = PrivateProxied::Accept,
        ("hang-record", "off") => switches.hang_record = None,
        ("hang-record", record) => switches.hang_record = Some(record.to_owned()),
        ("zone-names", "unicode" | "punycode") => switches.zone_names_punycode = value == "punycode",
        ("rate-limit-header", "counting" | "constant") => {
            switches.rate_limit_header_constant = value == "constant";
        }
        ("unknown-zone", "404") => switches.unknown_zone = UnknownZone::NotFound,
        ("unknown-zone", "400") => switches.unknown_zone = UnknownZone::Invalid,
        ("rate-limit-code", "971") => switches.rate_limit_code = RateLimitCode::Code971,
        ("record-quota", most) => switches.record_quota = Some(number_of(name, most)?),
        ("rule-quota", most) => switches.rule_quota = Some(number_of(name, most)?),
        ("route-lag", seconds) => switches.route_after_upload = seconds_of(name, seconds)?,
        ("policy-lag", seconds) => switches.policy_after_create = seconds_of(name, seconds)?,
        ("bucket-name-lag", seconds) => switches.bucket_name_after_delete = seconds_of(name, seconds)?,
        ("stores", "off") => switches.stored_forms.clear(),
        ("stores", form) if form.contains('/') && form.contains(':') => {
            let (place, value) = form.split_once(':').unwrap_or_default();
            let (product, pointer) = place.split_at(place.find('/').unwrap_or_default());
            switches.stored_forms.push((product.to_owned(), pointer.to_owned(), value.to_owned()));
        }
        ("worker-size", most) => switches.worker_size_max = number_of(name, most)?,
        ("list-quota", most) => switches.list_quota = Some(number_of(name, most)?),
        ("list-operation-fails", "off") => switches.list_operation_error = None,
        ("list-operation-fails", text) => switches.list_operation_error = Some(text.to_owned()),
        ("list-operations-exclusive", "on" | "off") => switches.list_operations_exclusive = on,
        ("upload-keeps-secrets", "on" | "off") => switches.upload_keeps_secrets = on,
        ("workers-subdomain", "on" | "off") => switches.workers_subdomain_missing = !on,
        ("zero-trust", "on" | "off") => switches.zero_trust_disabled = !on,
        ("api-version", "accepted" | "refused") => switches.api_version_refused = value == "refused",
        ("slow-customers", "on" | "off") => switches.slow_customers = on,
        ("team-name", team) => switches.team_name = Some(team.to_owned()),
        ("require-access", "on" | "true") => switches.require_access = true,
        ("require-access", "off" | "false") => switches.require_access = false,
        ("require-access-exempt", "off") => switches.require_access_exempt.clear(),
        ("require-access-exempt", zone) => switches.require_access_exempt.extend([zone.to_owned()]),
        ("access-needs-active-zone", "on" | "off") => switches.access_needs_active_zone = on,
        ("email-needs-active-zone", "on" | "off") => switches.email_needs_active_zone = on,
        ("email-address-cooldown", "on" | "off") => switches.email_address_cooldown = on,
        ("token-keeps-restrictions", "on" | "off") => switches.tokens.keeps_restrictions = on,
        ("unknown-token", "1003" | "7003") => switches.tokens.unknown_has_no_route = value == "7003",
        ("renamed-permission", names) if names.contains('>') => {
            let names = names.replace('_', " ");
            switches.tokens.renamed_group = names.split_once('>').map(|(old, new)| (old.into(), new.into()));
        }
        ("lag", seconds) => {
            let lag = seconds_of(name, seconds)?;
            switches.lag.list_after_create = lag;
            switches.lag.read_after_create = lag;
        }
        ("access-lag", seconds) => switches.lag.access_after_create = seconds_of(name, seconds)?,
        _ if set_entitlement(switches, name, value) => {}
        _ if tunnels::switch(switches, name, value) => {}
        _ => return Err(format!("unknown switch cf.{name}={value}; expected one of: {KNOWN}")),
    }
    Ok(())
}

/// Returns false if this is not the switch of a paid product.
fn set_entitlement(switches: &mut Switches, name: &str, value: &str) -> bool {
    let not_entitled = &mut switches.not_entitled;
    let is_withdrawn = match (name, value) {
        ("load-balancing", "on" | "off") => &mut not_entitled.load_balancing,
        ("health-checks", "on" | "off") => &mut not_entitled.health_checks,
        ("webhooks", "on" | "off") => &mut not_entitled.webhooks,
        ("argo", "on" | "off") => &mut not_entitled.argo,
        ("saas", "on" | "off") => &mut not_entitled.saas,
        ("origin-sni", "on" | "off") => &mut not_entitled.origin_sni,
        _ => return false,
    };
    *is_withdrawn = value == "off";
    true
}

fn number_of(switch: &str, text: &str) -> Result<usize, String> {
    text.parse().map_err(|_| format!("cf.{switch}={text}: expected a number"))
}

fn seconds_of(switch: &str, text: &str) -> Result<Duration, String> {
    let seconds = text.trim_end_matches('s').parse().map(Duration::from_secs);
    seconds.map_err(|_| format!("cf.{switch}={text}: expected seconds, as in `cf.{switch}=2s`"))
}
