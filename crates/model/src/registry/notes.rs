//! Names the entries that say more about a resource's object than who holds it. All have the role `Refers`.

use kinds::names::routing::TUNNEL_KIND;

use super::{Cluster, Entry, Registry, Role};

/// What a cluster notes about an object that points at a tunnel. It is the [`Entry::name`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The tunnel that its resource names.
    OwnTunnel = 1,
    /// The peer's tunnel at which the object points.
    ServingTunnel = 2,
    /// Its resource has an adoption policy.
    Adoption = 3,
    /// A [`Registry::missing_service`].
    MissingService = 4,
    /// A [`Registry::missing_login`].
    MissingLogin = 5,
    /// A standby's tunnel. That cluster may take the object and be forgotten while this one is down.
    StandbyTunnel = 6,
}

/// What an [`Entry`] says, which its flags and its `name` encode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// Routes manage the object, on the tunnel with this short hash.
    Route { tunnel: u32 },
    /// A resource manages the object.
    Resource,
    /// A note about the object, with its value.
    Note(Note, u64),
    /// Routes or a resource only rely on the object.
    Reference,
}

impl Entry {
    pub(super) fn meaning(&self) -> Meaning {
        use Note::{Adoption, MissingLogin, MissingService, OwnTunnel, ServingTunnel, StandbyTunnel};
        let notes = [OwnTunnel, ServingTunnel, Adoption, MissingService, MissingLogin, StandbyTunnel];
        match (self.is_route, self.manages(), notes.into_iter().find(|note| *note as u32 == self.name)) {
            (true, true, _) => Meaning::Route { tunnel: self.name },
            (false, true, _) => Meaning::Resource,
            (false, false, Some(note)) => Meaning::Note(note, self.holder),
            (true, false, _) | (false, false, None) => Meaning::Reference,
        }
    }

    /// Returns its value if it is this note.
    fn value_of(&self, note: Note) -> Option<u64> {
        match self.meaning() {
            Meaning::Note(found, value) if found == note => Some(value),
            _ => None,
        }
    }
}

impl Registry {
    fn about(&self, topic: &str, object: u64) -> u64 {
        self.hash(&[topic, &format!("{object:016x}")])
    }

    /// Returns the [`Entry::object`] of the tunnel with this ID.
    pub fn tunnel(&self, id: &str) -> u64 {
        self.object_of_kind(TUNNEL_KIND, id)
    }

    /// Returns the [`Entry::object`] of all notes about where an object points.
    #[must_use]
    pub fn target_notes(&self, object: u64) -> u64 {
        self.about("target", object)
    }

    pub fn note(&self, object: u64, note: Note, value: u64) -> Entry {
        let (object, name) = (self.target_notes(object), note as u32);
        Entry { object, holder: value, name, role: Role::Refers, ..Entry::default() }
    }

    /// Returns the values of a cluster's notes of one type.
    pub fn noted<'c>(
        &self,
        cluster: &'c Cluster,
        object: u64,
        note: Note,
    ) -> impl Iterator<Item = u64> + use<'c> {
        let entries = cluster.entries_for(self.target_notes(object));
        entries.filter_map(move |entry| entry.value_of(note))
    }

    /// Returns the values of this cluster's notes of one type, about all objects.
    pub(crate) fn all_noted(&self, note: Note) -> impl Iterator<Item = u64> {
        self.own_entries().filter_map(move |entry| entry.value_of(note))
    }

    /// Returns the hash which says that a tunnel got its traffic although this rule had no backend.
    pub(crate) fn missing_service(&self, tunnel: &str, host: Option<&str>, path: Option<&str>) -> u64 {
        self.hash(&["missing service", tunnel, host.unwrap_or_default(), path.unwrap_or_default()])
    }

    /// Returns the hash which says that a rule lacks a login. `places` has its host and path, and then those of the rules
    /// that have one.
    pub(crate) fn missing_login<'p>(
        &self,
        places: impl Iterator<Item = (Option<&'p str>, Option<&'p str>)>,
    ) -> u64 {
        let parts = places.flat_map(|(host, path)| [host.unwrap_or_default(), path.unwrap_or_default()]);
        self.hash(&Vec::from_iter(["missing login"].into_iter().chain(parts)))
    }

    /// Returns the entry which says that the rotation requests of an object are served up to this number.
    #[must_use]
    pub fn rotation(&self, object: u64, request: u64) -> Entry {
        Entry {
            object: self.about("rotation", object),
            holder: request,
            role: Role::Refers,
            ..Entry::default()
        }
    }

    /// Returns the highest rotation request that a peer has registered for an object.
    pub fn rotated_by_peers(&self, object: u64) -> Option<u64> {
        let rotations = self.about("rotation", object);
        self.peers().flat_map(|peer| peer.entries_for(rotations)).map(|entry| entry.holder).max()
    }

    /// Returns the [`Entry::object`] that replaces a resource's entries while its deletion waits for a peer's renewal. Peers
    /// renew often only while they see a record of this cluster.
    pub fn withdrawal(&self, object: u64) -> u64 {
        self.about("withdrawal", object)
    }
}
