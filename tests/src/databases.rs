//! Creates a separate SQLite or PostgreSQL database for each test, and runs each test on both.
//!
//! `PERMANENCE_TEST_POSTGRES` contains the URL of a cluster in which tests may create databases (`.ci/postgres start`).
//! Tests that need it are marked `#[ignore]`, so `cargo test` names them and leaves them to `./test ignored long`.

use std::fs::{self, Permissions};
use std::net::SocketAddr;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::sync::{Arc, LazyLock};

use permanence_api::plugins::Digest;
use permanence_api::store::{Store, migrations};
use tempfile::TempDir;
use tokio_postgres::NoTls;
use uuid::Uuid;

/// Opens a SQLite file. A server writes to it between requests too, so the connection waits for its lock.
pub fn open_sqlite(file: impl AsRef<Path>) -> diesel::SqliteConnection {
    use diesel::Connection as _;
    use diesel::connection::SimpleConnection as _;
    let file = file.as_ref().display().to_string();
    let mut conn = diesel::SqliteConnection::establish(&file).expect("the file opens");
    conn.batch_execute("PRAGMA busy_timeout = 30000").expect("a setting");
    conn
}

/// A database that is removed after the test. Clones refer to the same database.
#[derive(Clone)]
pub struct TestDatabase {
    url: String,
    home: Arc<Home>,
}

enum Home {
    Folder {
        _folder: TempDir,
    },
    Cluster {
        admin: String,
        name: String,
    },
    /// A server of the test's own, which ends with the test.
    Server,
}

