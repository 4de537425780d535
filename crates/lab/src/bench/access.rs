//! The benchmark targets for Cloudflare Access: the calls of a drift check, and of protecting one more host. They run in
//! virtual time.

use harness::world::{Options, World};
use kinds::names::ingress::COMMENT_TEMPLATE;
use serde_json::{Value, json};

use super::objects::{create_and_check, resource};
use super::routes::effects;
use super::table::Row;
use super::{BenchError, defaults, ingresses};

/// The names of these rows.
pub(super) const ROWS: [&str; 2] = ["drift-access", "access-new"];

/// The applications in the account, each with a policy of its own.
const APPLICATIONS: usize = 200;
/// The reads of a drift check: one page of applications, two of policies, and the team name, which the token check needs.
const READS: u64 = 4;
/// The writes for one more protected host: its application, the tunnel's rules, and one batch of DNS records.
const WRITES_MAX: u64 = 3;

fn policy(number: usize) -> Value {
    let (name, include) = (format!("p{number}"), json!([{ "emailDomain": { "domain": "example.com" } }]));
    resource("AccessPolicy", &name, json!({ "name": name, "decision": "allow", "include": include }))
}

fn application(number: usize, policy: usize) -> Value {
    let policies = json!([{ "policyRef": { "name": format!("p{policy}") } }]);
    resource(
        "AccessApplication",
        &format!("a{number}"),
        json!({ "domain": ingresses::host(number), "policies": policies }),
    )
}

pub(super) async fn measure() -> Result<[Row; 2], BenchError> {
    let resources = (0..APPLICATIONS).flat_map(|number| [policy(number), application(number, number)]);
    let (_, checked) = create_and_check("AccessApplication", resources).await?;
    let drift = Row {
        name: ROWS[0],
        what: format!("drift check of {APPLICATIONS} AccessApplications and {APPLICATIONS} AccessPolicies"),
        counts: format!("reads: {}, writes: {}", checked.reads, checked.all_writes()),
        cost: String::new(),
        target: format!("reads: {READS}, writes: 0"),
        before: "",
        met: checked.reads == READS && checked.all_writes() == 0,
        in_time: true,
    };
    Ok([drift, one_more_host().await?])
}

async fn one_more_host() -> Result<Row, BenchError> {
    let mut world =
        defaults::world(Options { ingress: Some(COMMENT_TEMPLATE.to_owned()), ..Options::default() })?;
    ingresses::add_zones(&world.cloudflare);
    for object in ingresses::objects(1).chain([policy(0)]) {
        world.kubernetes.apply(object)?;
    }
    world.start();
    effects(&mut world).await;
    let [public, new] = [protect(&mut world, 0).await?, protect(&mut world, 1).await?];
    let rules: String =
        world.cloudflare.objects_of("tunnel-configuration").iter().map(|one| one.json.to_string()).collect();
    let are_protected = rules.matches("audTag").count() == 2;
    Ok(Row {
        name: ROWS[1],
        what: "protect one more host with an existing policy".to_owned(),
        counts: format!("{public} writes for a public host, {new} for a new one"),
        cost: if are_protected { "" } else { "a host has no token check" }.to_owned(),
        target: format!("<= {WRITES_MAX} writes"),
        before: "",
        met: are_protected && public.max(new) <= WRITES_MAX,
        in_time: true,
    })
}

/// Applies an application together with its Ingress, and returns the writes to Cloudflare that follow.
async fn protect(world: &mut World, number: usize) -> Result<u64, BenchError> {
    let mut ingress = ingresses::ingress(number, "/");
    ingress["metadata"]["annotations"] = json!({ kinds::names::ACCESS: format!("a{number}") });
    world.kubernetes.apply(application(number, 0))?;
    world.kubernetes.apply(ingress)?;
    let [_, writes, _] = effects(world).await;
    Ok(writes)
}
