//! PgBouncer between the server and PostgreSQL, with the settings of the manual.

use std::io::{BufRead as _, BufReader};
use std::net::{SocketAddr, TcpListener};
use std::os::unix::fs::PermissionsExt as _;
use std::process::{Child, Command, Stdio};

use permanence_api::auth::Role;
use permanence_api::store::{Store, migrations};
use serde_json::json;
use tempfile::TempDir;

use super::postgres_cluster::is_root;
use crate::databases::TestDatabase;
use crate::imports::{assert_adds_up, import, invented};
use crate::support::TestApp;

/// A running pooler for one database. It ends with the test.
struct Pooler {
    child: Child,
    database: TestDatabase,
    _folder: TempDir,
}

impl Pooler {
    fn start(database: &TestDatabase, mode: &str) -> Self {
        let manual = include_str!("../../../../../docs/deployment.md");
        let settings = manual.split("```ini\n").nth(1).and_then(|rest| rest.split("```").next());
        let folder = tempfile::tempdir().expect("a folder");
        std::fs::set_permissions(folder.path(), std::fs::Permissions::from_mode(0o755)).unwrap();
        let url = reqwest::Url::parse(database.url()).expect("a URL");
        let users = folder.path().join("users");
        let user = format!("\"{}\" \"{}\"\n", url.username(), url.password().unwrap_or_default());
        std::fs::write(&users, user).expect("a file");
        let address: SocketAddr = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
        let place =
            format!("* = host={} port={}", database.address().ip(), database.address().port());
        let settings = settings
            .expect("the manual has them")
            .replace("permanence = host=db.example.org", &place)
            .replace("6432", &address.port().to_string())
            .replace("/etc/pgbouncer/userlist.txt", users.to_str().expect("a path"))
            .replace("pool_mode = session", &format!("pool_mode = {mode}"));
        let file = folder.path().join("pgbouncer.ini");
        std::fs::write(&file, settings + "unix_socket_dir =\n").expect("a file");
        let mut command = Command::new("/usr/sbin/pgbouncer");
        if is_root() {
            command.args(["--user", "postgres"]);
        }
        let mut child = command.arg(file).stderr(Stdio::piped()).spawn().expect("it is installed");
        let mut log =
            BufReader::new(child.stderr.take().expect("its log")).lines().map_while(Result::ok);
        let pooler = Self { child, database: database.at(address), _folder: folder };
        assert!(log.any(|line| line.contains("process up")), "PgBouncer does not start");
        std::thread::spawn(move || log.count());
        pooler
    }
}

impl Drop for Pooler {
    fn drop(&mut self) {
        // An error means that it has already ended.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL and PgBouncer: run ./test --all"]
async fn session_mode_works_and_keeps_the_time_limits() {
    let pooler = Pooler::start(&TestDatabase::empty_postgres(), "session");
    migrations::run(pooler.database.url()).expect("it migrates");
    let app = TestApp::on(pooler.database.clone()).await;
    let client = app.client("derby", Role::IntegrationClient);
    let create = async |number: usize| {
        let body = json!({ "reference": format!("CH-{number}") });
        let made = client.post("/cases", &body).await;
        client.get(made.expect(201).header("location")).await.expect(200);
    };
    futures_util::future::join_all((0..8).map(create)).await;
    assert_adds_up(&app, &import(&app, invented(10).0).await).await;

    let record = "CREATE TABLE limits (line text); \
        CREATE FUNCTION limits() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        INSERT INTO limits VALUES (current_setting('statement_timeout') || ' ' || current_setting('lock_timeout')); \
        RETURN NEW; END $$; \
        CREATE TRIGGER limits BEFORE INSERT ON cases FOR EACH ROW EXECUTE FUNCTION limits()";
    pooler.database.run(record).await;
    create(8).await;
    assert_eq!(pooler.database.lines("SELECT line FROM limits").await, ["30s 5s"]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL and PgBouncer: run ./test --all"]
async fn transaction_mode_is_refused_at_the_start_with_the_reason() {
    let pooler = Pooler::start(&TestDatabase::postgres(), "transaction");
    let refused = Store::connect(pooler.database.url()).await.err().expect("a refusal");
    assert!(refused.to_string().contains("`pool_mode = session`"), "{refused}");
}
