//! The operator's alerts that only the running server can detect, such as failed requests and stalled jobs. The server writes
//! them to a file, so that commands show the same list.

use std::collections::HashMap;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use std::{fs, io};

use chrono::{DateTime, TimeDelta, Utc};
use permanence_service::Services;
use permanence_service::config::Config;
use permanence_store::clock::Clock;

use super::{Alert, local};

const LOOK_EVERY: Duration = Duration::from_secs(1);
/// How long a failure must last before it becomes an alert.
const GRACE: TimeDelta = TimeDelta::minutes(10);
/// The time for which failed requests stay on the list.
const REMEMBERED: TimeDelta = TimeDelta::days(1);
/// Responses with the status 503 become an alert if they go on for the first duration, with no pause longer than the second.
const REFUSING: (TimeDelta, TimeDelta) = (TimeDelta::minutes(5), TimeDelta::minutes(1));
/// How long the traces of a redaction may remain before that is an alert. A large database is rebuilt in the following night.
const OVERWRITE_WITHIN: TimeDelta = TimeDelta::hours(26);

const READ_LOG: &str = "Read the cause with `journalctl -u permanence`.";

fn file(config: &Config) -> PathBuf {
    config.database.reads_folder().join("alerts.json")
}

pub(super) fn read(config: &Config) -> Vec<Alert> {
    read_file(&file(config))
}

/// A missing file means that there are no alerts. A file that cannot be read is itself an alert.
fn read_file(file: &Path) -> Vec<Alert> {
    match fs::read(file).and_then(|text| Ok(serde_json::from_slice(&text)?)) {
        Ok(alerts) => alerts,
        Err(cause) if cause.kind() == io::ErrorKind::NotFound => Vec::new(),
        Err(cause) => {
            let text = format!(
                "The running server's alerts in {} cannot be read ({}). Run the command as the server's user, or else restart the server.",
                file.display(),
                cause.kind()
            );
            vec![Alert::new("alerts_unreadable", text)]
        }
    }
}

fn write(config: &Config, alerts: &[Alert]) -> io::Result<()> {
    if alerts.is_empty() {
        return fs::remove_file(file(config)).or_else(|cause| match cause.kind() {
            io::ErrorKind::NotFound => Ok(()),
            _ => Err(cause),
        });
    }
    let mut whole = tempfile::NamedTempFile::new_in(config.database.reads_folder())?;
    whole.write_all(&serde_json::to_vec(alerts)?)?;
    Ok(whole.persist(file(config)).map(drop)?)
}

