//! Defines [`Snapshot`], the Kubernetes and Cloudflare state that is the input of one reconcile.
//!
//! The operator fills in the Kubernetes state, and `resources::observe` adds the API responses. The snapshot
//! distinguishes an object that is known to be absent from one that could not be read, so that a failed read is never
//! mistaken for a deletion.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::Resource;

use crate::act::CredId;
use crate::claims::{Claim, holder};
use crate::create_intent::CreateIntent;
use crate::phase::Phase;
pub use crate::progress::{Memory, Progress};
use crate::read::ReadResponse;
use crate::unit::{MemberId, UnitKey};
use crate::{Lookup, Member, Observed};

/// The complete input of one reconcile.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The unit being reconciled.
    pub unit: UnitKey,
    /// The members included in this reconcile.
    pub members: BTreeMap<MemberId, Member>,
    /// The claims on each Cloudflare ID, from all resources of the unit's kind whose parents exist.
    pub claims: BTreeMap<String, Vec<Claim>>,
    /// The read of the list that a [`UnitKey::Children`] unit shares. Its items are stored on the members they match.
    pub listing: Observed<()>,
    /// The entry point that the members share, for a [`UnitKey::Phase`] unit.
    pub phase: Phase,
    /// Whether no member of the unit is missing. An unclaimed singleton is written only if this is true.
    pub complete: bool,
    /// A description of another writer of the document that is not a resource of the unit's kind, such as the routes
    /// that use a tunnel. Used in condition messages.
    pub rival: Lookup<String>,
    /// For each object key, the latest create that may have produced an object that no resource has claimed yet. Covers
    /// all members of the unit, including those outside this reconcile.
    pub unanswered: BTreeMap<String, (MemberId, CreateIntent)>,
    /// How many objects fit into the parent besides those of the members, once its quota has been requested.
    pub quota_room: Option<usize>,
    /// The tokens that Cloudflare rejected for the shared list or entry point in this reconcile.
    pub refused: BTreeSet<CredId>,
    /// What has been read for the members that are being deleted.
    pub deletions: DeletionState,
    /// The DNSPublishers of the cluster, once a custom domain has listed the records in its way.
    pub publishers: Vec<Resource>,
    /// The state kept between reconciles.
    pub memory: Memory,
    /// The deletion policy for resources that do not set one.
    pub deletion_default: crate::policy::Deletion,
}

impl Snapshot {
    /// Returns the resource that holds the claim on a Cloudflare ID, unless that is `id`.
    pub fn other_holder(&self, id: &MemberId, external: &str) -> Option<&MemberId> {
        holder(self.claims.get(external)?).filter(|other| *other != id)
    }
}

/// What a reconcile knows about deletions: those of its members, and earlier ones.
#[derive(Clone, Debug, Default)]
pub struct DeletionState {
    /// The time at which the reconcile began.
    pub began: Timestamp,
    /// The deletion timestamp of the members' CRD.
    pub crd_deleted: Lookup<Timestamp>,
    /// Set in a dry run: the IDs of the objects that it has deleted or updated, which Cloudflare still shows unchanged.
    pub simulated: Option<BTreeSet<String>>,
    /// Filled for DNSRecords that have no record yet, and for deletions that wait for records.
    pub former_holders: crate::former_holders::FormerHolders,
    /// What the operator's Lease remembers, once a member has asked for it. `Missing` if the Lease may not be read.
    pub kept_objects: Lookup<crate::KeptObjects>,
    /// The responses by token and request. Members share them, so ten databases cost no more reads than one.
    pub responses: BTreeMap<(CredId, String), ReadResponse>,
}
