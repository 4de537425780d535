//! The benchmark target for the memory that `kflare export` needs for a large zone file.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{fs, io};

use super::environment::Scratch;
use super::margin;
use super::rows::mib;
use super::table::Row;
use crate::usage;

/// Nearly the most records that a file may have.
const RECORDS: usize = 49_000;

/// The target for the peak memory, in KiB.
const PEAK_MAX: u64 = margin::size(111);

/// The interval at which the peak is read, because a process that has ended no longer shows it.
const POLL_INTERVAL: Duration = Duration::from_millis(2);

pub(super) async fn measure() -> io::Result<Row> {
    let data = [
        "A 192.0.2.1",
        "AAAA 2001:db8::1",
        "CNAME lb.example.net.",
        "MX 10 mail",
        "TXT \"v=spf1 -all\"",
        "SRV 1 1 443 sip",
    ];
    let lines =
        (0..RECORDS).zip(data.iter().cycle()).map(|(number, data)| format!("host-{number} 300 IN {data}\n"));
    let scratch = Scratch::new()?;
    fs::write(scratch.0.join("zone"), lines.collect::<String>())?;
    let peaks = [peak(&scratch.0, &[]).await?, peak(&scratch.0, &["-o", "out"]).await?];
    Ok(Row {
        name: "zone-file",
        what: format!("kflare export of a zone file with {RECORDS} records: peak memory"),
        counts: String::new(),
        cost: format!("{} to standard output, {} to a directory", mib(peaks[0]), mib(peaks[1])),
        target: format!("<= {}", mib(PEAK_MAX)),
        before: "",
        met: peaks.iter().all(|peak| (1..=PEAK_MAX).contains(peak)),
        in_time: true,
    })
}

/// Runs one export. The result is 0 on a system without `/proc`.
async fn peak(directory: &Path, flags: &[&str]) -> io::Result<u64> {
    let mut command = Command::new(crate::product::path()?);
    command.args(["export", "--from-zone-file", "zone", "--zone", "example.com"]).args(flags);
    let mut child = command.current_dir(directory).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
    let mut peak = 0;
    loop {
        peak = usage::of(child.id()).map_or(peak, |usage| usage.peak);
        match child.try_wait()? {
            Some(status) if status.success() => return Ok(peak),
            Some(status) => return Err(io::Error::other(status.to_string())),
            None => tokio::time::sleep(POLL_INTERVAL).await,
        }
    }
}
