//! Chooses the next write that brings a cloudflared connector's Secret, Deployment and PodDisruptionBudget in sync.
//!
//! The order makes a crash between any two steps harmless. The Deployment records which token its Pods use before the
//! Secret is changed, and a new token is written to the Secret before the Pods are rolled.

use std::fmt;

use kinds::Key;
use kinds::names::{self, connector as key};
use model::Lookup;
use serde_json::{Value, json};

use super::contention::Contention;
use super::hold::Hold;
use super::live::{
    LiveObjects, LiveSecret, TokenHash, is_lagging, is_terminating, resource_version, running, token_version,
};
use super::managers::{attributed, drift};
use super::manifests::{self, Preserved};
use super::migration::{has_other_manager, migrated};
use super::removal::{former, removal};
use super::settings::{ConnectorSettings, Layout, Replicas};
use super::step::{Apply, Difference, Migration, Step, Target};

/// The next action for a connector.
#[derive(Clone, Debug, PartialEq)]
pub enum Decision {
    /// No write is needed.
    Done,
    /// Execute this step, then decide again with the updated object.
    Step(Box<Step>),
    /// The connector cannot be changed at the moment.
    Hold(Hold),
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Done => f.write_str("done\n"),
            Self::Step(step) => step.fmt(f),
            Self::Hold(hold) => writeln!(f, "hold: {hold}"),
        }
    }
}

/// Returns the next action that brings the connector in sync with `settings`.
///
/// `token` is the hash of the tunnel token fetched from Cloudflare. While it is unknown, the token in the Secret is
/// used, so that other changes to the settings still reach the Pods.
///
/// An object is skipped while all of its differences are in fields that `contention` backs off from.
#[must_use]
pub fn decide(
    settings: &ConnectorSettings,
    token: &Lookup<TokenHash>,
    standing: &LiveObjects,
    contention: &Contention,
) -> Decision {
    let layout = match Layout::of(&settings.location) {
        Ok(layout) => layout,
        Err(hold) => return Decision::Hold(hold),
    };
    if let Some(removal) = former(&layout, standing) {
        return Decision::Step(Box::new(Step::Remove(removal)));
    }
    match Connector::read(settings, layout, token, standing, contention) {
        Ok(connector) => connector.next().map_or(Decision::Done, |step| Decision::Step(Box::new(step))),
        Err(hold) => Decision::Hold(hold),
    }
}

/// The inputs of a decision, after all required reads have succeeded.
struct Connector<'a> {
    settings: &'a ConnectorSettings,
    layout: Layout,
    secret: Option<&'a LiveSecret>,
    deployment: Option<&'a Value>,
    budget: Option<&'a Value>,
    token: TokenHash,
    contention: &'a Contention,
}

impl<'a> Connector<'a> {
    fn read(
        settings: &'a ConnectorSettings,
        layout: Layout,
        token: &Lookup<TokenHash>,
        standing: &'a LiveObjects,
        contention: &'a Contention,
    ) -> Result<Self, Hold> {
        let secret = known(&standing.secret, "the connector's Secret")?;
        let deployments = known(&standing.deployments, "the connector's Deployment")?;
        if let Some(secret) = secret {
            check(Target::Secret, &secret.object, &layout)?;
        }
        let deployment = pick(deployments.map(Vec::as_slice).unwrap_or_default(), &layout)?;
        let budget = match layout.plain {
            true => None,
            false => known(&standing.budget, "the connector's PodDisruptionBudget")?,
        };
        if let Some(budget) = budget {
            check(Target::Budget, budget, &layout)?;
        }
        let current = secret.and_then(|secret| secret.token.clone());
        let token = match (token, current) {
            (Lookup::Found(token), _) => token.clone(),
            (Lookup::Missing, _) => return Err(Hold::TunnelGone),
            (Lookup::Unread | Lookup::Unknown(_), Some(current)) => current,
            (Lookup::Unread, None) => return Err(Hold::Unread("the tunnel's token")),
            (Lookup::Unknown(why), None) => {
                return Err(Hold::Unknown { what: "the tunnel's token", why: why.clone() });
            }
        };
        Ok(Self { settings, layout, secret, deployment, budget, token, contention })
    }

    fn next(&self) -> Option<Step> {
        if let Some((deployment, token, version)) = self.unrecorded_token() {
            let version = version.to_owned();
            return self.deployment_step(Some(deployment), token.clone(), version);
        }
        if let Some(step) = self.secret_step() {
            return Some(step);
        }
        let version = self.secret.and_then(|secret| resource_version(&secret.object)).unwrap_or_default();
        let kept = self.deployment.filter(|live| running(live).as_ref() == Some(&self.token));
        let version = kept.and_then(token_version).unwrap_or(version).to_owned();
        self.deployment_step(self.deployment, self.token.clone(), version).or_else(|| self.budget_step())
    }

    /// Detects a Deployment that kflare has never written and whose Pods use the token currently in the Secret. That
    /// token's hash must be recorded first, because any write to the Secret changes its `resourceVersion`.
    fn unrecorded_token(&self) -> Option<(&'a Value, &'a TokenHash, &'a str)> {
        let deployment = self.deployment.filter(|live| running(live).is_none())?;
        let secret = self.secret?;
        let version = token_version(deployment).filter(|at| resource_version(&secret.object) == Some(at))?;
        Some((deployment, secret.token.as_ref()?, version))
    }

