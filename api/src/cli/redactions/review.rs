//! `permanence redactions review`: the operator accepts or rejects the entries of the destruction log that the database lacks,
//! for example after a restore.

use std::io::Write;
use std::path::PathBuf;

use chrono::{DateTime, NaiveDateTime, Utc};
use clap::Args;
use itertools::Itertools as _;
use permanence_case_file::redactions::review::{Doubt, Review};
use permanence_case_file::redactions::waiting::MissingEntry;
use permanence_store::ids::RedactionId;

use super::{Failure, Logs, now};

const ALL: &str = "all";

#[derive(Debug, Args)]
pub(super) struct Options {
    /// As for `apply`. Default: `database.checkpoints`
    #[arg(value_name = "PATH")]
    pub(super) files: Vec<PathBuf>,
    /// Apply this entry, or with `all` each one that is not a known copy's and was never rejected; can be repeated
    #[arg(long, value_name = "ENTRY")]
    apply: Vec<String>,
    /// Apply this entry although the child is in care or on hold; can be repeated
    #[arg(long, value_name = "ENTRY")]
    confirm: Vec<String>,
    /// Reject this entry for good, or with `all` each one; can be repeated
    #[arg(long, value_name = "ENTRY")]
    reject: Vec<String>,
    /// With `all`: only the entries from this time, such as "2027-01-12 10:41" in UTC
    #[arg(long, value_name = "TIME", value_parser = time)]
    from: Option<DateTime<Utc>>,
    /// With `all`: only the entries before this time
    #[arg(long, value_name = "TIME", value_parser = time)]
    to: Option<DateTime<Utc>>,
    /// Go on with this database although events, the log or a line of it are lost
    #[arg(long)]
    accept_loss: bool,
    /// Count this redaction as applied although its data is not found; can be repeated
    #[arg(long, value_name = "ID")]
    accept_missing: Vec<RedactionId>,
}

impl Options {
    fn applies(&self, entry: &MissingEntry) -> bool {
        self.apply.contains(&entry.id)
            || self.confirm.contains(&entry.id)
            || (has_all(&self.apply)
                && self.is_in_time(entry)
                && !(entry.is_of_copy || entry.was_rejected)
                && !self.reject.contains(&entry.id))
    }

    fn rejects(&self, entry: &MissingEntry) -> bool {
        self.reject.contains(&entry.id)
            || (has_all(&self.reject) && self.is_in_time(entry) && !self.applies(entry))
    }

    /// Whether an entry is in the period that the options name. An entry without a time is in no period.
    fn is_in_time(&self, entry: &MissingEntry) -> bool {
        let at = entry.done().0;
        at >= self.from && self.to.is_none_or(|to| at.is_some_and(|at| at < to))
    }

    fn check(&self, reviews: &[Review]) -> Result<(), String> {
        let waits = |id: &String| reviews.iter().flat_map(Review::undecided).any(|it| it.id == *id);
        if has_all(&self.confirm) {
            return Err("--confirm needs the id of each entry; nothing was changed".to_owned());
        }
        if self.from.or(self.to).is_some() && !has_all(&self.apply) && !has_all(&self.reject) {
            return Err("--from and --to need `--apply all` or `--reject all`".to_owned());
        }
        if self.to.is_some() && self.from >= self.to {
            return Err("--from must be earlier than --to; nothing was changed".to_owned());
        }
        let mut applied = self.apply.iter().chain(&self.confirm);
        if let Some(id) = applied.clone().chain(&self.reject).find(|id| *id != ALL && !waits(id)) {
            return Err(format!("no entry {id} is waiting; nothing was changed"));
        }
        match applied.find(|id| self.reject.contains(id)) {
            Some(id) => {
                Err(format!("{id} cannot be both applied and rejected; nothing was changed"))
            }
            None => Ok(()),
        }
    }
}

fn time(text: &str) -> Result<DateTime<Utc>, &'static str> {
    let short = NaiveDateTime::parse_from_str(text, "%F %R").map(|it| it.and_utc());
    short
        .or_else(|_| text.parse())
        .map_err(|_| r#"expected a time in UTC, such as "2027-01-12 10:41""#)
}

fn has_all(ids: &[String]) -> bool {
    ids.iter().any(|it| it == ALL)
}

