//! The operator's alerts about a council's data: a source has stopped delivering, the latest import has a problem, or cases have
//! a team that no manager's token can name.

use std::collections::BTreeSet;

use chrono::{NaiveDate, TimeDelta};
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::weekly::long_date;
use permanence_imports::latest::{Outcome, outcomes};
use permanence_service::access::teams::teams_in_use;
use permanence_service::config::Config;
use permanence_store::clock::Clock;
use permanence_store::source_days::{SourceDays, source_days};
use permanence_store::{Conn, Store, StoreError};

use super::{Alert, local};

/// After how many days without new data a source counts as late: first for nightly sources, then for other files.
const NIGHTLY_DAYS: i64 = 2;
const WEEKLY_DAYS: i64 = 9;
/// A nightly source counts as replaced, and raises no alert, once another source has delivered for this many days without it.
const REPLACED_DAYS: i64 = 30;
const MAX_TEAMS: usize = 20;
const IF_ENDED: &str = "If the council has stopped it on purpose, call endDataFeed.";

pub(super) async fn alerts(
    config: &Config,
    store: &Store,
    council: &CouncilCode,
    clock: Clock,
) -> Result<Vec<Alert>, StoreError> {
    let days = store.read(async |conn: &mut Conn| source_days(conn, council).await).await?;
    let mut alerts = stopped(&days, clock.today());
    for outcome in outcomes(store, council, clock.now() - TimeDelta::days(WEEKLY_DAYS)).await? {
        alerts.extend(of_import(config, council, outcome));
    }
    alerts.extend(unknown_teams(config, store, council).await?);
    Ok(alerts)
}

fn stopped(days: &SourceDays, today: NaiveDate) -> Vec<Alert> {
    let alert = |source: &str, day: NaiveDate, advice: &str| {
        Alert::new(
            "data_old",
            format!("The data from {source} ends on {}. {advice}", long_date(day)),
        )
    };
    let is_late = |day: &NaiveDate, limit| (today - *day).num_days() >= limit;
    let newest_nightly = days.systems.iter().filter_map(|(_, day)| *day).max().max(days.ssd);
    let newest = newest_nightly.max(days.files).unwrap_or(today);
    let has_stopped = |day: &NaiveDate| {
        is_late(day, NIGHTLY_DAYS)
            && (newest - *day).num_days() < REPLACED_DAYS
            && Some(*day) > days.feed_ends_on
    };
    let of_feed =
        |source: &str, day, advice: &str| alert(source, day, &format!("{advice} {IF_ENDED}"));
    let mut alerts = Vec::new();
    for (system, day) in &days.systems {
        let (source, advice) = (format!("the sync of {system}"), "Check the job that sends it.");
        alerts.extend(day.filter(has_stopped).map(|day| of_feed(&source, day, advice)));
    }
    let advice = "Check that the SSD is still refreshed, and that the nightly export runs: `systemctl status permanence-export.timer`.";
    alerts.extend(days.ssd.filter(has_stopped).map(|day| of_feed("the SSD", day, advice)));
    let files = days.files.filter(|day| is_late(day, WEEKLY_DAYS) && Some(*day) > newest_nightly);
    alerts.extend(files.map(|day| alert("files", day, "Import current files.")));
    alerts
}

fn of_import(config: &Config, council: &CouncilCode, outcome: Outcome) -> Vec<Alert> {
    let Outcome { import, shortfall, general, unknown_workers } = outcome;
    let name = format!("The import of {}", local(import.finished_at.unwrap_or(import.created_at)));
    let folders = config.imports.folders.iter().filter(|it| it.council == *council);
    let mut reports =
        folders.map(|it| permanence_imports::folders::report_file(&it.path, import.id));
    let report = match reports.find(|it| it.exists()) {
        Some(file) => file.display().to_string(),
        None => format!("its report with listImportIssues (import {})", import.id),
    };
    let confirm =
        match shortfall.has_held() && import.created_by == permanence_imports::folders::ACTOR {
            true => " To confirm, run `permanence-export` or `permanence-import` with --confirm.",
            false => "",
        };
    if let Some(problem) = &import.problem {
        return vec![Alert::new(
            "import_failed",
            format!("{name} failed. {problem} Read {report}.{confirm}"),
        )];
    }
    let mut alerts = Vec::new();
    if !shortfall.is_empty() {
        let text = format!(
            "{name} is incomplete: {shortfall}. Read {report}. Have the rows corrected in their source, or confirm held-back data that is right.{confirm}"
        );
        alerts.push(Alert::new("import_incomplete", text));
    }
    for issue in general {
        let code = if issue.rule == "person_unknown" { "staff_unknown" } else { "import_doubtful" };
        alerts.push(Alert::new(code, format!("{name} warned: {}", issue.message)));
    }
    if unknown_workers > 0 {
        let text = format!(
            "{name} warned: Children whose worker is not among the staff: {unknown_workers}. Read {report}. Add the workers to the table of staff, and then import the staff and the children again."
        );
        alerts.push(Alert::new("staff_unknown", text));
    }
    alerts
}

/// The alert for teams of cases that no issuer's table of teams leads to. There is none if no issuer has such a table, because
/// tokens may then name the teams as the cases do.
async fn unknown_teams(
    config: &Config,
    store: &Store,
    council: &CouncilCode,
) -> Result<Option<Alert>, StoreError> {
    let issuers = config.auth.issuers.iter();
    let issuers = issuers.filter(|it| it.councils.is_empty() || it.councils.contains(council));
    let named: BTreeSet<&String> = issuers.flat_map(|it| it.teams.names()).collect();
    if named.is_empty() {
        return Ok(None);
    }
    let mut teams = teams_in_use(store, &[council]).await?;
    teams.retain(|team| !named.contains(team));
    let mut names = teams.iter().take(MAX_TEAMS).map(|it| format!("{it:?}")).collect_vec();
    names
        .extend((teams.len() > MAX_TEAMS).then(|| format!("and {} more", teams.len() - MAX_TEAMS)));
    let text = format!(
        "No manager sees the children of these teams: {}. Add a line for each under `[auth.issuers.teams]`, and restart the server.",
        names.join(", ")
    );
    Ok((!teams.is_empty()).then(|| Alert::new("teams_unknown", text)))
}
