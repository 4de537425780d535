//! Renders the routing part of a dry run as tables: each tunnel's rules, the DNS records, and the rule that each URL matches.
//! `kflare uninstall` shows them, and so does `kflare plan --verbose`.

use std::fmt::Write as _;

use kinds::cloudflared::LiveRule;
use model::dns::{HostOutcome, HostPlan, RecordWrite};
use model::finding::Entry;
use model::host_proof::HostProof;
use model::placeholder::is_placeholder_id;
use resources::predict::{shown, shown_value};
use routing::index::preview::{LiveState, TunnelRoutes};
use routing::tunnel::attribution::OF_OTHER_CLUSTERS;
use routing::tunnel::opened::Opened;
use routing::tunnel::rule::{Source, TunnelRule};
use routing::types::Notice;
use serde_json::Value;
use trace::LoginAt;

use super::urls::{NumberedRule, Served, UrlMatch};
use super::{ANYWAY, Difference, RoutingPlan, backend_name, differences, is_reordered, label, refusal};
use crate::output::{Cell, Style, TableStyle, Tone, harmless, is_in_context, lines};

/// Follows a record that an adoption has replaced, and that returns.
pub(crate) const RESTORED: &str = "as before the adoption";

/// Indentation of table rows.
const INDENT: &str = "  ";

/// Renders the tables, with the paths that become public and the Events of routes.
pub(crate) fn render(served: &RoutingPlan, style: Style) -> String {
    let mut out = String::new();
    for Opened { url, route, .. } in &served.routes.opened {
        let text = format!(
            "{url} becomes public, unless an application still covers it: {} serves it without Access",
            route.member()
        );
        let _ = writeln!(out, "{}", Tone::Bad.paint(&harmless(&text), style.colour));
    }
    out.push_str(&tables(served, style));
    told(&mut out, served, style);
    out
}

/// Renders all tables. Those without changes are left out, unless the style is verbose.
pub(crate) fn tables(served: &RoutingPlan, style: Style) -> String {
    let mut out = String::new();
    if served.is_empty() {
        return out;
    }
    for tunnel in served.tunnels().filter(|tunnel| style.verbose || !is_unchanged(served, tunnel)) {
        rules(&mut out, served, tunnel, style);
    }
    let has_rules = !out.is_empty();
    records(&mut out, served, style);
    urls(&mut out, served, has_rules, style);
    out
}

fn is_unchanged(served: &RoutingPlan, tunnel: &TunnelRoutes) -> bool {
    let is_compared = matches!(tunnel.live, LiveState::Known(_)) && !tunnel.is_others;
    is_compared
        && !is_placeholder_id(&tunnel.tunnel.id)
        && !served.changes(tunnel)
        && refusal(tunnel).is_none()
}

fn title(out: &mut String, text: &str, style: Style) {
    if !out.is_empty() {
        out.push('\n');
    }
    let _ = writeln!(out, "{}", Tone::Strong.paint(&harmless(text), style.colour));
}

fn table<const N: usize>(out: &mut String, heading: [&str; N], rows: &[[Cell; N]], style: Style) {
    let columns = style.columns.map(|columns| columns.saturating_sub(INDENT.len()));
    for line in lines(heading, rows, TableStyle { columns, colour: style.colour }) {
        let _ = writeln!(out, "{}", format!("{INDENT}{line}").trim_end());
    }
}

fn sign(sign: &str, tone: Tone) -> Cell {
    Cell::new(sign, tone)
}

fn marked(text: String, is_anyway: bool) -> String {
    if is_anyway { format!("{text} ({ANYWAY})") } else { text }
}

/// Says where a rule comes from.
fn source(rule: &TunnelRule, tunnel: &TunnelRoutes) -> String {
    match &rule.source {
        Source::Declared(key) => label(key),
        Source::Kept(key) if key.name == OF_OTHER_CLUSTERS => match &tunnel.kept_for {
            Some(cluster) => format!("(kept for cluster {cluster})"),
            None => "(kept for another cluster)".to_owned(),
        },
        Source::Kept(key) if key.namespace.is_empty() => "(kept)".to_owned(),
        Source::Kept(key) => format!("kept for {}", label(key)),
        Source::Guard if rule.path.is_some() => "(path guard)".to_owned(),
        Source::Guard => "(host catch-all)".to_owned(),
        Source::Last(Some(key)) => format!("default backend of {}", label(key)),
        Source::Last(None) => "(catch-all)".to_owned(),
    }
}

