//! Metrics of how the server is set up and looked after: its clock, its backups and its destruction log.

use permanence_service::config::Config;
use permanence_service::destruction_log::state::Alerts;

/// The metrics in the Prometheus text format.
pub(crate) fn render(config: &Config, log: Alerts) -> String {
    let gauges = [
        (
            "permanence_backup_last_success_timestamp_seconds",
            "When the newest backup was complete; 0 if none is known.",
            config.last_backup().map_or(0, |at| at.timestamp()),
        ),
        (
            "permanence_clock_fixed",
            "Whether `clock.fixed` is set, so that no further child becomes overdue.",
            i64::from(!config.clock.fixed.is_empty()),
        ),
        (
            "permanence_copy",
            "Whether `copy` is set, so that mail, webhooks and the destruction log are off.",
            i64::from(config.copy),
        ),
        (
            "permanence_destruction_log_waiting",
            "Entries and doubts that wait for `permanence redactions review`.",
            i64::try_from(log.waiting).unwrap_or(i64::MAX),
        ),
        (
            "permanence_destruction_log_failing",
            "Whether the destruction log cannot be read or written.",
            i64::from(log.is_failing),
        ),
        (
            "permanence_destruction_log_lost",
            "Whether this process found the destruction log lost, and wrote it anew.",
            i64::from(log.was_lost),
        ),
    ];
    gauges
        .map(|(name, about, value)| {
            format!("# HELP {name} {about}\n# TYPE {name} gauge\n{name} {value}\n")
        })
        .concat()
}
