//! Tests `routing::connector` against the sandbox's independently written API server. The cloudflared objects left by
//! STRRL's ingress controller are adopted with server-side apply, while simulated controllers replace Pods whenever a
//! template changes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use http::{Method, Request};
use http_body_util::{BodyExt, Full};
use model::Lookup;
use routing::connector::{
    Apply, ConnectorSettings, Contention, Customization, Decision, LiveObjects, LiveSecret, Location,
    Migration, Owner, Replicas, Step, Target, TokenHash, decide,
};
use sandbox::clock::Clock;
use sandbox::kubernetes::ApiServer;
use serde_json::{Value, json};
use tower::ServiceExt;

const NAMESPACE: &str = "ctic-system";
const OLD: &str = "cloudflare-tunnel-ingress-controller";
const CONTROLLER: &str = "ctic-cloudflare-tunnel-ingress-controller";
const KEY: &str = "tunnel-token";

/// More steps than any take-over has.
const STEPS_MAX: usize = 8;

/// A server, and the old controller's own Deployment in it.
struct Cluster {
    server: ApiServer,
    owner: Value,
    deployment: String,
}

impl Cluster {
    fn new() -> Self {
        let server = ApiServer::new(Clock::starting_at(jiff::Timestamp::constant(1_767_225_600, 0)), 7);
        let namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": NAMESPACE } });
        server.apply(namespace).unwrap();
        let labels = json!({ "app": "controller" });
        let owner = server.apply(json!({
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": { "name": CONTROLLER, "namespace": NAMESPACE },
            "spec": {
                "replicas": 1,
                "selector": { "matchLabels": labels },
                "template": {
                    "metadata": { "labels": labels },
                    "spec": { "containers": [{ "name": "c", "image": "x" }] },
                },
            },
        }));
        Self { server, owner: owner.unwrap()["metadata"]["uid"].clone(), deployment: String::new() }
    }

    async fn ask(&self, method: Method, path: &str, media: &str, body: &Value) -> Value {
        let body = if method == Method::GET { Bytes::new() } else { Bytes::from(body.to_string()) };
        let request = Request::builder().method(method).uri(path).header("content-type", media);
        let response = self.server.service().oneshot(request.body(Full::new(body)).unwrap()).await.unwrap();
        let status = response.status();
        let body = response.into_body().collect().await.unwrap().to_bytes();
        assert!(status.is_success(), "{path}: {status} {}", String::from_utf8_lossy(&body));
        serde_json::from_slice(&body).unwrap()
    }

    /// As the old controller made it, with versions and UIDs of this world.
    async fn leave(&mut self, situation: &Value, token: &str) {
        let real = |object: &Value| {
            let mut object = object.clone();
            object["metadata"].as_object_mut().unwrap().remove("resourceVersion");
            for owner in object["metadata"]["ownerReferences"].as_array_mut().into_iter().flatten() {
                owner["uid"] = self.owner.clone();
            }
            object
        };
        let mut secret = real(&situation["secret"]);
        secret["data"] = json!({ KEY: STANDARD.encode(token) });
        let path = format!("/api/v1/namespaces/{NAMESPACE}/secrets?fieldManager={OLD}");
        let secret = self.ask(Method::POST, &path, "application/json", &secret).await;
        let mut deployment = real(&situation["deployment"]);
        deployment["spec"]["template"]["metadata"]["annotations"]["strrl.dev/cloudflare-tunnel-token-secret-version"] =
            secret["metadata"]["resourceVersion"].clone();
        let path = format!("/apis/apps/v1/namespaces/{NAMESPACE}/deployments?fieldManager={OLD}");
        let made = self.ask(Method::POST, &path, "application/json", &deployment).await;
        self.deployment = made["metadata"]["name"].as_str().unwrap().to_owned();
    }

    /// As kubectl does.
    async fn edit(&self, patch: &Value) {
        let path = format!("{}?fieldManager=kubectl-edit", path_of(Target::Deployment, &self.deployment));
        self.ask(Method::PATCH, &path, "application/strategic-merge-patch+json", patch).await;
    }

    async fn read(&self, target: Target, name: &str) -> Value {
        self.ask(Method::GET, &path_of(target, name), "application/json", &Value::Null).await
    }

