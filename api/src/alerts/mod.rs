//! One list of what is wrong with this installation, for `config check`, the operator's mail and the metrics.
//!
//! Each alert says what to do, and names no child. Nothing stores the list: an alert ends when its cause does.

mod feeds;
mod installation;
pub(crate) mod mail;
pub(crate) mod running;

use std::collections::BTreeSet;
use std::fmt;

use chrono::{DateTime, Utc};
use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_host::plugins::Councils;
use permanence_http::app::State;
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

    /// The labels of its metric. They also say whether two alerts are about the same thing.
    fn labels(&self) -> String {
        let council = self.council.as_ref().map_or("", CouncilCode::as_str);
        format!("code=\"{}\",council=\"{council}\"", self.code)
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

/// Joins the two lists. An export whose import failed needs no line of its own.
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

/// The alerts and the free space in the Prometheus text format.
pub(crate) fn metrics(state: State) -> LocalBoxFuture<'static, String> {
    Box::pin(async move {
        let councils = state.services.latest().councils;
        let alerts = all(&state.config, &state.store, &councils, state.clock).await;
        let gauge = |name: &str, about: &str, values: Vec<(String, u64)>| {
            let lines =
                values.iter().map(|(labels, value)| format!("{name}{{{labels}}} {value}\n"));
            format!("# HELP {name} {about}\n# TYPE {name} gauge\n{}", lines.collect::<String>())
        };
        let labels: BTreeSet<String> = alerts.iter().map(Alert::labels).collect();
        let disks = installation::disks(&state.config).into_iter();
        let disks =
            disks.map(|it| (format!("folder={:?}", it.folder.display().to_string()), it.free));
        gauge(
            "permanence_alert",
            "An alert that is on the list.",
            labels.into_iter().map(|it| (it, 1)).collect(),
        ) + &gauge("permanence_disk_free_bytes", "The free space for a folder.", disks.collect())
    })
}

/// A time as people in England read it.
fn local(time: DateTime<Utc>) -> String {
    london::local(time).format("%-d %B %Y at %H:%M").to_string()
}
