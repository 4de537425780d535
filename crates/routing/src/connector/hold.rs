//! Reasons why kflare cannot create or update a cloudflared connector. Running Pods are left unchanged.

use kinds::Reason;

use super::step::Target;

/// The reason why a connector cannot be changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Hold {
    /// A required input has not been read yet.
    #[error("{0} has not been read yet")]
    Unread(&'static str),
    /// A required input could not be read. kflare does not overwrite state that it cannot read.
    #[error("cannot read {what}: {why}")]
    Unknown {
        /// The input that could not be read.
        what: &'static str,
        /// The read error.
        why: String,
    },
    /// The owner Deployment named by `--controller-deployment-name` does not exist. Objects created without their owner
    /// would never be garbage-collected.
    #[error(
        "--controller-deployment-name does not match a Deployment in this namespace; correct or remove the flag"
    )]
    OwnerMissing,
    /// The tunnel no longer exists in Cloudflare. Running Pods are left unchanged.
    #[error("cannot get the tunnel token: the tunnel no longer exists in Cloudflare")]
    TunnelGone,
    /// An object with the connector's name exists but is not managed by kflare.
    #[error(
        "{target} {name} already exists and is not managed by kflare (no matching label {label}); rename it, or delete it if nothing uses it"
    )]
    NotManaged {
        /// The object's kind.
        target: Target,
        /// The object's name.
        name: String,
        /// The ownership label that is missing or has another value.
        label: &'static str,
    },
    /// The Deployment's selector does not match the connector's, and selectors are immutable.
    #[error(
        "Deployment {name} has an immutable spec.selector that does not match the connector's; delete the Deployment, which interrupts its traffic until kflare has recreated it"
    )]
    OtherSelector {
        /// The Deployment's name.
        name: String,
    },
    /// An admission policy or the API server's validation refuses the manifest.
    #[error("the API server refuses cloudflared's Deployment: {0}")]
    Refused(String),
    /// The object is being deleted. It is recreated once it is gone.
    #[error("{target} {name} is being deleted")]
    Terminating {
        /// The object's kind.
        target: Target,
        /// The object's name.
        name: String,
    },
    /// The connector's name would exceed the Kubernetes length limit.
    #[error("connector name {name} is too long; use a Tunnel name of at most 230 characters")]
    NameTooLong {
        /// The name that is too long.
        name: String,
    },
}

impl Hold {
    /// Returns the reason to report to the user. `None` if the hold is temporary or there is no resource to report it
    /// on.
    #[must_use]
    pub const fn reason(&self) -> Option<Reason> {
        match self {
            Self::NotManaged { .. } | Self::OtherSelector { .. } | Self::Refused(_) => {
                Some(Reason::ConnectorConflict)
            }
            Self::NameTooLong { .. } => Some(Reason::InvalidSpec),
            Self::Unread(_)
            | Self::Unknown { .. }
            | Self::OwnerMissing
            | Self::TunnelGone
            | Self::Terminating { .. } => None,
        }
    }

    /// Returns whether the user must act. Other holds are temporary.
    #[must_use]
    pub const fn needs_user_action(&self) -> bool {
        matches!(
            self,
            Self::OwnerMissing
                | Self::NotManaged { .. }
                | Self::OtherSelector { .. }
                | Self::Refused(_)
                | Self::NameTooLong { .. }
        )
    }
}
