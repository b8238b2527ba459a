//! An invented case system, and the job of docs/integration.md that files documents in it.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::{Child, Command};

use super::{Office, Role};

pub const MANUAL: &str = include_str!("../../../../../docs/integration.md");

pub struct CaseSystem {
    listener: TcpListener,
    pub documents: Vec<Document>,
    /// How often it was asked to store one.
    pub uploads: usize,
    /// A file on which it fails to store anything.
    pub locked: Option<&'static str>,
}

pub struct Document {
    /// Such as `child/L-Wren`.
    pub file: String,
    pub id: String,
    pub name: String,
    pub pdf: Vec<u8>,
}

/// A job that waits to hear that its document is stored.
pub struct Waiting {
    job: Child,
    stream: TcpStream,
    reference: Option<String>,
}

impl CaseSystem {
    pub async fn new() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        Self { listener, documents: Vec::new(), uploads: 0, locked: None }
    }

    /// Runs the job, and returns whether it succeeded and what it printed.
    pub async fn run(&mut self, office: &Office) -> (bool, String) {
        let job = self.start(office);
        self.finish(job).await
    }

    /// Runs the job until it has stored a document with these words in its name on a child's file.
    pub async fn run_until(&mut self, office: &Office, words: &str) -> Waiting {
        let mut job = self.start(office);
        loop {
            let (document, stream) = self.next(&mut job).await.expect("such a document");
            let is_last = document.name.contains(words) && document.file.starts_with("child/");
            let reference = self.store(document);
            if is_last {
                return Waiting { job, stream, reference };
            }
            answer(stream, reference).await;
        }
    }

    pub async fn resume(&mut self, waiting: Waiting) -> (bool, String) {
        answer(waiting.stream, waiting.reference).await;
        self.finish(waiting.job).await
    }

    /// The names of the documents on a file, in the order of the alphabet.
    pub fn names(&self, file: &str) -> Vec<&str> {
        let own = self.documents.iter().filter(|it| it.file == file);
        let mut all: Vec<&str> = own.map(|it| it.name.trim_end_matches(".pdf")).collect();
        all.sort_unstable();
        all
    }

    fn start(&self, office: &Office) -> Child {
        let mut programs = MANUAL.split("```python\n").filter_map(|it| it.split("```").next());
        let program = programs.find(|it| it.contains("def store(")).expect("the job");
        let address = self.listener.local_addr().expect("an address");
        Command::new("python3")
            .args(["-B", "-c", program])
            .env("NO_PROXY", "127.0.0.1")
            .env("CASE_SYSTEM_URL", format!("http://{address}"))
            .env("PERMANENCE_URL", office.app.address())
            .env("PERMANENCE_COUNCIL", office.council)
            .env("PERMANENCE_TOKEN", office.app.token(office.council, Role::IntegrationClient))
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .expect("Python")
    }

    async fn finish(&mut self, mut job: Child) -> (bool, String) {
        while let Some((document, stream)) = self.next(&mut job).await {
            answer(stream, self.store(document)).await;
        }
        let ended = job.wait_with_output().await.expect("its output");
        assert!(ended.stderr.is_empty(), "{}", String::from_utf8_lossy(&ended.stderr));
        (ended.status.success(), String::from_utf8(ended.stdout).expect("text"))
    }

    /// The next upload, or `None` when the job has ended.
    async fn next(&self, job: &mut Child) -> Option<(Document, TcpStream)> {
        let stream = tokio::select! {
            accepted = self.listener.accept() => accepted.expect("a connection").0,
            _ = job.wait() => return None,
        };
        let (mut reader, mut head) = (BufReader::new(stream), String::new());
        while !head.ends_with("\r\n\r\n") {
            assert!(reader.read_line(&mut head).await.expect("a line") > 0, "{head}");
        }
        assert!(!head.contains("Authorization"), "the case system got the server's token");
        let length = head.lines().find_map(|it| it.strip_prefix("Content-Length: "));
        let mut pdf = vec![0; length.expect("a length").parse().expect("a number")];
        reader.read_exact(&mut pdf).await.expect("a body");
        assert!(pdf.starts_with(b"%PDF-"), "{head}");
        let target = head.strip_prefix("PUT /").and_then(|it| it.split(' ').next());
        let (file, rest) = target.and_then(|it| it.split_once("/documents/")).expect("a file");
        let (id, name) = rest.split_once("?name=").expect("a name");
        let [file, id, name] = [file, id, name].map(str::to_owned);
        Some((Document { file, id, name, pdf }, reader.into_inner()))
    }

    /// Keeps a document unless the file has its id, and returns its reference.
    fn store(&mut self, new: Document) -> Option<String> {
        self.uploads += 1;
        if self.locked == Some(new.file.as_str()) {
            return None;
        }
        let known = self.documents.iter().position(|it| it.file == new.file && it.id == new.id);
        let place = known.unwrap_or(self.documents.len());
        self.documents.extend(known.is_none().then_some(new));
        Some(format!("DOC-{place}"))
    }
}

impl Waiting {
    pub async fn crash(mut self) {
        self.job.kill().await.expect("the job runs");
    }
}

async fn answer(mut stream: TcpStream, reference: Option<String>) {
    let (status, body) = match reference {
        Some(reference) => (200, format!(r#"{{"reference": "{reference}"}}"#)),
        None => (500, r#"{"error": "The file is locked."}"#.to_owned()),
    };
    let length = body.len();
    let response = format!(
        "HTTP/1.1 {status} Answer\r\ncontent-length: {length}\r\nconnection: close\r\n\r\n{body}"
    );
    stream.write_all(response.as_bytes()).await.expect("the job listens");
}
