//! Tests of the probes and the HTTPS metrics endpoint, in virtual time and without sockets.

mod access;
mod https;
mod probes;

use std::io::Write;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::routing::get;
use tracing::dispatcher::DefaultGuard;

use crate::telemetry::log::{self, Format, Level};

const METRICS: &str = "up 1\n";

fn metrics() -> Router {
    Router::new().route(super::METRICS_PATH, get(async || METRICS))
}

/// Collects what the current thread logs.
#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<u8>>>);

impl Log {
    fn capture() -> (Self, DefaultGuard) {
        let log = Self::default();
        let sink = log.clone();
        (log, tracing::dispatcher::set_default(&log::to(Level::Trace, Format::Text, move || sink.clone())))
    }

    fn text(&self) -> String {
        String::from_utf8(self.0.lock().unwrap().clone()).unwrap()
    }
}

impl Write for Log {
    fn write(&mut self, line: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(line)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
