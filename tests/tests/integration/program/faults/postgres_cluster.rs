//! A PostgreSQL server of a test's own, which the test may stop, freeze and configure.
//!
//! The server that the other tests share must always work, so tests that need this start one of their own.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use tempfile::TempDir;

/// A running server with the administrator `permanence`. It ends with the test.
pub struct Cluster {
    folder: TempDir,
    bin: PathBuf,
    port: u16,
}

impl Cluster {
    /// Starts a server with these settings in addition to the usual ones, and these lines in `pg_hba.conf`.
    ///
    /// The files are created in the folder of its data first.
    pub fn start(settings: &str, hba: &str, files: &[(&str, &str)]) -> Self {
        let cluster = Self::empty();
        let data = cluster.data();
        let data = data.to_str().expect("a path");
        cluster.program(
            "initdb",
            &[
                "-D",
                data,
                "-U",
                "permanence",
                "--no-sync",
                "--auth=trust",
                "--encoding=UTF8",
                "--locale=C.UTF-8",
            ],
        );
        let socket = cluster.folder.path().display();
        let usual = format!(
            "listen_addresses = '127.0.0.1'\nunix_socket_directories = '{socket}'\nfsync = off\n\
            max_connections = 50\n{settings}\n"
        );
        let config = cluster.data().join("postgresql.conf");
        let initial = fs::read_to_string(&config).expect("the settings of initdb");
        fs::write(&config, initial + &usual).expect("the settings");
        fs::write(cluster.data().join("pg_hba.conf"), hba).expect("the access rules");
        for (name, text) in files {
            let path = cluster.data().join(name);
            fs::write(&path, text).expect("a file");
            run(Command::new("chmod").arg("600").arg(&path));
            if is_root() {
                run(Command::new("chown").arg("postgres").arg(&path));
            }
        }
        cluster.on_a_free_port()
    }

    /// Starts a standby that has everything up to now, and receives nothing more.
    pub fn lagging_replica(&self) -> Self {
        let replica = Self::empty();
        let (data, port) = (replica.data().display().to_string(), self.port.to_string());
        let from = ["-h", &self.socket(), "-p", &port, "-U", "permanence"];
        let to = ["-D", &data, "--checkpoint=fast", "--no-sync"];
        self.program("pg_basebackup", &[&from[..], &to[..]].concat());
        fs::write(replica.data().join("standby.signal"), "").expect("a file");
        replica.on_a_free_port()
    }

    /// Makes a standby the server that accepts changes.
    pub fn promote(&self) {
        self.control(&["-w", "promote"]).expect("it is promoted");
    }

    fn empty() -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        if is_root() {
            run(Command::new("chown").arg("postgres").arg(folder.path()));
        }
        Self { folder, bin: programs(), port: 0 }
    }

    fn on_a_free_port(mut self) -> Self {
        // Another program may take a free port before the server does.
        for _ in 0..5 {
            let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
            self.port = listener.local_addr().expect("an address").port();
            drop(listener);
            if self.try_start() {
                return self;
            }
        }
        let log = fs::read_to_string(self.folder.path().join("log")).unwrap_or_default();
        panic!("the server does not start: {log}");
    }

    /// Everybody on this machine may connect without a password.
    pub const TRUSTING: &str = "local all all trust\nhost all all 127.0.0.1/32 trust\n";

    /// The URL of the database `postgres`, as its administrator.
    pub fn url(&self) -> String {
        format!("postgres://permanence@127.0.0.1:{}/postgres", self.port)
    }

    /// The port on loopback.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// The folder of its socket file, through which nobody needs a password.
    pub fn socket(&self) -> String {
        self.folder.path().display().to_string()
    }

    /// Stops the server as a failure of its machine would.
    pub fn crash(&self) {
        self.control(&["-m", "immediate", "-w", "stop"]).expect("the server stops");
    }

    /// Starts the server after it has stopped.
    pub fn start_again(&self) {
        assert!(self.try_start(), "the server starts");
    }

    /// Freezes all processes of the server. Their connections stay open.
    pub fn freeze(&self) {
        self.signal("-STOP");
    }

    /// Lets the processes continue.
    pub fn thaw(&self) {
        self.signal("-CONT");
    }

    fn try_start(&self) -> bool {
        let log = self.folder.path().join("log");
        let options = format!("-p {}", self.port);
        let log = log.to_str().expect("a path");
        self.control(&["-l", log, "-w", "-t", "60", "-o", &options, "start"]).is_ok()
    }

    fn control(&self, arguments: &[&str]) -> Result<(), String> {
        let data = self.data();
        let mut all = vec!["-D", data.to_str().expect("a path")];
        all.extend(arguments);
        // The server inherits the output, so it must not be a pipe that somebody reads to its end.
        let mut command = self.as_owner("pg_ctl", &all);
        command.stdout(std::process::Stdio::null()).stderr(std::process::Stdio::null());
        let status = command.status().expect("pg_ctl runs");
        if status.success() { Ok(()) } else { Err(status.to_string()) }
    }

    /// Runs one of PostgreSQL's programs and insists on its success.
    pub fn program(&self, name: &str, arguments: &[&str]) -> Output {
        run(&mut self.as_owner(name, arguments))
    }

    /// PostgreSQL refuses to run as root.
    fn as_owner(&self, name: &str, arguments: &[&str]) -> Command {
        let program = self.bin.join(name);
        let mut command = if is_root() {
            let mut command = Command::new("runuser");
            command.args(["-u", "postgres", "--"]).arg(program);
            command
        } else {
            Command::new(program)
        };
        command.args(arguments).current_dir("/");
        command
    }

    fn data(&self) -> PathBuf {
        self.folder.path().join("data")
    }

    fn signal(&self, signal: &str) {
        let Ok(text) = fs::read_to_string(self.data().join("postmaster.pid")) else {
            return;
        };
        let main = text.lines().next().expect("the id of the server").to_owned();
        // The first one starts the others, so it is stopped first.
        run(Command::new("kill").args([signal, &main]));
        let others = children_of(&main);
        if !others.is_empty() {
            // One of them may have ended by itself.
            let _ = Command::new("kill").arg(signal).args(&others).output();
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.signal("-CONT");
        // It may have been stopped by the test.
        let _ = self.control(&["-m", "immediate", "-w", "stop"]);
    }
}

/// The folder of PostgreSQL's programs, the newest version first.
pub fn programs() -> PathBuf {
    let versions = fs::read_dir("/usr/lib/postgresql").expect("PostgreSQL is installed");
    let version = |path: &Path| path.file_name()?.to_str()?.parse::<u32>().ok();
    versions
        .map(|entry| entry.expect("a folder").path())
        .filter(|path| path.join("bin/initdb").exists())
        .max_by_key(|path| version(path))
        .expect("PostgreSQL is installed")
        .join("bin")
}

pub fn is_root() -> bool {
    use std::os::unix::fs::MetadataExt as _;
    fs::metadata("/proc/self").is_ok_and(|this| this.uid() == 0)
}

fn run(command: &mut Command) -> Output {
    let output = command.output().expect("the program runs");
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{command:?}: {said}");
    output
}

fn children_of(parent: &str) -> Vec<String> {
    let parent_of = |id: &str| {
        let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
        // The name of the program is in brackets and may contain spaces.
        stat.rsplit_once(')')?.1.split_whitespace().nth(1).map(str::to_owned)
    };
    fs::read_dir("/proc")
        .expect("the processes")
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|id| id.bytes().all(|byte| byte.is_ascii_digit()))
        .filter(|id| parent_of(id).as_deref() == Some(parent))
        .collect()
}