/// Keeps the file up to date for as long as the server runs. A failed write is repeated, and a full disk has its own alert.
pub(crate) async fn watch_forever(config: Config, services: Services) {
    let mut watch = Watch::new(config.jobs.run_every_minutes, Clock::System.now());
    let (mut written, mut asked) = (None, watch.started);
    loop {
        let now = Clock::System.now();
        if now - asked >= GRACE {
            watch.has_traces = services.store.not_overwritten().await.is_ok_and(|it| it > 0);
            asked = now;
        }
        let alerts = watch.look(&services.latest(), now);
        if written.as_ref() != Some(&alerts) && write(&config, &alerts).is_ok() {
            written = Some(alerts);
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
}

/// The number of responses with one status, and the first and last time of their latest unbroken series.
#[derive(Debug, Default)]
struct Responses {
    count: u64,
    run: Option<(DateTime<Utc>, DateTime<Utc>)>,
}

impl Responses {
    fn note(&mut self, count: u64, now: DateTime<Utc>) {
        if std::mem::replace(&mut self.count, count) != count {
            let going_on = self.run.filter(|(_, last)| now - *last <= REFUSING.1);
            self.run = Some((going_on.map_or(now, |(first, _)| first), now));
        }
    }
}

struct Watch {
    started: DateTime<Utc>,
    /// The longest time between two runs of the jobs; `None` if this server does not run them.
    jobs_within: Option<TimeDelta>,
    has_traces: bool,
    internal: Responses,
    unavailable: Responses,
    refused_at: Option<DateTime<Utc>>,
    /// When each current failure was first seen, by the text of its alert.
    since: HashMap<String, DateTime<Utc>>,
}

impl Watch {
    fn new(run_every_minutes: u64, now: DateTime<Utc>) -> Self {
        let minutes = i64::from(u32::try_from(run_every_minutes).unwrap_or(u32::MAX));
        Self {
            started: now,
            jobs_within: (minutes > 0).then(|| TimeDelta::minutes(minutes.max(60) * 3)),
            has_traces: false,
            internal: Responses::default(),
            unavailable: Responses::default(),
            refused_at: None,
            since: HashMap::new(),
        }
    }

    fn look(&mut self, services: &Services, now: DateTime<Utc>) -> Vec<Alert> {
        let mut alerts = self.of_work(services, now);
        let failures = &services.failures;
        let [internal, unavailable] =
            [&failures.internal, &failures.unavailable].map(|it| it.load(Ordering::Relaxed));
        alerts.extend(self.of_requests(internal, unavailable, now));
        alerts.extend(of_rules_and_log(services));
        alerts.extend(self.lasting(self.passing(services), now));
        alerts
    }

    /// Filters the failures to those that have lasted without a break for the time that each names.
    fn lasting(&mut self, failures: Vec<(Alert, TimeDelta)>, now: DateTime<Utc>) -> Vec<Alert> {
        let before = std::mem::take(&mut self.since);
        let mut alerts = Vec::new();
        for (alert, limit) in failures {
            let key = alert.to_string();
            let begun = before.get(&key).copied().unwrap_or(now);
            self.since.insert(key, begun);
            alerts.extend((now - begun >= limit).then_some(alert));
        }
        alerts
    }

    fn of_work(&self, services: &Services, now: DateTime<Utc>) -> Vec<Alert> {
        let last = &services.last_success;
        let late = |last: &AtomicI64, limit: Option<TimeDelta>, code: &str, what: &str| {
            let last = DateTime::from_timestamp(last.load(Ordering::Relaxed), 0)?.max(self.started);
            (now - last > limit?)
                .then(|| Alert::new(code, format!("{what} since {}. {READ_LOG}", local(last))))
        };
        let mail = services.mail.is_on().then_some(TimeDelta::hours(1));
        [
            late(&last.jobs, self.jobs_within, "jobs_failing", "The scheduled jobs have failed"),
            late(&last.mail, mail, "mail_failing", "Mail to staff has not been sent"),
            late(
                &last.reads,
                Some(GRACE),
                "reads_failing",
                "Reads of cases have not reached the audit log",
            ),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// The alerts about failed requests, from the total numbers of responses with the status 500 and 503.
    fn of_requests(&mut self, internal: u64, unavailable: u64, now: DateTime<Utc>) -> Vec<Alert> {
        self.internal.note(internal, now);
        self.unavailable.note(unavailable, now);
        let long = self.unavailable.run.filter(|(first, last)| *last - *first >= REFUSING.0);
        self.refused_at = long.map(|(_, last)| last).or(self.refused_at);
        let alert = |(at, code, what): (Option<DateTime<Utc>>, &str, &str)| {
            let at = local(at.filter(|at| now - *at < REMEMBERED)?);
            Some(Alert::new(
                code,
                format!("{what}, last on {at}. {READ_LOG} This alert ends after a day."),
            ))
        };
        let internal = self.internal.run.map(|(_, last)| last);
        [
            (internal, "internal_errors", "Requests ended with an internal error"),
            (
                self.refused_at,
                "requests_refused",
                "The server refused requests for over five minutes",
            ),
        ]
        .into_iter()
        .filter_map(alert)
        .collect()
    }

    /// The current failures that often end by themselves, each with the time after which it becomes an alert.
    fn passing(&self, services: &Services) -> Vec<(Alert, TimeDelta)> {
        let mut found = Vec::new();
        for council in services.councils.iter().filter(|it| !it.health().serving) {
            let alert =
                Alert::new("plugin_failing", format!("The plugin is out of service. {READ_LOG}"));
            found.push((alert.of(council.code()), GRACE));
        }
        for folder in services.failures.folders() {
            let text = format!(
                "The server cannot read or clear the watched folder {}. Check its owner. {READ_LOG}",
                folder.display()
            );
            found.push((Alert::new("folder_failing", text), GRACE));
        }
        if self.has_traces {
            let text = format!("Redacted data has not been overwritten for a day. {READ_LOG}");
            found.push((Alert::new("redaction_not_overwritten", text), OVERWRITE_WITHIN));
        }
        found
    }
}

fn of_rules_and_log(services: &Services) -> Vec<Alert> {
    let log = services.logs.alerts();
    let review = "See \"Alerts\" in docs/restoring.md.";
    let all = [
        (
            services.reloads.has_failed(),
            "reload_failed",
            "The last reload failed, so the earlier rules are still in service.",
            READ_LOG,
        ),
        (
            log.waiting > 0,
            "destruction_log",
            "The destruction log has entries that the database lacks. Run `permanence redactions review`.",
            review,
        ),
        (
            log.is_failing,
            "destruction_log",
            "The destruction log cannot be read or written.",
            review,
        ),
        (
            log.was_lost,
            "destruction_log",
            "The destruction log was lost, and has been written anew.",
            review,
        ),
    ];
    let on = all.into_iter().filter(|(is_on, ..)| *is_on);
    let missing = services.councils.not_loaded().map(|council| {
        Alert::new("plugin_failing", format!("The rulebook could not be loaded. {READ_LOG}"))
            .of(council)
    });
    on.map(|(_, code, what, advice)| Alert::new(code, format!("{what} {advice}")))
        .chain(missing)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn minute(number: i64) -> DateTime<Utc> {
        DateTime::UNIX_EPOCH + TimeDelta::minutes(number)
    }

    fn codes(alerts: Vec<Alert>) -> Vec<String> {
        alerts.into_iter().map(|it| it.code).collect()
    }

    #[test]
    fn a_damaged_file_is_not_an_empty_list() -> io::Result<()> {
        let folder = tempfile::tempdir()?;
        let file = folder.path().join("alerts.json");
        assert_eq!(read_file(&file), []);
        fs::write(&file, "[{")?;
        assert_eq!(codes(read_file(&file)), ["alerts_unreadable"]);
        assert_eq!(codes(read_file(folder.path())), ["alerts_unreadable"]);
        Ok(())
    }

    #[test]
    fn an_internal_error_is_listed_for_a_day() {
        let mut watch = Watch::new(60, minute(0));
        assert_eq!(watch.of_requests(0, 0, minute(1)), []);
        for at in [2, 2 + 23 * 60] {
            assert_eq!(codes(watch.of_requests(1, 0, minute(at))), ["internal_errors"]);
        }
        assert_eq!(watch.of_requests(1, 0, minute(2 + 24 * 60)), []);
    }

    #[test]
    fn refused_requests_are_listed_only_if_they_go_on() {
        let mut watch = Watch::new(60, minute(0));
        for (count, at) in (1..).zip([1, 2, 3, 10, 11, 12, 13, 14]) {
            assert_eq!(watch.of_requests(0, count, minute(at)), [], "minute {at}");
        }
        assert_eq!(codes(watch.of_requests(0, 9, minute(15))), ["requests_refused"]);
        assert_eq!(codes(watch.of_requests(0, 10, minute(600))), ["requests_refused"]);
        assert_eq!(watch.of_requests(0, 10, minute(15 + 24 * 60)), []);
    }

    #[test]
    fn a_failure_that_passes_by_itself_is_not_listed() {
        let mut watch = Watch::new(60, minute(0));
        let failing = || vec![(Alert::new("folder_failing", "It cannot be read."), GRACE)];
        for (failures, at) in [(failing(), 0), (failing(), 9), (vec![], 10), (failing(), 11)] {
            assert_eq!(watch.lasting(failures, minute(at)), [], "minute {at}");
        }
        assert_eq!(codes(watch.lasting(failing(), minute(21))), ["folder_failing"]);
        assert_eq!(watch.lasting(vec![], minute(22)), []);
    }
}
