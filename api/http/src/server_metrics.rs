//! The gauges of `/metrics` that describe the server: its plugins, its background work, its data sources and its settings.

use std::sync::atomic::Ordering;

use chrono::NaiveTime;
use permanence_host::plugins::{Council, Councils};
use permanence_service::Services;
use permanence_service::config::Config;
use permanence_store::source_days::{SourceDays, source_days};

use crate::metrics::Metrics;

pub(crate) async fn add_all(metrics: &mut Metrics, config: &Config, services: &Services) {
    add_plugins(metrics, &services.councils);
    add_background_work(metrics, services);
    if let Ok(count) = services.store.not_overwritten().await {
        metrics.add_gauge(
            "permanence_redactions_not_overwritten",
            "Approved redactions whose traces may still be in the SQLite file",
            count,
        );
    }
    add_sources(metrics, services).await;
    add_installation(metrics, config);
    add_destruction_log(metrics, services);
}

/// Adds the health and the digest of each council's plugin.
pub fn add_plugins(metrics: &mut Metrics, councils: &Councils) {
    let label = |council: &Council| ("council", council.code().to_string());
    metrics.add_labelled_gauge(
        "permanence_plugin_serving",
        "Whether a council's plugin is in service; 0 after repeated failures",
        councils.iter().map(|council| ([label(council)], council.health().serving)),
    );
    metrics.add_labelled_gauge(
        "permanence_plugin_lost_threads",
        "Threads stuck in plugin calls that never returned",
        councils.iter().map(|council| ([label(council)], council.health().lost_threads)),
    );
    metrics.add_labelled_gauge(
        "permanence_rulebook_info",
        "The SHA-256 of the library or rulebook file that is in service",
        councils
            .iter()
            .map(|council| ([label(council), ("sha256", council.plugin().digest.to_string())], 1)),
    );
}

fn add_background_work(metrics: &mut Metrics, services: &Services) {
    metrics.add_gauge(
        "permanence_jobs_last_success_timestamp_seconds",
        "Time of the last success of the due work of all councils",
        services.last_success.jobs.load(Ordering::Relaxed),
    );
    metrics.add_gauge(
        "permanence_reads_last_success_timestamp_seconds",
        "Time of the last success of moving read events to the audit trail",
        services.last_success.reads.load(Ordering::Relaxed),
    );
    metrics.add_gauge(
        "permanence_mail_last_success_timestamp_seconds",
        "Time of the last success of handing the due messages to the mail server",
        services.last_success.mail.load(Ordering::Relaxed),
    );
    metrics.add_gauge(
        "permanence_reload_failed",
        "Whether the last reload failed, so that the earlier rules are still in service",
        services.reloads.has_failed(),
    );
}

/// Adds the last day that each council's files and syncs cover. A council is left out while the database fails.
async fn add_sources(metrics: &mut Metrics, services: &Services) {
    let mut series = Vec::new();
    for council in services.councils.iter().map(|it| it.code()) {
        let read = services.store.read(async |conn| source_days(conn, council).await);
        let Ok(SourceDays { files, systems, .. }) = read.await else { continue };
        let syncs = systems.iter().map(|(system, day)| ("sync", system.as_str(), *day));
        for (source, system, day) in syncs.chain([("files", "", files)]) {
            let Some(day) = day else { continue };
            let labels = [
                ("council", council.to_string()),
                ("source", source.to_owned()),
                ("system", system.to_owned()),
            ];
            series.push((labels, day.and_time(NaiveTime::MIN).and_utc().timestamp()));
        }
    }
    metrics.add_labelled_gauge(
        "permanence_source_last_day_timestamp_seconds",
        "The start of the last day up to which the files, or a system's sync, have delivered children",
        series,
    );
}

fn add_installation(metrics: &mut Metrics, config: &Config) {
    metrics.add_gauge(
        "permanence_backup_last_success_timestamp_seconds",
        "When the newest backup was complete; 0 if none is known",
        config.last_backup().map_or(0, |at| at.timestamp()),
    );
    metrics.add_gauge(
        "permanence_clock_fixed",
        "Whether `clock.fixed` is set, so that no further child becomes overdue",
        !config.clock.fixed.is_empty(),
    );
    metrics.add_gauge(
        "permanence_copy",
        "Whether `copy` is set, so that mail, webhooks and the destruction log are off",
        config.copy,
    );
}

fn add_destruction_log(metrics: &mut Metrics, services: &Services) {
    let log = services.logs.alerts();
    metrics.add_gauge(
        "permanence_destruction_log_waiting",
        "Entries and doubts that wait for `permanence redactions review`",
        log.waiting,
    );
    metrics.add_gauge(
        "permanence_destruction_log_failing",
        "Whether the destruction log cannot be read or written",
        log.is_failing,
    );
    metrics.add_gauge(
        "permanence_destruction_log_lost",
        "Whether this process found the destruction log lost, and wrote it anew",
        log.was_lost,
    );
}
