//! Mails the list of alerts to the operator: once a day, and again on that day only if it has a new kind of alert.

use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::path::PathBuf;

use chrono::NaiveDate;
use permanence_events::mail::Mailer;
use permanence_imports::summary::counted;
use permanence_service::config::Config;
use permanence_service::{Services, data_files};
use permanence_store::private;
use serde::{Deserialize, Serialize};

use super::Alert;

/// What this server has mailed on one day. It is in a file, because the database may be what has failed.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Mailed {
    on: NaiveDate,
    to: String,
    labels: BTreeSet<String>,
}

fn file(config: &Config) -> PathBuf {
    config.database.reads_folder().join("mailed-alerts.json")
}

pub(crate) fn is_on(config: &Config) -> bool {
    config.mail.is_on() && !config.mail.operator.is_empty()
}

/// Returns the number of alerts, and whether they were mailed now.
pub(crate) async fn send(config: &Config, services: &Services) -> Result<(usize, bool), String> {
    let alerts = super::all(config, &services.store, &services.councils, services.clock).await;
    let (on, to) = (services.today(), config.mail.operator.clone());
    let earlier = fs::read(file(config)).ok().and_then(|it| serde_json::from_slice(&it).ok());
    let mut mailed = earlier.filter(|it: &Mailed| it.on == on && it.to == to).unwrap_or(Mailed {
        on,
        to,
        labels: BTreeSet::new(),
    });
    if alerts.iter().all(|it| mailed.labels.contains(&it.key())) {
        return Ok((alerts.len(), false));
    }
    let (count, host) = (counted(alerts.len(), "alert", "alerts"), &config.mail.front_end);
    let lines: String = alerts.iter().map(|it| format!("- {it}\n\n")).collect();
    let text = format!(
        "The server of {host} needs you:\n\n{lines}To see the current list, run `permanence config check`. With the Debian package, that is `sudo permanence-admin config check`.\n"
    );
    let mut mailer = Mailer::new(&config.mail).map_err(|cause| cause.to_string())?;
    mailer.send_to_operator(&format!("Permanence server: {count}"), &text, services.now()).await?;
    mailed.labels.extend(alerts.iter().map(Alert::key));
    let note = || {
        data_files::prepare_file(&file(config))?;
        private::create_file(&file(config))?.write_all(&serde_json::to_vec(&mailed)?)
    };
    if let Err(cause) = note() {
        tracing::warn!(
            error = &cause as &dyn std::error::Error,
            "the alerts will be mailed again, because `database.reads` cannot be written"
        );
    }
    Ok((alerts.len(), true))
}
