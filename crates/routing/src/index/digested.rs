//! A value whose hash is computed again only after the value may have changed.

use std::cell::OnceCell;
use std::ops::{Deref, DerefMut};

/// Every mutable access discards the hash, so no writer can forget to.
#[derive(Debug)]
pub(super) struct Digested<T> {
    value: T,
    digest: OnceCell<u64>,
}

impl<T> Digested<T> {
    pub(super) const fn new(value: T) -> Self {
        Self { value, digest: OnceCell::new() }
    }

    /// Returns what `hash` gave for the present value. Pass the same function every time.
    pub(super) fn digest(&self, hash: fn(&T) -> u64) -> u64 {
        *self.digest.get_or_init(|| hash(&self.value))
    }
}

impl<T> Deref for Digested<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<T> DerefMut for Digested<T> {
    fn deref_mut(&mut self) -> &mut T {
        self.digest.take();
        &mut self.value
    }
}
