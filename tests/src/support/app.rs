//! One server.

use std::collections::{HashMap, HashSet};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use actix_web::dev::{Server, ServerHandle};
use actix_web::rt::System;
use chrono::{DateTime, Utc};
use permanence_api::app::AppState;
use permanence_api::auth::{Authenticator, DevelopmentKey, Minted, Role};
use permanence_api::build_server;
use permanence_api::clock::Clock;
use permanence_api::config::Config;
use permanence_api::jobs::{self, MailTotals, send_mail};
use permanence_api::plugins::Councils;
use permanence_api::routes;
use permanence_api::service::Services;
use permanence_http::server::build_plain_server;
use reqwest::Method;
use tempfile::TempDir;
use tokio::sync::OnceCell;

use super::chair::{Appointment, CHAIR};
use super::{Asked, Client};
use crate::databases::TestDatabase;

/// The moment at which every test takes place, unless it says otherwise.
pub const NOW: &str = "2026-03-02T09:30:00Z";

/// A server with its database and the key that its callers' tokens are made with.
pub struct TestApp {
    address: String,
    key: DevelopmentKey,
    server: ServerHandle,
    services: Services,
    runtime: System,
    thread: Option<std::thread::JoinHandle<()>>,
    client: reqwest::Client,
    database: TestDatabase,
    _reads: TempDir,
    /// The tokens of the ready-made chair, and the councils at which they are appointed.
    chair_tokens: Mutex<HashSet<String>>,
    appointed: Mutex<HashMap<String, Arc<OnceCell<()>>>>,
}

impl TestApp {
    /// A server on this database, with the workspace's councils, at [`NOW`].
    pub async fn on(database: TestDatabase) -> Self {
        Self::with(database, super::councils(), NOW, &[]).await
    }

    /// A server with councils, a moment and settings (as variables of the environment) of the test's own.
    pub async fn with(
        database: TestDatabase,
        councils: Councils,
        now: &str,
        settings: &[(&str, &str)],
    ) -> Self {
        let now = DateTime::parse_from_rfc3339(now).expect("a moment").with_timezone(&Utc);
        Self::with_clock(database, councils, Clock::Fixed(now), settings).await
    }

    /// The same with a clock that the test can move.
    pub async fn with_clock(
        database: TestDatabase,
        councils: Councils,
        clock: Clock,
        settings: &[(&str, &str)],
    ) -> Self {
        Self::start(database, councils, clock, settings, build_server).await
    }

    /// A server at [`NOW`] that only answers requests. It runs no imports or webhooks, and moves no reads to the audit log.
    pub async fn without_background_work(database: TestDatabase, councils: Councils) -> Self {
        let clock = Clock::Fixed(NOW.parse().expect("a moment"));
        let build = |state, listener| build_plain_server(state, listener, routes::configure);
        Self::start(database, councils, clock, &[], build).await
    }

    async fn start(
        database: TestDatabase,
        councils: Councils,
        clock: Clock,
        settings: &[(&str, &str)],
        build: fn(AppState, TcpListener) -> std::io::Result<Server>,
    ) -> Self {
        let variables =
            settings.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        let reads = tempfile::tempdir().expect("a temporary folder");
        let folder = reads.path().display().to_string();
        // Tests run the due work themselves, at the time that they choose.
        let own = [("DATABASE__READS", folder), ("JOBS__RUN_EVERY_MINUTES", "0".to_owned())]
            .map(|(name, value)| (format!("PERMANENCE__{name}"), value));
        let variables = own.into_iter().chain(variables);
        let config = Config::load(None, variables).expect("the settings are good");
        let key = DevelopmentKey::ephemeral().expect("a key");
        let auth = Authenticator::new(&config.auth, &config.limits, Some(&key));
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = format!("http://{}", listener.local_addr().expect("an address"));
        let url = database.url().to_owned();
        let (started, starts) = std::sync::mpsc::channel();
        let thread = std::thread::spawn(move || {
            System::new().block_on(async move {
                let store =
                    permanence_api::store::Store::connect(&url).await.expect("the database opens");
                let mut state =
                    AppState::new(config, clock, auth, store, councils).expect("the journal opens");
                // Tests copy their databases freely, so only one that names a folder has a destruction log. `Process` always has one.
                if !state.config.database.checkpoints.is_empty() {
                    state.services.checkpoints = state.config.destruction_log();
                }
                let services = state.services.clone();
                let server = build(state, listener).expect("the server starts");
                let handles = (server.handle(), services, System::current());
                assert!(started.send(handles).is_ok(), "the test waits");
                server.await.expect("the server ends well");
            });
        });
        let (server, services, runtime) = tokio::task::spawn_blocking(move || starts.recv())
            .await
            .expect("waiting")
            .expect("the server starts");
        // Reading the system's certificates would take longer than many a test.
        let client = reqwest::Client::builder()
            .tls_certs_only([])
            // On a busy machine, the server could close an idle connection just as a request is sent on it.
            .pool_idle_timeout(Duration::from_secs(1))
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .expect("a client");
        let thread = Some(thread);
        let (chair_tokens, appointed) = Default::default();
        Self {
            address,
            key,
            server,
            services,
            runtime,
            thread,
            client,
            database,
            _reads: reads,
            chair_tokens,
            appointed,
        }
    }

