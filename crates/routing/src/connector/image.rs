//! Reads what the tag of a cloudflared image says about the program in it.

/// The month of a cloudflared release, whose version is `YEAR.MONTH.PATCH`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Release {
    pub(super) year: i16,
    pub(super) month: i8,
}

impl Release {
    /// Returns `None` if the tag is not a version of cloudflared.
    pub(super) fn of(image: &str) -> Option<Self> {
        let mut parts = tag(image)?.trim_start_matches('v').split('.');
        let year = parts.next().filter(|year| year.len() == "YYYY".len())?.parse().ok()?;
        let month = parts.next()?.parse().ok().filter(|month| (1..=12).contains(month))?;
        Some(Self { year, month })
    }

    /// Returns the number of months from this release to `later`.
    pub(super) fn months_until(self, later: Self) -> i32 {
        12 * (i32::from(later.year) - i32::from(self.year)) + i32::from(later.month - self.month)
    }
}

/// Whether a Pod can get a newer cloudflared although its template has not changed, as with `latest` or `stable`.
pub(super) fn has_moving_tag(image: &str) -> bool {
    if image.contains('@') {
        return false;
    }
    tag(image).is_none_or(|tag| tag.starts_with("latest") || !tag.contains(|c: char| c.is_ascii_digit()))
}

/// Whether the image is one of the two releases that always normalize paths. 2026.8.2 reverted that.
pub(super) fn always_normalizes(image: &str) -> bool {
    let version = tag(image).and_then(|tag| tag.trim_start_matches('v').split('-').next());
    matches!(version, Some("2026.8.0" | "2026.8.1"))
}

fn tag(image: &str) -> Option<&str> {
    let without_digest = image.split('@').next()?;
    // The registry's name can have a port.
    let name = without_digest.rsplit('/').next()?;
    Some(name.split_once(':')?.1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tag_is_a_release_or_moves_or_says_nothing() {
        let release = |year, month| Some(Release { year, month });
        for (image, expected, moves) in [
            ("cloudflare/cloudflared:2026.11.2", release(2026, 11), false),
            ("example.com:5000/cloudflared:v2025.1.0-arm64@sha256:ab", release(2025, 1), false),
            ("ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1", release(2026, 7), false),
            ("example.com/cloudflared:1.2.3", None, false),
            ("cloudflare/cloudflared:latest@sha256:ab", None, false),
            ("cloudflare/cloudflared:latest-arm64", None, true),
            ("example.com/cloudflared:stable", None, true),
            ("example.com:5000/cloudflared", None, true),
        ] {
            assert_eq!((Release::of(image), has_moving_tag(image)), (expected, moves), "{image}");
        }
    }
}
