//! Loads the councils again when the server receives SIGHUP.

use actix_web::web;
use permanence_host::plugins;
use permanence_os::signals::Reloads;
use permanence_service::config::{Config, ConfigError};
use permanence_service::{Services, rules};
use permanence_store::causes::with_causes;

use super::{Failure, rulebooks};

/// Reloads at each signal. Signals that arrive during a reload cause one more.
pub(super) async fn on_signal(
    mut hangup: Reloads,
    services: Services,
    started_with: Config,
    read: impl Fn() -> Result<Config, ConfigError>,
) {
    while hangup.is_asked().await {
        let outcome = async { reload(&services, &started_with, read()?).await }.await;
        services.reloads.note(outcome.is_err());
        match outcome {
            Ok(changed) => tracing::info!(changed, "rules reloaded"),
            Err(cause) => {
                let error = with_causes(&*cause).replace("\n  - ", " ").replace('\n', "; ");
                tracing::error!(error, "reload failed; the earlier rules stay in service");
            }
        }
        permanence_service::return_free_memory();
    }
}

/// Returns the councils whose rules are new, each with its digest.
async fn reload(
    services: &Services,
    started_with: &Config,
    read: Config,
) -> Result<String, Failure> {
    let mut config = Config {
        plugins: read.plugins.clone(),
        councils: read.councils.clone(),
        ..started_with.clone()
    };
    config.plugins.call_budget_ms = started_with.plugins.call_budget_ms;
    if format!("{config:?}") != format!("{read:?}") {
        tracing::warn!(
            "the configuration has other changes than those of its councils; they need a restart"
        );
    }
    let active = services.latest().councils;
    let councils = web::block({
        let (config, active) = (config.clone(), active.clone());
        move || {
            let settings = rulebooks::settings(&config, config.is_development())
                .map_err(|cause| cause.to_string())?;
            plugins::load_again(&settings, &active).map_err(|cause| cause.to_string())
        }
    });
    let councils = councils.await??;
    config.apply_to(&councils)?;
    let changed: Vec<String> = councils
        .iter()
        .filter(|new| active.iter().all(|old| old.plugin().digest != new.plugin().digest))
        .map(|new| format!("{}={}", new.code(), new.plugin().digest))
        .collect();
    rules::replace(services, councils).await?;
    Ok(changed.join(" "))
}
