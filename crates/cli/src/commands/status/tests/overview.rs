//! Tests what the overview leaves on the screen.

use super::*;

#[test]
fn the_broken_among_300_hosts_stay_on_one_screen() {
    beside_serving_cluster("cf set zone example.com plan=pro", async |world| {
        let service = |number: usize| if number % 50 == 7 { "gone" } else { "web" };
        let ingresses = (1..300).map(|number| ingress(&format!("h{number}"), service(number), 80));
        apply(world, &String::from_iter(ingresses));
        world.advance(std::time::Duration::from_mins(2)).await;
        let report = report(&read(world, world.ways().0).await, None).unwrap();
        let mut screen = Page::plain(80);
        screen.rows = Some(24);
        expect![[r#"
            Hosts
            ok    294 healthy: 294 public; `kflare status | less` lists them

            Resources
            ok    1 healthy

            Broken hosts
            FAIL  6 hosts: Service (unavailable, so visitors get 503): Service
                    default/gone does not exist; correct the Ingress or the Service
                    public: h107.example.com, h157.example.com, h207.example.com,
                      h257.example.com, h57.example.com, h7.example.com

            Trace a host with `kflare status HOST`.
            6 of 300 hosts broken.
        "#]]
        .assert_eq(&text::render(&report, false, screen));
        let piped = text::render(&report, false, Page::plain(100));
        assert!((1..300).all(|number| piped.contains(&format!(" h{number}.example.com"))), "{piped}");
    });
}

#[test]
fn a_cause_that_names_each_of_its_hosts_is_shown_for_the_first() {
    beside_serving_cluster("", async |world| {
        let far = |name| ingress(name, "web", 80).replace(".com", ".net");
        apply(world, &(far("one") + &far("two")));
        world.advance(std::time::Duration::from_mins(2)).await;
        let report = report(&read(world, world.ways().0).await, None).unwrap();
        let text = text::render(&report, false, Page::plain(usize::MAX));
        let cause = text.lines().find(|line| line.contains("2 hosts")).unwrap_or_default();
        assert!(
            cause.contains("one.example.net") && cause.ends_with("(likewise for the other hosts)"),
            "{text}"
        );
        assert!(!cause.contains("HOST"), "{text}");
    });
}

#[test]
fn the_last_line_counts_resources_that_fail_without_a_host() {
    beside_serving_cluster("", async |world| {
        let record = |name| {
            resource("DNSRecord", name, "zoneRef: {name: example.com}, name: a, type: TXT, content: a")
        };
        let zone = "---\napiVersion: kflare.dev/v1alpha1\nkind: Zone\nmetadata: {name: site, annotations: \
                    {kflare.dev/adoption-policy: adopt}}\nspec: {accountRef: {name: main}, name: example.com}\n";
        apply(world, &[zone.to_owned(), record("one"), record("two")].concat());
        world.settle().await;
        let report = report(&read(world, world.ways().0).await, None).unwrap();
        let text = text::render(&report, false, Page::plain(usize::MAX));
        assert_eq!(
            (text.lines().last(), report.exit_code()),
            (Some("0 of 1 hosts broken, 2 resources failed."), 2),
            "{text}"
        );
        assert!(text.contains("Zone default/example.com does not exist: did you mean site?"), "{text}");
    });
}

#[test]
fn a_cluster_without_kflare_is_not_healthy() {
    in_world(Options { empty: true, ..Options::default() }, async |world| {
        let mut snapshot = read(world, world.ways().0).await;
        assert_eq!(report(&snapshot, None).unwrap().exit_code(), 0, "the CRDs alone are a new installation");
        snapshot.missing = kinds::KINDS.to_vec();
        let report = report(&snapshot, None).unwrap();
        let text = text::render(&report, false, Page::plain(usize::MAX));
        assert!(report.exit_code() == 1 && text.contains("--context") && !text.contains("healthy"), "{text}");
    });
}
