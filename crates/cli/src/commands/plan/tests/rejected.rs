//! Tests the errors and notes for manifests that are invalid, are skipped or have misspelled annotations.

use expect_test::expect;

use super::output::{ZONE, account, code, record};
use super::*;

#[test]
fn files_that_are_refused_say_where_and_what_was_meant() {
    in_world(Options::default(), async |world| {
        let manifests = "\
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: www
spec:
  zoneRef: {name: example-com}
  name: www
  type: A
  contnet: 192.0.2.1
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: mail
spec:
  zoneRef: {name: example-com}
  name: mail
  type: AX
  ttl: 7
  content: 192.0.2.1
---
apiVersion: kflare.dev/v1alpha1
kind: DnsRecord
metadata: {name: a}
spec: {}
---
apiVersion: kflare.dev/v1beta1
kind: Zone
metadata: {name: a}
spec: {}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: a, namespace: Nowhere}
spec: {name: example.org, accountRef: {name: main}}
";
        let error = ask(world, Ask::apply(manifests)).await.unwrap_err();
        expect![[r#"
            a.yaml: document 1 (line 9): DNSRecord default/www: unknown field spec.contnet; did you mean content?
            a.yaml: document 2 (line 18): DNSRecord default/mail: spec.type: Unsupported value: "AX": supported values: "A", "AAAA", "CAA", "CERT", "CNAME", "DNSKEY", "DS", "HTTPS", "LOC", "MX", "NAPTR", "NS", "OPENPGPKEY", "PTR", "SMIMEA", "SRV", "SSHFP", "SVCB", "TLSA", "TXT", "URI"
            a.yaml: document 3 (line 23): unknown kind DnsRecord in kflare.dev/v1alpha1; did you mean DNSRecord?
            a.yaml: document 4 (line 28): Zone requires apiVersion kflare.dev/v1alpha1, not kflare.dev/v1beta1
            a.yaml: document 5 (line 34): Zone Nowhere/a: metadata.namespace is invalid: a namespace name must have at most 63 characters from a-z, 0-9 and -, and must start and end with a letter or digit, for example kflare-system"#]].assert_eq(&error.to_string());
        let tokenless =
            manifest::parse("a.yaml", &account().replace("kind: Secret", "kind: ConfigMap")).unwrap();
        let question = PlanRequest {
            validates_rules: false,
            has_deployment: false,
            is_for_visitors: false,
            manifests: tokenless,
            intent: Intent::Apply,
            prune: None,
            all: false,
            namespace: None,
            token: None,
            urls: &[],
        };
        let (_, cloudflare, config) = world.ways();
        let error = find(question, None, cloudflare, &config, world.clock.now()).await.unwrap_err();
        expect!["a.yaml: document 2 (line 6): CloudflareAccount main has no token: set CLOUDFLARE_API_TOKEN, or add the Secret kflare-system/cloudflare-token to the manifests"].assert_eq(&error.to_string());
    });
}

#[test]
fn an_annotation_with_a_slip_is_noted() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let www = record("www", "type: A, content: 192.0.2.1")
            .replace("{name: www}", "{name: www, annotations: {kflare.dev/deletion-polcy: retain}}");
        let findings = ask(world, Ask::apply(&www)).await.unwrap();
        let said = "a.yaml:3: DNSRecord default/www: annotation kflare.dev/deletion-polcy: \"retain\" is misspelled or \
                 misplaced; replace it with annotation kflare.dev/deletion-policy: \"retain\", or remove it";
        assert_eq!(findings.notes, [said]);
        assert_eq!(code(&findings), CHANGES);
    });
}

#[test]
fn a_group_with_a_slip_is_refused_and_what_is_passed_over_is_named() {
    in_world(Options::default(), async |world| {
        apply(world, ZONE);
        run(world).await;
        let www = record("www", "type: A, content: 192.0.2.1");
        let slip = www.replace("kflare.dev/v1alpha1", "kflare.de/v1alpha1");
        for ask_for in [Ask::apply(&slip), Ask::delete(&slip)] {
            let error = ask(world, ask_for).await.unwrap_err().to_string();
            let said = "a.yaml: document 1 (line 2): DNSRecord requires apiVersion kflare.dev/v1alpha1, not kflare.de/v1alpha1";
            assert_eq!(error, said);
        }
        let other =
            |kind: &str, name: &str| format!("apiVersion: apps/v1\nkind: {kind}\nmetadata: {name}\n---\n");
        let foreign = www.replace("kflare.dev/v1alpha1", "ingress.operator.openshift.io/v1");
        let few = foreign + &other("Deployment", "{name: web, namespace: app}");
        let findings = ask(world, Ask::apply(&few)).await.unwrap();
        let named = "skipped 2 objects of unrelated kinds: DNSRecord www of ingress.operator.openshift.io/v1, Deployment app/web";
        assert_eq!(findings.notes, [named]);
        let many: String = (0..7).map(|n| other("Job", &format!("{{name: n{n}}}"))).collect();
        let findings = ask(world, Ask::apply(&many)).await.unwrap();
        let named = "skipped 7 objects of unrelated kinds: Job n0, Job n1, Job n2, Job n3, Job n4 and 2 more";
        assert_eq!(findings.notes, [named]);
    });
}

