//! Hooks for VirtualNetwork.

use super::derived::derived_hooks;
use super::hooks;
use crate::generated::virtual_network::KIND;
use crate::json::text;
use crate::table::Hooks;
use crate::table::hooks::Reach;

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    // Every account has a default, which routes use without naming it.
    adoption { ignores: |wire| wire["is_default_network"] == true }
    tenancy {
        reach: Some(|spec, _| Reach { virtual_network: Some(text(spec, "name").to_owned()), address: None }),
    }
};
