//! Waits for Ctrl-C and other console events, which Windows has in place of signals.

use std::io;

use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close};

pub fn interrupt() -> io::Result<impl Future<Output = ()> + Send + use<>> {
    let (mut interrupt, mut pause) = (ctrl_c()?, ctrl_break()?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = pause.recv() => {}
        }
    })
}

pub fn stop() -> io::Result<impl Future<Output = ()> + Send + use<>> {
    let (interrupt, mut closed) = (interrupt()?, ctrl_close()?);
    Ok(async move {
        tokio::select! {
            () = interrupt => {}
            _ = closed.recv() => {}
        }
    })
}

/// Requests to reload the rules never arrive, because Windows has no SIGHUP. New rules need a restart.
#[derive(Debug)]
pub struct Reloads(());

impl Reloads {
    pub fn listen() -> io::Result<Self> {
        Ok(Self(()))
    }

    pub async fn is_asked(&mut self) -> bool {
        false
    }
}
