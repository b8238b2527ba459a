//! The demo, as its users start it.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use super::{Client, library};

/// A running demo, which ends with the test.
pub struct Demo {
    process: Child,
    pub address: String,
    pub token: String,
}

impl Demo {
    pub fn start(folder: &std::path::Path, now: &str) -> Self {
        Self::with(folder, now, &[])
    }

    /// The same with further environment variables.
    pub fn with(folder: &std::path::Path, now: &str, settings: &[(&str, &str)]) -> Self {
        let mut process = Command::new(library("permanence"))
            .args(["demo", "--port", "0", "--children", "24", "--folder"])
            .arg(folder)
            .env("PERMANENCE__CLOCK__FIXED", now)
            .envs(settings.iter().copied())
            .current_dir(folder)
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("the program starts");
        let printed = BufReader::new(process.stdout.take().expect("a pipe")).lines();
        let (mut address, mut token) = (String::new(), String::new());
        for line in printed.map_while(Result::ok) {
            if let Some(rest) = line.strip_prefix("The API is at ") {
                address = rest.split(',').next().unwrap_or_default().to_owned();
            }
            if let Some(rest) = line.strip_prefix("export TOKEN=") {
                token = rest.to_owned();
            }
            if line.starts_with("Press Ctrl-C") {
                break;
            }
        }
        assert!(!token.is_empty(), "the demo did not start");
        Self { process, address, token }
    }

    /// A client with the token that the demo has printed.
    pub fn client(&self, council: &str) -> Client {
        Client::new(&reqwest::Client::new(), &self.address, council, &self.token)
    }
}

impl Drop for Demo {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
