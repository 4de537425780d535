//! Parses duration flags in Go syntax, such as `5m` or `1h30m`. Negative durations are rejected.

use std::time::Duration;

use kinds::duration::{self, DurationError};

/// The reason a duration flag is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FlagError {
    /// The text is not a duration.
    #[error(transparent)]
    Duration(#[from] DurationError),
    /// The duration is negative.
    #[error("the duration must not be negative")]
    Negative,
}

/// Parses a duration. `0` needs no unit.
/// Fails if the text is not a duration or is negative.
pub fn parse(text: &str) -> Result<Duration, FlagError> {
    let nanoseconds = duration::nanoseconds(text.trim())?;
    u64::try_from(nanoseconds).map(Duration::from_nanos).map_err(|_| FlagError::Negative)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flag_takes_durations_from_nothing_on_and_blanks_around_them() {
        assert_eq!(parse(" 2s "), Ok(Duration::from_secs(2)));
        assert_eq!(parse("-0"), Ok(Duration::ZERO));
        assert_eq!(parse("-5m"), Err(FlagError::Negative));
        assert_eq!(parse("  "), Err(FlagError::Duration(DurationError::Empty)));
    }
}
