//! The numbers in a plan's summary.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counts {
    pub(super) create: usize,
    pub(super) change: usize,
    /// `None` without a cluster, as is `release`.
    pub(super) delete: Option<usize>,
    pub(super) adopt: usize,
    pub(super) observe: usize,
    pub(super) release: Option<usize>,
    /// Resources that change only in Kubernetes.
    pub(super) mark: usize,
    pub(super) paused: usize,
    pub(super) held: usize,
    pub(super) unchanged: usize,
    /// Write requests to Cloudflare.
    pub(super) calls: usize,
    /// Write requests to Kubernetes, excluding status updates.
    pub(super) patches: usize,
}
