//! Tests of a zone's managed transforms.

use super::*;

const LOCATION: &str = "add_visitor_location_headers";
const REMOVE_IP: &str = "remove_visitor_ip_headers";
const TRUE_IP: &str = "add_true_client_ip_headers";
const SECURITY: &str = "add_security_headers";

impl Scene {
    pub(super) fn managed_headers(&self) -> String {
        format!("/zones/{}/managed_headers", self.zone)
    }

    /// Sets one request transform, and sends an empty list of response transforms.
    pub(super) async fn set_transform(&self, id: &str, enabled: bool) -> Got {
        let body = json!({ "managed_request_headers": [{ "id": id, "enabled": enabled }], "managed_response_headers": [] });
        self.ask("PATCH", &self.managed_headers(), body).await
    }

    fn transforms_on(&self) -> Value {
        self.view("managed-transforms", "example.com")["enabled"].take()
    }
}

#[tokio::test(start_paused = true)]
async fn a_patch_keeps_unlisted_transforms_and_turns_a_missing_category_off() {
    let scene = Scene::new(Plan::Free);
    let enabled = json!({ "enabled": [REMOVE_IP, SECURITY] });
    scene.cloudflare.put_object("managed-transforms", &scene.zone, &enabled).unwrap();
    scene.set_transform(LOCATION, true).await.ok();
    assert_eq!(scene.transforms_on(), json!([SECURITY, LOCATION, REMOVE_IP]));
    let path = scene.managed_headers();
    scene
        .ask("PATCH", &path, json!({ "managed_request_headers": [{ "id": REMOVE_IP, "enabled": false }] }))
        .await
        .ok();
    assert_eq!(scene.delete(&format!("{path}?dry_run=true")).await.status, 204);
    assert_eq!(scene.transforms_on(), json!([LOCATION]));
    assert_eq!(scene.delete(&path).await.status, 204);
    assert_eq!(scene.cloudflare.objects_of("managed-transforms"), []);
    assert_eq!(scene.cloudflare.history().last().unwrap().kind, sandbox::cloudflare::ChangeKind::Delete);
}

#[tokio::test(start_paused = true)]
async fn the_plan_decides_the_transforms_and_two_of_them_conflict() {
    let scene = Scene::new(Plan::Free);
    let free = scene.get(&scene.managed_headers()).await.text;
    assert_eq!((free.matches(r#""id""#).count(), free.contains("conflicts_with")), (6, false));
    assert_eq!(scene.set_transform(TRUE_IP, true).await.status, 400);
    assert_eq!(scene.set_transform(SECURITY, true).await.status, 400, "it is in the other category");
    scene.cloudflare.set_plan(&scene.zone, Plan::Enterprise);
    let listed = scene.set_transform(REMOVE_IP, true).await.ok();
    let blocked =
        json!({ "id": TRUE_IP, "enabled": false, "has_conflict": true, "conflicts_with": [REMOVE_IP] });
    assert!(listed["managed_request_headers"].as_array().unwrap().contains(&blocked), "{listed}");
    assert!(scene.set_transform(TRUE_IP, true).await.text.contains("conflicts with"));
    assert_eq!(scene.transforms_on(), json!([REMOVE_IP]));
}

#[tokio::test(start_paused = true)]
async fn managed_transforms_have_their_own_permission() {
    let scene = Scene::new(Plan::Free);
    for (permission, read, write) in [
        ("Transform Rules Edit", 403, 403),
        ("Managed Headers Read", 200, 403),
        ("Managed Headers Edit", 200, 200),
    ] {
        scene.grant(permission);
        assert_eq!(scene.get(&scene.managed_headers()).await.status, read, "{permission}");
        assert_eq!(scene.set_transform(LOCATION, true).await.status, write, "{permission}");
    }
}
