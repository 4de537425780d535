//! Adds a second cluster to a generated scenario: a twin, a restored backup, or one of another owner. It may have another
//! priority, and its own tunnel.

use harness::random::Random;

use super::GeneratedWorld;

/// The seeds from this one on have two clusters.
pub const FIRST_CLUSTERS_SEED: u64 = 2_000_000_000_000;

/// The name of the second cluster.
pub(in crate::simulation) const SECOND_CLUSTER: &str = "green";

pub(super) fn add(mut drawn: GeneratedWorld) -> GeneratedWorld {
    let mut random = Random::new(!drawn.seed);
    // Leases would take most of the time. A clock that is wrong by a day makes a living cluster look lost.
    drawn.world = drawn.world.replace(" election=on", "").replace(" replicas=2", "")
        + " owner=prod registry=registry.test";
    drawn.lines.retain(|line| !line.starts_with("jump "));
    let later = drawn.lines.split_off(1 + random.below(drawn.lines.len()));
    let is_edit = |line: &&String| {
        ["apply ", "patch ", "annotate ", "delete "].iter().any(|verb| line.starts_with(verb))
    };
    let options = random.pick(&["", "", " owner=staging", " from=main"]).copied().unwrap_or_default();
    let earlier =
        Vec::from_iter(drawn.lines.iter().filter(is_edit).filter(|_| !options.contains("from")).cloned());
    let in_second = |lines: Vec<String>, options: &str| {
        [vec![format!("cluster {SECOND_CLUSTER}{options}")], lines, vec!["cluster main".to_owned()]].concat()
    };
    drawn.lines.insert(0, "cf create zone registry.test".to_owned());
    // These come from another stream, so that they do not shift the draws of the manifests.
    let mut roles = Random::new(drawn.seed.rotate_left(17));
    let rank = roles.pick(&["", "", " priority=1", " priority=-1 failover=on"]).copied().unwrap_or_default();
    let has_own_tunnel = roles.chance(30) && !options.contains("from");
    let tunnel = if has_own_tunnel { format!(" tunnel={SECOND_CLUSTER}") } else { String::new() };
    drawn.lines.extend(in_second(earlier, &format!("{options}{rank}{tunnel}")));
    if has_own_tunnel {
        drawn.lines.extend(["settle".to_owned(), format!("cf connect tunnel {SECOND_CLUSTER}")]);
    }
    // The chance in percent that an edit reaches both clusters.
    let shared = if random.chance(50) { 100 } else { 70 };
    for line in later {
        let is_shared = random.chance(shared);
        let is_in_second = is_edit(&&line) && (is_shared || random.chance(50));
        drawn.lines.extend((is_shared || !is_in_second).then(|| line.clone()));
        drawn.lines.extend(if is_in_second { in_second(vec![line], "") } else { Vec::new() });
    }
    drawn
}
