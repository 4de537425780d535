//! Hooks for AccessGroup, which has only a name and rules.

use super::derived::derived_hooks;
use super::{access_require, access_rules, hooks};
use crate::generated::access_group::KIND;
use crate::table::Hooks;

/// The hooks for AccessGroup.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body: |spec, parents| access_rules::body(&KIND, spec, parents),
        canonical: |wire, _| access_rules::canonical(&KIND, wire),
        export: |wire, export| Ok(Some(access_rules::spec(wire, export)?.into())),
    }
    checks { blocks: access_rules::blocks }
    exposure { widens: access_rules::widens }
    messages { remark: |spec, _, _| access_require::remark(spec) }
};
