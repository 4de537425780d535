//! Defines the marks of a published Gateway. They keep its hosts out of DNS after the DNSPublisher that did so is gone.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

/// Why hosts of a Gateway have had no record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Mark {
    /// A publisher of the Gateway has left out one of its hosts.
    LeftOut,
    /// A publisher has selected no route at all. It may yet turn out to be meant for another Gateway.
    Unmatched,
    /// No publisher had a target for the Gateway while its DNS management was off.
    NoTarget,
}

impl Mark {
    pub(crate) const ALL: [Self; 3] = [Self::LeftOut, Self::Unmatched, Self::NoTarget];

    /// The name in the ownership registry, which must never change.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::LeftOut => "left-out",
            Self::Unmatched => "unmatched",
            Self::NoTarget => "no-target",
        }
    }
}

/// What the present DNSPublishers mean for the marks of a Gateway.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MarkRules {
    /// The marks that the Gateway gets.
    pub(crate) added: BTreeSet<Mark>,
    /// The marks that it loses.
    pub(crate) removed: BTreeSet<Mark>,
    /// The marks that keep its hosts from getting a new record, if it has them.
    pub(crate) blocking: BTreeSet<Mark>,
    /// The hosts whose routes ask for a record in any case.
    pub(crate) opted_in: BTreeSet<String>,
}
