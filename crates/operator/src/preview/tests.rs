//! Tests that a preview sends only reads and that later reads include the simulated writes. The tests of `kflare plan`
//! compare complete previews with real runs.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use cf_api::budget::Class;
use cf_api::error::TransportFailure;
use cf_api::request::{Method, Request as Call};
use cf_api::token::Secret;
use http::{Request, Response};
use jiff::Timestamp;
use kube::Api;
use model::{
    CredId, Observed, Outcome, Part, Patch, Proof, Read, ReadResponse, ReadTarget, Snapshot, Target, UnitKey,
    Write,
};
use serde_json::json;
use tower::util::BoxCloneSyncService;

use super::*;
use crate::cloudflare::transport::TransportError;
use crate::credentials::Tokens;
use crate::timings::deadline::ReconcileTimer;

type Sent = Arc<Mutex<Vec<String>>>;

/// Returns a mock Cloudflare transport that accepts every request, and its request log.
fn cloudflare() -> (Transport, Sent) {
    let sent = Sent::default();
    let log = Arc::clone(&sent);
    let service = tower::service_fn(move |request: Request<Bytes>| {
        log.lock().unwrap().push(format!("{} {}", request.method(), request.uri()));
        let body = json!({"success": true, "errors": [], "messages": [], "result": {"id": "a"}});
        async move { Ok::<_, TransportError>(Response::new(Bytes::from(body.to_string()))) }
    });
    (BoxCloneSyncService::new(service), sent)
}

/// Returns a mock Kubernetes client that accepts every request, and its request log.
fn cluster() -> (Client, Sent) {
    let sent = Sent::default();
    let log = Arc::clone(&sent);
    let service = tower::service_fn(move |request: Request<kube::client::Body>| {
        log.lock().unwrap().push(format!("{} {}", request.method(), request.uri()));
        let object = json!({"metadata": {"name": "www", "namespace": "apps"}}).to_string();
        async move { Ok::<_, tower::BoxError>(Response::new(kube::client::Body::from(object.into_bytes()))) }
    });
    (Client::new(service, "default"), sent)
}

fn cred() -> CredId {
    CredId::new(&Key::new("a", "b"), "c")
}

fn member() -> MemberId {
    let kind = kinds::kind("Tunnel").unwrap();
    MemberId::new(kind, Key::new("apps", "www"))
}

fn act(request: model::Request, write: Write) -> Act {
    let part = Part { member: member(), write, why: Vec::new(), proof: Proof::NotNeeded };
    Act { request, parts: vec![part], send_by: None }
}

fn snapshot() -> Snapshot {
    let kind = kinds::kind(member().kind).unwrap();
    let object = serde_json::from_value(json!({"metadata": {"name": "www", "namespace": "apps"}})).unwrap();
    Snapshot {
        unit: UnitKey::Object(member()),
        members: [(member(), model::member::Member::new(kind, object, Class::User))].into(),
        claims: Default::default(),
        listing: Observed::Unread,
        phase: Default::default(),
        complete: true,
        rival: model::observed::Lookup::Missing,
        quota_room: None,
        publishers: Vec::new(),
        deletions: Default::default(),
        unanswered: BTreeMap::new(),
        refused: Default::default(),
        memory: Default::default(),
        deletion_default: Default::default(),
    }
}

#[tokio::test(start_paused = true)]
async fn a_sender_behind_the_ways_of_a_preview_can_only_read() {
    let ((kubernetes, asked), (transport, called)) = (cluster(), cloudflare());
    let count = read_only::Count::default();
    let config = Config::new(Arc::new(|| Timestamp::UNIX_EPOCH));
    let client = read_only::client(Some(kubernetes), Secrets::default(), SimulatedWrites::default());
    let shared = shared(World::default(), &config);
    let transport = read_only::transport(transport, count.clone(), false);
    let context = context(client, transport, &config, &shared, SimulatedWrites::default());
    let time = ReconcileTimer::start(Duration::from_secs(60), Parked::default());
    let tokens = Tokens::from([(cred(), Secret::parse(b"tokenOfSuitableLengthAndOnlyOfLetters00").unwrap())]);
    for method in [Method::Post, Method::Put, Method::Patch, Method::Delete] {
        let call = Call::new(method, "/zones", &[]).unwrap();
        let act = act(model::Request::Cloudflare { cred: cred(), call }, Write::Create(json!({})));
        let outcome = context.sender.act(&act, Class::User, &tokens, &time, &|| None).await;
        assert_eq!(outcome, Outcome::NotSent(TransportFailure::Malformed));
    }
    for target in [Target::Kind(member().kind), Target::Secret] {
        let patch = Patch::merge(target, member().key, json!({}));
        let act = act(model::Request::Kubernetes(patch), Write::Prepare);
        let outcome = context.sender.act(&act, Class::User, &tokens, &time, &|| None).await;
        assert!(!matches!(outcome, Outcome::Done(_)), "{outcome:?}");
    }
    let kind = kinds::kind(member().kind).unwrap();
    assert!(context.sender.patch_status(kind, &member().key, &json!({})).await.is_err());
    assert_eq!((called.lock().unwrap().len(), asked.lock().unwrap().len(), count.get()), (0, 0, 0));

    let request = Call::new(Method::Get, "/zones", &[]).unwrap();
    let (members, what, class) = (vec![member()], ReadTarget::Item, Class::User);
    let read = Read { cred: cred(), members, what, request, paging: None, class };
    let answer = context.sender.read(&read, "", &tokens, &time).await;
    assert_eq!(answer, ReadResponse::One(json!({"id": "a"})));
    assert_eq!(*called.lock().unwrap(), ["GET /zones"]);
    assert_eq!(count.get(), 1);
}

