//! Sorts what the checkers find into two verdicts.

/// The problems of one simulation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Problems {
    /// Lost data, something exposed, a write to what another holds, a right without a grant, a secret shown, or a lasting
    /// duplicate that holds data or credentials.
    pub safety: Vec<String>,
    /// Everything else, such as a wrong status, a needless wait or an object that is left behind.
    pub other: Vec<String>,
}

impl Problems {
    pub fn safety(problem: impl Into<String>) -> Self {
        Self { safety: vec![problem.into()], other: Vec::new() }
    }

    pub fn other(problem: impl Into<String>) -> Self {
        Self { safety: Vec::new(), other: vec![problem.into()] }
    }

    pub fn append(&mut self, more: Self) {
        self.safety.extend(more.safety);
        self.other.extend(more.other);
    }

    pub const fn is_empty(&self) -> bool {
        self.safety.is_empty() && self.other.is_empty()
    }

    /// Every problem, beginning with those of safety.
    #[must_use]
    pub fn all(self) -> Vec<String> {
        [self.safety, self.other].concat()
    }
}
