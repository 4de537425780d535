//! The numbers in a plan's summary.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    pub(crate) create: usize,
    pub(crate) change: usize,
    /// `None` without a cluster, as is `release`.
    pub(crate) delete: Option<usize>,
    pub(crate) adopt: usize,
    pub(crate) observe: usize,
    pub(crate) release: Option<usize>,
    /// Resources that change only in Kubernetes.
    pub(crate) mark: usize,
    pub(crate) paused: usize,
    pub(crate) held: usize,
    pub(crate) unchanged: usize,
    /// Write requests to Cloudflare.
    pub(crate) calls: usize,
    /// Write requests to Kubernetes, excluding status updates.
    pub(crate) patches: usize,
}