fn rules(out: &mut String, served: &RoutingPlan, tunnel: &TunnelRoutes, style: Style) {
    let name = match (&tunnel.object, tunnel.tunnel.name.as_str()) {
        (Some(object), _) => format!("Rules of Tunnel {object}"),
        (None, "") => "Rules of the default tunnel".to_owned(),
        (None, name) => format!("Rules of tunnel {name}"),
    };
    let state = match &tunnel.live {
        _ if tunnel.is_others => " (not applied: the tunnel has rules that kflare does not manage)",
        LiveState::Unasked => " (not compared with Cloudflare)",
        LiveState::Unread(_) => " (current rules could not be read)",
        LiveState::Known(_) if is_placeholder_id(&tunnel.tunnel.id) => " (new tunnel)",
        LiveState::Known(_) if is_reordered(tunnel) => " (the order changes)",
        LiveState::Known(_) if served.changes(tunnel) => "",
        LiveState::Known(_) => " (no changes)",
    };
    title(out, &format!("{name}, in match order{state}"), style);
    let differences = differences(tunnel);
    let row = |index: usize, rule: &TunnelRule| {
        let sign = match differences[index] {
            Difference::New => sign("+", Tone::Good),
            Difference::Unchanged | Difference::Unknown => sign("", Tone::Plain),
        };
        let from = source(rule, tunnel);
        let service = match &rule.origin {
            Some(origin) => format!("{} {}", rule.service, shown_value(origin)),
            None => rule.service.clone(),
        };
        let (host, path) = (rule.host.as_deref().unwrap_or("*"), rule.path.as_deref().unwrap_or(""));
        let service =
            marked(service, differences[index] == Difference::New && served.anyway.has_rules_of(host));
        [sign, (index + 1).to_string().into(), host.into(), path.into(), from.into(), service.into()]
    };
    let shows_all = style.verbose || is_reordered(tunnel) || !tunnel.rerouted.is_empty();
    let is_shown =
        |at: usize| shows_all || is_in_context(at, &differences, |it| *it != Difference::Unchanged);
    let shown = tunnel.rules.iter().enumerate().filter(|(at, _)| is_shown(*at));
    let mut rows: Vec<[Cell; 6]> = shown.map(|(index, rule)| row(index, rule)).collect();
    let hidden = tunnel.rules.len() - rows.len();
    for rule in served.removed(tunnel) {
        let rule = LiveRule::read(rule);
        let (host, path) = (rule.host.unwrap_or("*").to_owned(), rule.path.unwrap_or_default().to_owned());
        let service = format!("{}{}", rule.service, if rule.has_check() { ", behind Access" } else { "" });
        let service = marked(service, served.anyway.has_rules_of(&host));
        rows.push([sign("-", Tone::Bad), "".into(), host.into(), path.into(), "".into(), service.into()]);
    }
    let route = if served.has_gateways() { "OWNER" } else { "INGRESS" };
    table(out, ["", "#", "HOST", "PATH", route, "SERVICE"], &rows, style);
    if hidden > 0 {
        let _ = writeln!(out, "{INDENT}({hidden} more without changes; --verbose shows all)");
    }
    for (key, change) in &tunnel.rerouted {
        let text = harmless(&format!("Routing changes for {}: {change}", key.member())).to_string();
        let _ = writeln!(out, "{INDENT}{}", Tone::Unsure.paint(&text, style.colour));
    }
    if let Some(why) = refusal(tunnel) {
        let text =
            format!("cloudflared would reject these rules, so they will not be applied: {}", harmless(&why));
        let _ = writeln!(out, "{INDENT}{}", Tone::Bad.paint(&text, style.colour));
    }
}

