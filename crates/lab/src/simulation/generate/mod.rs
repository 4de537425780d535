//! Generates a random scenario from a seed: initial objects, user edits, out-of-band changes in Cloudflare, and faults.
//! The invariant checkers, rather than `expect` lines, verify the result.

mod access;
mod charts;
mod classes;
mod clusters;
mod dashboard;
mod edits;
mod faults;
mod gateway;
mod grants;
mod ingress;
pub(super) mod last_edit;
mod logins;
mod mail;
mod mixed;
mod moves;
mod objects;
mod pair;
mod products;
mod publisher;
mod rules;
mod settings;
mod sites;
pub(super) mod tenants;
mod value;
mod values;
mod weave;

use harness::random::Random;
use harness::world::FIRST_CLUSTER;

pub use self::access::FIRST_ACCESS_SEED;
pub use self::charts::FIRST_CHARTS_SEED;
pub use self::classes::FIRST_CLASSES_SEED;
pub use self::clusters::FIRST_CLUSTERS_SEED;
pub(super) use self::clusters::SECOND_CLUSTER;
pub use self::grants::FIRST_GRANTS_SEED;
pub(super) use self::logins::LoginSort;
pub use self::logins::{FIRST_LOGIN_SEED, FIRST_PATHS_SEED};
pub use self::mixed::FIRST_MIXED_SEED;
pub use self::moves::FIRST_MOVES_SEED;
use self::objects::{Account, DrawnRecord, Zone};
pub(super) use self::objects::{SECOND_TOKEN, THIRD_TOKEN, secret_manifest};
pub use self::pair::FIRST_PAIR_SEED;
pub use self::publisher::FIRST_PUBLISHER_SEED;
pub(super) use self::values::with_values;

/// Things that happen after the first manifests.
const EVENTS_MAX: usize = 30;

/// In how many of 100 worlds a group is. A world with everything at once only ever finds the loudest bug (swarm
/// testing: Groce and others, 2012).
const GROUP_CHANCE: usize = 30;

/// In one of so many worlds requests take time, so that edits, events and crashes fall into the middle of a pass. Counted and
/// not drawn: the worlds of all other seeds are the same with and without it.
const SLOW_EVERY: u64 = 6;

/// A random scenario generated from a seed.
#[derive(Clone, Debug)]
pub struct GeneratedWorld {
    /// The seed.
    pub seed: u64,
    /// The `world` line.
    pub world: String,
    /// The commands, each a line of the scenario language.
    pub lines: Vec<String>,
    /// What is wrong in Kubernetes when all is over (a broken Secret, a pause) is mended before the world is judged.
    pub is_repaired: bool,
}

impl GeneratedWorld {
    /// Whether it is one of the small scenarios about protected routes, charts, logins or published classes.
    pub(super) fn is_small(&self) -> bool {
        (FIRST_ACCESS_SEED..FIRST_CLUSTERS_SEED).contains(&self.seed) || self.seed >= FIRST_CHARTS_SEED
    }

    /// The most events that a generator may add, of those that it adds to other scenarios.
    fn events_max(&self, usual: usize) -> usize {
        if self.is_small() { usual / 3 } else { usual }
    }

    /// True when a line, or the world's, has this in it.
    #[must_use]
    pub fn has(&self, what: &str) -> bool {
        self.world.contains(what) || self.lines.iter().any(|line| line.contains(what))
    }
}

/// Draws a world, without the values of `kflare init` that a run adds to half of them.
#[must_use]
pub fn draw(seed: u64) -> GeneratedWorld {
    if let Some(sort) = LoginSort::of(seed) {
        return sort.draw(seed);
    }
    match seed {
        FIRST_CLASSES_SEED.. => classes::draw(seed),
        FIRST_CHARTS_SEED.. => charts::draw(seed),
        FIRST_PAIR_SEED.. => pair::draw(seed),
        FIRST_MOVES_SEED.. => moves::draw(seed),
        FIRST_MIXED_SEED.. => mixed::draw(seed),
        FIRST_GRANTS_SEED.. => grants::draw(seed),
        FIRST_PUBLISHER_SEED.. => publisher::draw(seed),
        FIRST_CLUSTERS_SEED.. => {
            mail::add(clusters::add(one_cluster(seed)), &[FIRST_CLUSTER, SECOND_CLUSTER])
        }
        FIRST_ACCESS_SEED.. => access::draw(seed),
        _ => sites::add(mail::add(one_cluster(seed), &[FIRST_CLUSTER])),
    }
}

fn one_cluster(seed: u64) -> GeneratedWorld {
    let mut drawing = Generator { random: Random::new(seed), ..Generator::default() };
    let mut world = drawing.world();
    if seed % SLOW_EVERY == 1 {
        world += " latency=500ms";
    }
    drawing.draw_groups();
    drawing.generate_objects();
    drawing.begin();
    for _ in 0..4 + drawing.random.below(EVENTS_MAX) {
        drawing.event();
    }
    let domains = drawing.zones.iter().map(|zone| zone.domain).collect();
    let drawn = GeneratedWorld { seed, world, is_repaired: drawing.random.chance(60), lines: drawing.lines };
    let drawn = products::add(ingress::add(drawn, domains), &drawing.accounts, &drawing.zones);
    settings::add(gateway::add(rules::add(drawn, &drawing.zones), &drawing.zones), &drawing.zones)
}

