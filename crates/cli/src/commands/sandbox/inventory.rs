//! Formats the contents of the simulated Cloudflare as tables or JSON, and counts the API calls that it received.

use std::collections::BTreeMap;

use sandbox::cloudflare::Cloudflare;
use serde_json::{Value, json};

use super::products::{self, Summary};
use crate::output::{Cell, TableStyle, Tone, lines, terminal};

/// The maximum number of records printed, which is enough for the samples. The rest can be fetched with curl.
const RECORDS_SHOWN: usize = 40;

/// The width at which a record's content is cut. That of the ownership registry is Base64 of any length.
const CONTENT_COLUMNS_MAX: usize = 100;

/// The maximum numbers of tunnels and tunnel rules printed.
const TUNNELS_SHOWN: usize = 20;
const RULES_SHOWN: usize = 40;

/// The maximum number of objects of other products printed, which is enough for the samples.
const OBJECTS_SHOWN: usize = 60;

/// TTL 1 means that Cloudflare chooses.
const TTL_AUTOMATIC: u64 = 1;

/// The numbers of read and write calls to the Cloudflare API.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Calls {
    pub(crate) reads: u64,
    pub(crate) writes: u64,
}

impl Calls {
    pub(crate) fn of(cloudflare: &Cloudflare) -> Self {
        let (total, writes) = (cloudflare.log().total(), cloudflare.log().writes());
        Self { reads: total.saturating_sub(writes), writes }
    }

    /// Formats the counts, for example `14 Cloudflare API calls (6 reads, 8 writes)`.
    pub(crate) fn sentence(self) -> String {
        let count = |n: u64, word: &str| format!("{n} {word}{}", if n == 1 { "" } else { "s" });
        let total = count(self.reads + self.writes, "Cloudflare API call");
        format!("{total} ({}, {})", count(self.reads, "read"), count(self.writes, "write"))
    }
}

/// Accounts, zones, records, tunnels and the objects of all other products as tables.
pub(crate) fn tables(cloudflare: &Cloudflare, style: TableStyle) -> Vec<String> {
    let mut text = accounts(cloudflare, style);
    let zones = cloudflare.zones();
    if !zones.is_empty() {
        text.push(String::new());
        text.extend(zone_table(cloudflare, &zones, style));
    }
    let records = cloudflare.records_anywhere();
    if !records.is_empty() {
        text.push(String::new());
        text.extend(record_table(&records, style));
    }
    let tunnels = live_tunnels(cloudflare);
    if !tunnels.is_empty() {
        text.push(String::new());
        text.extend(tunnel_table(&tunnels, style));
    }
    let rules = rules(&tunnels);
    if !rules.is_empty() {
        text.push(String::new());
        text.extend(rule_table(&rules, style));
    }
    let objects = products::summaries(cloudflare);
    if !objects.is_empty() {
        text.push(String::new());
        text.extend(object_table(&objects, style));
    }
    text
}

fn object_table(objects: &[Summary], style: TableStyle) -> Vec<String> {
    let row = |it: &Summary| [it.product.into(), it.name.as_str().into(), it.details.as_str().into()];
    let rows: Vec<_> = objects.iter().take(OBJECTS_SHOWN).map(row).collect();
    and_more(lines(["PRODUCT", "NAME", "DETAILS"], &rows, style), objects.len(), OBJECTS_SHOWN, style)
}

/// The tunnels that are not deleted, each with its configuration.
fn live_tunnels(cloudflare: &Cloudflare) -> Vec<(Value, Option<Value>)> {
    let live = cloudflare.tunnels().into_iter().filter(|tunnel| tunnel["deleted_at"].is_null());
    live.map(|tunnel| {
        let configuration = cloudflare.tunnel_configuration(tunnel["id"].as_str().unwrap_or_default());
        (tunnel, configuration)
    })
    .collect()
}

fn tunnel_table(tunnels: &[(Value, Option<Value>)], style: TableStyle) -> Vec<String> {
    let row = |(tunnel, configuration): &(Value, Option<Value>)| {
        let version = configuration.as_ref().and_then(|configuration| configuration["version"].as_u64());
        let version = version.map_or_else(|| "none".to_owned(), |version| version.to_string());
        [
            word(tunnel, "/name"),
            word(tunnel, "/id"),
            word(tunnel, "/config_src"),
            word(tunnel, "/status"),
            version.into(),
        ]
    };
    let rows: Vec<_> = tunnels.iter().take(TUNNELS_SHOWN).map(row).collect();
    let text = lines(["TUNNEL", "ID", "SOURCE", "STATUS", "VERSION"], &rows, style);
    and_more(text, tunnels.len(), TUNNELS_SHOWN, style)
}