    async fn standing(&self) -> LiveObjects {
        let secret = self.read(Target::Secret, "controlled-cloudflared-token").await;
        let encoded = secret["data"][KEY].as_str().unwrap();
        let token = String::from_utf8(STANDARD.decode(encoded).unwrap()).unwrap();
        let deployment = self.read(Target::Deployment, &self.deployment).await;
        LiveObjects {
            secret: Lookup::Found(LiveSecret { object: secret, token: Some(TokenHash::of(&token)) }),
            deployments: Lookup::Found(vec![deployment]),
            budget: Lookup::Unread,
        }
    }

    /// Takes every step, and gives back how many there were.
    async fn take_over(&self, settings: &ConnectorSettings, token: &str) -> usize {
        for taken in 0..STEPS_MAX {
            let standing = self.standing().await;
            match decide(settings, &Lookup::Found(TokenHash::of(token)), &standing, &Contention::default()) {
                Decision::Done => return taken,
                Decision::Hold(hold) => panic!("{hold}"),
                Decision::Step(step) => self.send(&step, token).await,
            }
        }
        panic!("no end");
    }

    async fn send(&self, step: &Step, token: &str) {
        match step {
            Step::Migrate(Migration { target, key, resource_version, managed_fields }) => {
                let body = json!({ "metadata": { "managedFields": managed_fields, "resourceVersion": resource_version } });
                let media = "application/merge-patch+json";
                self.ask(Method::PATCH, &path_of(*target, &key.name), media, &body).await;
            }
            Step::Apply(Apply { target, key, object, token: slot, force, .. }) => {
                let mut object = object.clone();
                if slot.as_ref() == Some(&TokenHash::of(token)) {
                    object["data"] = json!({ KEY: STANDARD.encode(token) });
                }
                let path = format!("{}?fieldManager=kflare&force={force}", path_of(*target, &key.name));
                self.ask(Method::PATCH, &path, "application/apply-patch+yaml", &object).await;
            }
            Step::Remove(removal) => panic!("nothing goes at a take-over: {removal:?}"),
        }
    }

    /// Templates that Pods were made from.
    fn revisions(&self) -> usize {
        let sets = self.server.list("ReplicaSet");
        let of_connector =
            |set: &&Value| set["metadata"]["ownerReferences"][0]["name"] == self.deployment.as_str();
        sets.iter().filter(of_connector).count()
    }
}

fn path_of(target: Target, name: &str) -> String {
    match target {
        Target::Secret => format!("/api/v1/namespaces/{NAMESPACE}/secrets/{name}"),
        Target::Deployment => format!("/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{name}"),
        Target::Budget => panic!("the connector of the flags' tunnel has no budget"),
    }
}

/// What somebody added where the data was recorded.
fn by_hand() -> Value {
    json!({
        "metadata": { "labels": { "mine": "1" }, "annotations": { "mine": "1" } },
        "spec": { "template": { "spec": { "containers": [{
            "name": "controlled-cloudflared-connector",
            "env": [{ "name": "EXTRA", "value": "1" }],
            "resources": { "limits": { "memory": "1Gi" } },
        }] } } },
    })
}

fn situations() -> Vec<Value> {
    let data = include_str!("../../../../testing/unit/testdata/old_connectors.json");
    serde_json::from_str(data).unwrap()
}

fn settings(situation: &Value, uid: &Value) -> ConnectorSettings {
    let given = &situation["settings"];
    let text = |name: &str| given[name].as_str().unwrap().to_owned();
    let owner = Owner { name: CONTROLLER.to_owned(), uid: uid.as_str().unwrap().to_owned() };
    let owner = (given["owner"] == true).then_some(Lookup::Found(owner));
    let arguments = given["extraArgs"].as_array().unwrap();
    ConnectorSettings {
        location: Location::Flags { namespace: NAMESPACE.to_owned(), owner },
        image: None,
        pull_policy: text("pullPolicy"),
        protocol: text("protocol"),
        extra_args: arguments.iter().map(|argument| argument.as_str().unwrap().to_owned()).collect(),
        replicas: Replicas::Fixed(u32::try_from(given["replicas"].as_u64().unwrap()).unwrap()),
        customization: Some(Customization::read(situation["customization"].as_str().unwrap()).unwrap()),
        serves_routes: true,
        is_lagging: None,
    }
}

