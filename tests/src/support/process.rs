//! The server as a process of its own, for faults that end it or that concern its files.

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Condvar, Mutex};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use permanence_api::auth::{DevelopmentKey, Minted, Role};
use reqwest::Method;
use rustix::process::{Pid, Signal, kill_process};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use super::request::{Answered, Asked};
use super::{Client, library, pinned, wait_until};

/// The maximum time for normal work to resume after the end of a fault.
const RECOVERS_WITHIN: Duration = Duration::from_secs(5);

/// A running `permanence serve` with one council, Derby, unless it has a configuration file.
pub struct Process {
    child: Child,
    address: String,
    key: DevelopmentKey,
    client: reqwest::Client,
    log: Arc<Mutex<String>>,
    logged: Arc<Condvar>,
}

impl Process {
    /// The program with the settings of a server in `home`: a migrated SQLite file in `home/data`, unless `settings` say otherwise.
    pub fn command(home: &Path, arguments: &[&str], settings: &[(&str, &str)]) -> Command {
        let mut command = Command::new(library("permanence"));
        command
            .args(arguments)
            .current_dir(home)
            .env("PERMANENCE__MODE", "development")
            .env("PERMANENCE__SERVER__PORT", "0")
            // The alerts must not depend on this machine's own disk.
            .env("PERMANENCE_MIN_FREE_PERCENT", "0")
            .env("PERMANENCE__DATABASE__URL", home.join("data/permanence.db"))
            .env("PERMANENCE__PLUGINS__LIBRARIES", pinned("derby"))
            .envs(settings.iter().copied());
        if settings.iter().any(|(name, _)| *name == "PERMANENCE_CONFIG") {
            command.env_remove("PERMANENCE__PLUGINS__LIBRARIES");
        }
        command
    }

    /// Migrates the database and starts a server in `home`.
    pub fn start(home: &Path, settings: &[(&str, &str)]) -> Self {
        std::fs::create_dir_all(home.join("data")).expect("a folder");
        let file = home.join("data/permanence.db");
        if file.exists() || settings.iter().any(|(name, _)| *name == "PERMANENCE__DATABASE__URL") {
            let migrated = Self::command(home, &["migrate"], settings).output().expect("it starts");
            assert!(migrated.status.success(), "{}", String::from_utf8_lossy(&migrated.stderr));
        } else {
            crate::databases::write_migrated_sqlite(&file);
        }
        let mut child = Self::command(home, &["serve"], settings)
            .stderr(Stdio::piped())
            .spawn()
            .expect("the program starts");
        let mut lines = BufReader::new(child.stderr.take().expect("its log")).lines();
        let log = Arc::new(Mutex::new(String::new()));
        let mut address = None;
        for line in lines.by_ref() {
            let line = line.expect("text");
            let found = line.split_once("serving address=").map(|(_, rest)| rest.to_owned());
            log.lock().expect("the log").push_str(&(line + "\n"));
            if let Some(rest) = found {
                address = rest.split(' ').next().map(|address| format!("http://{address}"));
                break;
            }
        }
        let address = address.unwrap_or_else(|| panic!("no start: {}", log.lock().unwrap()));
        let logged = Arc::new(Condvar::new());
        let (rest, grown) = (Arc::clone(&log), Arc::clone(&logged));
        std::thread::spawn(move || {
            for line in lines.map_while(Result::ok) {
                rest.lock().expect("the log").push_str(&(line + "\n"));
                grown.notify_all();
            }
        });
        let key = DevelopmentKey::open(&home.join(".local/development-key.pem")).expect("a key");
        Self { child, address, key, client: reqwest::Client::new(), log, logged }
    }

    /// Its process id.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Where it answers.
    pub fn url(&self) -> &str {
        &self.address
    }

    /// Everything that it has logged.
    pub fn log(&self) -> String {
        self.log.lock().expect("the log").clone()
    }

    /// Waits until its log contains this text.
    pub fn logs(&self, text: &str) {
        let log = self.log.lock().expect("the log");
        let patience = Duration::from_secs(30);
        let waited = self.logged.wait_timeout_while(log, patience, |log| !log.contains(text));
        let (log, _) = waited.expect("the log");
        assert!(log.contains(text), "{log}");
    }

    /// A client with a token for this role.
    pub fn client(&self, council: &str, role: Role) -> Client {
        self.client_with(council, &self.token_for(council, role))
    }

    /// A client with this token.
    pub fn client_with(&self, council: &str, token: &str) -> Client {
        Client::new(&self.client, &self.address, council, token)
    }

    /// A request to this path of the council, with a token for the role.
    pub fn ask(&self, role: Role, method: Method, path: &str) -> Asked {
        self.ask_with(&self.token(role), method, path)
    }

    /// The same with a token from somewhere else.
    pub fn ask_with(&self, token: &str, method: Method, path: &str) -> Asked {
        self.client_with("derby", token).request(method, path)
    }

    /// A request to a path of another council.
    pub fn ask_at(&self, council: &str, role: Role, method: Method, path: &str) -> Asked {
        self.client(council, role).request(method, path)
    }

    /// A token for this role.
    pub fn token(&self, role: Role) -> String {
        self.token_for("derby", role)
    }

    /// The same for another council.
    pub fn token_for(&self, council: &str, role: Role) -> String {
        self.token_of("test", council, role)
    }

    /// The same for another person.
    pub fn token_of(&self, subject: &str, council: &str, role: Role) -> String {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970").as_secs();
        let now = i64::try_from(now).expect("a moment");
        let token = self.key.mint(&Minted {
            subject,
            councils: &[council.to_owned()],
            roles: &[role],
            teams: &[],
            audience: "permanence",
            from: now - 60,
            until: now + 3600,
        });
        token.expect("a token")
    }

