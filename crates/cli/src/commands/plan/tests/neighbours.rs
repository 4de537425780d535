//! Tests that a plan predicts the refusal of a record that would break another, and that `kflare check` names a live one.

use super::clusters::{beside_serving_cluster, perform, with_runner};
use super::*;
use crate::commands::check::tests::checked;

const ZONE: &str = "apply ../dns_publisher/zone.yaml\nsettle";

fn record(object: &str, fields: &str) -> String {
    format!(
        "---\napiVersion: kflare.dev/v1alpha1\nkind: DNSRecord\nmetadata: {{name: {object}, labels: {{app: a}}}}\n\
         spec: {{zoneRef: {{name: example}}, {fields}}}\n"
    )
}

const INGRESS: &str = "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\n\
    metadata: {name: apex, annotations: {kflare.dev/adoption-policy: adopt}}\n\
    spec: {ingressClassName: cloudflare-tunnel, rules: [{host: example.com, http: {paths: \
    [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}\n";

async fn changes(world: &World, request: Ask<'_>) -> String {
    text::changes(&ask(world, request).await.unwrap(), Style::default())
}

#[test]
fn one_of_two_new_policies_is_refused() {
    beside_serving_cluster(ZONE, async |world| {
        let spf = |object| {
            record(
                object,
                &format!("name: '@', type: TXT, content: v=spf1 include:{object}.example.net -all"),
            )
        };
        let text = changes(world, Ask::apply(&(spf("a") + &spf("b")))).await;
        assert!(text.contains("1 resource to create") && text.contains("merge the two"), "{text}");
    });
}

#[test]
fn a_route_does_not_get_the_address_of_a_mail_server() {
    let steps = "cf create record example.com A content=192.0.2.7
        cf create record example.com MX content=example.com priority=0";
    beside_serving_cluster(steps, async |world| {
        let text = changes(world, Ask::apply(INGRESS)).await;
        assert!(text.contains("a name of its own") && !text.contains("- A example.com"), "{text}");
    });
}

#[test]
fn the_record_of_a_mail_server_waits_when_a_route_replaces_it() {
    let steps = format!("{ZONE}\ncf create record example.com MX content=example.com priority=0");
    with_runner(&steps, async |runner| {
        apply(&runner.world, &record("apex", "name: '@', type: A, content: 192.0.2.7"));
        perform(runner, "advance 1m").await;
        let text = changes(&runner.world, Ask { prune: Some("app=a"), ..Ask::apply(INGRESS) }).await;
        assert!(text.contains("AwaitingSuccessor") && text.contains("a name of its own"), "{text}");
    });
}

#[test]
fn a_delegation_takes_the_hosts_below_it_down() {
    beside_serving_cluster(ZONE, async |world| {
        let ingress = INGRESS.replace("host: example.com", "host: app.lab.example.com");
        apply(world, &ingress);
        run(world).await;
        let text =
            changes(world, Ask::apply(&record("lab", "name: lab, type: NS, content: ns.example.net"))).await;
        assert!(
            text.contains("app.lab.example.com") && text.contains("NS records delegate lab.example.com"),
            "{text}"
        );
    });
}

#[test]
fn a_check_names_what_is_broken_already() {
    with_runner(ZONE, async |runner| {
        let spf = record("spf", "name: '@', type: TXT, content: v=spf1 -all");
        let www = record("www", "name: www, type: A, content: 192.0.2.10");
        apply(&runner.world, &[INGRESS, &spf, &www].concat());
        let steps = "advance 1m
            cf create record example.com MX content=example.com priority=0
            cf create record example.com TXT \"content=v=spf1 mx -all\"
            cf create record www A content=192.0.2.7
            advance 90m";
        perform(runner, steps).await;
        let (_, text) = checked(&runner.world).await;
        for (object, problem) in [
            ("Ingress default/apex", "a name of its own"),
            ("DNSRecord default/spf", "v=spf1 mx -all"),
            ("DNSRecord default/www", "also answers with 192.0.2.7"),
        ] {
            let names_it =
                |line: &str| line.starts_with("warn") && line.contains(object) && line.contains(problem);
            assert!(text.lines().any(names_it), "{object}: {text}");
        }
    });
}

#[test]
fn a_scenario_keeps_the_mail_server_from_every_kind_that_takes_a_host() {
    let files = [
        "../../scenarios/dns_record/mail_server.txt",
        "../../scenarios/dns_record/mail_server_of_a_record.txt",
        "../../scenarios/dns_publisher/mail_records.txt",
    ];
    let scenarios = String::from_iter(files.map(|file| std::fs::read_to_string(file).unwrap()));
    // These write no record. They need that of a DNSRecord or of a customer.
    let without_record = ["PagesDomain", "CustomHostname"];
    for kind in kinds::KINDS.iter().filter(|kind| kind.takes_host && !without_record.contains(&kind.name)) {
        let expectation = format!("expect {}/", kind.name.to_lowercase());
        let is_refusal = |line: &str| line.starts_with(&expectation) && line.contains("a name of its own");
        assert!(
            scenarios.lines().any(is_refusal),
            "no scenario shows that a {} spares a mail server",
            kind.name
        );
    }
}