#[tokio::test(start_paused = true)]
async fn connectors_of_the_old_controller_are_taken_over_without_replacing_a_pod() {
    for situation in situations() {
        let mut cluster = Cluster::new();
        if situation["name"] == "connector-edited-by-hand" {
            // What was added there is not the old controller's.
            cluster.leave(&situations()[0], "first").await;
            cluster.edit(&by_hand()).await;
        } else {
            cluster.leave(&situation, "first").await;
        }
        let revisions = cluster.revisions();
        let settings = settings(&situation, &cluster.owner);
        assert_eq!(
            cluster.take_over(&settings, "first").await,
            4,
            "{}: two migrated, two applied",
            situation["name"]
        );
        assert_eq!(cluster.revisions(), revisions, "{}: a Pod was replaced", situation["name"]);
        assert_eq!(cluster.take_over(&settings, "first").await, 0, "{}: it writes again", situation["name"]);
        assert_eq!(
            cluster.take_over(&settings, "second").await,
            2,
            "{}: Secret, then Deployment",
            situation["name"]
        );
        assert_eq!(cluster.revisions(), revisions + 1, "{}: a new token rolls once", situation["name"]);
        let deployment = cluster.read(Target::Deployment, &cluster.deployment).await;
        let pod = &deployment["spec"]["template"]["spec"];
        assert_eq!(pod["automountServiceAccountToken"], false, "{}: it gets the defaults", situation["name"]);
        assert_eq!(pod["containers"][0]["image"], situation["settings"]["image"]);
    }
}

#[tokio::test(start_paused = true)]
async fn what_the_settings_no_longer_say_goes_with_the_old_controllers_fields() {
    let full =
        situations().into_iter().find(|situation| situation["name"] == "connector-config-full").unwrap();
    let mut cluster = Cluster::new();
    cluster.leave(&full, "first").await;
    let given = settings(&full, &cluster.owner);
    let place = Location::Flags { namespace: NAMESPACE.to_owned(), owner: None };
    let bare = ConnectorSettings { customization: None, location: place, ..given };
    cluster.take_over(&bare, "first").await;
    let Lookup::Found(deployments) = cluster.standing().await.deployments else { panic!("no Deployment") };
    let (metadata, pod) = (&deployments[0]["metadata"], &deployments[0]["spec"]["template"]["spec"]);
    assert_eq!(pod["containers"][0]["resources"], json!({}), "{pod}");
    assert_eq!(pod["automountServiceAccountToken"], false, "this roll also brings the defaults");
    for field in ["affinity", "nodeSelector", "priorityClassName", "tolerations", "volumes"] {
        assert!(pod.get(field).is_none(), "{field}: {pod}");
    }
    assert!(metadata["annotations"].get("strrl.dev/cloudflared-config-hash").is_none(), "{metadata}");
    assert!(metadata.get("ownerReferences").is_none(), "its former owner would take it along: {metadata}");
    assert_eq!(cluster.take_over(&bare, "first").await, 0);
    cluster.server.delete("Deployment", Some(NAMESPACE), CONTROLLER).unwrap();
    assert!(cluster.server.get("Deployment", Some(NAMESPACE), &cluster.deployment).is_some());
    assert!(cluster.server.get("Secret", Some(NAMESPACE), "controlled-cloudflared-token").is_some());
}

#[tokio::test(start_paused = true)]
async fn edits_by_hand_come_back_and_additions_stay_under_real_server_side_apply() {
    let default = &situations()[0];
    let mut cluster = Cluster::new();
    cluster.leave(default, "first").await;
    let settings = settings(default, &cluster.owner);
    cluster.take_over(&settings, "first").await;
    let image = json!({ "name": "controlled-cloudflared-connector", "image": "example.com/other:1" });
    cluster.edit(&by_hand()).await;
    cluster
        .edit(&json!({ "spec": { "replicas": 4, "template": { "spec": { "containers": [image] } } } }))
        .await;
    assert_eq!(cluster.take_over(&settings, "first").await, 1);
    let Lookup::Found(deployments) = cluster.standing().await.deployments else { panic!("no Deployment") };
    assert_eq!(deployments[0]["metadata"]["labels"]["mine"], "1");
    let spec = &deployments[0]["spec"];
    let container = &spec["template"]["spec"]["containers"][0];
    assert_eq!((&spec["replicas"], &container["image"]), (&json!(1), &default["settings"]["image"]));
    assert_eq!(container["resources"]["limits"]["memory"], "1Gi");
    let names: Vec<&str> =
        container["env"].as_array().unwrap().iter().filter_map(|one| one["name"].as_str()).collect();
    assert!(names.contains(&"EXTRA") && names.contains(&"TUNNEL_TOKEN"), "{names:?}");
    assert_eq!(cluster.take_over(&settings, "first").await, 0);
}
