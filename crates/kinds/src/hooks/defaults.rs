//! The hooks that do nothing, and the macro with which a kind overrides some.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::table::hooks::{Adoption, Checks, Conversion, Deletion, Hooks, Messages, Tenancy, UploadHooks};
use crate::upload::Upload;

/// Builds [`Hooks`] from a base, and the members of each group that differ. A bare name stands for the function of that name.
macro_rules! hooks {
    (@ $hook:ident) => { $hook };
    (@ $hook:ident $value:expr) => { $value };
    ($base:expr; $($group:ident { $($hook:ident $(: $value:expr)?),* $(,)? })*) => {{
        let mut all: $crate::table::Hooks = $base;
        $($(all.$group.$hook = $crate::hooks::hooks!(@ $hook $($value)?);)*)*
        all
    }};
}
pub(crate) use hooks;

impl Hooks {
    /// Hooks that do nothing. A kind overrides at least `body`, `canonical` and the two keys.
    pub const NONE: Self = Self {
        conversion: Conversion {
            body: |_, _| Ok(Value::Null),
            canonical: |_, _| Value::Null,
            key: |_| BTreeMap::new(),
            loose_key: |_| BTreeMap::new(),
            compared: |_, _| None,
            preserve: |_, _| (),
            named_entries: |_| Vec::new(),
            entries: |item, _| vec![item],
            is_pending: |_, _, _| false,
            record: |_, _, _| (),
            export: crate::hooks::derived::export,
        },
        checks: Checks {
            refused: |_, _| None,
            uncreatable: |_| None,
            awaits: |_| None,
            incomplete: |_| None,
            incompatible: |_| None,
            unusable: |_| None,
            unsafe_to_adopt: |_, _| None,
            unsafe_to_update: |_, _| None,
        },
        adoption: Adoption {
            rejects_duplicates: |_| true,
            may_overwrite: |_, _| true,
            described: |_| None,
            may_be_taken_over: false,
            ignores: |_| false,
        },
        deletion: Deletion {
            used_in_zones_by: |_| None,
            allows_no_gap: false,
            made_by: |_| None,
            attached: |_| Vec::new(),
            unmanaged: |_, _| Vec::new(),
            binds: |_, _, _, _| false,
        },
        tenancy: Tenancy {
            host: |_, _| None,
            hosts: |_| Vec::new(),
            dns_name: |_| None,
            applied_list: |_| None,
            excludes: |_, _, _| false,
            withdraws: |_| false,
            privileged: |_, _, _| Vec::new(),
        },
        messages: Messages {
            title: |_| None,
            remark: |_, _| None,
            likely_refused: |_| None,
            waits_for: |_, _| None,
            recheck: |_| None,
            expires: |_, _| Vec::new(),
            publishes: |_, _| None,
        },
    };
}

impl UploadHooks {
    /// The hooks of a kind that has no upload.
    pub(crate) const NONE: Self = Self {
        upload: |_, _, _| Ok(Upload::default()),
        replace: |_, _| Ok(Vec::new()),
        portable_hash: |_| None,
        needs_version: |_, _| false,
        leftovers: |_, _, _| Vec::new(),
        destroys: |_| Vec::new(),
        takes_from: |_, _| Vec::new(),
    };
}
