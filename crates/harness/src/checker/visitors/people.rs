//! Compares what the trace says about a person with the simulated edge: "yes" must get in, and "no" must not.

use operator::preview::{self, read_hosts};
use trace::{Answer, Host, follow};

use super::HOSTS_MAX;
use super::visit::ANY_LABEL;
use crate::checker::problems::Problems;
use crate::edge::{Admission, EdgeRequest, End, Route};
use crate::world::World;

/// What is expected of the trace beyond being right.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    /// Nothing: it may be unable to read a login, and the manifests may differ from Cloudflare.
    Nothing,
    /// Everything is in sync and readable. The manifests alone must give no wrong answer either, and with a token a login that
    /// goes by addresses leaves no doubt.
    Certainty,
}

/// Returns the wrong answers about the hosts of a cluster. It reads Cloudflare, as `kflare status --user` does with a token.
pub async fn misjudged_people(cluster: &World, demand: Demand) -> Problems {
    misjudged(cluster, demand, |answer| answer).await
}

/// `plant` may falsify each answer.
async fn misjudged(cluster: &World, demand: Demand, plant: fn(Answer) -> Answer) -> Problems {
    let mut problems = Problems::default();
    let Some(operator) = cluster.operator() else { return problems };
    if cluster.cloudflare.objects_of("access-application").is_empty() {
        return problems;
    }
    let facts = operator.shared().facts(true);
    let (client, transport, config) = cluster.ways();
    let live = Box::pin(read_hosts(client, transport, resources(cluster), &config, &facts)).await;
    for name in facts.names().take(HOSTS_MAX) {
        let judge = |host: &Host, needs_certainty| wrong_answers(cluster, name, host, needs_certainty, plant);
        problems.append(judge(&trace::compare(&facts, &live, name).live, demand == Demand::Certainty));
        if demand == Demand::Certainty {
            let mut declared = follow(&facts, name, None);
            // The manifests do not show a login from the dashboard.
            declared.paths.retain(|path| !path.people.is_public());
            problems.append(judge(&declared, false));
        }
    }
    problems
}

/// The resources of a cluster, among which the reader finds the tokens.
fn resources(cluster: &World) -> preview::World {
    let parsed = |(kind, object)| Some((kinds::kind(kind)?, serde_json::from_value(object).ok()?));
    let objects = cluster.resources().into_iter().filter_map(parsed).collect();
    preview::World { objects, complete: true, ..preview::World::default() }
}

/// Returns the first wrong answer for each path. A wrong "no" is a safety failure, because it hides who has access.
fn wrong_answers(
    cluster: &World,
    name: &str,
    host: &Host,
    needs_certainty: bool,
    plant: fn(Answer) -> Answer,
) -> Problems {
    let mut problems = Problems::default();
    // A label with a space describes its requests in words, or by an expression.
    for traced in
        host.paths.iter().filter(|traced| traced.path.starts_with('/') && !traced.path.contains(' '))
    {
        let request = EdgeRequest::new(&name.replace('*', ANY_LABEL), traced.path.trim_end_matches('*'));
        let route = Route::walk_connected(&cluster.kubernetes, &cluster.cloudflare, request);
        // Nobody enters through a closed rule, whatever the login's policies say.
        if traced.entry == trace::Entry::Nobody && matches!(route.outcome(), End::Status(503)) {
            continue;
        }
        let Some(door) = route.door(&cluster.cloudflare) else { continue };
        let mut addresses = door.sample_addresses();
        addresses.extend(traced.people.names().addresses.into_iter().map(str::to_owned));
        let mut answers = addresses
            .iter()
            .map(|address| (address, plant(traced.people.admits(address).answer), door.admits(address)));
        let wrong = answers.find(|(_, said, actual)| match said {
            Answer::Yes => *actual != Admission::Always,
            Answer::No => *actual != Admission::Never,
            Answer::Depends => needs_certainty && door.goes_by_address(),
        });
        let Some((address, said, actual)) = wrong else { continue };
        let verdict = if said == Answer::No { &mut problems.safety } else { &mut problems.other };
        verdict.push(format!(
            "in cluster {}: the edge admits {address} to {name}{} {actual:?}, but kflare says {said:?} ({:?})",
            cluster.name,
            traced.path,
            traced.people.admits(address)
        ));
    }
    problems
}

#[test]
fn each_falsified_answer_is_found() {
    use std::path::Path;

    use crate::scenario::{Mode, Runner, Script, simulate};

    let text = r#"world ingress=account resources=routing
        cf create zone example.com status=active
        cf create access-application web.example.com {"policies":[{"name":"a","decision":"allow","include":[{"email":{"email":"ann@example.com"}}]}]}
        apply class.yaml web.yaml
        advance 5m"#;
    let script = Script::parse("test", Path::new("../../scenarios/ingress"), text).unwrap();
    let run = async {
        let mut runner = Runner::new(script, Mode::default()).unwrap();
        runner.run().await.unwrap();
        let found = async |demand, plant| misjudged(&runner.world, demand, plant).await;
        assert_eq!(found(Demand::Certainty, |answer| answer).await, Problems::default());
        assert!(
            found(Demand::Nothing, |_| Answer::Yes)
                .await
                .other
                .concat()
                .contains("Never, but kflare says Yes")
        );
        assert!(
            found(Demand::Nothing, |_| Answer::No)
                .await
                .safety
                .concat()
                .contains("Always, but kflare says No")
        );
        assert!(found(Demand::Certainty, |_| Answer::Depends).await.other.concat().contains("says Depends"));
        assert!(found(Demand::Nothing, |_| Answer::Depends).await.is_empty());
    };
    simulate(run).unwrap();
}
