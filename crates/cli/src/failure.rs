//! Prints a failed command's error with its causes and, where known, the suggested fix.

use std::io;
use std::process::ExitCode;

use crate::cloudflare::calls::{Calls, CloudflareUnreachable};
use crate::cluster::ClusterError;
use crate::output::{tell, terminal};

/// The exit code of a command that failed.
pub(crate) const FAILED: u8 = 1;

/// Prints an error and its causes to standard error, followed by the suggested fix if there is one.
pub(crate) fn failed(error: &anyhow::Error) -> ExitCode {
    let text = full_message(error);
    let colour = terminal::wants_colour(&io::stderr());
    let heading = terminal::Tone::Bad.paint("error:", colour);
    let lines: Vec<_> = text.lines().map(terminal::harmless).collect();
    tell(&format!("{heading} {}\n", lines.join("\n")));
    if let Some(next) = next(error) {
        tell(&format!("  {} {}\n", terminal::Tone::Strong.paint("next:", colour), terminal::harmless(&next)));
    }
    ExitCode::from(FAILED)
}

/// Names the server that stood in for Cloudflare, such as a sandbox, if it may be why a command has failed.
pub(crate) fn other_server(outcome: &anyhow::Result<ExitCode>, calls: &Calls) -> Option<String> {
    let may_be_cause = match outcome {
        // That error has the URL, and its own advice.
        Err(error) if error.is::<CloudflareUnreachable>() => false,
        Err(_) => true,
        // A report about a sandbox's own objects needs no remark.
        Ok(code) => *code != ExitCode::SUCCESS && calls.was_turned_away(),
    };
    if may_be_cause { calls.other_server() } else { None }
}

/// Prints a remark on a failure to standard error.
pub(crate) fn note(text: &str) {
    let heading = terminal::Tone::Strong.paint("note:", terminal::wants_colour(&io::stderr()));
    tell(&format!("  {heading} {}\n", terminal::harmless(text)));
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

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use cf_api::token::Secret;
    use harness::world::{Options, TOKEN, World};
    use operator::cloudflare::transport::BASE_URL;
    use operator::reader::Reader;

    use super::*;
    use crate::cloudflare::first_token::get;
    use crate::output::ProgressHandle;

    const SANDBOX: &str = "http://127.0.0.1:8787/client/v4";

    #[test]
    fn a_failure_names_the_variable_that_has_sent_the_requests_elsewhere() {
        let unknown = "x".repeat(40);
        let error = || Err(anyhow::anyhow!("the token sees no zone"));
        for (url, token, outcome, is_named) in [
            (SANDBOX, unknown.as_str(), error(), true),
            (SANDBOX, &unknown, Ok(ExitCode::FAILURE), true),
            (SANDBOX, TOKEN, error(), true),
            (SANDBOX, TOKEN, Ok(ExitCode::FAILURE), false),
            (SANDBOX, &unknown, Ok(ExitCode::SUCCESS), false),
            (BASE_URL, &unknown, error(), false),
        ] {
            harness::scenario::simulate(async {
                let world = World::new(Options::default()).unwrap();
                let ((_, transport, config), calls) = (world.ways(), Arc::new(Calls::default()));
                let transport = calls.watch(url, transport, ProgressHandle::default());
                assert_eq!(other_server(&outcome, &calls), None, "no request was sent yet");
                let reader = Reader::new(transport, Secret::parse(token.as_bytes()).unwrap(), &config);
                drop(reader.one(&get("/zones", &[]).unwrap()).await);
                let note = other_server(&outcome, &calls).unwrap_or_default();
                assert_eq!(
                    note.contains("CLOUDFLARE_API_URL") && note.contains(url),
                    is_named,
                    "{url} {outcome:?}"
                );
            })
            .unwrap();
        }
    }
}
