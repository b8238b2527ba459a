//! The metric with the last day of each council's files and syncs.

use chrono::NaiveTime;
use permanence_service::Services;
use permanence_store::source_days::{SourceDays, source_days};

const NAME: &str = "permanence_source_last_day_timestamp_seconds";
const ABOUT: &str =
    "The start of the last day up to which the files, or a system's sync, have delivered children.";

/// The metric in the Prometheus text format. A council is left out while the database fails.
pub(crate) async fn render(services: &Services) -> String {
    let mut text = format!("# HELP {NAME} {ABOUT}\n# TYPE {NAME} gauge\n");
    for council in services.councils.iter().map(|it| it.code()) {
        let read = services.store.read(async |conn| source_days(conn, council).await);
        let Ok(SourceDays { files, systems, .. }) = read.await else { continue };
        let syncs = systems.iter().map(|(system, day)| ("sync", system.as_str(), *day));
        for (source, system, day) in syncs.chain([("files", "", files)]) {
            let Some(day) = day else { continue };
            let seconds = day.and_time(NaiveTime::MIN).and_utc().timestamp();
            let labels = format!("council=\"{council}\",source=\"{source}\",system=\"{system}\"");
            text += &format!("{NAME}{{{labels}}} {seconds}\n");
        }
    }
    text
}
