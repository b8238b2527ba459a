//! Counts the statements and rows between a server and PostgreSQL, by reading their messages on the way.

use std::collections::{HashMap, HashSet, VecDeque};
use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use permanence_api::plugins::Councils;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

use crate::databases::TestDatabase;
use crate::support::{Listener, TestApp};

/// What the database did for a request.
#[derive(Debug, Default)]
pub struct Work {
    /// The text of each statement, including `BEGIN` and `COMMIT`.
    pub statements: Vec<String>,
    /// The number of rows that they returned or changed.
    pub rows: usize,
    /// The number of statements that their connection had to prepare a second time.
    pub prepared: usize,
}

/// A network to a database.
pub struct Meter {
    database: TestDatabase,
    done: Arc<Mutex<Vec<Statement>>>,
    _listener: Listener,
}

#[derive(Default)]
struct Statement {
    text: String,
    rows: usize,
    is_prepared_again: bool,
}

/// What is known of one connection.
#[derive(Default)]
struct Session {
    /// The prepared statements by name, each with whether it repeats an earlier one.
    named: HashMap<String, (String, bool)>,
    texts: HashSet<String>,
    bound: Option<Statement>,
    /// One entry for each answer that is still to come; none if it only prepares or closes a statement.
    sent: VecDeque<Option<Statement>>,
    transaction: Vec<Statement>,
}

impl Meter {
    pub fn before(database: &TestDatabase) -> Self {
        let (server, done) = (database.address(), Arc::default());
        let counted = Arc::clone(&done);
        let listener = Listener::start(move |client| carry(client, server, Arc::clone(&counted)));
        Self { database: database.at(listener.address()), done, _listener: listener }
    }

    /// A server whose requests are counted. Background work would add statements, also to a request: one that sees the
    /// audit log grow asks what has changed.
    pub async fn server(&self, councils: Councils) -> TestApp {
        TestApp::without_background_work(self.database.clone(), councils).await
    }

    /// Runs a request, and counts its work.
    pub async fn count<T>(&self, request: impl Future<Output = T>) -> (T, Work) {
        self.done.lock().unwrap().clear();
        let answer = request.await;
        let mut work = Work::default();
        for statement in self.done.lock().unwrap().drain(..) {
            work.rows += statement.rows;
            work.prepared += usize::from(statement.is_prepared_again);
            work.statements.push(statement.text);
        }
        (answer, work)
    }
}

/// Whether it depends on the clock that a statement is sent: it sets up a new connection, checks a slow or idle one, or
/// renews a key.
fn is_upkeep(text: &str) -> bool {
    let starts = ["SET ", "SELECT claim_recovery"];
    starts.iter().any(|start| text.starts_with(start))
        || text == "SELECT 1"
        || text.contains("\"cursor_keys\"")
}

/// Whether a statement creates the key for cursors, which the first list of a council does in a transaction of its own.
fn creates_key(text: &str) -> bool {
    text.starts_with(r#"INSERT INTO "cursor_keys""#)
}

impl Session {
    fn client_sent(&mut self, kind: u8, body: &[u8]) {
        let mut texts = body.split(|byte| *byte == 0).map(String::from_utf8_lossy);
        let mut next = || texts.next().unwrap_or_default().into_owned();
        match kind {
            // Parse: a name and a text.
            b'P' => {
                let (name, text) = (next(), next());
                let is_again = !self.texts.insert(text.clone());
                self.named.insert(name, (text, is_again));
            }
            // Bind: a portal and the name of a statement.
            b'B' => {
                let (_, name) = (next(), next());
                let (text, is_prepared_again) = self.named[&name].clone();
                self.bound = Some(Statement { text, rows: 0, is_prepared_again });
            }
            // Sync, and a query without parameters.
            b'S' => self.sent.push_back(self.bound.take()),
            b'Q' => self.sent.push_back(Some(Statement { text: next(), ..Statement::default() })),
            _ => {}
        }
    }

    /// Returns the statements of a transaction when it has ended.
    fn server_sent(&mut self, kind: u8, body: &[u8]) -> Vec<Statement> {
        match (kind, self.sent.front_mut()) {
            // A statement is complete, such as `INSERT 0 1`.
            (b'C', Some(Some(statement))) => {
                let tag = String::from_utf8_lossy(body);
                let last = tag.trim_end_matches('\0').rsplit(' ').next();
                statement.rows += last.and_then(|rows| rows.parse().ok()).unwrap_or(0);
            }
            // The server is ready for the next one, with or without an open transaction.
            (b'Z', _) => self.transaction.extend(self.sent.pop_front().flatten()),
            _ => {}
        }
        if (kind, body) != (b'Z', b"I") {
            return Vec::new();
        }
        let mut ended = std::mem::take(&mut self.transaction);
        let is_of_request = !ended.iter().any(|statement| creates_key(&statement.text));
        ended.retain(|statement| is_of_request && !is_upkeep(&statement.text));
        ended
    }
}

async fn carry(
    mut client: TcpStream,
    server: SocketAddr,
    done: Arc<Mutex<Vec<Statement>>>,
) -> io::Result<()> {
    const ASKS_FOR_TLS: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];
    let mut server = TcpStream::connect(server).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let mut start = sized(&mut client).await?;
    if start == ASKS_FOR_TLS {
        client.write_all(b"N").await?;
        start = sized(&mut client).await?;
    }
    server.write_all(&start).await?;
    let session = Mutex::new(Session::default());
    let ((from_client, to_client), (from_server, to_server)) = (client.split(), server.split());
    let there = pass(from_client, to_server, |kind, body| {
        session.lock().unwrap().client_sent(kind, body);
    });
    let back = pass(from_server, to_client, |kind, body| {
        done.lock().unwrap().extend(session.lock().unwrap().server_sent(kind, body));
    });
    tokio::try_join!(there, back).map(drop)
}

/// Notes each message and passes it on, until the connection ends.
///
/// A request can be answered as soon as it has a row. So rows and `CommandComplete` wait for the message after them, by
/// which their statement is counted.
async fn pass(
    from: impl AsyncRead + Unpin,
    mut to: tokio::net::tcp::WriteHalf<'_>,
    note: impl Fn(u8, &[u8]),
) -> io::Result<()> {
    let (mut from, mut waiting) = (BufReader::new(from), Vec::new());
    loop {
        let kind = from.read_u8().await?;
        let message = sized(&mut from).await?;
        note(kind, &message[4..]);
        waiting.push(kind);
        waiting.extend(message);
        if !matches!(kind, b'D' | b'C') {
            to.write_all(&std::mem::take(&mut waiting)).await?;
        }
    }
}

/// Reads a length of four bytes, which includes itself, and what follows it.
async fn sized(from: &mut (impl AsyncRead + Unpin)) -> io::Result<Vec<u8>> {
    let length = from.read_u32().await?;
    let mut message = length.to_be_bytes().to_vec();
    message.resize(usize::try_from(length).expect("a length"), 0);
    from.read_exact(&mut message[4..]).await?;
    Ok(message)
}