#[test]
fn a_form_that_does_not_fit_is_told_with_an_example_and_without_its_expression() {
    in_world(Options::default(), async |world| {
        let manifests = ZONE.replace("name: example.com", "name: exa mple.com")
            + &account().replace(harness::world::ACCOUNT_ID, "0123456789ABCDEF0123456789abcdef")
            + &record("a b", "type: TXT, content: x, tags: [\"team:dns\", \"a b\"]")
                .replace("{name: a b}", "{name: a}");
        let error = ask(world, Ask::apply(&manifests)).await.unwrap_err();
        expect![[r#"
            a.yaml: document 1 (line 4): Zone default/example-com: spec.name: Invalid value: "exa mple.com": name: must be a domain such as example.com; use at least two dot-separated labels of letters, digits and inner hyphens, and a last label that is not numeric
            a.yaml: document 4 (line 19): DNSRecord default/a: spec.name: Invalid value: "a b": name: must not contain whitespace; use a name such as www, www.example.com or @"#]].assert_eq(&error.to_string());
        let fine = ZONE.replace("name: example.com", "name: müller.example.")
            + &record("@", "type: TXT, content: x, tags: [\"team:dns ops\", ops]")
                .replace("{name: @}", "{name: a}");
        assert!(ask(world, Ask::apply(&fine.replace("name: @,", "name: \"@\","))).await.is_ok());
    });
}

#[test]
fn an_ingress_is_refused_as_by_the_cluster_and_for_nothing_else() {
    const INGRESS: &str = "\
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: app, namespace: apps, finalizers: [example.net/held]}
spec: {ingressClassName: cloudflare-tunnel, defaultBackend: {service: {name: web, port: {number: 80}}}}
";
    in_world(Options::default(), async |world| {
        apply(
            world,
            &format!("{{apiVersion: v1, kind: Namespace, metadata: {{name: apps}}}}\n---\n{INGRESS}"),
        );
        // Only one that exists can name its class in both ways.
        let both = serde_json::json!({ "metadata": { "annotations": { "kubernetes.io/ingress.class": "cloudflare-tunnel" } } });
        world.kubernetes.patch("Ingress", Some("apps"), "app", both).unwrap();
        ask(world, Ask::apply(INGRESS)).await.unwrap();
        world.kubernetes.delete("Namespace", None, "apps").unwrap();
        let error = ask(world, Ask::apply(&INGRESS.replace("name: app,", "name: new,"))).await.unwrap_err();
        assert!(error.to_string().contains("namespace apps is being deleted"), "{error}");
    });
}

#[test]
fn a_variable_of_flux_is_noted_and_a_misspelled_route_is_an_error() {
    in_world(Options::default(), async |world| {
        let manifests = format!("{ZONE}{}", record("www", "type: A, content: '${IP}'"));
        let notes = ask(world, Ask::apply(&manifests)).await.unwrap().notes;
        assert!(
            notes.iter().any(|it| it.starts_with("a.yaml:9: ") && it.contains("flux envsubst")),
            "{notes:?}"
        );
        let route = "apiVersion: gateway.networking.k8s.io/v1\nkind: HttpRoute\nmetadata: {name: a}\n";
        let error = ask(world, Ask::apply(route)).await.unwrap_err().to_string();
        assert!(error.ends_with("did you mean HTTPRoute?"), "{error}");
    });
}

#[test]
fn a_message_that_blocks_many_resources_is_counted() {
    let mut options = Options::default();
    options.switches.record_quota = Some(2);
    in_world(options, async |world| {
        apply(world, ZONE);
        run(world).await;
        let records: String =
            (0..9).map(|n| record(&format!("r{n}"), "type: A, content: 192.0.2.1")).collect();
        let findings = ask(world, Ask::apply(&records)).await.unwrap();
        for shown in [text::changes(&findings, Style::default()), markdown::render(&findings, false)] {
            assert_eq!(shown.matches("! DNSRecord").count(), 1, "{shown}");
            assert!(
                shown.contains("and 6 more with the same message")
                    && shown.contains("7 resources are blocked"),
                "{shown}"
            );
        }
        assert_eq!(markdown::render(&findings, true).matches("! DNSRecord").count(), 7);
    });
}
