//! The macro with which a kind overrides some of its hooks.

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