#[tokio::test(start_paused = true)]
async fn secrets_of_the_files_stand_before_those_of_the_cluster() {
    type Secrets1 = Api<k8s_openapi::api::core::v1::Secret>;
    let (kubernetes, asked) = cluster();
    let mut secrets = Secrets::default();
    let secret = json!({"apiVersion": "v1", "kind": "Secret", "data": {"token": "dG9rZW4="},
        "metadata": {"name": "mine", "namespace": "apps", "finalizers": ["x"]}});
    secrets.insert(Key::new("apps", "mine"), secret);
    assert_eq!(format!("{secrets:?}"), r#"{Key { namespace: "apps", name: "mine" }}"#);
    let client = read_only::client(Some(kubernetes), secrets.clone(), SimulatedWrites::default());
    let api = Secrets1::namespaced(client, "apps");
    assert_eq!(api.get("mine").await.unwrap().data.unwrap()["token"].0, b"token");
    assert_eq!(api.get_metadata("mine").await.unwrap().metadata.finalizers.unwrap(), ["x"]);
    assert!(asked.lock().unwrap().is_empty());
    assert_eq!(api.get("www").await.unwrap().metadata.name.unwrap(), "www");
    assert_eq!(*asked.lock().unwrap(), ["GET /api/v1/namespaces/apps/secrets/www"]);
    let alone = read_only::client(None, secrets, SimulatedWrites::default());
    assert!(Secrets1::namespaced(alone, "apps").get_opt("www").await.unwrap().is_none());
}

#[test]
fn what_was_made_changed_and_deleted_is_in_the_next_list() {
    let (overlay, mut snapshot) = (SimulatedWrites::default(), snapshot());
    let config = Config::new(Arc::new(|| Timestamp::UNIX_EPOCH));
    let shared = shared(World::default(), &config);
    let live = json!({"id": "changed", "ttl": 1});
    snapshot.members.get_mut(&member()).unwrap().cloudflare.live =
        Observed::Seen(live, Timestamp::UNIX_EPOCH);
    let call = || Call::new(Method::Post, "/zones", &[]).unwrap();
    for write in [
        Write::Create(json!({"name": "made"})),
        Write::Update("changed".to_owned(), json!({"ttl": 2})),
        Write::Delete("deleted".to_owned()),
    ] {
        overlay.act(
            &snapshot,
            &act(model::Request::Cloudflare { cred: cred(), call: call() }, write),
            &shared,
        );
    }
    let read = |what, path| {
        let filter = kinds::kind(member().kind).unwrap().routes.filter.iter();
        let request = Call::new(Method::Get, path, &[]).unwrap();
        let request = filter.fold(request, |request, (name, value)| request.query(*name, *value));
        Read { cred: cred(), members: vec![member()], what, request, paging: None, class: Class::User }
    };
    let items = vec![json!({"id": "changed", "ttl": 1}), json!({"id": "deleted"}), json!({"id": "other"})];
    let list = ReadResponse::Many { items: items.into_iter().collect(), one_page: true };
    let expected = vec![
        json!({"id": "changed", "ttl": 2}),
        json!({"id": "other"}),
        json!({"id": model::placeholder::placeholder_id(&member()), "name": "made"}),
    ];
    assert_eq!(
        overlay.corrected(&snapshot, &read(ReadTarget::List, "/zones"), list),
        ReadResponse::Many { items: expected.into_iter().collect(), one_page: true }
    );
    let changed = overlay.answer(&snapshot, &read(ReadTarget::Item, "/zones/changed"));
    assert_eq!(changed, Some(ReadResponse::One(json!({"id": "changed", "ttl": 2}))));
    let deleted = overlay.answer(&snapshot, &read(ReadTarget::Item, "/zones/deleted"));
    let Some(ReadResponse::One(deleted)) = deleted else { panic!("{deleted:?}") };
    assert!(!deleted["deleted_at"].is_null(), "it is shown as deleted");
    assert_eq!(overlay.answer(&snapshot, &read(ReadTarget::Item, "/zones/other")), None);
    assert_eq!(overlay.answer(&snapshot, &read(ReadTarget::List, "/zones")), None);
}
