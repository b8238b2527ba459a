//! `permanence config`: checks the configuration before the server uses it.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write;
use std::path::Path;

use chrono::{Months, NaiveDate};
use clap::{Args, Subcommand};
use permanence_events::mail::Mailer;
use permanence_host::plugins::{self, Councils};
use permanence_http::auth;
use permanence_service::access::teams::teams_in_use;
use permanence_service::config::{Config, Mode};
use permanence_service::{data_files, rules};
use permanence_store::audit::read_journal::ReadJournal;
use permanence_store::causes::with_causes;
use permanence_store::first_day::first_day_get;
use permanence_store::{Conn, Store, StoreError};

use super::{Failure, backup, hints, losses, rulebooks, runtime, secrets};
use crate::alerts::{self, Alert};

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check the settings, the rulebooks, the database, the folders and the mail server, and list the alerts
    ///
    /// The command prints a line for each part: the configuration's keys, the identity providers, the rulebooks (as
    /// `plugins`), the database, the read journal and the folder `database.checkpoints`. If they are configured, it also
    /// checks the mail server, the secrets and the recipients of backups. It fails if a part cannot be used, or if the
    /// database may have lost an entry of the destruction log.
    ///
    /// The lines `first day` show from when each council's own steps are checked. A day that is over a month ahead is a
    /// warning.
    ///
    /// Each alert, such as a failed backup, is a warning, and does not make the command fail. docs/operations.md lists them.
    ///
    /// It also warns of files that other users can open, of an identity provider's council that is not loaded, of a team
    /// under `[auth.issuers.teams]` that no open case has, and of a rulebook that drops something which open records use.
    ///
    /// After a redaction, the server rebuilds SQLite's tables of records. That needs free space of 2.5 times their
    /// size, including one copy of them in `SQLITE_TMPDIR`. This command warns if there is less. The server would then
    /// skip the rebuild with an error, and the scheduled jobs would try again.
    Check,
}

/// Checks everything that the configuration names, and prints one line for each part.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let Command::Check = options.command;
    let (mut loaded, mut warnings) = (None, secrets::open_files(config));
    let (mut of_councils, mut days) = (None, Vec::new());
    let parts = [
        ("configuration", settings(config)),
        ("identity providers", providers(config)),
        ("plugins", councils(config, &mut loaded)),
        ("database", database(config, loaded.as_ref(), &mut warnings, &mut of_councils, &mut days)),
        ("read journal", reads(config)),
    ];
    warnings.extend(loaded.iter().flat_map(|loaded| not_loaded(config, loaded)));
    if !config.mail.operator.is_empty() && !config.mail.is_on() && !config.copy {
        warnings.push("`mail.operator` gets no alerts, because `mail.url` is not set".to_owned());
    }
    let mut failed = 0;
    let mail = config.mail.is_on().then(|| ("mail", mail(config, &mut warnings)));
    let has_database = parts.iter().any(|(part, outcome)| *part == "database" && outcome.is_ok());
    let secrets = secrets::checked(config, has_database).map(|outcome| ("secrets", outcome));
    let backups = backup::encryption(config, &[], &[]).transpose();
    let backups = backups.map(|found| ("backups", found.map(|_| "encrypted with age".to_owned())));
    let folder = config.destruction_log().map(|it| ("checkpoints", writable(&it)));
    for (part, outcome) in parts.into_iter().chain(folder).chain(mail).chain(secrets).chain(backups)
    {
        match outcome {
            Ok(found) => writeln!(out, "ok      {part}: {found}")?,
            Err(cause) => {
                failed += 1;
                writeln!(out, "failed  {part}: {}", with_causes(cause.as_ref()))?;
            }
        }
    }
    days.iter().try_for_each(|day| writeln!(out, "ok      first day: {day}"))?;
    let is_complete = of_councils.is_some();
    let alerts = alerts::joined(alerts::of_installation(config), of_councils.unwrap_or_default());
    if alerts.is_empty() && is_complete {
        writeln!(out, "ok      alerts: none")?;
    }
    for warning in warnings.into_iter().chain(alerts.iter().map(Alert::to_string)) {
        writeln!(out, "warning {warning}")?;
    }
    match failed {
        0 => Ok(()),
        count => Err(format!("{count} part(s) of the configuration cannot be used").into()),
    }
}

fn settings(config: &Config) -> Result<String, Failure> {
    config.check_serving()?;
    crate::jobs::background::check_variables()?;
    let mode = match config.mode {
        Mode::Production => "production",
        Mode::Development => "development",
    };
    Ok(format!("{mode} mode"))
}

fn providers(config: &Config) -> Result<String, Failure> {
    let failed = runtime()?.block_on(auth::unreachable(&config.auth.issuers));
    match failed.is_empty() {
        true => Ok(format!("{} configured", config.auth.issuers.len())),
        false => Err(failed.join("; ").into()),
    }
}

fn mail(config: &Config, warnings: &mut Vec<String>) -> Result<String, Failure> {
    config.mail.check(config.is_development())?;
    let refusal = runtime()?.block_on(Mailer::new(&config.mail)?.check())?;
    warnings.extend(refusal.map(|reply| {
        format!("mail to `mail.from` is refused ({reply}): it has no mailbox, or the server does not relay for you")
    }));
    Ok(format!("{} accepts the sender", config.mail.url))
}