fn records(out: &mut String, served: &RoutingPlan, style: Style) {
    let mut rows: Vec<[Cell; 5]> = Vec::new();
    for (zone, hosts) in &served.routes.zones {
        zone_rows(&mut rows, served, zone, hosts, style);
    }
    let unasked = served.tunnels().filter(|tunnel| tunnel.live == LiveState::Unasked && !tunnel.is_others);
    for host in unasked.flat_map(TunnelRoutes::hosts) {
        let what = "points to the tunnel, with an ownership TXT record";
        rows.push(["".into(), host.into(), "CNAME".into(), "".into(), what.into()]);
    }
    if !rows.is_empty() {
        title(out, "DNS records", style);
        table(out, ["", "NAME", "TYPE", "ZONE", "DETAILS"], &rows, style);
    }
    for why in served.unread() {
        let text = format!("! {}; no changes are planned for it", harmless(why));
        let _ = writeln!(out, "{INDENT}{}", Tone::Bad.paint(&text, style.colour));
    }
}

fn zone_rows(rows: &mut Vec<[Cell; 5]>, served: &RoutingPlan, zone: &str, hosts: &[HostPlan], style: Style) {
    for host in hosts {
        let cells = |sign, name: &str, kind: &str, what: &str| {
            let is_anyway = !host.writes.is_empty() && served.anyway.records.contains(&host.host);
            let what = marked(shown(what).into_owned(), is_anyway);
            [sign, shown(name).into_owned().into(), kind.into(), zone.into(), what.into()]
        };
        let is_unchanged = matches!(
            host.outcome,
            HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::Claimed { is_elsewhere: false }
        );
        if let Some((tone, what)) = outcome(host).filter(|_| style.verbose || !is_unchanged) {
            let mark = if matches!(host.outcome, HostOutcome::Conflict(_) | HostOutcome::Rejected { .. }) {
                "!"
            } else {
                ""
            };
            rows.push(cells(sign(mark, tone), &host.host, "", &what));
        }
        for write in &host.writes {
            rows.push(match write {
                // A route's own records have no TTL.
                RecordWrite::Create(wanted) if wanted.other.contains_key("ttl") => {
                    let what = format!("-> {} ({RESTORED})", wanted.content);
                    cells(sign("+", Tone::Good), &wanted.name, wanted.kind, &what)
                }
                RecordWrite::Create(wanted) => {
                    cells(sign("+", Tone::Good), &wanted.name, wanted.kind, &format!("-> {}", wanted.content))
                }
                RecordWrite::Update { name, kind, fields, proof, .. } => {
                    let fields: Vec<String> =
                        fields.iter().map(|(name, value)| format!("{name}: {}", plain(value))).collect();
                    let is_restored = matches!(proof, HostProof::Unneeded(..));
                    let why = if is_restored { RESTORED.to_owned() } else { proof.to_string() };
                    let what = format!("{} ({why})", fields.join(", "));
                    cells(sign("~", Tone::Unsure), name, kind, &what)
                }
                RecordWrite::Delete { name, kind, proof, .. } => {
                    cells(sign("-", Tone::Bad), name, kind, &format!("will be deleted ({proof})"))
                }
            });
        }
    }
}

