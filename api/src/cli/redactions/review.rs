//! `permanence redactions review`: an operator's decisions on what the database lacks.

use std::io::Write;
use std::path::PathBuf;

use clap::Args;
use permanence_case_file::redactions::review::{Doubt, Review};
use permanence_case_file::redactions::waiting::Waiting;
use permanence_service::destruction_log::lineage::Origin;
use permanence_store::ids::RedactionId;

use super::{Failure, Logs, now};

const ALL: &str = "all";

#[derive(Debug, Args)]
pub(super) struct Options {
    /// As for `apply`. Default: `database.checkpoints`
    #[arg(value_name = "PATH")]
    pub(super) files: Vec<PathBuf>,
    /// Apply this entry, or with `all` each one that is not known to be a copy's; can be repeated
    #[arg(long, value_name = "ENTRY")]
    apply: Vec<String>,
    /// Apply this entry although the child is in care or on hold; can be repeated
    #[arg(long, value_name = "ENTRY")]
    confirm: Vec<String>,
    /// Reject this entry for good, or with `all` each one that is not known to be this database's own; can be repeated
    #[arg(long, value_name = "ENTRY")]
    reject: Vec<String>,
    /// Go on with this database although events, the log or a line of it are lost
    #[arg(long)]
    accept_loss: bool,
    /// Count this redaction as applied although its data is not found; can be repeated
    #[arg(long, value_name = "ID")]
    accept_missing: Vec<RedactionId>,
}

impl Options {
    fn applies(&self, entry: &Waiting) -> bool {
        self.apply.contains(&entry.id)
            || self.confirm.contains(&entry.id)
            || (has_all(&self.apply)
                && entry.origin != Origin::Other
                && !self.reject.contains(&entry.id))
    }

    fn rejects(&self, entry: &Waiting) -> bool {
        self.reject.contains(&entry.id)
            || (has_all(&self.reject) && entry.origin != Origin::Own && !self.applies(entry))
    }

    fn check(&self, reviews: &[Review]) -> Result<(), String> {
        let waits = |id: &String| reviews.iter().flat_map(|it| &it.waiting).any(|it| it.id == *id);
        if has_all(&self.confirm) {
            return Err("--confirm needs the id of each entry; nothing was changed".to_owned());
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

fn has_all(ids: &[String]) -> bool {
    ids.iter().any(|it| it == ALL)
}

pub(super) async fn run(
    options: &Options,
    logs: &mut Logs<'_>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let reviews = logs.reviews().await?;
    options.check(&reviews)?;
    for mut review in reviews {
        let rejected = review.waiting.iter().filter(|it| options.rejects(it));
        let rejected: Vec<_> =
            rejected.map(|it| (it.id.clone(), it.name.clone(), it.origin)).collect();
        for (id, name, _) in &rejected {
            review.reject(logs.store, id, now()).await?;
            writeln!(out, "{name}: rejected")?;
        }
        let mut chosen = Vec::new();
        for entry in review.waiting.iter().filter(|it| options.applies(it)) {
            if !options.confirm.contains(&entry.id)
                && logs.needs_confirmation(&review, entry).await?
            {
                let why = format!("the child is in care or on hold; add `--confirm {}`", entry.id);
                logs.fail(&entry.name, &why, out)?;
            } else {
                chosen.push(entry);
            }
        }
        logs.apply(&review, &chosen, &options.accept_missing, out).await?;
        if !chosen.is_empty() {
            logs.overwrite(&review.council, out).await?;
        }
        // If the entries were those of a clone, so are the checkpoints.
        let was_clone = rejected.iter().any(|(.., origin)| *origin != Origin::Other);
        let is_explained = |it: &Doubt| was_clone && matches!(it, Doubt::Behind | Doubt::OldLog);
        if options.accept_loss || (!rejected.is_empty() && review.doubts.iter().all(is_explained)) {
            conclude(options, logs, &review, out).await?;
        }
    }
    show(logs, out).await
}

/// Begins a period, which ends the doubts, and logs the rejections in it.
async fn conclude(
    options: &Options,
    logs: &mut Logs<'_>,
    review: &Review,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let (store, council) = (logs.store, &review.council);
    let left = logs.review(council).await?;
    // What the start would apply counts too, because a new period ends the proof.
    if left.lost().next().is_some() {
        if options.accept_loss {
            logs.fail(
                "--accept-loss",
                "decide on each entry with it, such as with `--apply all`",
                out,
            )?;
        }
        return Ok(());
    }
    let Some(folder) = logs.folder() else { return Ok(()) };
    if options.accept_loss && left.doubts.contains(&Doubt::Behind) {
        left.record_recovery(store).await?;
    }
    logs.review(council).await?.database.begin_period(store, council).await?;
    left.write_log(store, folder).await?;
    if !left.doubts.is_empty() {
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
        for entry in &review.waiting {
            let origin = match entry.origin {
                Origin::Own => "this database, before a restore or a failover",
                Origin::SamePlace => {
                    "this database before it was put back, or an exact clone of the machine"
                }
                Origin::Unlabelled => {
                    "an unknown database: the line is from version 1.0.0 or an export"
                }
                Origin::Unclear => {
                    "a copy, or the live database after a restore, a move or a failover"
                }
                Origin::Other => "a copy",
            };
            writeln!(
                out,
                "{}  {}\n  It {}.\n  Written by {origin}.",
                entry.id,
                entry.name,
                entry.effect()
            )?;
            if logs.needs_confirmation(review, entry).await? {
                writeln!(out, "  The child is in care or on hold, so only --confirm applies it.")?;
            }
        }
    }
    if reviews.iter().any(|it| !it.waiting.is_empty()) {
        writeln!(out, "Decide on each entry with --apply ENTRY or --reject ENTRY.")?;
    } else if reviews.iter().all(Review::is_complete) {
        writeln!(out, "Nothing is waiting.")?;
    }
    if reviews.iter().any(Review::needs_operator) {
        writeln!(out, "Until then the server does not start.")?;
    }
    Ok(())
}