    /// A request without a token and outside the councils, such as `/health/ready`.
    pub async fn get(&self, path: &str) -> Answered {
        Asked::new(self.client.get(format!("{}{path}", self.address))).send().await
    }

    /// Creates a case with this reference.
    pub async fn create_case(&self, reference: &str) -> Answered {
        let body = serde_json::json!({ "reference": reference });
        self.ask(Role::HeadOfService, Method::POST, "/cases").json(&body).send().await
    }

    /// Whether a case with this number as its reference was created, and not because the server ended.
    pub async fn try_create_case(&self, number: usize) -> bool {
        let body = serde_json::json!({ "reference": number.to_string() });
        let request = self.ask(Role::HeadOfService, Method::POST, "/cases").json(&body);
        match request.try_send().await {
            Some(answer) => {
                answer.expect(201);
                true
            }
            None => false,
        }
    }

    /// Announces an upload of this size and sends nothing of it. It ends when the connection is dropped.
    pub async fn announce_upload(&self, bytes: usize) -> TcpStream {
        let address = self.address.trim_start_matches("http://");
        let mut stream = TcpStream::connect(address).await.expect("a connection");
        let request = format!(
            "POST /v1/councils/derby/imports HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\n\
             content-type: application/json\r\ncontent-length: {bytes}\r\nexpect: 100-continue\r\n\r\n",
            self.token(Role::IntegrationClient)
        );
        stream.write_all(request.as_bytes()).await.expect("it is sent");
        let mut answer = [0; 12];
        stream.read_exact(&mut answer).await.expect("an answer");
        assert_eq!(&answer, b"HTTP/1.1 100", "{}", String::from_utf8_lossy(&answer));
        stream
    }

    /// Insists that requests succeed again soon, without a restart.
    pub async fn recovers(&self, reference: &str) -> Answered {
        let since = Instant::now();
        loop {
            let answer = self.create_case(reference).await;
            if answer.status == 201 {
                assert_eq!(self.get("/health/ready").await.status, 200);
                return answer;
            }
            assert!(since.elapsed() < RECOVERS_WITHIN, "{}\n{}", answer.text, self.log());
        }
    }

    /// Asks it to reload, as systemd does, and returns the line of its log with the result.
    pub async fn reload(&self) -> String {
        let before = self.log().len();
        signal(self.id(), Signal::HUP);
        let is_result =
            |line: &&str| line.contains("rules reloaded") || line.contains("reload failed");
        wait_until(60, async || {
            let log = self.log();
            log[before..].lines().find(is_result).map(str::to_owned).ok_or(log.clone())
        })
        .await
    }

    /// Asks it to stop, as systemd does, and waits for its end.
    pub fn stop(mut self) {
        signal(self.id(), Signal::TERM);
        assert!(self.child.wait().expect("it ends").success(), "{}", self.log());
    }

    /// Ends it like a crash does.
    pub fn kill(mut self) {
        self.child.kill().expect("it runs");
        self.child.wait().expect("it ends");
    }
}

/// Ends a process like a crash does.
pub fn kill(process: u32) {
    signal(process, Signal::KILL);
}

pub(super) fn signal(process: u32, signal: Signal) {
    let id = i32::try_from(process).ok().and_then(Pid::from_raw).expect("an id");
    kill_process(id, signal).expect("it runs");
}

impl Drop for Process {
    fn drop(&mut self) {
        // An error means that the process has already ended.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// A folder on a disk that fails on request; see `tests/faulty-disk/faulty_disk.rs`.
pub struct FaultyDisk {
    home: tempfile::TempDir,
}

impl FaultyDisk {
    #[expect(clippy::new_without_default, reason = "it creates folders")]
    pub fn new() -> Self {
        let home = tempfile::tempdir().expect("a folder");
        std::fs::create_dir(home.path().join("control")).expect("a folder");
        Self { home }
    }

    /// The folder in which the server runs; its database is in `data`.
    pub fn home(&self) -> &Path {
        self.home.path()
    }

    /// Starts a server on this disk.
    pub fn serve(&self) -> Process {
        self.serve_with(&[])
    }

    /// The same with further settings.
    pub fn serve_with(&self, settings: &[(&str, &str)]) -> Process {
        let (files, control) = (self.home().join("data"), self.home().join("control"));
        let library = library("examples/libfaulty_disk.so");
        let disk = [
            ("LD_PRELOAD", &library),
            ("FAULTY_DISK_FILES", &files),
            ("FAULTY_DISK_CONTROL", &control),
        ];
        let disk = disk.map(|(name, path)| (name, path.to_str().expect("a path")));
        Process::start(self.home(), &[&disk, settings].concat())
    }

    /// Lets operations fail: `full`, `read-only`, `broken`, `broken-sync` or `broken-blocks`.
    pub fn fail(&self, fault: &str) {
        std::fs::write(self.home().join("control/fault"), fault).expect("a file");
    }

    /// Ends the fault.
    pub fn mend(&self) {
        std::fs::remove_file(self.home().join("control/fault")).expect("there was a fault");
    }

    /// Replaces the files by what a power failure at this moment would leave.
    pub fn lose_power(&self) {
        let (data, disk) = (self.home().join("data"), self.home().join("control/disk"));
        // The disk records no folders, and the server syncs each line of the destruction log.
        let log = "permanence.db.checkpoints";
        if data.join(log).exists() {
            std::fs::rename(data.join(log), disk.join(log)).expect("the log");
        }
        std::fs::remove_dir_all(&data).expect("the files");
        std::fs::rename(disk, data).expect("something was synced");
    }
}
