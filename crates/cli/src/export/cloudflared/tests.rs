//! Tests that a converted configuration routes as the file does, and that the summary names what it lacks.

use base64::Engine as _;
use expect_test::expect;

use super::*;
use crate::manifest;

/// Configurations with the verdicts of cloudflared's own packages.
const CASES: &str = include_str!("../../../../kinds/testdata/cloudflared/ingress.json");

const USUAL: &str = "\
tunnel: Home Lab
credentials-file: /etc/cloudflared/credentials.json
metrics: 0.0.0.0:2000
no-tls-verify: true
warp-routing: {enabled: true}
originRequest: &common
  connectTimeout: 1m30s
  originServerName: external.example.com
  access: {required: true, teamName: team, audTag: [abc]}
ingress:
  - hostname: example.com.
    service: http://never.apps.svc
  - hostname: nas.example.com
    service: https://nas:5001
    originRequest: {caPool: /certs/nas.pem, tlsTimeout: 500ms, noTlsVerify: yes, originServerName: ''}
  - hostname: ssh.example.com
    service: ssh://localhost:22
  - hostname: '*.example.com'
    service: https://ingress.network.svc:443
  - service: http_status:404
";

fn rules(converted: &Converted) -> Value {
    let spec = &mut manifest::parse("", &converted.manifests).unwrap().remove(1).object["spec"];
    let kind = kinds::kind(CONFIGURATION_KIND).unwrap();
    (kind.hooks.conversion.body)(spec, &Parents::new()).unwrap()["config"].take()
}

fn error(file: &str) -> String {
    format!("{:#}", convert(file, "main", None).unwrap_err())
}

