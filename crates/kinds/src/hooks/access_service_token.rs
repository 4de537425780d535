//! Hooks for AccessServiceToken.

use super::derived::{self, derived_hooks};
use super::hooks;
use crate::generated::access_service_token::KIND;
use crate::table::Hooks;

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        // Applying an export changes nothing, and the token may be meant to expire.
        export: |wire, export| {
            let mut exported = derived::export(wire, export)?;
            exported.iter_mut().for_each(|exported| exported.spec["renew"] = false.into());
            Ok(exported)
        },
    }
};
