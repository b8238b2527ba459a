//! A port for the servers and proxies that a test brings along.

use std::io;
use std::net::SocketAddr;

use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;

/// A port on loopback that is served by a thread of its own, until this value is dropped.
///
/// On the test's runtime, its clients would time out while the test blocks, for example to load plugins.
pub struct Listener {
    address: SocketAddr,
    _open: oneshot::Sender<()>,
}

impl Listener {
    /// Calls `serve` for each connection.
    pub fn start<F>(serve: impl Fn(TcpStream) -> F + Send + 'static) -> Self
    where
        F: Future<Output: Send> + Send + 'static,
    {
        let socket = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
        socket.set_nonblocking(true).expect("a setting");
        let address = socket.local_addr().expect("an address");
        let (open, closed) = oneshot::channel();
        std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            runtime.expect("a runtime").block_on(async move {
                tokio::select! {
                    _ = closed => {}
                    ended = accept(socket, serve) => ended.expect("connections are accepted"),
                }
            });
        });
        Self { address, _open: open }
    }

    /// Where it answers.
    pub fn address(&self) -> SocketAddr {
        self.address
    }
}

async fn accept<F>(socket: std::net::TcpListener, serve: impl Fn(TcpStream) -> F) -> io::Result<()>
where
    F: Future<Output: Send> + Send + 'static,
{
    let socket = TcpListener::from_std(socket)?;
    loop {
        tokio::spawn(serve(socket.accept().await?.0));
    }
}
