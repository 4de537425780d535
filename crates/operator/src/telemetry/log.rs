//! Sets up logging to standard error, as JSON or text, with a level filter and escaping of control characters.

use std::io::{self, Write};
use std::str::FromStr;
use std::sync::LazyLock;

use tracing::Dispatch;
use tracing::subscriber::NoSubscriber;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::time::{FormatTime, SystemTime};
use tracing_subscriber::util::SubscriberInitExt;

use super::escape;

/// kflare's own crates, to which the log level applies. Libraries log at most warnings, because some of them log HTTP
/// headers at more verbose levels.
const KFLARE_CRATES: &[&str] =
    &["cli", "harness", "kflare", "operator", "plan", "kinds", "cf_api", "sandbox"];

/// Log targets that are turned off. They report every rejected request, while the operator already logs those that
/// matter. They also print raw API server responses, which can include a truncated Secret.
const SILENCED_TARGETS: &[&str] = &["kube_client::client", "kube_runtime::watcher"];

/// Exceptions to `SILENCED_TARGETS`. This target prints no responses and is the only one that reports a failure to reload
/// certificates.
const UNSILENCED_TARGETS: &[&str] = &["kube_client::client::tls"];

/// The log format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// One JSON object per line.
    Json,
    /// Human-readable text.
    Text,
}

/// The format of timestamps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Time {
    /// RFC 3339, in UTC.
    #[default]
    Text,
    /// Seconds since 1970.
    Seconds,
    /// Milliseconds since 1970.
    Millis,
    /// Nanoseconds since 1970.
    Nanos,
}

impl Time {
    /// Reads the name of one of zap's time encoders. Its other encoders write a form of RFC 3339.
    #[must_use]
    pub fn of_zap(name: &str) -> Self {
        match name {
            "epoch" => Self::Seconds,
            "millis" => Self::Millis,
            "nano" | "nanos" => Self::Nanos,
            _ => Self::Text,
        }
    }
}

impl FormatTime for Time {
    fn format_time(&self, out: &mut Writer<'_>) -> std::fmt::Result {
        let now = crate::clock::now();
        match self {
            Self::Text => SystemTime.format_time(out),
            Self::Seconds => write!(out, "{}.{:06}", now.as_second(), now.subsec_microsecond()),
            Self::Millis => write!(out, "{}", now.as_millisecond()),
            Self::Nanos => write!(out, "{}", now.as_nanosecond()),
        }
    }
}

/// The log level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// Nothing.
    Off,
    /// Errors.
    Error,
    /// Warnings and errors.
    Warn,
    /// Changes, warnings and errors.
    Info,
    /// The above, plus every request.
    Debug,
    /// Everything.
    Trace,
}

/// The error for an invalid log level.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("use off, error, warn, info, debug, trace, or a number from 0 (info) to 9 (trace)")]
pub struct UnknownLevel;

impl FromStr for Level {
    type Err = UnknownLevel;

    fn from_str(text: &str) -> Result<Self, UnknownLevel> {
        Ok(match text.to_ascii_lowercase().as_str() {
            "off" => Self::Off,
            // zap's levels above error.
            "error" | "dpanic" | "panic" | "fatal" => Self::Error,
            "warn" | "warning" => Self::Warn,
            "info" | "0" => Self::Info,
            "debug" | "1" | "2" => Self::Debug,
            "trace" | "3" | "4" | "5" | "6" | "7" | "8" | "9" => Self::Trace,
            _ => return Err(UnknownLevel),
        })
    }
}

impl Level {
    const fn name(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Error => "error",
            Self::Warn => "warn",
            Self::Info => "info",
            Self::Debug => "debug",
            Self::Trace => "trace",
        }
    }

    fn filter(self) -> EnvFilter {
        let libraries = if self == Self::Off || self == Self::Error { self } else { Self::Warn };
        let ours = KFLARE_CRATES.iter().map(|name| format!(",{name}={}", self.name()));
        let repeated = SILENCED_TARGETS.iter().map(|name| format!(",{name}=off"));
        let others = UNSILENCED_TARGETS.iter().map(|name| format!(",{name}={}", libraries.name()));
        EnvFilter::new(format!(
            "{}{}",
            libraries.name(),
            repeated.chain(others).chain(ours).collect::<String>()
        ))
    }
}

/// Installs the global logger, which writes to standard error. Later calls have no effect.
pub fn begin(level: Level, format: Format) {
    begin_with(level, format, Time::Text);
}

/// Like [`begin`], with a choice of timestamps.
pub fn begin_with(level: Level, format: Format, time: Time) {
    // This fails if a logger is already installed, as in tests.
    let _ = logger(level, format, time, io::stderr).try_init();
}

/// Builds a logger for one thread, which writes to the writers returned by `sink`.
pub fn to<S: Write + 'static>(
    level: Level,
    format: Format,
    sink: impl Fn() -> S + Send + Sync + 'static,
) -> Dispatch {
    // While only one subscriber exists, tracing asks the first thread that reaches a log line whether it has one, and
    // remembers the answer for all threads.
    static SECOND: LazyLock<Dispatch> = LazyLock::new(|| Dispatch::new(NoSubscriber::default()));
    LazyLock::force(&SECOND);
    logger(level, format, Time::Text, sink)
}

fn logger<S: Write + 'static>(
    level: Level,
    format: Format,
    time: Time,
    sink: impl Fn() -> S + Send + Sync + 'static,
) -> Dispatch {
    let logs = tracing_subscriber::fmt().with_timer(time).with_env_filter(level.filter());
    // The logger would report a closed standard error with `eprintln!`, which panics then.
    let logs = logs.log_internal_errors(false);
    // With colours disabled, any control character in a line comes from untrusted input, so all are escaped.
    let logs = logs.with_ansi(false).with_writer(move || Escaping(sink()));
    match format {
        Format::Json => logs.json().flatten_event(true).with_current_span(true).with_span_list(false).into(),
        Format::Text => logs.with_target(false).into(),
    }
}

/// A writer that escapes control characters.
struct Escaping<S>(S);

impl<S: Write> Write for Escaping<S> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        let text = String::from_utf8_lossy(line);
        let text = text.strip_suffix('\n').unwrap_or(&text);
        self.0.write_all(format!("{}\n", escape::harmless(text)).as_bytes())?;
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_are_read_as_zap_reads_them() {
        let cases = [
            ("info", Level::Info),
            ("0", Level::Info),
            ("DEBUG", Level::Debug),
            ("1", Level::Debug),
            ("3", Level::Trace),
            ("panic", Level::Error),
            ("off", Level::Off),
        ];
        for (text, level) in cases {
            assert_eq!(text.parse(), Ok(level), "{text}");
        }
        assert_eq!("loud".parse::<Level>(), Err(UnknownLevel));
        assert_eq!("".parse::<Level>(), Err(UnknownLevel));
    }

    #[test]
    fn libraries_never_say_more_than_warnings_and_dump_no_answers() {
        let filter = Level::Trace.filter().to_string();
        assert!(SILENCED_TARGETS.iter().all(|name| filter.contains(&format!("{name}=off"))), "{filter}");
        assert_eq!(filter.split(',').find(|part| !part.contains('=')), Some("warn"));
    }
}
