//! The operator's alerts: one list of what is wrong with this installation, for `config check`, the operator's mail and the
//! metrics.
//!
//! Each alert says what to do, and names no child. The list is computed on demand, so an alert ends when its cause does.

mod feeds;
mod installation;
pub(crate) mod mail;
pub(crate) mod running;

use std::fmt;

use chrono::{DateTime, Utc};
use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_host::plugins::Councils;
use permanence_http::app::AppState;
use permanence_http::metrics::Metrics;
use permanence_service::config::Config;
use permanence_store::Store;
use permanence_store::clock::Clock;
use serde::{Deserialize, Serialize};

pub(crate) use self::installation::min_free_percent;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Alert {
    /// The kind of alert, as in `docs/operations.md`.
    code: String,
    council: Option<CouncilCode>,
    text: String,
}

impl Alert {
    fn new(code: &str, text: impl Into<String>) -> Self {
        Self { code: code.to_owned(), council: None, text: text.into() }
    }

    fn of(self, council: &CouncilCode) -> Self {
        Self { council: Some(council.clone()), ..self }
    }

    /// Two alerts with the same key are about the same problem. The operator's mail stores the keys in a file.
    fn key(&self) -> String {
        format!("code=\"{}\",council=\"{}\"", self.code, self.council_or_empty())
    }

    fn council_or_empty(&self) -> &str {
        self.council.as_ref().map_or("", CouncilCode::as_str)
    }
}

impl fmt::Display for Alert {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.council {
            Some(council) => write!(f, "{council}: {}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

/// The alerts that need no database.
pub(crate) fn of_installation(config: &Config) -> Vec<Alert> {
    [installation::alerts(config), running::read(config)].concat()
}

pub(crate) async fn of_councils(
    config: &Config,
    store: &Store,
    councils: &Councils,
    clock: Clock,
) -> Vec<Alert> {
    let mut alerts = Vec::new();
    for council in councils.iter().map(|it| it.code()) {
        match feeds::alerts(config, store, council, clock).await {
            Ok(found) => alerts.extend(found.into_iter().map(|it| it.of(council))),
            Err(_) => {
                let text =
                    "The database cannot be read. Run `permanence config check` for the cause.";
                alerts.push(Alert::new("database_failing", text));
                break;
            }
        }
    }
    alerts
}

/// Joins the two lists. A failed export is left out if the council also has a failed import, which explains it.
pub(crate) fn joined(mut of_installation: Vec<Alert>, of_councils: Vec<Alert>) -> Vec<Alert> {
    let is_explained = |export: &Alert| {
        of_councils.iter().any(|it| it.code == "import_failed" && it.council == export.council)
    };
    of_installation.retain(|it| it.code != "export_failed" || !is_explained(it));
    [of_installation, of_councils].concat()
}

async fn all(config: &Config, store: &Store, councils: &Councils, clock: Clock) -> Vec<Alert> {
    joined(of_installation(config), of_councils(config, store, councils, clock).await)
}

/// Adds the alerts and the free disk space to the response of `/metrics`.
pub(crate) fn add_metrics<'a>(
    metrics: &'a mut Metrics,
    state: &'a AppState,
) -> LocalBoxFuture<'a, ()> {
    Box::pin(async move {
        let councils = state.services.latest().councils;
        let alerts = all(&state.config, &state.store, &councils, state.clock).await;
        let series = alerts.iter().map(|alert| {
            ([("code", alert.code.clone()), ("council", alert.council_or_empty().to_owned())], 1)
        });
        metrics.add_labelled_gauge("permanence_alert", "An alert that is on the list", series);
        let disks = installation::disks(&state.config).into_iter();
        metrics.add_labelled_gauge(
            "permanence_disk_free_bytes",
            "The free space for a folder",
            disks.map(|disk| ([("folder", disk.folder.display().to_string())], disk.free)),
        );
    })
}

/// A time as people in England read it.
fn local(time: DateTime<Utc>) -> String {
    london::local(time).format("%-d %B %Y at %H:%M").to_string()
}