/// Returns every rule with the name of its tunnel, in matching order.
fn rules(tunnels: &[(Value, Option<Value>)]) -> Vec<(&str, &Value)> {
    tunnels
        .iter()
        .filter_map(rules_of)
        .flat_map(|(name, rules)| rules.iter().map(move |rule| (name, rule)))
        .collect()
}

fn rules_of((tunnel, configuration): &(Value, Option<Value>)) -> Option<(&str, &Vec<Value>)> {
    let rules = configuration.as_ref()?.pointer("/config/ingress")?.as_array()?;
    Some((tunnel["name"].as_str()?, rules))
}

fn rule_table(rules: &[(&str, &Value)], style: TableStyle) -> Vec<String> {
    let row = |(tunnel, rule): &(&str, &Value)| {
        let hostname = rule["hostname"].as_str().filter(|hostname| !hostname.is_empty()).unwrap_or("*");
        [hostname.into(), word(rule, "/path"), word(rule, "/service"), (*tunnel).into()]
    };
    let rows: Vec<_> = rules.iter().take(RULES_SHOWN).map(row).collect();
    let text = lines(["RULE", "PATH", "SERVICE", "TUNNEL"], &rows, style);
    and_more(text, rules.len(), RULES_SHOWN, style)
}

fn and_more(mut text: Vec<String>, all: usize, shown: usize, style: TableStyle) -> Vec<String> {
    if let Some(more) = all.checked_sub(shown).filter(|more| *more > 0) {
        text.push(Tone::Faint.paint(&format!("and {more} more"), style.colour));
    }
    text
}

fn accounts(cloudflare: &Cloudflare, style: TableStyle) -> Vec<String> {
    let accounts = cloudflare.accounts();
    let rows: Vec<_> =
        accounts.iter().map(|account| [word(account, "/name"), word(account, "/id")]).collect();
    lines(["ACCOUNT", "ID"], &rows, style)
}

fn zone_table(cloudflare: &Cloudflare, zones: &[Value], style: TableStyle) -> Vec<String> {
    let row = |zone: &Value| {
        let id = zone["id"].as_str().unwrap_or_default();
        let records = cloudflare.record_count(id).to_string().into();
        let plan = word(zone, "/plan/legacy_id");
        [word(zone, "/name"), word(zone, "/id"), plan, word(zone, "/status"), records]
    };
    let rows: Vec<_> = zones.iter().map(row).collect();
    lines(["ZONE", "ID", "PLAN", "STATUS", "RECORDS"], &rows, style)
}

fn record_table(records: &[(String, Value)], style: TableStyle) -> Vec<String> {
    let row = |(_, record): &(String, Value)| {
        let ttl = match record["ttl"].as_u64() {
            Some(TTL_AUTOMATIC) => "auto".to_owned(),
            Some(seconds) => seconds.to_string(),
            None => String::new(),
        };
        let proxied = if record["proxied"] == true { "yes" } else { "no" };
        // MX, SRV and URI records have a priority that is not part of their content.
        let priority = record["priority"].as_u64().map(|priority| format!("{priority} ")).unwrap_or_default();
        let content = format!("{priority}{}", record["content"].as_str().unwrap_or_default());
        let content = terminal::shortened(&content, CONTENT_COLUMNS_MAX).into_owned();
        [word(record, "/name"), word(record, "/type"), ttl.into(), proxied.into(), content.into()]
    };
    let rows: Vec<_> = records.iter().take(RECORDS_SHOWN).map(row).collect();
    let text = lines(["RECORD", "TYPE", "TTL", "PROXIED", "CONTENT"], &rows, style);
    and_more(text, records.len(), RECORDS_SHOWN, style)
}

fn word(object: &Value, pointer: &str) -> Cell {
    object.pointer(pointer).and_then(Value::as_str).unwrap_or_default().into()
}

