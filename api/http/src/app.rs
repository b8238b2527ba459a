//! The state of the application: the configuration, database, councils and keys that the server opens at its start.

use std::sync::{Arc, Mutex, PoisonError};

use actix_web::web;
use actix_web::web::Data;
use permanence_host::plugins;
use permanence_host::plugins::{Compile, Councils, LoadError, LoadSettings, PluginsConfigError};
use permanence_service::config::{Config, ConfigError};
use permanence_service::secrets::SecretKeys;
use permanence_service::{ServiceError, Services, rules};
use permanence_store::audit::read_journal::ReadJournal;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::{Store, StoreError};

use crate::auth::{Authenticator, DevelopmentKey};
use crate::openapi::LiveExamples;

/// State available to every handler. A request keeps the same one from its beginning to its end.
#[derive(Clone)]
pub struct AppState {
    pub config: Config,
    pub clock: Clock,
    pub auth: Authenticator,
    pub store: Store,
    /// The councils on this server, with their policies.
    pub councils: Councils,
    pub services: Services,
    /// Examples for the API description, if the server has demonstration data.
    pub examples: LiveExamples,
}

pub type State = Data<AppState>;

/// The current [`AppState`], which each new request takes. It can be replaced while the server runs.
pub struct LatestState(Mutex<State>);

impl LatestState {
    pub fn new(state: State) -> Self {
        Self(Mutex::new(state))
    }

    /// Requests that have begun keep the former state.
    pub fn replace(&self, state: State) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = state;
    }

    pub fn get(&self) -> State {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if !state.services.is_latest() {
            let services = state.services.latest();
            let councils = services.councils.clone();
            *state = Data::new(AppState { councils, services, ..AppState::clone(&state) });
        }
        state.clone()
    }
}

#[derive(Debug, thiserror::Error)]
pub enum StartError {
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error("database: {0}")]
    Store(#[from] StoreError),
    #[error("{0}")]
    Key(String),
    /// The `plugins` section of the configuration is invalid.
    #[error(transparent)]
    Plugins(#[from] PluginsConfigError),
    #[error(transparent)]
    Refused(#[from] LoadError),
    #[error("cannot listen: {0}")]
    Io(#[from] std::io::Error),
    #[error("the councils' rulebooks cannot be stored: {}", with_causes(.0))]
    Rules(#[from] ServiceError),
}

impl AppState {
    /// Opens everything that the configuration names. `compile` reads rulebooks in YAML.
    pub async fn open(config: Config, compile: Option<Compile>) -> Result<Self, StartError> {
        config.check_clock()?;
        let key = match config.is_development() {
            true => {
                Some(DevelopmentKey::open(&config.auth.development_key).map_err(StartError::Key)?)
            }
            false => None,
        };
        let auth = Authenticator::new(&config.auth, &config.limits, key.as_ref());
        let settings =
            LoadSettings { compile, ..config.plugins.settings(config.is_development())? };
        let loaded = web::block(move || plugins::load(&settings)).await;
        let loaded = loaded.map_err(std::io::Error::other)??;
        let store = Store::connect(&config.database.url).await?;
        let clock = config.clock()?;
        let mut state = Self::new(config, clock, auth, store, loaded.councils)?;
        state.services.secrets = Arc::new(SecretKeys::load(&state.config.secrets)?);
        state.services.checkpoints = state.config.destruction_log();
        rules::record_start(&state.services).await?;
        Ok(state)
    }

    /// Builds the state from its parts, as for a temporary database: without a destruction log or keys for secrets.
    pub fn new(
        config: Config,
        clock: Clock,
        auth: Authenticator,
        store: Store,
        councils: Councils,
    ) -> Result<Self, StartError> {
        config.apply_to(&councils)?;
        let folder = config.database.reads_folder();
        permanence_service::data_files::create_folder(&folder)
            .map_err(|cause| StoreError::from(cause).in_path(&folder))?;
        let reads = Arc::new(ReadJournal::open(&folder)?);
        let services = Services {
            store: store.clone(),
            reads,
            clock,
            councils: councils.clone(),
            council_settings: Arc::new(config.councils.clone()),
            reloads: Arc::default(),
            logs: Arc::default(),
            failures: Arc::default(),
            last_success: Arc::default(),
            cursor_keys: Arc::default(),
            secrets: Arc::default(),
            kept: Arc::default(),
            settled: Arc::default(),
            settled_for_good: Arc::default(),
            followed_up: Arc::default(),
            imports: Arc::default(),
            webhooks: Arc::new(config.webhooks.clone()),
            mail: Arc::new(config.mail.clone()),
            scratch: config.database.scratch_folder(),
            checkpoints: None,
        };
        Ok(Self {
            config,
            clock,
            auth,
            store,
            councils,
            services,
            examples: LiveExamples::default(),
        })
    }
}
