//! The stage on which one story runs: a server of its own, that server's clock, and the client that calls it.

use std::cell::Cell;
use std::net::TcpListener;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use actix_web::dev::ServerHandle;
use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::rulebook::Policy;
use permanence_host::plugins::{Council, Councils};
use permanence_http::app::AppState;
use permanence_http::auth::{Authenticator, DevelopmentKey, Minted, Role};
use permanence_http::server::build_plain_server;
use permanence_service::config::Config;
use permanence_store::Store;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use reqwest::header::ETAG;
use reqwest::{Client, Method, RequestBuilder, Url};
use serde_json::{Map, Value};
use tokio::task::JoinHandle;

use super::compare::plain;
use super::operations::Api;
use super::step::Person;
use crate::Failure;

/// Time after which a request counts as lost.
const TIMEOUT: Duration = Duration::from_secs(120);

pub(super) struct Stage {
    pub api: &'static Api,
    council: Arc<Council>,
    address: Url,
    audience: String,
    key: DevelopmentKey,
    client: Client,
    now: &'static AtomicI64,
    /// How often the social worker has been replaced.
    workers: Cell<u32>,
    server: ServerHandle,
    running: JoinHandle<std::io::Result<()>>,
}

pub(super) struct Response {
    pub status: u16,
    pub etag: Option<String>,
    pub text: String,
    /// `null` if the text is not JSON.
    pub json: Value,
}

impl Stage {
    /// Starts a server with the default settings. It has no background work, so only the story's requests change anything.
    pub async fn open(
        api: &'static Api,
        council: &Arc<Council>,
        database: &str,
        folder: &Path,
        now: &'static AtomicI64,
    ) -> Result<Self, Failure> {
        let mut config = Config::load(None, std::iter::empty())?;
        config.database.reads = folder.join("reads").display().to_string();
        config.server.workers = 1;
        config.server.metrics_port = 0;
        let audience = config.auth.audience.clone();
        let key = DevelopmentKey::ephemeral()?;
        let auth = Authenticator::new(&config.auth, &config.limits, Some(&key));
        let councils: Councils = std::iter::once(Arc::clone(council)).collect();
        let store = Store::connect(database).await?;
        let state = AppState::new(config, Clock::Moved(now), auth, store, councils)?;
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let address = Url::parse(&format!("http://{}", listener.local_addr()?))?;
        // Reading the system's certificates would take longer than a short story.
        let client = Client::builder().no_proxy().tls_certs_only([]).timeout(TIMEOUT).build()?;
        let server = build_plain_server(state, listener, api.routes)?;
        let handle = server.handle();
        let running = actix_web::rt::spawn(server);
        let council = Arc::clone(council);
        Ok(Self {
            api,
            council,
            address,
            audience,
            key,
            client,
            now,
            workers: Cell::new(0),
            server: handle,
            running,
        })
    }

    pub async fn close(self) {
        drop(self.client);
        self.server.stop(false).await;
        // The story has ended, so how its server ends changes nothing.
        let _ = self.running.await;
    }

    pub fn move_to(&self, moment: DateTime<Utc>) {
        self.now.store(moment.timestamp(), Ordering::SeqCst);
    }

    /// The user id of the person whom a story calls `social_worker`. A variation can replace that person.
    pub fn worker(&self) -> String {
        match self.workers.get() {
            0 => Role::SocialWorker.as_str().to_owned(),
            count => format!("new_worker_{count}"),
        }
    }

    pub fn replace_worker(&self) {
        self.workers.set(self.workers.get() + 1);
    }

    pub fn subject(&self, person: &Person) -> String {
        if person.subject == Role::SocialWorker.as_str() {
            self.worker()
        } else {
            person.subject.clone()
        }
    }

    pub fn now(&self) -> DateTime<Utc> {
        Clock::Moved(self.now).now()
    }

    pub fn today(&self) -> NaiveDate {
        Clock::Moved(self.now).today()
    }

    /// The edition that applies today.
    pub fn policy(&self) -> Option<&Policy> {
        self.council.policy().on(self.today())
    }

    pub fn is_in_latest_edition(&self) -> bool {
        let latest = self.council.policy().editions().last();
        latest.zip(self.policy()).is_some_and(|(latest, today)| std::ptr::eq(latest, today))
    }

    /// The address for a path of the API description.
    pub fn url(&self, path: &str, parameters: &Map<String, Value>) -> Url {
        let segments = path.split('/').skip(1).map(|segment| {
            match segment.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) {
                Some("council") => self.council.code().to_string(),
                Some(name) => parameters.get(name).map(plain).unwrap_or_default(),
                None => segment.to_owned(),
            }
        });
        let mut url = self.address.clone();
        if let Ok(mut path) = url.path_segments_mut() {
            path.clear().extend(segments);
        }
        url
    }

    /// A request with a token that has the person's one role.
    pub fn request(
        &self,
        person: &Person,
        method: Method,
        url: Url,
    ) -> Result<RequestBuilder, String> {
        // Tokens use real time, whatever the day of the story.
        let now = Clock::System.now().timestamp();
        let token = self.key.mint(&Minted {
            subject: &self.subject(person),
            councils: &[self.council.code().to_string()],
            roles: &[person.role],
            teams: std::slice::from_ref(&person.team),
            audience: &self.audience,
            from: now,
            until: now + 3600,
        })?;
        Ok(self.client.request(method, url).bearer_auth(token))
    }
}

impl Response {
    pub async fn to(request: RequestBuilder) -> Result<Self, String> {
        let lost = |cause: reqwest::Error| format!("no response: {}", with_causes(&cause));
        let response = request.send().await.map_err(lost)?;
        let status = response.status().as_u16();
        let etag = response.headers().get(ETAG).and_then(|tag| tag.to_str().ok());
        let etag = etag.map(str::to_owned);
        let text = String::from_utf8_lossy(&response.bytes().await.map_err(lost)?).into_owned();
        Ok(Self { status, etag, json: serde_json::from_str(&text).unwrap_or_default(), text })
    }

    pub fn is_success(&self) -> bool {
        self.status < 300
    }
}