impl TestDatabase {
    /// An empty SQLite file.
    pub fn empty_sqlite() -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let url = folder.path().join("permanence.db").display().to_string();
        Self { url, home: Arc::new(Home::Folder { _folder: folder }) }
    }

    /// An empty PostgreSQL database.
    pub fn empty_postgres() -> Self {
        Self::postgres_from("template1")
    }

    fn postgres_from(template: &str) -> Self {
        let admin = std::env::var("PERMANENCE_TEST_POSTGRES").expect(
            "PERMANENCE_TEST_POSTGRES must name a cluster: export it from `.ci/postgres start`",
        );
        let name = format!("t_{}", Uuid::now_v7().simple());
        administer(admin.clone(), format!("CREATE DATABASE {name} TEMPLATE {template}"));
        let (base, query) = admin
            .split_once('?')
            .map_or((admin.as_str(), None), |(base, query)| (base, Some(query)));
        let at = base.rfind('/').filter(|at| *at > "postgresql://".len()).unwrap_or(base.len());
        let mut url = format!("{}/{name}", &base[..at]);
        if let Some(query) = query {
            url = format!("{url}?{query}");
        }
        Self { url, home: Arc::new(Home::Cluster { admin, name }) }
    }

    /// A migrated SQLite file.
    pub fn sqlite() -> Self {
        let database = Self::empty_sqlite();
        write_migrated_sqlite(Path::new(&database.url));
        database
    }

    /// A migrated PostgreSQL database.
    pub fn postgres() -> Self {
        static TEMPLATE: LazyLock<String> = LazyLock::new(postgres_template);
        Self::postgres_from(&TEMPLATE)
    }

    /// A copy of a PostgreSQL database that nobody is connected to.
    pub fn copy(&self) -> Self {
        let Home::Cluster { name, .. } = &*self.home else { panic!("not in the cluster") };
        Self::postgres_from(name)
    }

    /// A migrated database on a PostgreSQL server of the test's own.
    pub fn on_server(url: &str) -> Self {
        Self { url: url.to_owned(), home: Arc::new(Home::Server) }.migrated()
    }

    fn migrated(self) -> Self {
        migrations::run(&self.url).expect("the migrations apply");
        self
    }

    /// Its URL, as in the server's configuration.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The same PostgreSQL database with other text in its URL.
    pub fn replacing(&self, old: &str, new: &str) -> Self {
        assert!(self.url.contains(old), "the URL has a different form");
        Self { url: self.url.replacen(old, new, 1), home: Arc::clone(&self.home) }
    }

    /// The role and the password in the URL of a PostgreSQL database, and the address of its server.
    fn parts(&self) -> (&str, SocketAddr) {
        let rest = self.url.split_once("://").expect("a URL").1;
        let (role, place) = rest.split_once('@').expect("a role");
        let address = place.split('/').next().expect("an address");
        (role, address.parse().expect("a numeric address"))
    }

    /// The address of the PostgreSQL server.
    pub fn address(&self) -> SocketAddr {
        self.parts().1
    }

    /// The same PostgreSQL database, reached at another address.
    pub fn at(&self, address: SocketAddr) -> Self {
        self.replacing(&self.address().to_string(), &address.to_string())
    }

    /// The same PostgreSQL database for another role (`name`, or `name:password`).
    pub fn for_role(&self, role: &str) -> Self {
        self.replacing(self.parts().0, role)
    }

    /// Opens a store on it.
    pub async fn store(&self) -> Store {
        Store::connect(&self.url).await.expect("the database opens")
    }

    /// Runs SQL directly, without the server.
    pub async fn run(&self, sql: &str) {
        self.try_run(sql).await.expect("the SQL is valid");
    }

    /// Runs SQL directly, without the server. An error of the database is returned as text.
    pub async fn try_run(&self, sql: &str) -> Result<(), String> {
        match &*self.home {
            Home::Folder { .. } => {
                use diesel::connection::SimpleConnection as _;
                open_sqlite(&self.url).batch_execute(sql).map_err(|fault| fault.to_string())
            }
            Home::Cluster { .. } | Home::Server => {
                let (client, driver) = tokio_postgres::connect(&self.url, NoTls)
                    .await
                    .expect("the database accepts connections");
                tokio::spawn(driver);
                let said = client.batch_execute(sql).await;
                said.map_err(|fault| {
                    fault.as_db_error().map_or(fault.to_string(), |said| said.message().to_owned())
                })
            }
        }
    }

    /// The rows of a query that returns a single text column, `line`.
    pub async fn lines(&self, sql: &str) -> Vec<String> {
        #[derive(diesel::QueryableByName)]
        struct Line {
            #[diesel(sql_type = diesel::sql_types::Text)]
            line: String,
        }
        match &*self.home {
            Home::Folder { .. } => {
                use diesel::RunQueryDsl as _;
                let mut conn = open_sqlite(&self.url);
                let lines: Vec<Line> = diesel::sql_query(sql).load(&mut conn).expect("lines");
                lines.into_iter().map(|line| line.line).collect()
            }
            Home::Cluster { .. } | Home::Server => {
                let (client, driver) = tokio_postgres::connect(&self.url, NoTls)
                    .await
                    .expect("the database accepts connections");
                tokio::spawn(driver);
                let rows = client.query(sql, &[]).await.expect("lines");
                rows.iter().map(|row| row.get("line")).collect()
            }
        }
    }

    /// Removes the triggers that protect the audit, as the owner of a database could.
    pub async fn unguard(&self) {
        match &*self.home {
            Home::Folder { .. } => {
                self.run(
                    "DROP TRIGGER audit_events_no_update; DROP TRIGGER audit_events_only_redact; DROP TRIGGER audit_events_no_delete",
                )
                .await;
            }
            Home::Cluster { .. } | Home::Server => {
                self.run("ALTER TABLE audit_events DISABLE TRIGGER ALL").await
            }
        }
    }

    /// Runs SQL in a PostgreSQL transaction that stays open until the returned value is dropped.
    pub async fn hold(&self, sql: &str) -> tokio_postgres::Client {
        let (client, driver) = tokio_postgres::connect(&self.url, NoTls)
            .await
            .expect("the database accepts connections");
        tokio::spawn(driver);
        client.batch_execute(&format!("BEGIN; {sql}")).await.expect("the SQL is valid");
        client
    }

    /// A new role of the PostgreSQL server, without any rights on this database except to connect.
    pub async fn role(&self) -> TestRole {
        let name = format!("r_{}", Uuid::now_v7().simple());
        self.run(&format!("CREATE ROLE {name} LOGIN PASSWORD '{name}'")).await;
        let database = self.for_role(&format!("{name}:{name}"));
        TestRole { name, database, owner: self.clone() }
    }

    /// Whether it is PostgreSQL.
    pub fn is_postgres(&self) -> bool {
        !matches!(*self.home, Home::Folder { .. })
    }
}

