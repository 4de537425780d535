//! Says how old the commands' knowledge of Cloudflare is.

use std::time::Duration;

use jiff::Timestamp;
use serde::Serialize;
use trace::{Checked, EVENT, Health, State};

use crate::cluster::Snapshot;

/// The state of the operator's host check.
#[derive(Debug, Serialize)]
pub(crate) struct LastCheck {
    #[serde(flatten)]
    pub(crate) health: Health,
    /// When it began, if there was one.
    pub(crate) time: Option<Timestamp>,
}

pub(crate) fn last_check(snapshot: &Snapshot) -> LastCheck {
    let now = (snapshot.installation.config.clock)();
    let Checked { summary, is_in_doubt, .. } = snapshot.events.checked(now);
    let Some(summary) = summary else {
        let none = "none, so changes made in Cloudflare do not show here; `kflare check` asks Cloudflare";
        let is_unread = snapshot.events.is_lease_forbidden
            || snapshot.is_confined()
            || snapshot.unread.contains_key(EVENT);
        let why =
            if is_unread { "unknown, because the operator's record of it cannot be read" } else { none };
        return LastCheck { health: State::Unchecked.because(why), time: None };
    };
    let (age, ago) = (summary.age(now), in_words(summary.age(now)));
    let health = if age > summary.lifetime() {
        State::Warning.because(format!("{ago} ago, which is too old to confirm any link; run `kflare check`"))
    } else if let Some(unread) = summary.unread.first() {
        let others = match summary.unread.len() - 1 {
            0 => String::new(),
            count => format!(" ({count} more in `kflare check`)"),
        };
        State::Warning.because(format!("{ago} ago, but incomplete: {}{others}", unread.message))
    } else if is_in_doubt {
        State::Warning
            .because(format!("{ago} ago, but not all of its findings are shown; run `kflare check`"))
    } else if let Some(skipped) = &summary.skipped {
        State::Ok.because(format!("{ago} ago; {skipped}"))
    } else {
        State::Ok.because(format!("{ago} ago"))
    };
    LastCheck { health, time: Some(summary.time) }
}

fn in_words(age: Duration) -> String {
    match age.as_secs() {
        1 => "1 second".to_owned(),
        seconds @ ..120 => format!("{seconds} seconds"),
        seconds @ ..7_200 => format!("{} minutes", seconds / 60),
        seconds => format!("{} hours", seconds / 3_600),
    }
}
