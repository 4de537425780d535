//! Prints a failed command's error with its causes and, where known, the suggested fix.

use std::io;
use std::process::ExitCode;

use crate::cloudflare::calls::CloudflareUnreachable;
use crate::cluster::ClusterError;
use crate::output::terminal;

/// The exit code of a command that failed.
pub(crate) const FAILED: u8 = 1;

/// Prints an error and its causes to standard error, followed by the suggested fix if there is one.
pub(crate) fn failed(error: &anyhow::Error) -> ExitCode {
    let text = full_message(error);
    let colour = terminal::wants_colour(&io::stderr());
    let heading = terminal::Tone::Bad.paint("error:", colour);
    let lines: Vec<_> = text.lines().map(terminal::harmless).collect();
    eprintln!("{heading} {}", lines.join("\n"));
    if let Some(next) = next(error) {
        eprintln!("  {} {}", terminal::Tone::Strong.paint("next:", colour), terminal::harmless(&next));
    }
    ExitCode::from(FAILED)
}

/// Returns the suggested fix for errors that carry one separately from their message.
pub(crate) fn next(error: &anyhow::Error) -> Option<String> {
    error.chain().find_map(|cause| {
        let cluster = cause.downcast_ref::<ClusterError>().and_then(ClusterError::next);
        cluster.or_else(|| Some(cause.downcast_ref::<CloudflareUnreachable>()?.next()))
    })
}

/// Joins an error and its causes into one message. Skips causes that the message already contains.
pub(crate) fn full_message(error: &anyhow::Error) -> String {
    let mut full_message = error.to_string();
    for cause in error.chain().skip(1).map(ToString::to_string) {
        if !full_message.contains(&cause) {
            full_message.push_str(": ");
            full_message.push_str(&cause);
        }
    }
    full_message
}