/// What can happen in a world, in groups that it has or has not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Group {
    /// Specs change: values, and optional fields that are set and dropped again.
    Edits,
    /// Adoption policies and `adopt-id`, right and wrong.
    Adoption,
    /// Deletion policies, right and wrong.
    Keeping,
    /// Records, zones and accounts are paused.
    Pausing,
    /// `allowedNamespaces` and the labels of namespaces.
    Tenants,
    /// People remove labels, statuses and finalizers by hand.
    Tampering,
    /// Secrets are rotated and broken.
    Secrets,
    /// Tokens are disabled, and lose permissions.
    Tokens,
    /// Zones are moved, deleted and made in the dashboard.
    ZoneDesk,
    /// Records are made by others.
    Strangers,
    /// Records are edited and deleted by others.
    Desk,
    /// Objects are deleted, and mostly made anew.
    Deletions,
    /// The operator is killed.
    Crashes,
    /// Clocks are set.
    Jumps,
    /// The APIs fail.
    Faults,
}

const GROUPS: &[Group] = &[
    Group::Adoption,
    Group::Keeping,
    Group::Pausing,
    Group::Tenants,
    Group::Tampering,
    Group::Secrets,
    Group::Tokens,
    Group::ZoneDesk,
    Group::Strangers,
    Group::Desk,
    Group::Deletions,
    Group::Crashes,
    Group::Jumps,
    Group::Faults,
];

#[derive(Default)]
struct Generator {
    random: Random,
    groups: Vec<Group>,
    faults: Vec<(&'static str, &'static str)>,
    accounts: Vec<Account>,
    zones: Vec<Zone>,
    records: Vec<DrawnRecord>,
    lines: Vec<String>,
}

impl Generator {
    fn world(&mut self) -> String {
        // A zone that only initializes would change its status once more while nothing is to be written.
        let mut words = vec!["world", "cf.initializing=off"];
        // Routes of any namespace draw from the same few hosts.
        words.push("hosts=shared");
        let mut add = |percent, word| {
            if self.random.chance(percent) {
                words.push(word);
            }
        };
        add(40, "drift=10m");
        add(12, "election=on");
        add(10, "replicas=2");
        add(10, "deletion=retain");
        add(30, "cf.culprit=pointer");
        add(30, "cf.identical=81057");
        add(30, "cf.coexistence=specific");
        add(30, "cf.txt-quoted=off");
        add(20, "cf.lag=2s");
        add(20, "cf.rate-limit-code=971");
        if !words.contains(&"cf.txt-quoted=off") {
            words.push("cf.txt-quoted=on");
        }
        words.join(" ")
    }

    fn draw_groups(&mut self) {
        self.groups = vec![Group::Edits];
        for group in GROUPS {
            if self.random.chance(GROUP_CHANCE) {
                self.groups.push(*group);
            }
        }
        self.draw_faults();
    }

    fn has(&self, group: Group) -> bool {
        self.groups.contains(&group)
    }

    fn line(&mut self, line: impl Into<String>) {
        self.lines.push(line.into());
    }

    /// The first manifests, in any order: children may come before their parents.
    fn begin(&mut self) {
        for name in ["apps", "team"] {
            self.line(format!("apply {}", objects::namespace_manifest(name)));
        }
        let mut lines = self.manifests();
        while !lines.is_empty() {
            let next = self.random.below(lines.len());
            self.lines.push(lines.swap_remove(next));
            if self.random.chance(12) {
                self.time();
            }
        }
    }

    fn time(&mut self) {
        const TIMES: &[&str] =
            &["settle", "settle", "advance 100ms", "advance 2s", "advance 20s", "advance 90s", "advance 12m"];
        let time = self.random.pick(TIMES).copied().unwrap_or("settle");
        self.line(time);
    }

    fn event(&mut self) {
        if self.random.chance(25) {
            return self.time();
        }
        let groups = self.groups.clone();
        match self.random.pick(&groups).copied().unwrap_or(Group::Edits) {
            Group::Edits => self.edit(),
            Group::Adoption => self.ask_for_adoption(),
            Group::Keeping => self.say_what_stays(),
            Group::Pausing => self.pause(),
            Group::Tenants => self.admit_tenants(),
            Group::Tampering => self.tamper(),
            Group::Secrets => self.change_secret(),
            Group::Tokens => self.change_token(),
            Group::ZoneDesk => self.change_zone(),
            Group::Strangers => self.make_record(),
            Group::Desk => self.change_record(),
            Group::Deletions => self.delete(),
            Group::Crashes => self.crash(),
            Group::Jumps => self.jump(),
            Group::Faults => self.fault(),
        }
    }

    /// The place of one of the records.
    fn any_record(&mut self) -> usize {
        self.random.below(self.records.len())
    }
}
