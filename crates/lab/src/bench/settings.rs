//! The benchmark targets for the drift checks of zone settings, R2 domains, Pages, email and bulk redirect rules, and for
//! kinds without resources. They run in virtual time.

use serde_json::{Value, json};

use super::BenchError;
use super::objects::{create_and_check, resource};
use super::table::Row;

/// The names of these rows.
pub(super) const ROWS: [&str; 6] =
    ["unused", "drift-settings", "drift-r2-domains", "drift-pages", "drift-email", "drift-redirects"];

/// The resources of one kind under one parent. That is one page of Pages projects.
const MANY: usize = 10;

/// Resources of one kind, and the reads that they may add to a drift check. `#` in the spec stands for the resource's number.
struct Group {
    kind: &'static str,
    count: usize,
    reads: u64,
    spec: Value,
}

/// The groups of a row. Each needs the earlier ones.
fn groups(row: &str) -> Vec<Group> {
    let group = |kind, count, reads, spec| Group { kind, count, reads, spec };
    let (account, first) = (json!({ "name": "main" }), json!({ "name": "r0" }));
    let drop = json!([{ "type": "drop" }]);
    match row {
        "drift-settings" => vec![
            group(
                "ZoneSettings",
                1,
                3,
                json!({ "zoneRef": first, "ssl": "strict", "alwaysUseHTTPS": true, "minTLSVersion": "1.2" }),
            ),
            group("BotManagement", 1, 1, json!({ "zoneRef": first, "aiBotsProtection": "block" })),
        ],
        "drift-r2-domains" => vec![
            group(
                "R2Bucket",
                1,
                4,
                json!({ "accountRef": account, "name": "media", "cors": [], "lifecycle": [] }),
            ),
            group(
                "R2CustomDomain",
                MANY,
                1,
                json!({ "bucketRef": first, "zoneRef": first, "domain": "m#.zone0.example", "enabled": true }),
            ),
        ],
        "drift-pages" => vec![
            group(
                "PagesProject",
                MANY,
                1,
                json!({ "accountRef": account, "name": "site#", "productionBranch": "main" }),
            ),
            group(
                "DNSRecord",
                MANY,
                1,
                json!({ "zoneRef": first, "name": "p#", "type": "CNAME", "content": "site0.pages.dev" }),
            ),
            group("PagesDomain", MANY, 1, json!({ "projectRef": first, "name": "p#.zone0.example" })),
        ],
        "drift-email" => vec![
            group("EmailRouting", 1, 2, json!({ "zoneRef": first, "catchAll": { "actions": drop } })),
            group(
                "EmailRoutingAddress",
                1,
                1,
                json!({ "accountRef": account, "email": "owner@example.net" }),
            ),
            // The second read tells whether the zone receives the mail of their domain.
            group(
                "EmailRoutingRule",
                MANY,
                2,
                json!({ "zoneRef": first, "address": "a#@zone0.example", "actions": drop }),
            ),
        ],
        "drift-redirects" => vec![
            group("BulkRedirectList", 1, 2, json!({ "accountRef": account, "name": "moved", "items": [] })),
            group("BulkRedirectRule", MANY, 1, json!({ "accountRef": account, "listName": "moved" })),
        ],
        _ => Vec::new(),
    }
}

/// Measures one of [`ROWS`]: a Zone alone, and then with each further group.
pub(super) async fn measure(name: &'static str) -> Result<Row, BenchError> {
    let spec = json!({ "accountRef": { "name": "main" }, "name": "zone0.example" });
    let (mut resources, mut before, mut writes) = (Vec::new(), 0, 0);
    let (mut what, mut found, mut wanted) = (Vec::new(), Vec::new(), Vec::new());
    for Group { kind, count, reads, spec } in
        [Group { kind: "Zone", count: 1, reads: 1, spec }].into_iter().chain(groups(name))
    {
        resources.extend((0..count).map(|number| {
            let mut it = resource(kind, &format!("r{number}"), json!({}));
            it["metadata"]["annotations"] = json!({ kinds::names::ADOPTION_POLICY: "adopt-or-create" });
            it["spec"] = spec.to_string().replace('#', &number.to_string()).parse().unwrap_or_default();
            it
        }));
        let (_, checked) = create_and_check(kind, resources.iter().cloned()).await?;
        what.push(format!("{count} {kind}"));
        found.push(checked.reads.saturating_sub(before));
        wanted.push(reads);
        (before, writes) = (checked.reads, writes.max(checked.all_writes()));
    }
    Ok(Row {
        name,
        what: format!("drift check of {}", what.join(", ")),
        counts: format!("reads: {found:?}, writes: {writes}"),
        cost: String::new(),
        target: format!("reads: {wanted:?}, writes: 0"),
        before: "",
        met: found == wanted && writes == 0,
        in_time: true,
    })
}
