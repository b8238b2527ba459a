//! A mail server on loopback that keeps every message. The stricter one of the integration tests needs Python.

use std::io;
use std::sync::mpsc::{Receiver, Sender, channel};

use permanence_tests::support::Listener;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

pub struct Mailbox {
    url: String,
    messages: Receiver<String>,
    _listener: Listener,
}

impl Mailbox {
    pub fn open() -> Self {
        let (sender, messages) = channel();
        let listener = Listener::start(move |stream| receive(stream, sender.clone()));
        let url = format!("smtp://{}?tls=none", listener.address());
        Self { url, messages, _listener: listener }
    }

    pub fn settings(&self) -> [(&str, &str); 4] {
        [
            ("PERMANENCE__MAIL__URL", &self.url),
            ("PERMANENCE__MAIL__FROM", "panels@anytown.example"),
            ("PERMANENCE__MAIL__FRONT_END", "https://panels.anytown.example"),
            // Mail is sent after each step, and not by a timer.
            ("PERMANENCE__MAIL__LOOK_EVERY_SECONDS", "3600"),
        ]
    }

    /// The messages since the last call, with their headers, and with wrapped lines joined.
    pub fn take(&self) -> Vec<String> {
        self.messages
            .try_iter()
            .map(|message| message.replace("=\n", "").replace("\n ", ""))
            .collect()
    }
}

async fn receive(stream: TcpStream, messages: Sender<String>) -> io::Result<()> {
    let (input, mut output) = stream.into_split();
    let mut lines = BufReader::new(input).lines();
    output.write_all(b"220 Ready\r\n").await?;
    while let Some(command) = lines.next_line().await? {
        if command == "DATA" {
            output.write_all(b"354 Go on\r\n").await?;
            let mut message = String::new();
            while let Some(line) = lines.next_line().await?.filter(|line| line != ".") {
                message += &(line + "\n");
            }
            messages.send(message).map_err(io::Error::other)?;
        }
        output.write_all(b"250 OK\r\n").await?;
    }
    Ok(())
}
