//! Idle connections stay open for the configured time, so that a reverse proxy can reuse them.

use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::databases::TestDatabase;
use crate::support::{NOW, TestApp, councils};

async fn server(keep_alive_seconds: &str) -> TestApp {
    let settings = [("PERMANENCE__SERVER__KEEP_ALIVE_SECONDS", keep_alive_seconds)];
    TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await
}

/// Sends a request and reads the whole response; the connection stays open.
async fn ask(connection: &mut TcpStream) {
    let request = b"GET /health/live HTTP/1.1\r\nhost: localhost\r\n\r\n";
    connection.write_all(request).await.expect("it is sent");
    let mut answer = Vec::new();
    while !answer.ends_with(b"{\"status\":\"ok\"}") {
        let read = connection.read_buf(&mut answer).await.expect("an answer");
        assert!(read > 0, "the connection was closed: {}", String::from_utf8_lossy(&answer));
    }
}

#[tokio::test]
async fn an_idle_connection_is_closed_after_the_configured_time() {
    let (short, long) = tokio::join!(server("1"), server("60"));
    let connect = async |app: &TestApp| {
        let address = app.address().trim_start_matches("http://");
        TcpStream::connect(address).await.expect("a connection")
    };
    let (mut closing, mut lasting, mut unused) =
        tokio::join!(connect(&short), connect(&long), connect(&long));
    let begun = Instant::now();
    tokio::join!(ask(&mut closing), ask(&mut lasting));
    let idle = Instant::now();
    let closed = timeout(Duration::from_secs(30), closing.read(&mut [0; 1])).await;
    assert!(matches!(closed, Ok(Ok(0))), "{closed:?}");
    // The framework's clock advances every half second.
    assert!(begun.elapsed() > Duration::from_millis(400), "{:?}", begun.elapsed());
    // The framework closes idle connections after five seconds, unless it is told otherwise.
    let rest = Duration::from_secs(6).saturating_sub(idle.elapsed());
    let closed = timeout(rest, lasting.read(&mut [0; 1])).await;
    assert!(closed.is_err(), "the connection was closed after {:?}", idle.elapsed());
    ask(&mut lasting).await;
    // It waits no longer for a first request.
    ask(&mut unused).await;
}

#[tokio::test]
async fn a_client_that_offers_another_protocol_learns_that_the_connection_closes() {
    let app = server("60").await;
    let too_long = format!("x-request-id: {}\r\n", "a".repeat(300));
    for (path, more, status) in
        [("/health/live", "", 200), ("/v1/councils", "", 401), ("/health/live", &too_long, 400)]
    {
        let address = app.address().trim_start_matches("http://");
        let mut connection = TcpStream::connect(address).await.expect("a connection");
        let offer = "connection: Upgrade, HTTP2-Settings\r\nupgrade: h2c\r\n";
        let request = format!("GET {path} HTTP/1.1\r\nhost: localhost\r\n{offer}{more}\r\n");
        connection.write_all(request.as_bytes()).await.expect("it is sent");
        let mut answer = String::new();
        let read = timeout(Duration::from_secs(30), connection.read_to_string(&mut answer)).await;
        assert!(matches!(read, Ok(Ok(_))), "{read:?}");
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{answer}");
        assert!(answer.contains("connection: close\r\n"), "{answer}");
    }
}
