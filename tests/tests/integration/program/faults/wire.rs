//! The network between the server and its database: a proxy on loopback that a test can make hang, cut or slow down.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::watch;

use crate::databases::TestDatabase;
use crate::support::Listener;

/// What the network does with connections, old and new.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Weather {
    /// It passes everything on at once.
    Fair,
    /// It passes everything on, each piece after this time.
    Slow(Duration),
    /// It keeps connections open and passes nothing on.
    Hangs,
    /// It closes all connections.
    Cut,
    /// It passes on the commit of the transaction with this text, and closes the connection instead of passing on the answer.
    LosesAnswerToCommitOf(&'static str),
}

/// A network to a database.
pub struct Wire {
    weather: Arc<watch::Sender<Weather>>,
    database: TestDatabase,
    _listener: Listener,
}

impl Wire {
    /// Starts a network to this database.
    pub fn to(database: &TestDatabase) -> Self {
        let server = database.address();
        let weather = Arc::new(watch::Sender::new(Weather::Fair));
        let forecast = Arc::clone(&weather);
        let listener = Listener::start(move |client| carry(client, server, Arc::clone(&forecast)));
        Self { weather, database: database.at(listener.address()), _listener: listener }
    }

    /// The database at the other end.
    pub fn database(&self) -> TestDatabase {
        self.database.clone()
    }

    /// Changes the weather for all connections.
    pub fn set(&self, weather: Weather) {
        self.weather.send_replace(weather);
    }

    /// Waits until the weather is fair again by itself.
    pub async fn clears(&self) {
        let mut weather = self.weather.subscribe();
        weather.wait_for(|weather| *weather == Weather::Fair).await.expect("a network");
    }
}

async fn carry(client: TcpStream, server: SocketAddr, weather: Arc<watch::Sender<Weather>>) {
    let mut forecast = weather.subscribe();
    let is_cut = |weather: &Weather| *weather == Weather::Cut;
    if is_cut(&forecast.borrow_and_update()) {
        return;
    }
    let Ok(server) = TcpStream::connect(server).await else {
        return;
    };
    let (mut from_client, mut to_client) = client.into_split();
    let (mut from_server, mut to_server) = server.into_split();
    let (committed, mut commits) = watch::channel(false);
    let there = async {
        let mut piece = vec![0; 64 * 1024];
        let mut is_marked = false;
        while let Ok(size @ 1..) = from_client.read(&mut piece).await {
            pass(&weather).await;
            let has =
                |text: &str| piece[..size].windows(text.len()).any(|at| at == text.as_bytes());
            if let Weather::LosesAnswerToCommitOf(text) = *weather.borrow() {
                is_marked |= has(text);
                committed.send_replace(is_marked && has("COMMIT"));
            }
            if to_server.write_all(&piece[..size]).await.is_err() {
                break;
            }
        }
    };
    let back = async {
        let mut piece = vec![0; 64 * 1024];
        while let Ok(size @ 1..) = from_server.read(&mut piece).await {
            if *commits.borrow_and_update() {
                weather.send_replace(Weather::Fair);
                break;
            }
            pass(&weather).await;
            if to_client.write_all(&piece[..size]).await.is_err() {
                break;
            }
        }
    };
    tokio::select! {
        () = there => {}
        () = back => {}
        _ = forecast.wait_for(is_cut) => {}
    }
}

/// Waits until the network passes the next piece on.
async fn pass(weather: &watch::Sender<Weather>) {
    let mut forecast = weather.subscribe();
    let now = forecast.wait_for(|weather| *weather != Weather::Hangs).await.map(|now| *now);
    if let Ok(Weather::Slow(delay)) = now {
        tokio::time::sleep(delay).await;
    }
}
