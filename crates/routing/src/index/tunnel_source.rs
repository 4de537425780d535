//! What gives routing a tunnel.

use kinds::Key;

/// Identifies a tunnel by how it is configured.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TunnelSource {
    /// The default tunnel, named by `--cloudflare-tunnel-name`.
    Default,
    /// A Tunnel resource that a class references.
    Tunnel(Key),
    /// The tunnel with this ID, which was the default tunnel until the flag changed. Its hosts move to the new one.
    Previous(String),
}

/// The namespace in the key of a previous default tunnel's unit. No Kubernetes namespace can have this name.
const PREVIOUS: &str = "(previous)";

impl TunnelSource {
    /// The source for the key of a [`Projection::Tunnel`] unit. Only the default tunnel's key has no namespace.
    pub(crate) fn at(place: &Key) -> Self {
        match place.namespace.as_str() {
            "" => Self::Default,
            PREVIOUS => Self::Previous(place.name.to_string()),
            _ => Self::Tunnel(place.clone()),
        }
    }

    /// The key of a previous default tunnel's unit.
    pub(super) fn place_of_previous(id: &str) -> Key {
        Key::new(PREVIOUS, id)
    }
}
