//! `permanence jobs`: runs the scheduled jobs. Run it daily or hourly, on any number of machines.

use std::io::Write;

use chrono::NaiveDate;
use clap::{Args, Subcommand};
use permanence_core::CouncilCode;
use permanence_events::mail::Mailer;
use permanence_http::app::AppState;
use permanence_service::Services;
use permanence_service::config::Config;

use super::backup::explain;
use super::rulebooks::compile;
use super::{Failure, hints};
use crate::{alerts, jobs};

/// The most rounds of mail in one run.
const MAIL_ROUNDS: usize = 4;

/// Options of the command.
#[derive(Debug, Args)]
pub(crate) struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Do the work that is due now, and send today's mail
    ///
    /// The command creates reminders and overdue notices, sends papers to the chair, removes bookings from agendas, and
    /// deletes expired idempotency keys. It seals adopted children's cases if the council has chosen that, and mails
    /// the alerts to `mail.operator`.
    ///
    /// It fails if a council's rulebook could not be loaded, a part of the work failed, or mail cannot be sent. The
    /// other work is still done.
    Run {
        /// Do the work that is due up to this date [default: today]
        #[arg(long, value_name = "DATE")]
        as_of: Option<NaiveDate>,
        /// Only this council
        #[arg(long, value_name = "CODE")]
        council: Option<CouncilCode>,
    },
}

/// Runs the jobs and prints their results for each council. A failure stops no other work.
pub(crate) fn run(options: &Options, config: Config, out: &mut impl Write) -> Result<(), Failure> {
    let Command::Run { as_of, council } = &options.command;
    actix_web::rt::System::new().block_on(async {
        let state = AppState::open(config, Some(compile)).await?;
        let as_of = as_of.unwrap_or_else(|| state.services.today());
        let wanted = |code: &&CouncilCode| council.as_ref().is_none_or(|only| only == *code);
        let codes: Vec<_> = state.councils.iter().map(|it| it.code()).filter(wanted).collect();
        let mut failures = Vec::new();
        for code in &codes {
            let done = work(&state.services, code, as_of, out).await;
            failures.extend(done.err().map(|cause| explain(code.as_str(), cause.as_ref())));
        }
        for code in codes.iter().filter(|_| state.config.mail.is_on()) {
            let sent = mail(&state, code, out).await;
            failures.extend(sent.err().map(|cause| explain(code.as_str(), cause.as_ref())));
        }
        if alerts::mail::is_on(&state.config) {
            match alerts::mail::send(&state.config, &state.services).await {
                Ok((0, _)) => writeln!(out, "alerts: none")?,
                Ok((count, true)) => writeln!(out, "alerts: {count}, mailed to the operator")?,
                Ok((count, false)) => writeln!(out, "alerts: {count}, already mailed today")?,
                Err(cause) => failures
                    .push(format!("the alerts cannot be mailed to `mail.operator`: {cause}")),
            }
        }
        for code in state.councils.not_loaded().filter(wanted) {
            writeln!(out, "{code}: skipped, because its rulebook could not be loaded")?;
        }
        let missing: Vec<String> =
            state.councils.missing().iter().map(ToString::to_string).collect();
        if !missing.is_empty() {
            failures.push(format!("councils were left out: {}", missing.join("; ")));
        } else if state.councils.is_empty() {
            let development = state.config.is_development();
            failures.push(hints::no_council(&state.councils, &state.config.plugins, development));
        } else if codes.is_empty() {
            failures.push(hints::unknown_council(&state.councils));
        }
        if failures.is_empty() { Ok(()) } else { Err(failures.join("\n").into()) }
    })
}

async fn work(
    services: &Services,
    code: &CouncilCode,
    as_of: NaiveDate,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let jobs::Report { notices, removals, papers_sent, overdue, left, forgotten, .. } =
        jobs::run_for(services, code, as_of).await?;
    Ok(writeln!(
        out,
        "{code}: {notices} notices, {removals} removed from the list, {papers_sent} sent to the chair, {overdue} overdue, \
        {left} left for the next run, {forgotten} expired keys deleted"
    )?)
}

async fn mail(state: &AppState, code: &CouncilCode, out: &mut impl Write) -> Result<(), Failure> {
    state.config.mail.check(state.config.is_development())?;
    Mailer::new(&state.config.mail)?;
    let (mut accepted, mut refused, mut last) = (0, 0, jobs::MailTotals::default());
    // Sending mail completes tasks, which can make other tasks due. So jobs and mail repeat, and the next run has nothing left
    // to do.
    for round in 0..MAIL_ROUNDS {
        last = jobs::send_mail(&state.services, code).await?;
        (accepted, refused) = (accepted + last.accepted, refused + last.refused);
        if last.outage.is_some() || (round > 0 && last.accepted + last.refused == 0) {
            break;
        }
    }
    let jobs::MailTotals { waiting, outage, .. } = last;
    writeln!(out, "{code}: {accepted} e-mails sent, {refused} refused, {waiting} waiting")?;
    let Some(problem) = outage else { return Ok(()) };
    let hint = "`permanence config check` or `listMailDeliveries` gives the cause";
    Err(format!("the mail server cannot be used ({problem}); {hint}").into())
}