#[test]
fn the_usual_file_keeps_its_rules_and_names_the_rest() {
    let Converted { manifests, summary } = convert(USUAL, "main", None).unwrap();
    expect![[r#"
        ---
        apiVersion: kflare.dev/v1alpha1
        kind: Tunnel
        metadata:
          name: home-lab-kflare
        spec:
          accountRef:
            name: main
          cloudflared:
            managed: true
          name: home-lab-kflare
        ---
        apiVersion: kflare.dev/v1alpha1
        kind: TunnelConfiguration
        metadata:
          name: home-lab-kflare
        spec:
          defaultService: http_status:404
          ingress:
          - hostname: nas.example.com
            originRequest:
              caPool: /certs/nas.pem
              connectTimeout: 90
              originServerName: ""
              tlsTimeout: 1
            service: https://nas:5001
          - hostname: ssh.example.com
            originRequest:
              connectTimeout: 90
              originServerName: external.example.com
            service: ssh://localhost:22
          - hostname: "*.example.com"
            originRequest:
              connectTimeout: 90
              originServerName: external.example.com
            service: https://ingress.network.svc:443
          tunnelRef:
            name: home-lab-kflare
        Converted 4 rules for the new tunnel home-lab-kflare.

        Left out, because the new tunnel has its own name and credentials:
          credentials-file
          tunnel

        Left out, because kflare runs cloudflared; set what you need in the chart's `cloudflared` values:
          metrics

        Left out; private networks stay with the old tunnel until you move each to a TunnelRoute:
          warp-routing

        Left out, because cloudflared ignores them too:
          originRequest.access
          ingress[1].originRequest.noTlsVerify
          no-tls-verify

        Left out, because no request can match their hostname:
          ingress[0]: example.com.

        Rounded up to whole seconds:
          ingress[1].originRequest.tlsTimeout

        Mount these files with the chart's `cloudflared.volumes` and `cloudflared.volumeMounts`, or cloudflared rejects all rules:
          /certs/nas.pem

        The new cloudflared runs in its own Pod, and cannot reach these origins; replace each with a Service:
          ssh://localhost:22

        These origins have no namespace, so apply the manifests in the namespace of the old cloudflared:
          https://nas:5001

        The new cloudflared has one Pod by default, and none of the old one's variables or flags, such as TUNNEL_POST_QUANTUM. Before the switch, set them in the chart's `cloudflared` values. To list them here, add the old Deployment to the input.

        Applying the manifests changes no DNS record, so the old tunnel keeps serving every host. Then switch the hosts as docs/move-cloudflared.md describes.

        Keep the new Tunnel's namespace when you delete the old cloudflared. If its manifests include that Namespace, `kubectl delete -f` or a prune also deletes the new Tunnel, and every host goes down.
    "#]].assert_eq(&(manifests + &summary));
}

#[test]
fn a_config_map_or_a_secret_gives_the_same_rules_in_its_namespace() {
    let metadata = json!({ "name": "cloudflared", "namespace": "network" });
    let encoded = base64::engine::general_purpose::STANDARD.encode(USUAL);
    let config_map =
        json!({ "kind": "ConfigMap", "metadata": metadata, "data": { "config.yaml": USUAL, "other": "{" } });
    for object in [
        json!({ "kind": "Secret", "metadata": metadata, "data": { "config.yaml": encoded } }),
        json!({ "kind": "Secret", "metadata": metadata, "stringData": { "config.yaml": USUAL } }),
        json!({ "kind": "List", "items": [{ "kind": "Deployment" }, config_map] }),
    ] {
        let converted = convert(&object.to_string(), "main", None).unwrap();
        assert_eq!(rules(&converted), rules(&convert(USUAL, "main", None).unwrap()));
        assert!(
            converted.manifests.contains("namespace: network") && !converted.summary.contains("no namespace")
        );
    }
    assert!(error(&format!("{config_map}\n---\n{config_map}")).contains("several configurations"));
}

/// Returns the summary for a ConfigMap in the namespace `network`, and for the objects after it.
fn summary_of(configuration: &str, others: &str, namespace: Option<&str>) -> String {
    let metadata = json!({ "name": "cloudflared", "namespace": "network" });
    let config_map = json!({ "kind": "ConfigMap", "metadata": metadata, "data": { "a": configuration } });
    convert(&format!("{config_map}\n{others}"), "main", namespace).unwrap().summary
}

#[test]
fn the_summary_says_to_keep_a_namespace_that_both_tunnels_may_share() {
    assert!(summary_of(USUAL, "", None).contains("Keep the namespace network when you delete"));
    assert!(convert(USUAL, "main", Some("edge")).unwrap().summary.contains("Keep the namespace edge"));
    assert!(!summary_of(USUAL, "", Some("edge")).contains("Keep the"));
}

#[test]
fn the_summary_says_how_to_make_a_generic_name_unique() {
    for tunnel in ["", "tunnel: 6ff42ae2-765d-4adf-8112-31c55c1551ef", "tunnel: ${TUNNEL}"] {
        let summary = summary_of(&format!("url: web\n{tunnel}"), "", None);
        assert!(summary.contains("cloudflared-kflare must be unique") && summary.contains("`spec.name`"));
    }
    assert!(!summary_of(USUAL, "", None).contains("unique"));
}

#[test]
fn the_summary_names_the_replicas_variables_and_flags_of_the_old_pods() {
    let workloads = "\
---
kind: Deployment
metadata: {name: tunnel}
spec:
  replicas: 3
  template:
    spec:
      containers:
        - {name: exporter, image: exporter, env: [{name: PORT}]}
        - name: app
          image: cloudflare/cloudflared:2026.11.2
          args: [tunnel, --config, /etc/config.yaml, --protocol=http2, run, --token, SECRET]
          env: [{name: TUNNEL_POST_QUANTUM, value: SECRET}, {name: TUNNEL_TOKEN, value: SECRET}]
          envFrom: [{secretRef: {name: settings}}]
---
kind: DaemonSet
metadata: {name: nodes}
spec: {template: {spec: {containers: [{name: cloudflared, command: [sh, -c, cloudflared tunnel --tag=SECRET run]}]}}}
---
kind: Deployment
metadata: {name: web}
spec: {replicas: 2, template: {spec: {containers: [{name: web, image: nginx}]}}}
";
    let summary = summary_of("tunnel: home\nurl: web", workloads, None);
    expect![[r#"
        Before the switch, carry these settings of Deployment tunnel over to the chart's values:
          3 replicas: cloudflared.replicaCount
          variable TUNNEL_POST_QUANTUM: cloudflared.env
          the variables in Secret settings, except credentials: cloudflared.env
          flag --protocol: cloudflared.protocol

        Before the switch, carry these settings of DaemonSet nodes over to the chart's values:
          a Pod on each node: cloudflared.replicaCount
          flag --tag: cloudflared.extraArgs, or its variable in cloudflared.env
    "#]]
    .assert_eq(&summary[summary.find("Before").unwrap()..summary.find("\nApplying").unwrap()]);
}

#[test]
fn an_origin_on_the_machine_of_a_container_is_listed_as_unreachable() {
    let is_listed = |host: &str| {
        let summary = summary_of(&format!("url: http://{host}:8080"), "", None);
        summary.contains(&format!("replace each with a Service:\n  http://{host}:8080\n"))
    };
    for host in
        ["host.containers.internal", "host.docker.internal", "Gateway.Docker.internal.", "app.localhost"]
    {
        assert!(is_listed(host), "{host}");
    }
    for host in ["nas.internal", "host.minikube.internal", "web.docker.svc"] {
        assert!(!is_listed(host), "{host}");
    }
}

#[test]
fn a_single_origin_becomes_a_rule_for_every_host() {
    for (file, rule) in [
        ("url: web:8080", json!({ "service": "http://web:8080" })),
        ("hello-world: true\nurl: web", json!({ "service": "hello_world" })),
        (
            "url: https://web/x\nno-tls-verify: true\nproxy-connect-timeout: 5s\noriginRequest: {http2Origin: true}",
            json!({ "service": "https://web", "originRequest": { "noTLSVerify": true, "connectTimeout": 5 } }),
        ),
    ] {
        let mut expected = rule;
        expected["hostname"] = json!("*");
        assert_eq!(rules(&convert(file, "main", None).unwrap())["ingress"], json!([expected]), "{file}");
    }
}

#[test]
fn the_new_tunnel_never_has_the_name_of_the_old_one() {
    let uuid = "6ff42ae2-765d-4adf-8112-31c55c1551ef";
    let longest = format!("{}{NAME_SUFFIX}", "a".repeat(NAME_CHARACTERS_MAX));
    assert_eq!(new_name(Some(uuid), Some("cloudflared")), "cloudflared-kflare");
    assert_eq!(new_name(Some("${TUNNEL}"), None), "tunnel-kflare");
    assert_eq!(new_name(Some("home-kflare"), None), "home-kflare-kflare");
    assert_ne!(new_name(Some(&longest), None), longest);
}

#[test]
fn an_error_names_the_fix_and_quotes_no_credential() {
    let with_rule = |rule: &str| format!("token: SECRET\ningress:\n- {rule}\n- service: http_status:404");
    for (file, advice) in [
        ("SECRET".to_owned(), "neither `ingress` nor `url`"),
        ("token: SECRET\ningress: []".to_owned(), "no rule"),
        ("token: SECRET\n  ingress: [".to_owned(), "line 2"),
        (
            "token: SECRET\ningress: [{hostname: a.example.com, service: http://a}]".to_owned(),
            "does not accept",
        ),
        ("kind: Secret\nsops: {}\ndata: {a: SECRET}".to_owned(), "decrypt"),
        ("kind: HelmRelease".to_owned(), "no ConfigMap or Secret"),
        (with_rule("{hostname: 'a.${DOMAIN}', service: 'http://a'}"), "ingress[0].hostname has a variable"),
        (
            "token: SECRET\ningress: [{service: 'http_status:404'}]".to_owned(),
            "export them with --account-id",
        ),
        (with_rule("{hostname: example.com., service: 'http://a'}"), "would serve no host"),
        (with_rule("path: /a\n  path: /b"), "line 4: the key \"path\" appears twice"),
        ("tunnel:\u{a0}SECRET\nurl: web".to_owned(), "line 1: column 8 has a no-break space"),
        (
            with_rule("{service: 'http://a', originRequest: {noTLSVerify: SECRET}}"),
            "line 3: a value must be true or false",
        ),
        (
            with_rule("{service: 'http://a', originRequest: {proxyPort: SECRET}}"),
            "line 3: a value must be a whole number",
        ),
        (with_rule("SECRET"), "line 3: a key or value has the wrong form"),
        ("url: web\nproxy-port: SECRET".to_owned(), "proxy-port: the value has the wrong type"),
        (with_rule("hostname: {{ .Values.host }}"), "template"),
        (with_rule("{path: /a, service: 'http://a', originRequest: {connectTimeout: 30}}"), "like 30s"),
        (
            with_rule("{path: /a, service: 'http://a', originRequest: {access: {environment: fed}}}"),
            "access.environment",
        ),
    ] {
        let error = error(&file);
        assert!(error.contains(advice) && !error.contains("SECRET"), "{file}: {error}");
    }
}

#[test]
fn a_placeholder_is_an_error_in_any_spelling_and_field() {
    let file = |rule: &str| format!("ingress:\n- {{{rule}}}\n- service: http://b");
    for variable in
        ["$APP_X", "${APP_X}", "$(APP_X)", "%APP_X%", "__APP_X__", "<APP_X>", "#{APP_X}#", "{{ .x }}"]
    {
        for text in [
            file("hostname: 'VAR', service: 'http://a'"),
            file("path: '^/VAR', service: 'http://a'"),
            file("path: /a, service: 'http://VAR'"),
            file("path: /a, service: 'http://a', originRequest: {httpHostHeader: 'VAR'}"),
            file("path: /a, service: 'http://a', originRequest: {connectTimeout: 'VAR'}"),
            file("path: /a, service: 'http://a', originRequest: {noTLSVerify: 'VAR'}"),
            "url: web\nhello-world: 'VAR'".to_owned(),
        ] {
            let text = text.replace("VAR", variable);
            assert!(error(&text).contains("has a variable"), "{text}: {}", error(&text));
        }
    }
    for path in ["^/api$", "(^/a$|^/B$)", r"^/\$BATCH", "^/(?P<NAME>.*)", "/%C3%A4%C3%B6", "^/__debug__/"] {
        convert(&file(&format!("path: '{path}', service: 'http://a'")), "main", None).unwrap();
    }
}

#[test]
fn what_the_parser_of_cloudflared_tolerates_is_converted() {
    let rule = "- {path: /a, service: 'http://a', originRequest: *common}\n";
    let file = format!(
        "originRequest: &common {{noTLSVerify: true}}\ningress:\n{}- service: 'http://b'# last",
        rule.repeat(120)
    );
    assert!(convert(&file, "main", None).unwrap().summary.starts_with("Converted 121 rules"));
}

/// Gives each duration of the API's form the unit that the file needs.
fn with_units(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(with_units),
        Value::Object(members) => {
            for (name, value) in members {
                if name.ends_with("Timeout") || name == "tcpKeepAlive" {
                    *value = format!("{value}s").into();
                }
                with_units(value);
            }
        }
        _ => {}
    }
}

#[test]
fn each_request_reaches_the_service_that_cloudflared_chose_for_it() {
    let (mut compared, mut differences) = (0, String::new());
    for mut case in serde_json::from_str::<Vec<Value>>(CASES).unwrap() {
        let Some(hits) = case["hits"].as_array().cloned() else { continue };
        with_units(&mut case["config"]);
        let (name, old) = (text(&case, "name"), &case["config"]);
        // Many cases have no origin, which the command refuses, but their rules must be converted correctly too.
        let input = input::find(&old.to_string()).unwrap();
        let new = match convert_parsed(&input, &file::parse(&input.text).unwrap(), "main", None) {
            Ok(converted) => rules(&converted),
            Err(error) => {
                differences += &format!("{name}: {error:#}\n");
                continue;
            }
        };
        let configuration = Configuration::read(&new).unwrap();
        for hit in &hits {
            let (url, index) = (hit[0].as_str().unwrap(), usize::try_from(hit[1].as_u64().unwrap()).unwrap());
            let rule = &new["ingress"][configuration.rule_for_url(url).unwrap()];
            if ["service", "path"]
                .iter()
                .any(|field| text(rule, field) != text(&old["ingress"][index], field))
            {
                differences += &format!("{name}: {url} goes to {rule}\n");
            }
            compared += 1;
        }
    }
    assert!(compared > 200, "{compared}");
    expect![[r#"
        valid: originRequest {"connectTimeout": -1}: its manifest would be invalid: spec.ingress[0].originRequest.connectTimeout: Invalid value: -1: spec.ingress[0].originRequest.connectTimeout in body should be greater than or equal to 0
        valid: originRequest {"keepAliveConnections": -1}: its manifest would be invalid: spec.ingress[0].originRequest.keepAliveConnections: Invalid value: -1: spec.ingress[0].originRequest.keepAliveConnections in body should be greater than or equal to 0
    "#]].assert_eq(&differences);
}

#[test]
fn a_rule_that_an_earlier_one_hides_is_named_and_keeps_its_place() {
    let file = "\
ingress:
  - {hostname: '*.example.com', service: 'http://proxy.apps.svc'}
  - {hostname: media.example.com, service: 'http_status:404'}
  - service: http_status:404
";
    let converted = convert(file, "main", None).unwrap();
    let line = "ingress[1] (media.example.com) is hidden by ingress[0] (*.example.com)";
    assert!(converted.summary.contains(line), "{}", converted.summary);
    assert_eq!(rules(&converted)["ingress"][1]["hostname"], "media.example.com");
}
