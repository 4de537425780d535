//! Tests that `kflare uninstall` removes the application of a login with its host, and keeps it otherwise.

use harness::world::World;

use super::{Uninstall, uninstall};
use crate::commands::plan::tests::clusters::{STANDBY, with_runner};

/// The steps that give `web.example.com` a login.
pub(crate) const PROTECTED: &str = "annotate ingress/web kflare.dev/login=ada@example.com\nadvance 10m";

/// The numbers of applications in Kubernetes and in Cloudflare.
fn left(world: &World) -> [usize; 2] {
    [
        world.kubernetes.list("AccessApplication").len(),
        world.cloudflare.objects_of("access-application").len(),
    ]
}

#[test]
fn a_login_goes_with_its_host() {
    let cases = [
        ("", false, [0, 0]),
        ("", true, [1, 1]),
        ("annotate ingress/web kflare.dev/paused=true", false, [1, 1]),
        ("annotate accessapplication/web.example.com kflare.dev/deletion-policy=retain", false, [0, 1]),
        // The wildcard gets the requests for the host, which holds the deletion of a user's application.
        ("cf create record *.example.com A content=192.0.2.1 proxied=true", false, [0, 0]),
    ];
    for (steps, keeps_records, expected) in cases {
        with_runner(&format!("{PROTECTED}\n{steps}\nsettle\ncrash"), async |runner| {
            assert_eq!(left(&runner.world), [1, 1]);
            let job = Uninstall { keeps_records, ..uninstall(&runner.world) };
            let is_listed = job.look().await.unwrap().described().contains("AccessApplication default/web");
            assert_eq!(is_listed, expected[0] == 0, "{steps}");
            job.carry_out().await.unwrap();
            assert_eq!(left(&runner.world), expected, "{steps}");
        });
    }
}

#[test]
fn a_login_stays_in_cloudflare_for_another_cluster() {
    with_runner(&format!("{PROTECTED}\n{STANDBY}\n{PROTECTED}\ncrash"), async |runner| {
        assert_eq!(left(&runner.world), [1, 1]);
        assert_eq!(uninstall(&runner.world).carry_out().await.unwrap(), []);
        assert_eq!(left(&runner.world), [0, 1]);
    });
}

#[test]
fn neither_a_host_nor_its_login_is_removed_from_a_frozen_account() {
    let freeze = "annotate cloudflareaccount/main kflare.dev/management-policy=observe";
    with_runner(&format!("{PROTECTED}\n{freeze}\nsettle\ncrash"), async |runner| {
        let error = uninstall(&runner.world).look().await.err().unwrap();
        assert!(error.to_string().contains("CloudflareAccount main is frozen"), "{error}");
    });
}
