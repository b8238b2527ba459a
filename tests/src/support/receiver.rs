//! A system on loopback that receives deliveries of webhooks.

use std::collections::VecDeque;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::Mutex;
use std::sync::mpsc::{Receiver as Incoming, Sender, channel};
use std::time::Duration;

use reqwest::header::{HeaderMap, HeaderName, HeaderValue};
use serde_json::Value;

/// The longest time that a delivery may take.
const PATIENCE: Duration = Duration::from_secs(40);

/// How it answers a delivery: with a status and further headers, or not at all.
pub type Answer = Option<(u16, &'static str)>;

/// A delivery that arrived.
#[derive(Debug, Clone)]
pub struct Delivered {
    pub headers: HeaderMap,
    pub body: String,
}

impl Delivered {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.body).expect("an event")
    }

    pub fn id(&self) -> String {
        self.headers["webhook-id"].to_str().expect("text").to_owned()
    }
}

/// The system. It answers the first deliveries as told, and accepts the others.
pub struct Receiver {
    address: String,
    incoming: Incoming<Delivered>,
}

impl Receiver {
    pub fn start(answers: &[Answer]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = format!("http://{}/hook", listener.local_addr().expect("an address"));
        let (sender, incoming) = channel();
        let script = Mutex::new(answers.iter().copied().collect::<VecDeque<_>>());
        std::thread::spawn(move || {
            let mut hanging = Vec::new();
            for stream in listener.incoming() {
                let Ok(stream) = stream else { return };
                hanging.extend(receive(stream, &script, &sender));
            }
        });
        Self { address, incoming }
    }

    pub fn address(&self) -> &str {
        &self.address
    }

    /// The next delivery.
    pub fn next(&self) -> Delivered {
        self.incoming.recv_timeout(PATIENCE).expect("a delivery in time")
    }

    /// The next deliveries, in their order.
    pub fn take(&self, count: usize) -> Vec<Delivered> {
        (0..count).map(|_| self.next()).collect()
    }

    /// What has arrived and was not taken.
    pub fn rest(&self) -> Vec<Delivered> {
        self.incoming.try_iter().collect()
    }
}

/// Reads a delivery and answers it; a connection that gets no answer is returned, so that it stays open.
fn receive(
    stream: TcpStream,
    script: &Mutex<VecDeque<Answer>>,
    sender: &Sender<Delivered>,
) -> Option<TcpStream> {
    let mut reader = BufReader::new(stream);
    let mut headers = HeaderMap::new();
    let mut line = String::new();
    reader.read_line(&mut line).ok()?;
    loop {
        line.clear();
        reader.read_line(&mut line).ok()?;
        let Some((name, value)) = line.trim_end().split_once(": ") else { break };
        let name: HeaderName = name.parse().expect("a header");
        headers.insert(name, HeaderValue::from_str(value).expect("a value"));
    }
    let length = headers.get("content-length")?.to_str().ok()?.parse().ok()?;
    let mut body = vec![0; length];
    reader.read_exact(&mut body).ok()?;
    let answer = script.lock().expect("nobody panicked").pop_front().unwrap_or(Some((204, "")));
    let mut stream = reader.into_inner();
    let Some((status, more)) = answer else {
        let _ = sender.send(Delivered { headers, body: String::from_utf8(body).expect("text") });
        return Some(stream);
    };
    let text =
        format!("HTTP/1.1 {status} Answer\r\n{more}content-length: 0\r\nconnection: close\r\n\r\n");
    stream.write_all(text.as_bytes()).ok()?;
    let _ = sender.send(Delivered { headers, body: String::from_utf8(body).expect("text") });
    None
}
