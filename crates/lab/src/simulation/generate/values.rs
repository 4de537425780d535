//! Gives half of the seeds the values of `kflare init`.

use harness::random::Random;

use super::{FIRST_ACCESS_SEED, GeneratedWorld};

/// Separates this draw from the other draws of a seed. With this number, nearly all seeds in `known_seeds.txt` keep the
/// settings with which they were found.
const STREAM: u64 = 52_937_197;

pub(in crate::simulation) fn with_values(mut drawn: GeneratedWorld) -> GeneratedWorld {
    if !Random::new(drawn.seed ^ STREAM).chance(50) {
        return drawn;
    }
    // The options that the seed has drawn take precedence.
    drawn.world += " values=init";
    if !drawn.world.contains(" ingress=") {
        drawn.world += " ingress=off connector=off";
    }
    // The other sorts have a registry already, or a zone example.com that stays.
    if drawn.seed < FIRST_ACCESS_SEED {
        drawn.world += " registry=registry.test";
        drawn.lines.insert(0, "cf create zone registry.test".to_owned());
    }
    drawn
}