/// Returns the contents as JSON, with records keyed by zone ID and configurations keyed by tunnel ID.
pub(crate) fn facts(cloudflare: &Cloudflare) -> Value {
    let mut records: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    let zones = cloudflare.zones();
    for zone in &zones {
        let id = zone["id"].as_str().unwrap_or_default();
        records.insert(id.to_owned(), cloudflare.records(id));
    }
    let tunnels = cloudflare.tunnels();
    let configurations: BTreeMap<&str, Value> = tunnels
        .iter()
        .filter_map(|tunnel| tunnel["id"].as_str())
        .filter_map(|id| Some((id, cloudflare.tunnel_configuration(id)?)))
        .collect();
    json!({
        "accounts": cloudflare.accounts(),
        "zones": zones,
        "records": records,
        "tunnels": tunnels,
        "configurations": configurations,
        "objects": products::summaries(cloudflare),
    })
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    #[test]
    fn calls_are_counted_in_words() {
        assert_eq!(Calls { reads: 6, writes: 8 }.sentence(), "14 Cloudflare API calls (6 reads, 8 writes)");
        assert_eq!(Calls { reads: 1, writes: 0 }.sentence(), "1 Cloudflare API call (1 read, 0 writes)");
    }

    #[test]
    fn names_of_others_steer_no_terminal() {
        let hostile = "a\u{1b}[2J\u{1b}]0;title\u{7}\r\nb\0\u{202e}c\u{2028}\u{9b}1m";
        let clock = sandbox::clock::Clock::starting_at("2026-11-01T00:00:00Z".parse().unwrap());
        let cloudflare = Cloudflare::new(clock, 1);
        cloudflare.add_account("0123456789abcdef0123456789abcdef", hostile);
        cloudflare.add_zone("0123456789abcdef0123456789abcdef", hostile, sandbox::cloudflare::Plan::Free);
        let record = json!({ "name": hostile, "type": hostile, "ttl": 1, "content": hostile });
        let records = [(hostile.to_owned(), record)];
        for columns in [None, Some(20), Some(80)] {
            let style = TableStyle { columns, ..TableStyle::default() };
            let mut shown = tables(&cloudflare, style);
            shown.extend(record_table(&records, style));
            // A heading and a row of each table, and an empty line between two of them.
            assert_eq!(shown.len(), 7, "{shown:#?}");
            let steered = shown.iter().find(|line| line.contains(terminal::is_terminal_control));
            assert_eq!(steered, None, "{columns:?}");
        }
    }

    #[test]
    fn records_look_as_people_know_them() {
        let record = |record: Value| ("example.com".to_owned(), record);
        let mut records = vec![
            record(
                json!({ "name": "example.com", "type": "MX", "ttl": 3600, "priority": 10, "content": "mail.example.com" }),
            ),
            record(
                json!({ "name": "www.example.com", "type": "A", "ttl": 1, "proxied": true, "content": "192.0.2.10" }),
            ),
        ];
        let style = TableStyle::default();
        expect![[r#"
            RECORD           TYPE  TTL   PROXIED  CONTENT
            example.com      MX    3600  no       10 mail.example.com
            www.example.com  A     auto  yes      192.0.2.10"#]]
        .assert_eq(&record_table(&records, style).join("\n"));
        records.extend((0..RECORDS_SHOWN).map(|n| record(json!({ "name": n.to_string() }))));
        assert_eq!(record_table(&records, style).last().map(String::as_str), Some("and 2 more"));
    }

    #[test]
    fn rules_follow_their_ruleset_in_its_order() {
        let clock = sandbox::clock::Clock::starting_at("2026-11-01T00:00:00Z".parse().unwrap());
        let cloudflare = Cloudflare::new(clock, 1);
        let zone = cloudflare.add_zone("account", "example.com", sandbox::cloudflare::Plan::Free);
        for (product, json) in [
            ("rule", json!({ "ref": "office", "expression": "ip.src eq 192.0.2.1" })),
            ("rule", json!({ "ref": "all", "action": "challenge", "enabled": false })),
            ("ruleset", json!({ "phase": "http_request_origin" })),
            ("managed-transforms", json!({ "enabled": ["add_security_headers"] })),
        ] {
            cloudflare.put_object(product, &zone, &json).unwrap();
        }
        expect![[r#"
            PRODUCT             NAME                          DETAILS
            ruleset             http_request_firewall_custom  rules: 2
            rule                office                        1. block if ip.src eq 192.0.2.1
            rule                all                           2. (disabled) challenge if true
            ruleset             http_request_origin           rules: 0
            managed-transforms  example.com                   enabled: add_security_headers"#]]
        .assert_eq(&object_table(&products::summaries(&cloudflare), TableStyle::default()).join("\n"));
    }

    #[test]
    fn tunnels_look_as_people_know_them() {
        let tunnel = json!({ "name": "web", "id": "u", "config_src": "cloudflare", "status": "healthy" });
        let rules_of_it = json!([
            { "hostname": "www.example.com", "path": "/app", "service": "http://web:80" },
            { "service": "http_status:404" },
        ]);
        let configuration = json!({ "version": 3, "config": { "ingress": rules_of_it } });
        let bare = json!({ "name": "new", "id": "v", "config_src": "local", "status": "inactive" });
        let tunnels = [(tunnel, Some(configuration)), (bare, None)];
        let style = TableStyle::default();
        expect![[r#"
            TUNNEL  ID  SOURCE      STATUS    VERSION
            web     u   cloudflare  healthy   3
            new     v   local       inactive  none"#]]
        .assert_eq(&tunnel_table(&tunnels, style).join("\n"));
        expect![[r#"
            RULE             PATH  SERVICE          TUNNEL
            www.example.com  /app  http://web:80    web
            *                      http_status:404  web"#]]
        .assert_eq(&rule_table(&rules(&tunnels), style).join("\n"));
    }
}
