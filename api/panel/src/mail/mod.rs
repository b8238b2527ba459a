//! Decides which emails are due, to whom, and with which text. The crate `events` sends them.
//!
//! Each poll computes the due messages afresh from the current records and the earlier deliveries.
//! So no outdated message is sent, and no text is stored.
//! A message combines several pieces of news (`news.rs`, `invitations.rs`) for one person.

mod access;
mod addresses;
mod decisions;
mod invitations;
mod news;
pub mod outage;
mod recipients;
mod reminders;
mod sent;
mod state;
pub(crate) mod store;
mod text;
mod undated;
mod unsent;

use std::collections::BTreeMap;

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{PersonId, SittingId};
use sha2::{Digest as _, Sha256};

use crate::due_work::{DueWorkFor, Extent, catch_up};
use addresses::AddressTasks;
pub use addresses::CORRECT_ADDRESS;
use news::News;
use recipients::Recipient;
pub use sent::accepted;
use sent::{Receipt, SentLog, TaskRecipients};
use state::MailState;
pub use unsent::CASE_HIDDEN;

/// The settings that the text of a message depends on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sender {
    /// Address of the council's front end, without a slash at its end.
    pub link: String,
    /// The bare address from which messages come.
    pub address: String,
}

/// A message to one person. It names no child.
#[derive(Clone)]
pub struct Message {
    /// Identifies the message. It is the same for each attempt to send the same news to the same person.
    pub key: String,
    /// The main topic of the message, such as `invitation`.
    pub code: String,
    pub person_id: PersonId,
    /// The recipient's email address, as it was typed.
    pub address: String,
    pub subject: String,
    /// Plain text.
    pub text: String,
    pub invitation: Option<Invitation>,
    to: Recipient,
    /// Whether the message only mentions tasks without a due date.
    is_only_undated: bool,
    receipts: Vec<Receipt>,
    reaches: Vec<TaskRecipients>,
}

/// A calendar invitation, its update or its cancellation (RFC 5546).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invitation {
    /// `REQUEST` or `CANCEL`.
    pub method: &'static str,
    /// The title of the entry. Exchange takes it from the subject of the message.
    title: String,
    /// The whole calendar.
    pub text: String,
}

impl std::fmt::Debug for Message {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Message").field("key", &self.key).finish_non_exhaustive()
    }
}

/// Does the due work, and returns each message that is due and that the mail server has not accepted yet.
///
/// A person without a usable address gets no message, and the administrator gets a task instead.
pub async fn due(context: &CouncilContext, sender: &Sender) -> Result<Vec<Message>, ServiceError> {
    catch_up(context, DueWorkFor::Council, Extent::All).await?;
    let state = MailState::load(context).await?;
    unsent::settle(&state).await?;
    let summary = format!("summary:{}", state.today);
    let mention = undated::of_day(state.today);
    let mut all = news::of(&state);
    let abouts = all.iter().map(|one| one.about.clone()).chain([summary.clone(), mention.clone()]);
    let abouts = abouts.chain(state.upcoming().flat_map(invitations::abouts));
    let memory = SentLog::load(context, abouts.collect()).await?;
    let reaches = TaskRecipients::all(&all);
    sent::complete_reached(context, &reaches, &memory).await?;
    all.retain(|one| one.to.id.is_none_or(|id| !memory.has(&one.about, id)));
    all.retain(|one| !one.is_undated() || one.to.id.is_none_or(|id| !memory.has(&mention, id)));
    let mut all = reminders::without_complete_papers(context, all).await?;
    all.extend(invitations::changes(&state, &memory));

    let tasks = AddressTasks::load(context).await?;
    let (all, unreachable): (Vec<News<'_>>, Vec<News<'_>>) =
        all.into_iter().partition(|one| tasks.can_reach(one.to));
    let waiting = unreachable.iter().filter(|one| !one.is_undated());
    tasks.settle(&state, waiting.map(|one| one.to)).await?;

    let mut messages = Vec::new();
    for ((id, sitting, _), mut group) in grouped(all) {
        group.sort_by(|one, other| one.topic.cmp(&other.topic));
        let Some(to) = group.first().map(|one| one.to) else { continue };
        let is_summary = to.daily_summary && sitting.is_none();
        if is_summary && memory.has(&summary, id) {
            continue;
        }
        let mut receipts: Vec<Receipt> = group.iter().map(Receipt::from).collect();
        receipts.extend(is_summary.then(|| Receipt { about: summary.clone(), offer: None }));
        let mentions = group.iter().any(News::is_undated);
        receipts.extend(mentions.then(|| Receipt { about: mention.clone(), offer: None }));
        receipts.sort_by(|one, other| one.about.cmp(&other.about));
        receipts.dedup_by(|one, other| one.about == other.about);
        let is_in = |reach: &&TaskRecipients| receipts.iter().any(|one| one.about == reach.about);
        let address = to.email.as_deref().unwrap_or_default().trim().to_owned();
        let written = text::write(context, sender, &group, is_summary);
        let invitation = invitations::write(context, sender, &group, &address);
        messages.push(Message {
            key: key(id, &receipts),
            code: written.code.to_owned(),
            person_id: id,
            address,
            subject: invitation.as_ref().map_or(written.subject, |it| it.title.clone()),
            invitation,
            text: written.text,
            to: to.clone(),
            is_only_undated: group.iter().all(News::is_undated),
            reaches: reaches.iter().filter(is_in).cloned().collect(),
            receipts,
        });
    }
    Ok(messages)
}

type Groups<'a> = BTreeMap<(PersonId, Option<SittingId>, bool), Vec<News<'a>>>;

/// A person gets one message about each sitting, and one about all else. With a daily summary, a sitting has its own message
/// only if their calendar entry or their items change.
///
/// A change of the entry is a further message with no other topic, because Exchange treats it as a meeting and not as mail.
fn grouped(all: Vec<News<'_>>) -> Groups<'_> {
    let place = |one: &News<'_>| (one.to.id, one.day.map(|day| day.sitting.id));
    let offers: Vec<_> = all.iter().filter(|one| one.offer.is_some()).map(place).collect();
    let topic = |one: &News<'_>| (place(one), one.topic.clone());
    let entries: Vec<_> =
        all.iter().filter(|it| invitations::changes_entry(it)).map(topic).collect();
    let mut groups = Groups::new();
    for one in all {
        let (Some(id), sitting) = place(&one) else { continue };
        let is_apart = !one.to.daily_summary || offers.contains(&(Some(id), sitting));
        let is_entry = entries.contains(&topic(&one));
        groups.entry((id, sitting.filter(|_| is_apart), is_entry)).or_default().push(one);
    }
    groups
}

fn key(person: PersonId, receipts: &[Receipt]) -> String {
    digest(&serde_json::json!([person, receipts]).to_string())
}

fn digest(of: &str) -> String {
    hex::encode(Sha256::digest(of.as_bytes()).split_at(16).0)
}

/// Handles an address that the mail server refused.
/// The administrator gets a task to correct it, and the person gets no messages until then.
///
/// A message that only mentions tasks without a due date is dropped instead.
pub async fn refused(context: &CouncilContext, message: &Message) -> Result<(), ServiceError> {
    if message.is_only_undated {
        return accepted(context, message).await;
    }
    AddressTasks::load(context).await?.refuse(context, &message.to).await
}

/// Ignores a collision with another request, because the next round looks again.
fn ignoring_collision<T>(written: Result<T, ServiceError>) -> Result<(), ServiceError> {
    match written {
        Ok(_) | Err(ServiceError::Stale | ServiceError::Busy(_)) => Ok(()),
        Err(other) => Err(other),
    }
}
