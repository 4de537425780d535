//! Reads the CPU time and memory use of a process from Linux's `/proc`. Returns nothing on other systems.

use std::fs;
use std::time::Duration;

/// The unit of the CPU times in `/proc/PID/stat`. It is the same on amd64 and arm64.
pub const TICK: Duration = Duration::from_millis(10);

/// The CPU time and memory that a process has used so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// User and system CPU time.
    pub cpu: Duration,
    /// Peak resident memory in KiB.
    pub peak: u64,
    /// Current resident memory in KiB.
    pub now: u64,
}

/// Returns the usage of a process, or `None` if it does not exist or the system has no `/proc`.
pub fn of(id: u32) -> Option<Usage> {
    let status = fs::read_to_string(format!("/proc/{id}/status")).ok()?;
    let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
    read(&status, &stat)
}

fn read(status: &str, stat: &str) -> Option<Usage> {
    let kib = |name: &str| {
        let line = status.lines().find_map(|line| line.strip_prefix(name))?;
        line.split_whitespace().next()?.parse().ok()
    };
    // Skip the program's name, which may contain spaces and parentheses.
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(11);
    let user: u32 = fields.next()?.parse().ok()?;
    let system: u32 = fields.next()?.parse().ok()?;
    Some(Usage { cpu: TICK * (user + system), peak: kib("VmHWM:")?, now: kib("VmRSS:")? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_and_memory_are_read_behind_any_name() {
        let status = "Name:\tkflare\nVmHWM:\t   20480 kB\nVmRSS:\t   10240 kB\n";
        let stat = "7 (a) b (c)) S 1 7 7 0 -1 4194560 900 0 0 0 250 50 0 0 20 0 4 0 100 200 300";
        let usage = Usage { cpu: Duration::from_secs(3), peak: 20_480, now: 10_240 };
        assert_eq!(read(status, stat), Some(usage));
        // Of a process that has ended and that nobody has waited for.
        assert_eq!(read("Name:\tkflare\nState:\tZ (zombie)\n", stat), None);
    }
}
