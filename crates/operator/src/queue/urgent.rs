//! Tells which units have urgent work, which waits neither for a free place nor for other work of its unit.

use cf_api::budget::Class;
use plan::UnitKey;
use plan::model::Projection;

use super::Queue;

impl Queue {
    /// Returns true if an urgent member of the unit is due.
    pub(crate) fn has_urgent(&self, key: &UnitKey) -> bool {
        self.units.get(key).is_some_and(|unit| unit.due.iter().any(|(_, due)| due.class == Class::Urgent))
    }
}

/// Whether a ready unit may take one of the places that are kept for urgent work. The unit of `kflare.dev/login` edits applications,
/// and makes no call to Cloudflare.
pub(crate) fn is_urgent(class: Class, unit: &UnitKey) -> bool {
    class == Class::Urgent || matches!(unit, UnitKey::Projection { of: Projection::Logins, .. })
}
