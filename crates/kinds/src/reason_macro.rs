//! The macros that turn the list in `reason` into an enum with its methods.

macro_rules! stalls {
    () => {
        false
    };
    (Stalled) => {
        true
    };
}

macro_rules! reasons {
    ($($(#[doc = $doc:literal])+ $name:ident => $retry:ident $(+ $stalled:ident)?,)+) => {
        /// The reason of a `Ready` condition or an Event.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        pub enum Reason { $($(#[doc = $doc])+ $name,)+ }

        impl Reason {
            /// Every reason, in the order of the reference page.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the reason with this name.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|reason| reason.name() == name)
            }

            /// The name shown in conditions, Events and metrics.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name),)+ }
            }

            /// The description shown on the reference page.
            #[must_use]
            pub const fn doc(self) -> &'static str {
                match self { $(Self::$name => concat!($($doc,)+),)+ }
            }

            /// The retry policy for this reason.
            #[must_use]
            pub const fn retry(self) -> Retry {
                match self { $(Self::$name => Retry::$retry,)+ }
            }

            /// Whether the object matches its spec, and only Cloudflare keeps it from working.
            #[must_use]
            pub const fn awaits_activation(self) -> bool {
                matches!(self.retry(), Retry::Activation)
            }

            /// Whether a resource with this reason also gets the `Stalled` condition, marked `+ Stalled` in the list.
            /// Deployment tools give up on such a resource, so a reason that another manifest of the same release
            /// usually resolves must not stall.
            #[must_use]
            pub const fn stalls(self) -> bool {
                match self { $(Self::$name => stalls!($($stalled)?),)+ }
            }
        }
    };
}
pub(crate) use {reasons, stalls};

#[cfg(test)]
mod tests {
    use crate::reason::Reason;
    use crate::retry::Retry;

    #[test]
    fn a_reason_that_resolves_without_the_user_does_not_stall() {
        for reason in Reason::ALL.iter().filter(|reason| reason.stalls()) {
            let needs_user = [Reason::AccountMismatch, Reason::ValidationFailed].contains(reason);
            assert!(reason.retry() == Retry::Rejected || needs_user, "{reason:?}");
        }
    }

    #[test]
    fn every_reason_is_a_valid_condition_reason_with_a_doc_line() {
        for reason in Reason::ALL {
            assert!(reason.name().chars().all(|c| c.is_ascii_alphanumeric()), "{reason:?}");
            assert!(reason.doc().trim().len() > 20, "{reason:?} needs a doc line");
        }
    }
}