pub(super) async fn run(
    options: &Options,
    logs: &mut Logs<'_>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    logs.protect(out).await?;
    let reviews = logs.reviews().await?;
    options.check(&reviews)?;
    for mut review in reviews {
        let rejected = review.undecided().filter(|it| options.rejects(it));
        let rejected: Vec<_> =
            rejected.map(|it| (it.id.clone(), it.name.clone(), it.is_of_copy)).collect();
        for (id, name, _) in &rejected {
            review.reject(logs.store, id, now()).await?;
            writeln!(out, "{name}: rejected")?;
        }
        let mut chosen = Vec::new();
        for entry in review.undecided().filter(|it| options.applies(it)) {
            if !options.confirm.contains(&entry.id)
                && logs.needs_confirmation(&review, entry).await?
            {
                let why =
                    format!("it is about a child in care or a hold; add `--confirm {}`", entry.id);
                logs.fail(&entry.name, &why, out)?;
            } else {
                chosen.push(entry);
            }
        }
        logs.apply(&review, &chosen, &options.accept_missing, out).await?;
        if !chosen.is_empty() {
            logs.overwrite(&review.council, out).await?;
        }
        // If the rejected entries came from a clone of the server, so did the checkpoints.
        let was_clone = rejected.iter().any(|(.., is_of_copy)| !is_of_copy);
        let is_explained = |it: &Doubt| was_clone && matches!(it, Doubt::Stranger | Doubt::OldLog);
        if options.accept_loss || (!rejected.is_empty() && review.doubts.iter().all(is_explained)) {
            conclude(options, logs, &review, out).await?;
        }
    }
    show(logs, out).await
}

/// Begins a new period in the destruction log, which settles the entries in doubt, and logs the rejections in that period.
async fn conclude(
    options: &Options,
    logs: &mut Logs<'_>,
    review: &Review,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let (store, council) = (logs.store, &review.council);
    let left = logs.review(council).await?;
    // Once a new period has begun, a removal that still waits would be mistaken for the entry of a copy of the server.
    if left.waiting.iter().any(MissingEntry::stops_start) {
        if options.accept_loss {
            logs.fail(
                "--accept-loss",
                "decide on each removal with it, such as with `--apply all`",
                out,
            )?;
        }
        return Ok(());
    }
    let Some(folder) = logs.folder() else { return Ok(()) };
    if options.accept_loss && left.is_behind {
        left.record_recovery(store).await?;
    }
    logs.review(council).await?.database.begin_period(store, council).await?;
    left.write_log(store, folder).await?;
    if options.accept_loss && !left.doubts.is_empty() {
        writeln!(out, "{council}: this database is accepted as it is")?;
    }
    Ok(())
}

async fn show(logs: &Logs<'_>, out: &mut impl Write) -> Result<(), Failure> {
    let reviews = logs.reviews().await?;
    for review in &reviews {
        for doubt in &review.doubts {
            writeln!(
                out,
                "{}: {doubt}. To go on all the same, add --accept-loss.",
                review.council
            )?;
        }
        for entry in review.undecided().sorted_by_key(|it| it.done().0) {
            let (at, by) = entry.done();
            let at =
                at.map_or("an unknown time".to_owned(), |it| it.format("%F %R UTC").to_string());
            let on_copy = if entry.is_of_copy { ", on a copy" } else { "" };
            writeln!(out, "{}  {}\n  It {}.", entry.id, entry.name, entry.effect())?;
            for reference in entry.references(logs.store, &review.council).await? {
                writeln!(out, "  The child's reference is {reference}.")?;
            }
            writeln!(out, "  Done at {at} by {}{on_copy}.", by.unwrap_or("an unknown user"))?;
            if entry.was_rejected {
                writeln!(out, "  It was rejected before, so `--apply all` leaves it out.")?;
            }
            if logs.needs_confirmation(review, entry).await? {
                let how = format!("only `--confirm {}` applies it", entry.id);
                writeln!(out, "  It is about a child in care or a hold, so {how}.")?;
            }
        }
    }
    if reviews.iter().any(|it| it.undecided().next().is_some()) {
        writeln!(
            out,
            "Decide on each entry with --apply ENTRY, --confirm ENTRY where it says so, or --reject ENTRY."
        )?;
    } else if reviews.iter().all(|it| it.doubts.is_empty()) {
        writeln!(out, "Nothing is waiting.")?;
    }
    if reviews.iter().any(|it| !it.problems().is_empty()) {
        writeln!(out, "Until then the server does not start.")?;
    }
    Ok(())
}