/// Writes a copy of an SQLite file that is migrated once for all tests.
pub fn write_migrated_sqlite(path: &Path) {
    static MIGRATED: LazyLock<Vec<u8>> = LazyLock::new(|| {
        let database = TestDatabase::empty_sqlite().migrated();
        fs::read(database.url()).expect("the file")
    });
    fs::write(path, &*MIGRATED).expect("a copy");
    fs::set_permissions(path, Permissions::from_mode(0o600)).expect("its mode");
}

/// The name of a migrated database to copy. It stays in the cluster, and is named after the text of the migrations.
fn postgres_template() -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../migrations/postgres");
    let entries = fs::read_dir(folder).expect("the migrations");
    let mut texts: Vec<Vec<u8>> =
        entries.flatten().filter_map(|entry| fs::read(entry.path().join("up.sql")).ok()).collect();
    texts.sort();
    let template = format!("template_{:.16}", Digest::of(&texts.concat()).to_string());
    let database = TestDatabase::empty_postgres().migrated();
    let Home::Cluster { admin, name } = &*database.home else { panic!("not in the cluster") };
    let rename = format!(
        "DO $$ BEGIN ALTER DATABASE {name} RENAME TO {template};
         EXCEPTION WHEN duplicate_database OR unique_violation THEN NULL; END $$"
    );
    administer(admin.clone(), rename);
    template
}

/// A role of a PostgreSQL server that is removed after the test.
pub struct TestRole {
    name: String,
    database: TestDatabase,
    owner: TestDatabase,
}

impl TestRole {
    /// Its name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The database, as this role uses it.
    pub fn database(&self) -> TestDatabase {
        self.database.clone()
    }
}

impl Drop for TestRole {
    fn drop(&mut self) {
        let name = &self.name;
        administer(self.owner.url.clone(), format!("DROP OWNED BY {name}; DROP ROLE {name}"));
    }
}

impl Drop for Home {
    fn drop(&mut self) {
        if let Self::Cluster { admin, name } = self {
            administer(admin.clone(), format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)"));
        }
    }
}

/// Runs one statement on the cluster, on a separate thread because the caller may be inside a runtime.
fn administer(url: String, statement: String) {
    let thread = std::thread::spawn(move || {
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        runtime.block_on(async move {
            let (client, driver) = tokio_postgres::connect(&url, NoTls)
                .await
                .expect("the cluster accepts connections");
            let driver = tokio::spawn(driver);
            client.batch_execute(&statement).await.expect("the statement succeeds");
            drop(client);
            driver.await.expect("the driver ends").expect("the connection ends");
        });
    });
    thread.join().expect("the statement was run");
}

/// Runs each test on both databases, as `name::sqlite` and `name::postgres`.
///
/// ```text
/// on_both_databases!(
///     async fn a_behaviour(database: &TestDatabase) { ... }
/// );
/// ```
///
/// With parentheses rustfmt formats the tests; with braces it does not.
#[macro_export]
macro_rules! on_both_databases {
    ($($(#[$doc:meta])* async fn $name:ident($database:ident: &TestDatabase $(,)?) $body:block)*) => {$(
        $(#[$doc])*
        mod $name {
            use super::*;

            async fn promise($database: &$crate::databases::TestDatabase) $body

            #[tokio::test]
            async fn sqlite() {
                promise(&$crate::databases::TestDatabase::sqlite()).await;
            }

            #[tokio::test]
            #[ignore = "needs PostgreSQL: run ./test ignored long"]
            async fn postgres() {
                promise(&$crate::databases::TestDatabase::postgres()).await;
            }
        }
    )*};
}
