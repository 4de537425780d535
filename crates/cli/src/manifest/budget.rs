//! Limits the size of the whole input, so that many files or documents cannot add up to more memory than one may use.

/// The maximum size of all input. It is many times that of the 10,000 objects that the sandbox is benchmarked with.
pub(super) const BYTES_MAX: usize = 64 * 1024 * 1024;

/// The maximum number of values and keys. It allows 20,000 objects from `kubectl get` with 200 each.
pub(super) const NODES_MAX: usize = 4_000_000;

/// The maximum number of objects. One operator is benchmarked with 20,000, and a plan holds all of them in memory.
pub(super) const OBJECTS_MAX: usize = 50_000;

/// The maximum memory, in bytes, for the copies that anchors and aliases make. It allows 20,000 objects that each merge a
/// shared spec, while a few lines of nested aliases could otherwise expand to gigabytes.
pub(super) const COPIED_BYTES_MAX: usize = 32 * 1024 * 1024;

/// The maximum nesting depth, which bounds stack use. Kubernetes objects are less than half as deep.
pub(super) const DEPTH_MAX: usize = 64;

/// How much of each limit the input has used so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Budget {
    pub(super) bytes: usize,
    nodes: usize,
    objects: usize,
    copied: usize,
    /// The bytes that were parsed again to tolerate a slip. They may cost as much as the largest input.
    pub(super) reread: usize,
}

/// A limit that the input exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Exceeded {
    #[error("the input has more than {NODES_MAX} values: pass fewer files at a time")]
    Nodes,
    #[error("the input has more than {OBJECTS_MAX} objects: pass fewer at a time, such as one zone")]
    Objects,
    #[error(
        "anchors and aliases (&, *, <<) expand to more than 32 MiB in the whole input: write out the values instead"
    )]
    Copies,
    #[error("nested more than {DEPTH_MAX} levels deep: check the brackets and the indentation")]
    Depth,
}

impl Budget {
    /// Counts a value or key at this depth.
    pub(super) fn node(&mut self, depth: usize) -> Result<(), Exceeded> {
        spend(&mut self.nodes, 1, NODES_MAX, Exceeded::Nodes)?;
        if depth > DEPTH_MAX { Err(Exceeded::Depth) } else { Ok(()) }
    }

    pub(super) fn object(&mut self) -> Result<(), Exceeded> {
        spend(&mut self.objects, 1, OBJECTS_MAX, Exceeded::Objects)
    }

    pub(super) fn copy(&mut self, bytes: usize) -> Result<(), Exceeded> {
        spend(&mut self.copied, bytes, COPIED_BYTES_MAX, Exceeded::Copies)
    }
}

fn spend(used: &mut usize, amount: usize, limit: usize, error: Exceeded) -> Result<(), Exceeded> {
    *used += amount;
    if *used > limit { Err(error) } else { Ok(()) }
}
