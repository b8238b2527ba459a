//! Waits for signals. Each function installs its handler when it is called, and needs a Tokio runtime.

use std::io;

use tokio::signal::unix::{Signal, SignalKind, signal};

/// Completes at Ctrl-C, or when a service manager stops the process.
pub fn interrupt() -> io::Result<impl Future<Output = ()> + Send + use<>> {
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

/// Like [`interrupt`], and also completes when the terminal is closed.
pub fn stop() -> io::Result<impl Future<Output = ()> + Send + use<>> {
    let (interrupt, mut hangup) = (interrupt()?, signal(SignalKind::hangup())?);
    Ok(async move {
        tokio::select! {
            () = interrupt => {}
            _ = hangup.recv() => {}
        }
    })
}

/// The requests to reload the rules: SIGHUP.
#[derive(Debug)]
pub struct Reloads(Signal);

impl Reloads {
    pub fn listen() -> io::Result<Self> {
        signal(SignalKind::hangup()).map(Self)
    }

    /// Waits for a request; false if none can come any more.
    pub async fn is_asked(&mut self) -> bool {
        self.0.recv().await.is_some()
    }
}
