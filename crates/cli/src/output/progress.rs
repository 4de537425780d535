//! A one-line progress indicator on standard error for long-running commands.
//!
//! The line is redrawn periodically and erased before other output. Nothing is printed unless standard error is a
//! terminal.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use std::{fmt, io};

use indicatif::{ProgressBar, ProgressState, ProgressStyle};

use crate::output::terminal;

/// The delay before the line first appears, so that fast commands show none.
const INITIAL_DELAY: Duration = Duration::from_secs(1);

/// The time between redraws.
const TICK: Duration = Duration::from_millis(250);

/// The width assumed when the terminal does not report one.
const COLUMNS_UNKNOWN: usize = 80;

/// A progress line. Dropping it erases the line.
#[derive(Debug, Default)]
pub struct Progress {
    handle: ProgressHandle,
    bar: Option<ProgressBar>,
}

/// A cloneable handle that updates the text of a [`Progress`].
#[derive(Clone, Debug, Default)]
pub struct ProgressHandle(Option<Arc<Mutex<String>>>);

impl Progress {
    /// Starts a progress line if standard error is a terminal.
    #[must_use]
    pub fn begin(text: &str) -> Self {
        if !terminal::can_redraw(&io::stderr()) {
            return Self::default();
        }
        let text = Arc::new(Mutex::new(text.to_owned()));
        let handle = ProgressHandle(Some(Arc::clone(&text)));
        let draw = move |state: &ProgressState, out: &mut dyn fmt::Write| {
            let columns = terminal::size().map_or(COLUMNS_UNKNOWN, |(columns, _)| columns);
            let text = text.lock().unwrap_or_else(PoisonError::into_inner);
            let _ = out.write_str(&line(&text, state.elapsed(), columns));
        };
        let style =
            ProgressStyle::with_template("{line}").expect("the template is valid").with_key("line", draw);
        let bar = ProgressBar::new_spinner().with_style(style);
        bar.enable_steady_tick(TICK);
        Self { handle, bar: Some(bar) }
    }

    /// Returns a handle that updates this line.
    #[must_use]
    pub fn handle(&self) -> ProgressHandle {
        self.handle.clone()
    }

    /// Sets the text. `text` is called only if there is a line to draw.
    pub fn set_message(&self, text: impl FnOnce() -> String) {
        self.handle.set_message(text);
    }

    /// Erases the line and runs `print`. The line is not redrawn until `print` returns.
    pub fn suspend<T>(&self, print: impl FnOnce() -> T) -> T {
        match &self.bar {
            Some(bar) => bar.suspend(print),
            None => print(),
        }
    }
}

impl ProgressHandle {
    /// Sets the text. `text` is called only if there is a line to draw.
    pub fn set_message(&self, text: impl FnOnce() -> String) {
        if let Some(shared) = &self.0 {
            *shared.lock().unwrap_or_else(PoisonError::into_inner) = text();
        }
    }
}

fn line(text: &str, elapsed: Duration, columns: usize) -> String {
    if elapsed < INITIAL_DELAY {
        return String::new();
    }
    let text = format!("{text} · {} s", elapsed.as_secs());
    // The last column stays empty: a full line makes some terminals wrap.
    terminal::shortened(&terminal::harmless(&text), columns.saturating_sub(1)).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_line_appears_after_a_second_and_fits_the_terminal() {
        let after =
            |millis, columns| line("asking Cloudflare: 12 calls", Duration::from_millis(millis), columns);
        assert_eq!(after(900, 80), "");
        assert_eq!(after(3_400, 80), "asking Cloudflare: 12 calls · 3 s");
        assert_eq!(after(3_000, 10), "asking C…");
    }

    #[test]
    fn where_there_is_no_terminal_nothing_is_even_put_into_words() {
        let progress = Progress::default();
        progress.set_message(|| panic!("nobody would see it"));
        progress.handle().set_message(|| panic!("nobody would see it"));
        assert_eq!(progress.suspend(|| 7), 7);
    }
}
