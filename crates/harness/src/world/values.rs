//! Defines the settings of an installation with the values of `kflare init`. That command writes its file from them, and the
//! scenario option `values=init` applies them, so the tests run with what the manual recommends.

use std::time::Duration;

/// The switches that `kflare init` sets, by their names in the chart.
#[derive(Clone, Copy, Debug)]
pub struct InitValues {
    /// `protectData`.
    pub protect_data: bool,
    /// `protectManagedIDs`.
    pub protect_managed_ids: bool,
    /// `shareZones`.
    pub share_zones: bool,
    /// `pinEnvironment`, which only Helm reads.
    pub pin_environment: bool,
}

/// What `kflare init` writes.
pub const INIT_VALUES: InitValues =
    InitValues { protect_data: true, protect_managed_ids: false, share_zones: true, pin_environment: true };

/// The owner ID that the manual uses.
pub(crate) const OWNER_ID: &str = "production";

// The chart's defaults, where a scenario has others. A test of `kflare init` compares them with the chart.
pub(crate) const DRIFT_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
pub(crate) const HOST_CHECK_INTERVAL: Duration = Duration::from_secs(5 * 60);
pub(crate) const RENAME_GRACE_PERIOD: Duration = Duration::from_secs(30);
pub(crate) const TOKEN_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
pub(crate) const TOKEN_EXPIRY_WARNING: Duration = Duration::from_secs(336 * 60 * 60);
pub(crate) const CLOUDFLARE_RATE_LIMIT: u64 = 900;
