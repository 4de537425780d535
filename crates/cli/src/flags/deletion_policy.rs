//! The values of `--default-deletion-policy`.

use clap::ValueEnum;

/// The deletion policy for resources that do not set their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum DeletionPolicy {
    /// Delete the Cloudflare object too, unless it was adopted
    Delete,
    /// Keep the Cloudflare object
    Retain,
}

impl From<DeletionPolicy> for model::policy::Deletion {
    fn from(policy: DeletionPolicy) -> Self {
        match policy {
            DeletionPolicy::Delete => Self::Delete,
            DeletionPolicy::Retain => Self::Retain,
        }
    }
}
