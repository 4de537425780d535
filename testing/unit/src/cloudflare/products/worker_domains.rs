//! Tests of Workers' custom domains, and of the calls with which Wrangler sets domains and routes.

use super::*;

/// Attaches a domain, moves it to another Worker and detaches it.
pub(super) async fn life_cycle(scene: &Scene) {
    let (path, records) = (account("workers/domains"), format!("/zones/{}/dns_records", scene.zone));
    let mut body = json!({ "hostname": "shop.example.com", "service": "blue", "environment": "production",
        "enabled": true, "previews_enabled": false });
    assert_eq!(scene.ask("PUT", &path, body.clone()).await.refusal(), (404, 10007));
    scene.put("worker", json!({ "name": "blue" }));
    scene.put("worker", json!({ "name": "green" }));
    let id = scene.ask("PUT", &path, body.clone()).await.id();
    assert_eq!(scene.ask("PUT", &path, body.clone()).await.id(), id);
    body["service"] = json!("green");
    assert_eq!(scene.ask("PUT", &path, body.clone()).await.refusal(), (409, 100_116));
    body["override_existing_origin"] = json!(true);
    assert_eq!(scene.ask("PUT", &path, body.clone()).await.id(), id);
    assert_eq!(scene.get(&format!("{path}?service=blue")).await.ok(), json!([]));
    assert_eq!(scene.get(&path).await.ok()[0], scene.get(&format!("{path}/{id}")).await.ok());

    let record = scene.get(&format!("{records}?name=shop.example.com")).await.ok()[0].clone();
    assert_eq!((&record["content"], &record["meta"]["read_only"]), (&json!("100::"), &json!(true)));
    assert_eq!(scene.delete(&format!("{records}/{}", record["id"].as_str().unwrap())).await.code(), 1043);
    let address = json!({ "type": "A", "name": "shop.example.com", "content": "192.0.2.1", "ttl": 1 });
    assert_eq!(scene.ask("POST", &records, address.clone()).await.refusal(), (400, 81062));

    scene.delete(&format!("{path}/{id}")).await.ok();
    assert_eq!(scene.get(&format!("{path}/{id}")).await.refusal(), (404, 100_114));
    scene.ask("POST", &records, address).await.ok();
    assert_eq!(scene.ask("PUT", &path, body).await.refusal(), (409, 100_117));
}

/// Each deploy replaces the Worker's domains and routes, and deleting the Worker removes them.
pub(super) async fn deploy(scene: &Scene) {
    let (script, records) = (account("workers/scripts/site"), account("workers/domains/records"));
    let keys = |product| Vec::from_iter(scene.cloudflare.objects_of(product).into_iter().map(|it| it.key));
    scene.put("worker", json!({ "name": "site" }));
    for (host, change) in
        [("one.example.com", "added"), ("two.example.com", "added"), ("two.example.com", "updated")]
    {
        let origins = json!([{ "hostname": host }]);
        let changes = scene.ask("POST", &format!("{script}/domains/changeset"), origins.clone()).await.ok();
        assert_eq!(changes[change][0]["hostname"], host);
        let body = json!({ "override_scope": true, "origins": origins });
        scene.ask("PUT", &format!("{script}/domains/records"), body).await.ok();
        scene.ask("PUT", &format!("{script}/routes"), json!([{ "pattern": host }])).await.ok();
        assert_eq!([keys("worker-domain"), keys("worker-route")], [[host], [host]]);
    }
    let listed = scene.get(&format!("{records}?page=0&per_page=5&service=site")).await.ok();
    scene.get(&format!("{records}/{}", listed[0]["id"].as_str().unwrap())).await.ok();
    scene.delete(&script).await.ok();
    assert!(keys("worker-domain").is_empty() && !keys("record").contains(&"AAAA two.example.com".to_owned()));
}

#[tokio::test(start_paused = true)]
async fn a_domain_owns_its_hostname_until_it_is_detached() {
    life_cycle(&Scene::new(Plan::Free)).await;
}

#[tokio::test(start_paused = true)]
async fn wrangler_replaces_the_domains_and_routes_of_a_worker() {
    deploy(&Scene::new(Plan::Free)).await;
}
