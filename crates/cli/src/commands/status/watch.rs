//! Repeats `kflare status` until it is interrupted: in place on a terminal, and otherwise whenever the text changes.

use std::io;
use std::time::Duration;

use anyhow::Context;
use tokio::time::Instant;

use super::text;
use crate::diagnosis::report::Report;
use crate::failure::{FAILED, full_message};
use crate::output::{Page, Region, print, terminal};
use crate::process::signals::ShutdownSignals;

/// The shortest pause between two reads. Each lists every kind.
const PAUSE_MIN: Duration = Duration::from_secs(3);

/// A pause lasts this many times as long as the read before it, so that a large cluster's API server is mostly left alone.
const PAUSE_PER_READ: u32 = 4;

/// Returns the exit code of the last read. A failed read is shown, and tried again.
pub(super) async fn run(
    first: Report,
    read: impl AsyncFn() -> anyhow::Result<Report>,
    is_trace: bool,
) -> anyhow::Result<u8> {
    let mut signals = ShutdownSignals::listen().context("cannot listen for signals")?;
    let (mut screen, mut latest, mut pause) = (Screen::default(), Ok(first), PAUSE_MIN);
    loop {
        let mut page = Page::of_stdout();
        let (text, exit_code) = match &latest {
            Ok(report) => (text::render(report, is_trace, page), report.exit_code()),
            Err(error) => {
                page.paragraph(&format!("Trying again after this error: {}", full_message(error)));
                (page.text, FAILED)
            }
        };
        screen.show(text)?;
        let next = async {
            tokio::time::sleep(pause).await;
            let began = Instant::now();
            (read().await, PAUSE_MIN.max(began.elapsed() * PAUSE_PER_READ))
        };
        tokio::select! {
            _ = signals.next() => return Ok(exit_code),
            result = Box::pin(next) => (latest, pause) = result,
        }
    }
}

#[derive(Default)]
struct Screen {
    region: Region,
    printed: String,
}

impl Screen {
    fn show(&mut self, text: String) -> anyhow::Result<()> {
        let mut out = io::stdout();
        if terminal::can_redraw(&out)
            && let Some((columns, rows)) = terminal::size()
        {
            // Lines that have scrolled away cannot be redrawn, and the end has what is wrong.
            let lines = Vec::from_iter(text.lines().map(str::to_owned));
            let lines = &lines[lines.len().saturating_sub(rows)..];
            let first = (0..lines.len()).find(|first| terminal::height(&lines[*first..], columns) < rows);
            let lines = lines[first.unwrap_or(lines.len())..].to_vec();
            return self.region.draw(&mut out, lines, columns).context("cannot write to standard output");
        }
        if text != self.printed {
            print(&format!("--- {}\n{text}\n", operator::clock::now().strftime("%FT%TZ")))?;
            self.printed = text;
        }
        Ok(())
    }
}
