//! The children of the demo: imported from invented files, given names, and printed if they need action.

use std::io::Write;

use futures_util::{StreamExt as _, TryStreamExt as _};
use indicatif::{ProgressBar, ProgressStyle};
use permanence_pages::{Document, pdf};
use permanence_returns::invented::InventedFile;
use reqwest::Method;
use serde_json::{Value, json};

use super::Council;
use super::panel::{at, text};
use crate::cli::Failure;
use crate::cli::remote::{Content, FileToSend, Remote};

/// Number of concurrent requests. With SQLite they share a commit.
const MAX_CONCURRENT_REQUESTS: usize = 32;
/// Number of rows printed for each council.
const MAX_SHOWN: usize = 3;

// The two lengths have no common factor, so every pair occurs before one is repeated.
const GIVEN_NAMES: [&str; 23] = [
    "Wren", "Alder", "Briar", "Clover", "Linden", "Fern", "Heath", "Ivy", "Juniper", "Lark",
    "Maple", "Moss", "Olive", "Pip", "Reed", "Robin", "Sage", "Sorrel", "Tansy", "Teal", "Willow",
    "Aspen", "Hazel",
];
const FAMILY_NAMES: [&str; 12] = [
    "Fable",
    "Figment",
    "Madeup",
    "Notreal",
    "Pretend",
    "Storybook",
    "Talltale",
    "Daydream",
    "Fiction",
    "Legend",
    "Whimsy",
    "Riddle",
];

/// Given and family names for one child after another.
pub(in crate::cli) fn invented_names() -> impl Iterator<Item = (&'static str, &'static str)> {
    GIVEN_NAMES.into_iter().cycle().zip(FAMILY_NAMES.into_iter().cycle())
}

/// An invented PDF file for a paper of this kind.
pub(in crate::cli) fn invented_paper(title: String) -> Result<Vec<u8>, Failure> {
    let mut document =
        Document { title: title.clone(), footer: "Invented".into(), blocks: Vec::new() };
    document
        .heading(1, title)
        .paragraph("This paper is invented for the demo. It describes no real child.")
        .heading(2, "Summary")
        .paragraph("The child is settled with their carers, and wants to stay with them.");
    Ok(pdf(&document)?)
}

/// Imports invented files, and names the children in care, because returns have no names.
pub(in crate::cli) async fn fill(
    remote: &Remote,
    council: &Council,
    files: Vec<InventedFile>,
) -> Result<(), Failure> {
    let files = files.into_iter().map(|file| FileToSend {
        name: file.name,
        content: Content::Bytes(file.text.into_bytes()),
        year: None,
    });
    let style = ProgressStyle::with_template("{msg:58} [{bar:30}] {pos}/{len}")?;
    let bar =
        ProgressBar::new(0).with_style(style).with_message(format!("{}: import", council.name));
    let progress = |done: u64, of: u64| {
        bar.set_length(of);
        bar.set_position(done);
    };
    remote.import(&council.code, &[], &files.collect::<Vec<_>>(), progress).await?;
    let (cases, mut paths) = (format!("/v1/councils/{}/cases", council.code), Vec::new());
    let add = |case: Value| paths.push(format!("{cases}/{}", text(&case, "/id")));
    remote.each(&cases, "limit=200&status=open&sort=reference", add).await?;
    bar.set_message(format!("{}: names", council.name));
    progress(0, paths.len().try_into()?);
    futures_util::stream::iter(paths.iter().zip(invented_names()))
        .map(|(path, (given, family))| async move {
            let body = json!({ "givenName": given, "familyName": family });
            let named = remote.attempt(Method::PATCH, path, &body).await?;
            named.ok_or_else(|| Failure::from("the server refused the name of an invented child"))
        })
        .buffer_unordered(MAX_CONCURRENT_REQUESTS)
        .try_for_each(|_| {
            bar.inc(1);
            std::future::ready(Ok(()))
        })
        .await?;
    bar.finish_and_clear();
    Ok(())
}

/// Prints the children who wait longest.
pub(super) async fn print_overdue(
    remote: &Remote,
    council: &Council,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let list = format!("/v1/councils/{}/overdue-children?list=waiting_longest", council.code);
    let page = remote.get(&format!("{list}&limit={MAX_SHOWN}")).await?;
    let [waiting, checked, overdue, soon] = ["/waitingLongest", "/checked", "/overdue", "/dueSoon"]
        .map(|it| at(at(&page, "/summary"), it));
    writeln!(
        out,
        "{}: of {checked} children, {waiting} wait too long, {overdue} are overdue, {soon} are due soon",
        council.name
    )?;
    for (row, place) in at(&page, "/items").as_array().into_iter().flatten().zip(1..) {
        let [given, family, worker, team] =
            ["/givenName", "/familyName", "/socialWorker", "/team"].map(|it| text(row, it));
        let reason = at(row, "/reason");
        let [message, clause, step, owner] =
            ["/message", "/clauses/0", "/nextStep", "/responsibleRole"].map(|it| text(reason, it));
        writeln!(out, "  {place}. {given} {family}, age {} ({worker}, {team})", at(row, "/age"))?;
        writeln!(out, "     {message} [{clause}]")?;
        writeln!(out, "     Next, for the {}: {step}", owner.replace('_', " "))?;
    }
    Ok(writeln!(out)?)
}
