//! Makes glibc's allocator return freed memory. Its defaults keep the peak of each thread, and a Pod is sized by that.

/// Call it before any other thread starts.
pub(crate) fn prefer_less_memory() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    {
        /// Larger blocks are unmapped when freed. By default, this threshold grows with each such block, up to 32 MiB.
        const LARGE_BLOCK: i32 = 128 * 1024;
        for (parameter, value) in [(libc::M_ARENA_MAX, 1), (libc::M_MMAP_THRESHOLD, LARGE_BLOCK)] {
            // SAFETY: the call takes no pointer, and no other thread allocates yet.
            #[expect(unsafe_code, reason = "glibc reads its environment variables before main")]
            let _ = unsafe { libc::mallopt(parameter, value) };
        }
    }
}
