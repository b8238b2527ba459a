//! The server as its own process, for tests of its log and of its environment.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};

use tempfile::TempDir;

use crate::databases::TestDatabase;
use crate::support::{Answered, Asked, library, wait_until};

/// A running `permanence serve` without councils.
pub struct Served {
    child: Child,
    address: String,
    log: Arc<Mutex<Vec<String>>>,
    _database: TestDatabase,
    _folder: TempDir,
}

impl Served {
    /// Starts the server in development mode with these environment variables, and waits until it serves.
    pub async fn start(variables: &[(&str, &str)]) -> Self {
        let (database, folder) = (TestDatabase::sqlite(), tempfile::tempdir().expect("a folder"));
        let mut child = Command::new(library("permanence"))
            .arg("serve")
            .current_dir(folder.path())
            .env("PERMANENCE__MODE", "development")
            .env("PERMANENCE__SERVER__PORT", "0")
            .env("PERMANENCE__PLUGINS__FOLDER", folder.path())
            .env("PERMANENCE__DATABASE__URL", database.url())
            .envs(variables.iter().copied())
            .stderr(Stdio::piped())
            .spawn()
            .expect("the program starts");
        let log: Arc<Mutex<Vec<String>>> = Arc::default();
        let (lines, stderr) = (Arc::clone(&log), child.stderr.take().expect("its log"));
        std::thread::spawn(move || {
            for line in BufReader::new(stderr).lines().map_while(Result::ok) {
                lines.lock().expect("nobody panicked").push(line);
            }
        });
        let mut served =
            Self { child, address: String::new(), log, _database: database, _folder: folder };
        let line = served.logged("serving address=").await;
        let address = line.split("address=").nth(1).and_then(|rest| rest.split(' ').next());
        served.address = format!("http://{}", address.expect("an address"));
        served
    }

    /// Waits for a line of the log that contains this text.
    pub async fn logged(&self, text: &str) -> String {
        wait_until(60, async || {
            let found = self.log().into_iter().find(|line| line.contains(text));
            found.ok_or_else(|| format!("{text} is not in the log:\n{}", self.log().join("\n")))
        })
        .await
    }

    /// The log so far.
    pub fn log(&self) -> Vec<String> {
        self.log.lock().expect("nobody panicked").clone()
    }

    /// Requests the list of councils, which every role may read.
    pub async fn councils(&self, token: &str) -> Answered {
        let request = reqwest::Client::new().get(format!("{}/v1/councils", self.address));
        Asked::new(request).token(token).await
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