fn councils(config: &Config, found: &mut Option<Councils>) -> Result<String, Failure> {
    let loaded = plugins::load(&rulebooks::settings(config, config.is_development())?)?;
    config.apply_to(&loaded.councils)?;
    let codes: Vec<String> =
        loaded.councils.iter().map(|council| council.code().to_string()).collect();
    let councils = found.insert(loaded.councils);
    match codes.is_empty() {
        true => Err(hints::no_council(councils, &config.plugins, config.is_development()).into()),
        false => Ok(codes.join(", ")),
    }
}

/// A warning for each council that an issuer names and the server lacks.
fn not_loaded(config: &Config, loaded: &Councils) -> Vec<String> {
    let mut warnings = Vec::new();
    for (index, issuer) in config.auth.issuers.iter().enumerate() {
        for code in issuer.councils.iter().filter(|code| loaded.get(code.as_str()).is_none()) {
            let key = format!("auth.issuers[{index}].councils");
            warnings.push(format!("`{key}` names {code}, but that council is not loaded"));
        }
    }
    warnings
}

/// A warning for each translated team that no open case has. There is none before the cases have teams.
async fn unused_teams(
    config: &Config,
    loaded: &Councils,
    store: &Store,
) -> Result<Vec<String>, StoreError> {
    let mut warnings = Vec::new();
    for (index, issuer) in config.auth.issuers.iter().enumerate() {
        let named: BTreeSet<&String> = issuer.teams.names().collect();
        if named.is_empty() {
            continue;
        }
        let codes = loaded.iter().map(|council| council.code());
        let own = codes.filter(|code| issuer.councils.is_empty() || issuer.councils.contains(code));
        let in_use = teams_in_use(store, &own.collect::<Vec<_>>()).await?;
        for team in named.into_iter().filter(|it| !in_use.is_empty() && !in_use.contains(*it)) {
            let key = format!("auth.issuers[{index}].teams");
            warnings.push(format!("`{key}` names \"{team}\", but no open case has that team"));
        }
    }
    Ok(warnings)
}

/// One line for each council, with the day from which the council's own process steps are checked.
async fn first_days(
    councils: &Councils,
    store: &Store,
    today: NaiveDate,
    warnings: &mut Vec<String>,
) -> Result<Vec<String>, StoreError> {
    let mut lines = Vec::new();
    for council in councils.iter() {
        let code = council.code();
        let key = format!("`councils.{code}.steps_tracked_from`");
        let stored = store.read(async |conn: &mut Conn| first_day_get(conn, code).await).await?;
        lines.push(match (council.tracking_day(), stored) {
            (Some(day), _) => format!("{code}, {day}, from {key}"),
            (None, Some(day)) => {
                format!("{code}, {day}, stored at the first import or the upgrade")
            }
            (None, None) => format!("{code}, none until the first import of children"),
        });
        let soon = today.checked_add_months(Months::new(1));
        if let Some(day) = council.tracking_day().filter(|day| Some(*day) > soon) {
            warnings.push(format!("{key} is {day}, over a month ahead; no meeting or hearing that is due earlier is checked"));
        }
    }
    Ok(lines)
}

fn database(
    config: &Config,
    councils: Option<&Councils>,
    warnings: &mut Vec<String>,
    alerts: &mut Option<Vec<Alert>>,
    days: &mut Vec<String>,
) -> Result<String, Failure> {
    runtime()?.block_on(async {
        let store = Store::connect(&config.database.url).await?;
        store.check().await?;
        if let Err(cause) = store.check_room() {
            warnings.push(backup::explain("traces of redactions cannot be overwritten", &cause));
        }
        if let count @ 1.. = store.not_overwritten().await? {
            warnings.push(format!("the traces of {count} redaction(s) are not overwritten yet"));
        }
        if let Some(councils) = councils {
            let today = config.clock()?.today();
            for (code, what) in rules::dropped_since_last(&store, today, councils).await? {
                warnings.push(format!("the rulebook of {code} drops {what}; a reload refuses it"));
            }
            warnings.extend(unused_teams(config, councils, &store).await?);
            *days = first_days(councils, &store, today, warnings).await?;
            *alerts = Some(alerts::of_councils(config, &store, councils, config.clock()?).await);
        }
        losses::compare(config, &store, true, warnings).await?;
        Ok("it can be read and written".to_owned())
    })
}

fn reads(config: &Config) -> Result<String, Failure> {
    let folder = config.database.reads_folder();
    data_files::create_folder(&folder)
        .map_err(StoreError::from)
        .and_then(|()| ReadJournal::open(&folder)?.check())
        .map_err(|cause| backup::explain(&folder.display().to_string(), &cause))?;
    Ok(folder.display().to_string())
}

/// Checks a folder and its files. A missing one is not created, because this command may run as another user than the service.
fn writable(folder: &Path) -> Result<String, Failure> {
    let refused = |path: &Path, cause| {
        format!(
            "{} cannot be written: {cause}; check its owner, and `ReadWritePaths` of the service",
            path.display()
        )
    };
    let existing =
        folder.ancestors().find(|it| it.symlink_metadata().is_ok()).unwrap_or(Path::new("."));
    let written = tempfile::tempfile_in(existing).and_then(|mut file| file.write_all(b"test"));
    written.map_err(|cause| refused(folder, cause))?;
    for file in folder.read_dir().into_iter().flatten().flatten().map(|entry| entry.path()) {
        if file.extension().is_some_and(|end| end == "checkpoints" || end == "jsonl") {
            File::options().append(true).open(&file).map_err(|cause| refused(&file, cause))?;
        }
    }
    Ok(folder.display().to_string())
}
