//! Defines the default timings of the program and the chart, which the sandbox and the scenario option `values=init` apply.
//! A test of the flags holds them all together.

use std::time::Duration;

use super::Flags;

/// The owner ID that the manual uses.
pub const OWNER_ID: &str = "production";

/// The default of `--drift-check-interval`.
pub const DRIFT_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
pub(crate) const HOST_CHECK_INTERVAL: Duration = Duration::from_secs(5 * 60);
const RENAME_GRACE_PERIOD: Duration = Duration::from_secs(30);
const TOKEN_CHECK_INTERVAL: Duration = Duration::from_secs(60 * 60);
const TOKEN_EXPIRY_WARNING: Duration = Duration::from_secs(336 * 60 * 60);
const CLOUDFLARE_RATE_LIMIT: u64 = 900;

/// Gives the flags of a world their default timings.
pub fn set_default_timings(flags: &mut Flags) {
    flags.settings.rename_grace = RENAME_GRACE_PERIOD;
    flags.settings.token_check_interval = TOKEN_CHECK_INTERVAL;
    flags.settings.token_expiry_warning = TOKEN_EXPIRY_WARNING;
    flags.host_check_interval = Some(HOST_CHECK_INTERVAL);
    flags.rate_limit = Some(CLOUDFLARE_RATE_LIMIT);
}
