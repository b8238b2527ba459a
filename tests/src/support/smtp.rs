//! A real mail server on loopback, which insists on STARTTLS and a password.
//!
//! It refuses addresses that start with `refused`, and defers those that start with `busy`.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, ChildStdout, Command, Stdio};

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use serde::Deserialize;
use tempfile::TempDir;

use super::wait_until;

pub const PASSWORD: &str = "a s3cret&word";

/// A message as a mail program shows it.
#[derive(Debug, Clone, Deserialize)]
pub struct Received {
    pub to: Vec<String>,
    pub message_id: String,
    pub subject: String,
    pub body: String,
    pub calendar: Option<String>,
    pub raw: String,
}

/// It ends with the test.
pub struct MailServer {
    process: Child,
    answers: BufReader<ChildStdout>,
    folder: TempDir,
    url: String,
    ca_file: String,
    /// Where the client `panels` gets an OAuth token for [`PASSWORD`].
    pub token_url: String,
}

impl MailServer {
    pub fn start() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let mut authority = CertificateParams::new(Vec::new()).expect("parameters");
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        authority.distinguished_name.push(DnType::CommonName, "Anytown");
        let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate().unwrap());
        let (authority, key) = (authority.expect("an authority"), KeyPair::generate().unwrap());
        let own = CertificateParams::new(vec!["127.0.0.1".to_owned()]).expect("parameters");
        let own = own.signed_by(&key, &authority).expect("a certificate");
        let ca_file = folder.path().join("ca.pem").display().to_string();
        std::fs::write(&ca_file, authority.pem()).expect("a file");
        std::fs::write(folder.path().join("server.pem"), own.pem() + &key.serialize_pem()).unwrap();
        let log = folder.path().join("log");
        let mut process = Command::new("python3")
            .args(["-c", include_str!("smtp.py")])
            .current_dir(folder.path())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(std::fs::File::create(&log).expect("a file"))
            .spawn()
            .expect("Python starts");
        let mut answers = BufReader::new(process.stdout.take().expect("a pipe"));
        let mut ports = String::new();
        answers.read_line(&mut ports).expect("a line");
        let (smtp, tokens) = ports.trim().split_once(' ').unwrap_or_else(|| {
            panic!("no mail server; run ./test --all: {}", std::fs::read_to_string(log).unwrap())
        });
        let url = format!("smtp://127.0.0.1:{smtp}");
        let token_url = format!("http://127.0.0.1:{tokens}/token");
        Self { process, answers, folder, url, ca_file, token_url }
    }

    /// The variables of the environment with which a server sends to it.
    pub fn settings(&self) -> Vec<(&str, &str)> {
        vec![
            ("PERMANENCE__MAIL__URL", &self.url),
            ("PERMANENCE__MAIL__CA_FILE", &self.ca_file),
            ("PERMANENCE__MAIL__FROM", "Permanence panel <panels@anytown.example>"),
            ("PERMANENCE__MAIL__FRONT_END", "https://panels.anytown.example"),
            ("PERMANENCE__MAIL__USER", "panels@anytown.example"),
            ("PERMANENCE__MAIL__PASSWORD", PASSWORD),
        ]
    }

    /// All messages so far, oldest first.
    pub fn received(&self) -> Vec<Received> {
        let text = std::fs::read_to_string(self.folder.path().join("received.jsonl"));
        let text = text.unwrap_or_default();
        let whole = text.split_inclusive('\n').filter(|line| line.ends_with('\n'));
        whole.map(|line| serde_json::from_str(line).expect("a message")).collect()
    }

    /// Waits until it has at least this number of messages.
    pub async fn wait_for(&self, count: usize) -> Vec<Received> {
        wait_until(90, async || {
            let all = self.received();
            if all.len() >= count { Ok(all) } else { Err(format!("only {all:#?}")) }
        })
        .await
    }

    /// Refuses connections until [`Self::restart`].
    pub fn stop(&mut self) {
        self.command("stop");
    }

    pub fn restart(&mut self) {
        self.command("restart");
    }

    /// Gives this reply to each recipient whose address starts with this regular expression, until [`Self::recover`].
    pub fn refuse(&mut self, recipients: &str, reply: &str) {
        self.command(&format!("{recipients}|{reply}"));
    }

    /// Keeps each message but never answers, until [`Self::recover`].
    pub fn hang(&mut self) {
        self.command("hang");
    }

    /// Answers again, and accepts the addresses that were busy.
    pub fn recover(&mut self) {
        self.command("recover");
    }

    fn command(&mut self, command: &str) {
        writeln!(self.process.stdin.as_mut().expect("a pipe"), "{command}").expect("it runs");
        let mut answer = String::new();
        self.answers.read_line(&mut answer).expect("a line");
        assert_eq!(answer.trim(), "done");
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        // An error means that the process has already ended.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
