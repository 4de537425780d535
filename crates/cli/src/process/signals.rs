//! Listens for SIGINT, SIGTERM and SIGHUP, so that a command can shut down gracefully.

use std::io;

use tokio::signal::unix::{Signal, SignalKind, signal};

/// Listeners for the signals that request a shutdown.
#[derive(Debug)]
pub(crate) struct ShutdownSignals {
    interrupt: Signal,
    terminate: Signal,
    hang_up: Signal,
}

impl ShutdownSignals {
    /// Installs the handlers. Until then, each of the signals kills the process. Must be called inside a tokio runtime.
    /// Fails if the operating system rejects a signal handler.
    pub(crate) fn listen() -> io::Result<Self> {
        Ok(Self {
            interrupt: signal(SignalKind::interrupt())?,
            terminate: signal(SignalKind::terminate())?,
            hang_up: signal(SignalKind::hangup())?,
        })
    }

    /// Waits for the next signal and returns its name.
    pub(crate) async fn next(&mut self) -> &'static str {
        tokio::select! {
            _ = self.interrupt.recv() => "SIGINT",
            _ = self.terminate.recv() => "SIGTERM",
            _ = self.hang_up.recv() => "SIGHUP",
        }
    }
}
