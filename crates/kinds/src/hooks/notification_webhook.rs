//! Hooks for NotificationWebhook: its URL comes from a Secret.

use super::derived::{self, derived_hooks};
use super::hooks;
use crate::generated::notification_webhook::KIND;
use crate::table::Hooks;

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        export: |wire, export| Ok(derived::export(wire, export)?.map(|it| it.with_secret(export, "urlSecretRef", "url"))),
    }
};
