//! Metrics of how the server is set up and looked after: its clock and its backups.

use std::os::unix::fs::MetadataExt as _;

use permanence_service::config::Config;

/// The metrics in the Prometheus text format.
pub(crate) fn render(config: &Config) -> String {
    let gauges = [
        (
            "permanence_backup_last_success_timestamp_seconds",
            "When the newest backup was complete; 0 if none is known.",
            config.last_backup_file().metadata().map_or(0, |file| file.mtime()),
        ),
        (
            "permanence_clock_fixed",
            "Whether `clock.fixed` is set, so that no further child becomes overdue.",
            i64::from(!config.clock.fixed.is_empty()),
        ),
    ];
    gauges
        .map(|(name, about, value)| {
            format!("# HELP {name} {about}\n# TYPE {name} gauge\n{name} {value}\n")
        })
        .concat()
}
