//! The sandbox, as the test suite of another project starts it.

use std::path::Path;
use std::process::{Child, Command, Stdio};

use permanence_api::auth::Role;
use reqwest::Method;
use rustix::process::Signal;
use serde_json::Value;

use super::process::signal;
use super::{Asked, Callers, Client, library, text, wait_until};

/// A running sandbox, which ends with the test.
pub struct Sandbox {
    process: Child,
    /// The content of its file.
    pub file: Value,
    http: reqwest::Client,
}

impl Sandbox {
    /// The command, with `home` also as its temporary folder.
    pub fn command(home: &Path, arguments: &[&str]) -> Command {
        let mut command = Command::new(library("permanence"));
        command.args(["sandbox", "--port", "0"]).args(arguments);
        command.current_dir(home).env("TMPDIR", home).stdout(Stdio::null());
        command
    }

    pub async fn start(home: &Path, arguments: &[&str]) -> Self {
        Self::of(&mut Self::command(home, arguments)).await
    }

    /// Runs a command of [`Sandbox::command`], and waits for its file.
    pub async fn of(command: &mut Command) -> Self {
        let path = command.get_current_dir().expect("a folder").join("sandbox.json");
        let stale = std::fs::read(&path).ok();
        let process = command.spawn().expect("the program starts");
        let mut sandbox = Self { process, file: Value::Null, http: reqwest::Client::new() };
        let content = wait_until(180, async || {
            assert_eq!(sandbox.process.try_wait().expect("a status"), None, "it has ended");
            let content = std::fs::read(&path).ok().filter(|it| Some(it) != stale.as_ref());
            content.ok_or_else(|| "there is no new file".to_owned())
        })
        .await;
        sandbox.file = serde_json::from_slice(&content).expect("a whole file");
        sandbox
    }

    /// A request without a token, to a path of the server.
    pub fn ask(&self, method: Method, path: &str) -> Asked {
        Asked::new(self.http.request(method, text(&self.file["url"]) + path))
    }

    /// A POST to a path below `/sandbox/`.
    pub fn control(&self, name: &str, body: &Value) -> Asked {
        self.ask(Method::POST, &format!("/sandbox/{name}")).json(body)
    }

    pub fn client_with(&self, token: &Value) -> Client {
        let [url, council] = ["url", "council"].map(|name| text(&self.file[name]));
        Client::new(&self.http, &url, &council, &text(token)).any_version()
    }

    /// Asks it to stop, and waits for its end.
    pub fn stop(mut self) {
        signal(self.process.id(), Signal::TERM);
        assert!(self.process.wait().expect("it ends").success());
    }
}

impl Callers for Sandbox {
    fn by(&self, role: Role) -> Client {
        self.client_with(&self.file["tokens"][role.as_str()])
    }
}

impl Drop for Sandbox {
    fn drop(&mut self) {
        // An error means that the process has already ended.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