/// The status to show for a host in addition to its writes, if any.
pub(crate) fn outcome(host: &HostPlan) -> Option<(Tone, String)> {
    let said = match &host.outcome {
        HostOutcome::Conflict(conflict) => (Tone::Unsure, conflict.to_string()),
        HostOutcome::Rejected { why, .. } => {
            (Tone::Unsure, format!("Cloudflare rejected the request: {why}"))
        }
        HostOutcome::Served | HostOutcome::Shared(_) if host.writes.is_empty() => {
            (Tone::Faint, "in sync".to_owned())
        }
        HostOutcome::Claimed { is_elsewhere: false } => (Tone::Faint, "managed by a DNSRecord".to_owned()),
        HostOutcome::Claimed { is_elsewhere: true } => {
            (Tone::Unsure, "managed by a DNSRecord that points elsewhere".to_owned())
        }
        HostOutcome::Standby(standby) => (Tone::Faint, standby.text.clone()),
        HostOutcome::Frozen => (Tone::Faint, "left unchanged".to_owned()),
        HostOutcome::Waiting => (Tone::Faint, "deletion postponed: some state could not be read".to_owned()),
        HostOutcome::Served | HostOutcome::Shared(_) | HostOutcome::LetGo { .. } => return None,
    };
    Some(said)
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Shows the `--url` values and, with `has_examples`, a URL for each path.
fn urls(out: &mut String, served: &RoutingPlan, has_examples: bool, style: Style) {
    let reached = served.reached(has_examples);
    if reached.is_empty() {
        return;
    }
    let row = |found: &UrlMatch| {
        let (url, to) = (found.url.clone().into(), destination(found));
        match &found.served {
            Served::ByRule(NumberedRule { tunnel: (_, tunnel), number, .. }) => {
                [url, tunnel.clone().into(), number.to_string().into(), to.into()]
            }
            Served::ByWorker(_) => [url, "".into(), "".into(), to.into()],
            Served::Otherwise(_) => [url, "".into(), "".into(), Cell::new(&to, Tone::Unsure)],
        }
    };
    title(out, "Request routing", style);
    table(out, ["URL", "TUNNEL", "RULE", "BACKEND"], &reached.iter().map(row).collect::<Vec<_>>(), style);
}

/// Returns each `--url` value, with a sentence that says what serves it.
pub(crate) fn url_answers(served: &RoutingPlan) -> Vec<(String, String)> {
    let answer = |found: UrlMatch| {
        let to = destination(&found);
        let text = match found.served {
            Served::ByRule(NumberedRule { is_refused: true, .. }) | Served::Otherwise(_) => to,
            Served::ByRule(NumberedRule { tunnel: (_, tunnel), number, .. }) => {
                format!(
                    "goes to {to}, by rule {number} of {}",
                    if tunnel.is_empty() {
                        "the default tunnel".to_owned()
                    } else {
                        format!("the tunnel {tunnel}")
                    }
                )
            }
            Served::ByWorker(_) => format!("goes to {to}"),
        };
        (found.url, text)
    };
    served.reached(false).into_iter().map(answer).collect()
}

fn destination(UrlMatch { served, login, .. }: &UrlMatch) -> String {
    match served {
        Served::ByRule(NumberedRule { is_refused: true, .. }) => {
            "cloudflared answers 403, because the route's Access application does not cover the URL"
                .to_owned()
        }
        Served::ByRule(rule) => backend_name(&rule.service) + &login_words(login.as_ref(), rule.is_protected),
        Served::ByWorker(route) => format!("the Worker of {route}{}", login_words(login.as_ref(), false)),
        Served::Otherwise(why) => why.clone(),
    }
}

/// Follows the backend of a URL. `is_protected` says that its route names an application.
fn login_words(login: Option<&LoginAt>, is_protected: bool) -> String {
    match login {
        Some(LoginAt { entry: Entry::Anybody, .. }) => ", but anybody can log in".to_owned(),
        _ if is_protected => ", behind Access".to_owned(),
        None | Some(LoginAt { entry: Entry::Public, .. }) => String::new(),
        Some(LoginAt { application, .. }) => format!(", behind the login of AccessApplication {application}"),
    }
}

fn told(out: &mut String, served: &RoutingPlan, style: Style) {
    for (key, told) in served.told() {
        let location = served.named.get(key).map(|location| format!("  {}", location.short()));
        let is_anyway = told.iter().any(Notice::blocks_sync) && served.anyway.routes.contains(key);
        title(out, &marked(format!("{}{}", key.member(), location.unwrap_or_default()), is_anyway), style);
        for notice in told {
            let (sign, tone) = if notice.blocks_sync() { ('!', Tone::Unsure) } else { (' ', Tone::Plain) };
            let text = format!("{sign} {}: {}", notice.reason().name(), harmless(&notice.to_string()));
            let _ = writeln!(out, "{INDENT}{}", tone.paint(&text, style.colour));
        }
    }
}