    fn secret_step(&self) -> Option<Step> {
        let built = manifests::secret(&self.layout);
        let live = self.secret.map(|secret| &secret.object);
        let mut why = live.map(|live| drift(&built, live)).unwrap_or_default();
        // A metadata-only read of a Secret omits `type`. The field is immutable, so it need not be compared.
        // An interim connector has only its token in the Secret of the usual one.
        why.retain(|difference| difference.path != "type" && self.layout.token_key == key::TOKEN_KEY);
        let current = self.secret.and_then(|secret| secret.token.as_ref());
        if let Some(live) = live.filter(|_| current != Some(&self.token)) {
            let from = current.map_or_else(|| json!(null), |current| json!(format!("hash {current}")));
            let path = ["data".to_owned(), self.layout.token_key.to_owned()];
            let to = json!(format!("hash {}", self.token));
            why.push(attributed(Difference::at(&path, &from, &to), live));
        }
        self.step(Target::Secret, live, built, why)
    }

    fn deployment_step(&self, live: Option<&Value>, token: TokenHash, version: String) -> Option<Step> {
        let carried = Preserved { token, version, replicas: self.replicas(live) };
        let built = manifests::deployment(self.settings, &self.layout, live, &carried);
        let mut why = live.map(|live| drift(&built, live)).unwrap_or_default();
        // `drift` finds only the fields that `built` has.
        if live.is_some_and(is_lagging) && !is_lagging(&built) {
            let path = ["metadata", "annotations", names::CONFIGURATION_APPLIED].map(str::to_owned);
            why.push(Difference::at(&path, &json!("false"), &Value::Null));
        }
        self.step(Target::Deployment, live, built, why)
    }

    fn budget_step(&self) -> Option<Step> {
        if self.layout.plain {
            return None;
        }
        // `minAvailable` cannot be combined with kflare's `maxUnavailable`, and an apply does not remove fields that
        // other managers set. Delete the budget so that it is recreated.
        if let Some(live) = self.budget.filter(|live| !live["spec"]["minAvailable"].is_null()) {
            let proof =
                "it is managed by kflare, and its minAvailable conflicts with maxUnavailable".to_owned();
            return removal(&self.layout, (Target::Budget, live), proof).map(Step::Remove);
        }
        let built = manifests::budget(&self.layout);
        let why = self.budget.map(|live| drift(&built, live)).unwrap_or_default();
        self.step(Target::Budget, self.budget, built, why)
    }

    /// Returns the live replica count, if it must be applied.
    ///
    /// Omitting a previously applied field removes it, which would scale the Deployment down. With external scaling,
    /// the current count is therefore reapplied until another field manager owns `spec.replicas`.
    fn replicas(&self, live: Option<&Value>) -> Option<u64> {
        let live = live.filter(|_| self.settings.replicas == Replicas::External)?;
        live["spec"]["replicas"].as_u64().filter(|_| !has_other_manager(live, "f:replicas"))
    }

    fn step(
        &self,
        target: Target,
        live: Option<&Value>,
        object: Value,
        why: Vec<Difference>,
    ) -> Option<Step> {
        if live.is_some() && why.iter().all(|difference| self.contention.defers(target, difference)) {
            return None;
        }
        let name = name_of(&object).unwrap_or_default();
        let key = Key::new(self.layout.namespace.clone(), name);
        if let Some(live) = live
            && let Some(managed_fields) = migrated(live)
        {
            let resource_version = resource_version(live).unwrap_or_default().to_owned();
            return Some(Step::Migrate(Migration { target, key, resource_version, managed_fields }));
        }
        let token = (target == Target::Secret).then(|| self.token.clone());
        Some(Step::Apply(Apply { target, key, object, token, force: live.is_some(), why }))
    }
}

pub(super) fn known<'l, T>(lookup: &'l Lookup<T>, what: &'static str) -> Result<Option<&'l T>, Hold> {
    match lookup {
        Lookup::Found(value) => Ok(Some(value)),
        Lookup::Missing => Ok(None),
        Lookup::Unread => Err(Hold::Unread(what)),
        Lookup::Unknown(why) => Err(Hold::Unknown { what, why: why.clone() }),
    }
}

/// Selects the connector's Deployment and checks that kflare can manage it.
///
/// For the default tunnel, this is the first Deployment by name that has the connector label, as in STRRL's ingress
/// controller. Otherwise it is the Deployment with the expected name.
fn pick<'d>(deployments: &'d [Value], layout: &Layout) -> Result<Option<&'d Value>, Hold> {
    let ours = deployments.iter().filter(|deployment| layout.owns(deployment));
    let named = |deployment: &&Value| name_of(deployment) == Some(layout.deployment.as_str());
    let found = match layout.plain {
        true => ours.min_by_key(|deployment| name_of(deployment)),
        false => ours.into_iter().find(named),
    };
    let found = found.or_else(|| deployments.iter().find(named));
    let Some(deployment) = found else { return Ok(None) };
    check(Target::Deployment, deployment, layout)?;
    if deployment["spec"]["selector"] != json!({ "matchLabels": layout.selector }) {
        let name = name_of(deployment).unwrap_or_default().to_owned();
        return Err(Hold::OtherSelector { name });
    }
    Ok(Some(deployment))
}

fn check(target: Target, object: &Value, layout: &Layout) -> Result<(), Hold> {
    let name = || name_of(object).unwrap_or_default().to_owned();
    if !layout.owns(object) {
        return Err(Hold::NotManaged { target, name: name(), label: layout.proof.0 });
    }
    if is_terminating(object) {
        return Err(Hold::Terminating { target, name: name() });
    }
    Ok(())
}

pub(super) fn name_of(object: &Value) -> Option<&str> {
    object["metadata"]["name"].as_str()
}
