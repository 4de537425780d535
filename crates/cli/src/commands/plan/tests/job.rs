//! Tests plans by the job of a pull request, which has the rights of `deploy/plan/rbac.yaml` and a token that only reads.

use clap::Parser;
use harness::world::{ACCOUNT_ID, SECRET_NAME, SECRET_NAMESPACE};
use kinds::table::Source;
use sandbox::cloudflare::Token;
use serde_json::json;
use tower::{BoxError, ServiceExt};

use super::output::{ZONE, record};
use super::settings::deployment;
use super::*;
use crate::command_line::{Cli, Command};
use crate::commands::check::tests::job::token_for_plans;
use crate::flags::operator_flags::read_variables;

pub(crate) const READ_ONLY: &str = "token-of-the-job-that-only-reads-0000000";
const REPLACED: &str =
    "you may not read Secret kflare-system/cloudflare-token, so CLOUDFLARE_API_TOKEN is used instead";

/// The fields that are edited in the resources which use a Secret.
const EDITS: [(&str, &str, &str); 7] = [
    ("AccessIdentityProvider", "name", r#""Renamed""#),
    ("DNSRecord", "ttl", "600"),
    ("Hyperdrive", "user", r#""other""#),
    ("LogpushJob", "enabled", "false"),
    ("NotificationWebhook", "name", r#""Renamed""#),
    ("PagesProject", "productionBranch", r#""other""#),
    ("WorkerScript", "compatibilityDate", r#""2025-10-01""#),
];

/// The uses of a Secret that no sample has.
const MORE_SECRETS: &str = "\
apiVersion: v1
kind: Secret
metadata: {name: values, labels: {kflare.dev/publish-in-dns: 'true'}}
stringData: {address: 203.0.113.7, service: 1 2 3 sip.example.net}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata: {name: with-secret}
spec:
  accountRef: {name: main}
  name: with-secret
  productionBranch: main
  production: {bindings: [{name: KEY, secretKeyRef: {name: values, key: address}}]}
---
";

/// Grants the shipped rights, and returns a client that has only those.
pub(crate) fn job_client(world: &World) -> kube::Client {
    apply(world, include_str!("../../../../../../deploy/plan/rbac.yaml"));
    let inner = world.ways().0;
    let service = tower::service_fn(move |mut request: http::Request<kube::client::Body>| {
        let (inner, user) = (inner.clone(), "system:serviceaccount:kflare-system:kflare-plan");
        request.headers_mut().insert("impersonate-user", http::HeaderValue::from_static(user));
        async move { inner.send(request).await.map_err(BoxError::from) }
    });
    kube::Client::new(service.boxed(), "default")
}

/// Runs `kflare plan` with these flags, as a user whose shell has these variables.
pub(super) async fn plan_in_shell(
    (client, world): (&kube::Client, &World),
    variables: &[(&str, &str)],
    flags: &str,
    manifests: &str,
) -> anyhow::Result<Findings> {
    let line = Cli::try_parse_from(format!("kflare plan {flags}").split_whitespace())?;
    let Command::Plan(mut arguments) = line.command else { panic!("{flags}") };
    let value = |name: &str| Some(variables.iter().find(|(own, _)| *own == name)?.1.to_owned());
    arguments.overrides.of_run = read_variables(value);
    let manifests = manifest::parse("a.yaml", manifests)?;
    let cluster = inventory(&manifests, client.clone(), String::new(), &ProgressHandle::default()).await?;
    Box::pin(planned_with(&arguments, manifests, Some(&cluster), world.ways().1)).await
}

async fn plan_as_job(world: &World, flags: &str, manifests: &str) -> (ExitCode, String) {
    let variables = [("CLOUDFLARE_API_TOKEN", READ_ONLY)];
    let findings = plan_in_shell((&job_client(world), world), &variables, flags, manifests).await.unwrap();
    (exit_code(&findings), text::changes(&findings, Style::default()))
}

pub(super) fn stream(objects: &[Value]) -> String {
    Vec::from_iter(objects.iter().map(Value::to_string)).join("\n---\n")
}

/// Returns the samples of all kinds, without the account that the world has.
pub(super) fn samples() -> Vec<Value> {
    let from_secret = |key: &str| format!("contentFrom: {{secretKeyRef: {{name: values, key: {key}}}}}");
    let more = MORE_SECRETS.to_owned()
        + &record("home", &format!("type: A, {}", from_secret("address")))
        + &record("voice", &format!("type: SRV, {}", from_secret("service")))
            .replace("name: voice, type", "name: _voice._tcp, type");
    let all = manifest::samples().unwrap().into_iter().chain(manifest::parse("", &more).unwrap());
    let is_of_world = |object: &Value| {
        let name = object["metadata"]["name"].as_str().unwrap();
        [SECRET_NAME, SECRET_NAMESPACE].contains(&name)
            || object["kind"] == "CloudflareAccount" && name == "main"
    };
    all.map(|manifest| manifest.object).filter(|object| !is_of_world(object)).collect()
}

/// Asserts that the job plans the same writes to Cloudflare, blockers and effects on visitors as an administrator.
async fn plans_as_administrator(world: &World, flags: &str, objects: &[Value]) -> Findings {
    let outline = |findings: &Findings| {
        let plan = json::render(findings);
        let mut lines =
            BTreeSet::from([plan["visitors"].to_string(), format!("{:?}", findings.gate_failures)]);
        for object in plan["objects"].as_array().unwrap() {
            let actions = object["actions"].as_array().unwrap().iter();
            let writes = actions.filter(|action| {
                ["create", "change", "delete"].contains(&action["action"].as_str().unwrap())
            });
            // The values may depend on the time.
            let fields = |action: &Value| {
                Value::from_iter(
                    kinds::json::items(action, "fields").iter().map(|field| field["field"].clone()),
                )
            };
            let writes =
                Vec::from_iter(writes.map(|action| format!("{} {}", action["action"], fields(action))));
            if !writes.is_empty() || !object["held"].is_null() {
                lines.insert(format!("{} {}: {writes:?} {}", object["kind"], object["name"], object["held"]));
            }
        }
        lines
    };
    let (manifests, variables) = (stream(objects), [("CLOUDFLARE_API_TOKEN", READ_ONLY)]);
    let own = plan_in_shell((&world.ways().0, world), &[], flags, &manifests).await.unwrap();
    let of_job = plan_in_shell((&job_client(world), world), &variables, flags, &manifests).await.unwrap();
    let (expected, found) = (outline(&own), outline(&of_job));
    assert!(expected == found, "{flags}: {:#?}", Vec::from_iter(expected.symmetric_difference(&found)));
    assert_eq!(of_job.notes.iter().filter(|note| *note == REPLACED).count(), 1, "{:?}", of_job.notes);
    of_job
}

#[test]
fn the_job_plans_every_kind_as_an_administrator_does() {
    harness::scenario::simulate(async {
        // The command reads the real clock, by which the tokens of an earlier world would have expired.
        let options = Options { ingress: Some(String::new()), ..Options::default() };
        let world = &mut World::starting_at(operator::clock::now(), options).unwrap();
        let mut objects = samples();
        // The default tunnel has the name of a sample.
        let tunnel =
            objects.iter_mut().find(|object| object["kind"] == "Tunnel" && object["spec"]["name"] == "edge");
        tunnel.unwrap()["spec"]["name"] = json!("sample");
        // Cloudflare has no permission that only reads a Logpush job, so this test adds the one that also writes.
        let token = token_for_plans(&stream(&objects), &["Logs: Edit"]);
        world.cloudflare.add_token(READ_ONLY, token);
        apply(world, &deployment(&[]).to_string());
        let gate = "--fail-on down,public,new-public";
        assert!(plans_as_administrator(world, gate, &objects).await.counts().create > 50);

        apply(world, &stream(&objects));
        run(world).await;
        // Cloudflare replaces the items of a list in the background.
        tokio::time::sleep(std::time::Duration::from_secs(60)).await;
        run(world).await;
        let unchanged = plans_as_administrator(world, gate, &objects).await;
        assert_eq!(unchanged.counts().change, 0, "{}", text::changes(&unchanged, Style::default()));

        let uses_secret =
            |kind: &&kinds::Kind| kind.inputs.iter().any(|input| input.source == Source::Secret);
        for kind in kinds::KINDS.iter().copied().filter(uses_secret) {
            let (_, field, value) = EDITS.iter().find(|(name, ..)| *name == kind.name).expect(kind.name);
            let users = objects.iter_mut().filter(|object| object["kind"] == kind.name);
            let mut users =
                users.filter(|object| object["spec"].to_string().to_lowercase().contains("secret"));
            users.next().expect(kind.name)["spec"][field] = serde_json::from_str(value).unwrap();
        }
        assert_eq!(plans_as_administrator(world, gate, &objects).await.counts().change, EDITS.len());
        plans_as_administrator(world, "--delete", &objects).await;
    })
    .unwrap();
}

#[test]
fn the_token_replaces_a_forbidden_secret_and_never_a_missing_one() {
    in_world(Options::default(), async |world| {
        let www = record("www", "type: A, content: 192.0.2.1");
        apply(world, ZONE);
        run(world).await;
        world.cloudflare.add_token(READ_ONLY, token_for_plans(&www, &[]));
        let (code, text) = plan_as_job(world, "", &www).await;
        assert!(code == ExitCode::from(CHANGES) && text.contains(REPLACED), "{text}");

        let store = include_str!("../../../../../../deploy/samples/kv_namespace.yaml");
        let (_, text) = plan_as_job(world, "", store).await;
        let lack =
            "(the variable CLOUDFLARE_API_TOKEN), which needs the permission \"Workers KV Storage: Read\"";
        assert!(text.contains(lack), "{text}");

        let (job, administrator) = (job_client(world), world.ways().0);
        let says = async |client, token: &str, expected: &str| {
            let variables = [("CLOUDFLARE_API_TOKEN", token)];
            let findings = plan_in_shell((client, world), &variables, "", &www).await.unwrap();
            let text = text::changes(&findings, Style::default());
            assert!(findings.is_blocked() && text.contains(expected) && !text.contains(REPLACED), "{text}");
        };
        says(&job, "", "set CLOUDFLARE_API_TOKEN to a token that may read the account").await;
        says(&job, "\u{feff}abc", "byte order mark").await;
        let other = "f".repeat(32);
        let of_other = Token {
            accounts: sandbox::cloudflare::Scope::Only([other.clone()].into()),
            ..Token::all(&other)
        };
        world.cloudflare.add_token("token-of-another-account", of_other);
        says(&job, "token-of-another-account", "\"Account Settings: Read\" on that account").await;

        let patch = json!({ "metadata": { "finalizers": null } });
        world.kubernetes.patch("Secret", Some(SECRET_NAMESPACE), SECRET_NAME, patch).unwrap();
        world.kubernetes.delete("Secret", Some(SECRET_NAMESPACE), SECRET_NAME).unwrap();
        says(&administrator, READ_ONLY, "SecretNotFound").await;
    });
}

#[test]
fn the_job_plans_the_routes_of_a_default_tunnel_that_has_its_own_secret() {
    in_world(Options { empty: true, ingress: Some(String::new()), ..Options::default() }, async |world| {
        ingresses::furnish(world);
        let namespace =
            json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": SECRET_NAMESPACE } });
        apply(world, &stream(&[namespace, deployment(&[])]));
        apply(world, ingresses::SHOP);
        run(world).await;
        world.cloudflare.add_token(READ_ONLY, token_for_plans(ingresses::SHOP, &[]));
        let gate = "--fail-on down,public,new-public";
        let (code, text) = plan_as_job(world, gate, ingresses::SHOP).await;
        assert!(code == ExitCode::SUCCESS && text.contains(REPLACED), "{text}");
        let (code, text) = plan_as_job(world, gate, &ingresses::SHOP.replace("port: 80}", "port: 81}")).await;
        assert!(code == ExitCode::from(CHANGES) && text.contains(":81"), "{text}");

        let variables = [("CLOUDFLARE_ACCOUNT_ID", ACCOUNT_ID)];
        let without =
            plan_in_shell((&job_client(world), world), &variables, gate, ingresses::SHOP).await.unwrap();
        let text = text::changes(&without, Style::default());
        assert!(
            exit_code(&without) != ExitCode::SUCCESS && text.contains("set CLOUDFLARE_API_TOKEN"),
            "{text}"
        );
    });
}

#[test]
fn a_secret_with_an_invalid_name_is_called_invalid() {
    in_world(Options::default(), async |world| {
        for metadata in [json!({ "name": "a b" }), json!({ "name": "a", "namespace": "a;touch ran" })] {
            let secret = json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata }).to_string();
            let notes =
                plan_in_shell((&job_client(world), world), &[], "", &secret).await.unwrap().notes.concat();
            assert!(notes.contains("metadata.name") && notes.contains("invalid"), "{notes}");
        }
    });
}

#[test]
fn a_read_only_token_plans_a_new_secret_for_a_tunnel_whose_token_it_cannot_read() {
    in_world(Options::default(), async |world| {
        let tunnel = include_str!("../../../../../../deploy/samples/tunnel.yaml");
        apply(world, tunnel);
        run(world).await;
        world.cloudflare.add_token(READ_ONLY, token_for_plans(tunnel, &[]));
        let mut moved = manifest::parse("", tunnel).unwrap().remove(0).object;
        moved["spec"]["credentialsSecretRef"] = json!({ "name": "moved" });
        let (code, text) = plan_as_job(world, "", &moved.to_string()).await;
        assert!(code == ExitCode::from(CHANGES) && text.contains("to Secret default/moved"), "{text}");
    });
}
