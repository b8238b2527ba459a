//! `permanence serve`: runs the server until it is stopped.

use std::net::TcpListener;

use permanence_cases::retention::start::protect_all;
use permanence_events::mail::Mailer;
use permanence_http::app::{AppState, StartError};
use permanence_imports::service::release_all;
use permanence_os::signals::Reloads;
use permanence_service::config::{Config, ConfigError, LogFormat};
use tracing_subscriber::EnvFilter;

use super::rulebooks::compile;
use super::{Failure, hints, in_use, losses, reload, secrets};
use crate::server::build_server;

/// Serves requests until SIGTERM or SIGINT, then lets open requests finish and moves their reads to the audit log. At SIGHUP it
/// loads the councils of the configuration that `read` returns.
pub(super) fn run(
    config: Config,
    repair: bool,
    read: impl Fn() -> Result<Config, ConfigError> + 'static,
) -> Result<(), Failure> {
    log(&config)?;
    if let Some(warning) = config.copy_warning() {
        tracing::warn!("{warning}");
    }
    config.check_serving()?;
    crate::jobs::background::check_variables()?;
    losses::refuse_missing_database(&config, &config.database.url)?;
    if config.mail.is_on() {
        Mailer::new(&config.mail)?;
    }
    actix_web::rt::System::new().block_on(async {
        // Listen first, because SIGHUP would otherwise end the process while it starts.
        let hangup = Reloads::listen()?;
        let listener = TcpListener::bind((config.server.host.as_str(), config.server.port))
            .map_err(StartError::Io)?;
        let address = listener.local_addr()?;
        let state = AppState::open(config, Some(compile)).await?;
        if state.config.is_development() {
            tracing::warn!(
                "development mode: tokens signed with the development key are accepted; do not use it for real cases"
            );
            if state.councils.is_empty() {
                let why = hints::no_council(&state.councils, &state.config.plugins, true);
                tracing::warn!("{why}");
            }
        }
        let services = state.services.clone();
        losses::before_serving(&services, repair).await?;
        protect_all(&services).await?;
        let _in_use = in_use::mark(&state.config)?;
        secrets::protect(&state.config, &services).await?;
        actix_web::rt::spawn(reload::on_signal(hangup, services.clone(), state.config.clone(), read));
        let server = build_server(state, listener)?;
        permanence_service::return_free_memory();
        tracing::info!(%address, docs = format!("http://{address}/docs/"), "serving");
        server.await?;
        losses::check_logs(&services).await;
        release_all(&services).await;
        // Move the last reads to the audit log now: in a container, the journal's folder may vanish with this process.
        if let Err(cause) = services.reads.drain(&services.store).await {
            tracing::error!(
                error = &cause as &dyn std::error::Error,
                "reads not moved to the audit log; keep the folder in `database.reads` for the next start"
            );
        }
        Ok(())
    })
}

pub(super) fn log(config: &Config) -> Result<(), Failure> {
    let filter = EnvFilter::try_new(&config.log.filter)
        .map_err(|cause| format!("configuration key `log.filter`: {cause}"))?;
    let log = tracing_subscriber::fmt().with_env_filter(filter).with_writer(std::io::stderr);
    match config.log.format {
        LogFormat::Text => log.init(),
        LogFormat::Json => log.json().init(),
    }
    Ok(())
}