    /// Lets the server send the mail that is due, as it does every minute.
    pub async fn send_mail(&self, council: &str) -> MailTotals {
        let council = council.parse().expect("a code");
        self.in_server(async move |services| send_mail(&services, &council).await)
            .await
            .expect("mail is sent")
    }

    /// Lets the server do its daily work.
    pub async fn run_jobs(&self) -> Result<(), String> {
        let done = self
            .in_server(async |services| jobs::run(&services, services.clock.today(), None).await);
        done.await.map(drop).map_err(|cause| format!("{cause:?}"))
    }

    async fn in_server<T: Send + 'static>(
        &self,
        work: impl AsyncFnOnce(Services) -> T + Send + 'static,
    ) -> T {
        let services = self.services.clone();
        let (done, result) = tokio::sync::oneshot::channel();
        self.runtime.arbiter().spawn_fn(move || {
            actix_web::rt::spawn(async move { done.send(work(services).await).is_ok() });
        });
        result.await.expect("the server runs")
    }

    /// The database behind the server.
    pub fn database(&self) -> &TestDatabase {
        &self.database
    }

    /// Where it answers.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// A token for this role at this council, good for an hour.
    pub fn token(&self, council: &str, role: Role) -> String {
        self.mint(&format!("test-{}", role.as_str()), &[council], &[role], &[], 3600)
    }

    /// A token with everything said.
    pub fn mint(
        &self,
        subject: &str,
        councils: &[&str],
        roles: &[Role],
        teams: &[&str],
        lives: i64,
    ) -> String {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970");
        let now = i64::try_from(now.as_secs()).expect("a moment");
        let owned =
            |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
        let token = self
            .key
            .mint(&Minted {
                subject,
                councils: &owned(councils),
                roles,
                teams: &owned(teams),
                audience: "permanence",
                from: now.min(now + lives) - 60,
                until: now + lives,
            })
            .expect("a token");
        if subject == CHAIR {
            self.chair_tokens.lock().expect("a lock").insert(token.clone());
        }
        token
    }

    /// A client with a token for this role.
    pub fn client(&self, council: &str, role: Role) -> Client {
        self.client_with(council, &self.token(council, role))
    }

    /// A client with this token.
    pub fn client_with(&self, council: &str, token: &str) -> Client {
        let mut client = Client::new(&self.client, &self.address, council, token);
        if self.chair_tokens.lock().expect("a lock").contains(token) {
            let mut all = self.appointed.lock().expect("a lock");
            let done = Arc::clone(all.entry(council.to_owned()).or_default());
            let administrator = self.client(council, Role::PanelAdministrator);
            client.appointment = Some(Arc::new(Appointment { administrator, done }));
        }
        client
    }

    /// A client of the user with this subject, role and teams.
    pub fn user(&self, council: &str, subject: &str, role: Role, teams: &[&str]) -> Client {
        self.client_with(council, &self.mint(subject, &[council], &[role], teams, 3600))
    }

    /// A request without a token.
    pub fn ask(&self, method: Method, path: &str) -> Asked {
        Asked::new(self.client.request(method, format!("{}{path}", self.address)))
    }

    /// A GET without a token.
    pub fn get(&self, path: &str) -> Asked {
        self.ask(Method::GET, path)
    }

    /// A POST without a token.
    pub fn post(&self, path: &str) -> Asked {
        self.ask(Method::POST, path)
    }

    /// A PATCH without a token.
    pub fn patch(&self, path: &str) -> Asked {
        self.ask(Method::PATCH, path)
    }

    /// A PUT without a token.
    pub fn put(&self, path: &str) -> Asked {
        self.ask(Method::PUT, path)
    }

    /// Stops the server before the test ends.
    pub fn stop(&mut self) {
        // The server has a thread and a runtime of its own: telling it to stop needs nobody to wait, joining it does.
        drop(self.server.stop(false));
        if let Some(thread) = self.thread.take() {
            let ended = thread.join();
            assert!(std::thread::panicking() || ended.is_ok(), "the server panicked");
        }
    }
}

impl Drop for TestApp {
    fn drop(&mut self) {
        self.stop();
    }
}
