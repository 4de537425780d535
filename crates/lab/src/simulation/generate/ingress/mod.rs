//! Adds random Ingresses, and changes to them, to a generated scenario. It uses a separate random number stream, so it
//! does not affect the rest of the scenario that a seed generates.

mod event;
mod objects;

use harness::random::Random;

use self::objects::Ingress;
pub(super) use self::objects::class_of_tunnel;
use super::GeneratedWorld;
use super::weave::weave;

/// Sets the numbers apart from those of the rest of the world.
const SALT: u64 = 0x696e_6772_6573_7332;

/// The salt of the stream for default backends and headless Services, which leaves a seed's other draws unchanged.
const BACKENDS_SALT: u64 = 0x6261_636b_656e_6473;

/// In how many of 100 worlds Ingresses are served: a world with them costs about twice as much as one without.
const INGRESS_CHANCE: usize = 6;

/// In how many of those the class names a Tunnel, and no flag does.
const BY_CLASS_CHANCE: usize = 30;

/// In how many of those cloudflared is run: it is looked at every ten seconds, for hours.
const CONNECTOR_CHANCE: usize = 10;

/// In how many of those a group is.
const GROUP_CHANCE: usize = 40;

/// Things that happen to Ingresses after their first manifests.
const EVENTS_MAX: usize = 14;

/// What can happen to Ingresses, in groups that a world has or has not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Group {
    /// Hosts, paths and backends change.
    Edits,
    /// Annotations, good and bad.
    Annotations,
    /// Ingresses are paused.
    Pausing,
    /// Ingresses change their class, and classes come and go.
    Classes,
    /// Ingresses are deleted, and mostly made anew.
    Deletions,
    /// Services come, go and change.
    Services,
    /// Their namespace goes.
    Namespaces,
    /// Others make, edit and delete records at their hosts.
    Desk,
    /// Others delete the tunnel, or edit its rules.
    Tunnel,
    /// DNSRecords are made for their hosts.
    Records,
    /// A TunnelConfiguration wants the tunnel.
    Configurations,
}

const GROUPS: &[Group] = &[
    Group::Annotations,
    Group::Pausing,
    Group::Classes,
    Group::Deletions,
    Group::Services,
    Group::Namespaces,
    Group::Desk,
    Group::Tunnel,
    Group::Records,
    Group::Configurations,
];

/// What is drawn so far.
struct Traffic {
    random: Random,
    /// The stream for default backends and headless Services.
    backends: Random,
    /// The class names the Tunnel, and the flags name none.
    is_by_class: bool,
    groups: Vec<Group>,
    /// The domains that the world has.
    domains: Vec<&'static str>,
    ingresses: Vec<Ingress>,
    /// Lines that stand together.
    blocks: Vec<Vec<String>>,
}

/// Has Ingresses served in some worlds.
pub(super) fn add(mut drawn: GeneratedWorld, domains: Vec<&'static str>) -> GeneratedWorld {
    let mut random = Random::new(drawn.seed ^ SALT);
    if !random.chance(INGRESS_CHANCE) && !drawn.is_small() {
        return drawn;
    }
    let is_by_class = random.chance(BY_CLASS_CHANCE);
    let has_connector = random.chance(CONNECTOR_CHANCE) && !drawn.is_small();
    let groups = vec![Group::Edits];
    let backends = Random::new(drawn.seed ^ BACKENDS_SALT);
    let mut traffic =
        Traffic { random, backends, is_by_class, groups, domains, ingresses: vec![], blocks: vec![] };
    traffic.draw_groups();
    if drawn.is_small() {
        traffic.groups.retain(|group| ![Group::Desk, Group::Records, Group::Configurations].contains(group));
        traffic.groups.push(Group::Edits);
    }
    traffic.generate_objects();
    let cast = std::mem::take(&mut traffic.blocks);
    for _ in 0..2 + traffic.random.below(drawn.events_max(EVENTS_MAX)) {
        traffic.event();
    }
    drawn.world.push_str(if is_by_class { " ingress=classes" } else { " ingress=on" });
    drawn.world.push_str(if has_connector { " connector=on" } else { "" });
    weave(&mut traffic.random, &mut drawn.lines, cast, traffic.blocks);
    drawn
}

impl Traffic {
    fn draw_groups(&mut self) {
        for group in GROUPS {
            if self.random.chance(GROUP_CHANCE) {
                self.groups.push(*group);
            }
        }
    }

    fn has(&self, group: Group) -> bool {
        self.groups.contains(&group)
    }

    fn block(&mut self, lines: impl IntoIterator<Item = String>) {
        self.blocks.push(lines.into_iter().collect());
    }

    fn time(&mut self) -> String {
        const TIMES: &[&str] =
            &["settle", "settle", "advance 2s", "advance 20s", "advance 90s", "advance 12m"];
        self.random.pick(TIMES).copied().unwrap_or("settle").to_owned()
    }

    fn any(&mut self) -> usize {
        self.random.below(self.ingresses.len())
    }
}

#[cfg(test)]
mod tests {
    use super::super::draw;

    #[test]
    fn a_world_without_ingresses_is_what_it_was() {
        let with = (1..=100).filter(|seed| draw(*seed).has("ingress=")).count();
        assert!((1..20).contains(&with), "{with}");
    }
}
