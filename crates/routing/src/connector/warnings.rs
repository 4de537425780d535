//! Finds what is wrong with a live cloudflared Deployment although its Pods run.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use kinds::json::{as_items, as_text};
use kinds::names::connector::{self as key, RAW_PATHS_VARIABLE};
use model::limits::CLOUDFLARED_SUPPORTED_MONTHS;
use serde_json::Value;

use super::arguments::{Invocation, Normalization};
use super::image::{Release, always_normalizes};
use super::live::is_lagging;

/// The first month in which a release of cloudflared may normalize paths by default.
const NORMALIZES_FROM: Release = Release { year: 2027, month: 1 };

/// What path normalization does to the rules of routes.
const BYPASS: &str = "a path with `..` can reach a part of a Service that is unpublished or needs a login";

const NEWER_IMAGE: &str = "set --cloudflared-image (chart: cloudflared.image.tag) to a current version";

/// Returns the warning for users who run cloudflared themselves.
#[must_use]
pub fn unmanaged_warning() -> String {
    format!(
        "kflare does not run cloudflared, so give yours the variable {RAW_PATHS_VARIABLE}=true; without it, from \
         cloudflared's releases of 2027 on, {BYPASS}"
    )
}

/// Returns the warning for settings that turn path normalization on.
pub(super) fn override_warning() -> String {
    format!(
        "cloudflared is set to normalize paths, so {BYPASS}; remove --disable-path-normalization from its extra \
         arguments, or {RAW_PATHS_VARIABLE} from its env"
    )
}

/// Returns a warning if the Deployment's Pods defeat the rules that reject `..`. It applies only to a tunnel that serves
/// routes.
#[must_use]
pub fn normalization_warning(deployment: &Value) -> Option<String> {
    let container = cloudflared(deployment);
    let words = as_items(&container["command"]).iter().chain(as_items(&container["args"]));
    let arguments: Vec<String> = words.map(|word| as_text(word).to_owned()).collect();
    let image = as_text(&container["image"]);
    if always_normalizes(image) {
        return Some(format!("image {image} normalizes paths, so {BYPASS}; {NEWER_IMAGE}"));
    }
    let normalizes_by_default = Release::of(image) >= Some(NORMALIZES_FROM);
    match (Invocation { arguments: &arguments, env: as_items(&container["env"]) }).normalization() {
        Normalization::On => Some(override_warning()),
        Normalization::Default if normalizes_by_default => Some(format!(
            "this cloudflared may normalize paths, so {BYPASS}; run `{}`, and kflare turns that off",
            kubectl("rollout restart", deployment)
        )),
        Normalization::Default | Normalization::Off => None,
    }
}

/// Returns a warning if the operator has recorded that a connector is behind the tunnel's configuration.
#[must_use]
pub fn lag_warning(deployment: &Value) -> Option<String> {
    is_lagging(deployment).then(|| {
        format!(
            "cloudflared has not applied the tunnel's configuration for two minutes, so it serves older rules or none; \
             `{}` shows why, such as a CA file (ca-pool) that does not exist",
            kubectl("logs", deployment)
        )
    })
}

/// Returns warnings about settings that work today, but make an outage likely.
#[must_use]
pub fn maintenance_warnings(deployment: &Value, now: Timestamp) -> Vec<String> {
    let mut warnings = Vec::new();
    if deployment["spec"]["replicas"] == 1 {
        warnings.push(
            "with one replica, a node drain interrupts the tunnel; set --cloudflared-replica-count (chart: \
             cloudflared.replicaCount) or the autoscaler's minimum to 2"
                .to_owned(),
        );
    }
    let image = as_text(&cloudflared(deployment)["image"]);
    let today = now.to_zoned(TimeZone::UTC);
    let this_month = Release { year: today.year(), month: today.month() };
    if Release::of(image)
        .is_some_and(|release| release.months_until(this_month) > CLOUDFLARED_SUPPORTED_MONTHS)
    {
        warnings.push(format!(
            "image {image} is over a year old, and Cloudflare no longer supports it; {NEWER_IMAGE}"
        ));
    }
    warnings
}

/// An admission policy may have added other containers.
fn cloudflared(deployment: &Value) -> &Value {
    let mut containers = as_items(&deployment["spec"]["template"]["spec"]["containers"]).iter();
    let found =
        containers.find(|container| [key::DEPLOYMENT, key::CONTAINER].contains(&as_text(&container["name"])));
    found.unwrap_or(&Value::Null)
}

fn kubectl(command: &str, deployment: &Value) -> String {
    let metadata = &deployment["metadata"];
    format!(
        "kubectl -n {} {command} deployment/{}",
        as_text(&metadata["namespace"]),
        as_text(&metadata["name"])
    )
}
