//! Remembers what each person has been sent, and completes the notices that have reached all their recipients.
//!
//! The table `job_runs` is the memory.
//! Each piece of news is a job there, with one row for each recipient and for each version of their calendar entry.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{PersonId, TaskId};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::invitations::InvitationVersion;
use super::news::{News, roles_of};
use super::recipients::Recipient;
use super::store::job_run_details;
use super::{Message, ignoring_collision};
use crate::tasks::completion::Completion;
use crate::tasks::record::{JobRun, TaskDetails, TaskState};
use crate::tasks::store::{NO_DAY, task_get};
use crate::tasks::store_job_runs::job_run_claim_in_txn;

/// One piece of news in a message.
#[derive(Debug, Clone, Serialize)]
pub(super) struct Receipt {
    pub(super) about: String,
    pub(super) offer: Option<InvitationVersion>,
}

impl From<&News<'_>> for Receipt {
    fn from(news: &News<'_>) -> Self {
        Self { about: news.about.clone(), offer: news.offer.clone() }
    }
}

/// The details that a row of `job_runs` stores about one delivery.
#[derive(Serialize, Deserialize)]
struct Delivery {
    person: PersonId,
    offer: Option<InvitationVersion>,
    /// The digest of the address to which the news was sent.
    address: Option<String>,
    /// The day on which the news was sent. Earlier releases did not store it.
    on: Option<NaiveDate>,
}

fn digest(address: &str) -> String {
    super::digest(&address.trim().to_lowercase())
}

fn job(about: &str) -> String {
    format!("mail:{about}")
}

/// The past deliveries of some pieces of news, by the name of their job.
pub(super) struct SentLog(HashMap<String, Vec<Delivery>>);

impl SentLog {
    pub(super) async fn load(
        context: &CouncilContext,
        abouts: BTreeSet<String>,
    ) -> Result<Self, ServiceError> {
        let jobs: Vec<String> = abouts.iter().map(|about| job(about)).collect();
        let read = context.work().list(async move |conn, caller| {
            let mut runs: HashMap<String, Vec<Delivery>> = HashMap::new();
            for (job, details) in job_run_details(conn, &caller.council, &jobs).await? {
                runs.entry(job).or_default().push(serde_json::from_value(details)?);
            }
            Ok::<_, StoreError>(Self(runs))
        });
        read.await
    }

    fn runs(&self, about: &str) -> &[Delivery] {
        self.0.get(&job(about)).map_or(&[], Vec::as_slice)
    }

    pub(super) fn has(&self, about: &str, person: PersonId) -> bool {
        self.runs(about).iter().any(|run| run.person == person)
    }

    /// The day on which the first person got this news.
    pub(super) fn first_day(&self, about: &str) -> Option<NaiveDate> {
        self.runs(about).iter().filter_map(|run| run.on).min()
    }

    pub(super) fn last_offer(&self, about: &str, person: PersonId) -> Option<&InvitationVersion> {
        self.last(about, person)?.offer.as_ref()
    }

    /// Whether the last invitation went to another address than the person has now.
    pub(super) fn went_elsewhere(&self, about: &str, to: &Recipient) -> bool {
        let old = to.id.and_then(|id| self.last(about, id)?.address.as_ref());
        old.zip(to.email.as_deref()).is_some_and(|(old, new)| *old != digest(new))
    }

    fn last(&self, about: &str, person: PersonId) -> Option<&Delivery> {
        let own = self.runs(about).iter().filter(|run| run.person == person);
        own.max_by_key(|run| run.offer.as_ref().map(|offer| offer.sequence))
    }
}

/// A task that email completes, with all the people who have to get that email.
#[derive(Debug, Clone)]
pub(super) struct TaskRecipients {
    pub(super) about: String,
    task: TaskId,
    /// The recipients. `None` stands for a person of whom the council has no record.
    people: Vec<Option<PersonId>>,
}

impl TaskRecipients {
    pub(super) fn all(news: &[News<'_>]) -> Vec<Self> {
        let mut all: BTreeMap<TaskId, Self> = BTreeMap::new();
        for one in news {
            let Some(task) = one.completes.map(|it| it.id) else { continue };
            let new = || Self { about: one.about.clone(), task, people: Vec::new() };
            all.entry(task).or_insert_with(new).people.push(one.to.id);
        }
        all.into_values().collect()
    }

    fn is_whole(&self, memory: &SentLog) -> bool {
        self.people.iter().all(|id| id.is_some_and(|id| memory.has(&self.about, id)))
    }

    async fn complete_in_txn(
        &self,
        unit: &mut Unit<'_>,
        today: NaiveDate,
    ) -> Result<(), ServiceError> {
        let found = task_get(unit.tx, unit.council, self.task).await?;
        let Some(one) = found.filter(|one| one.status == TaskState::Open) else {
            return Ok(());
        };
        let roles = roles_of(&one).into_iter().filter_map(|role| Code::new(role).ok()).collect();
        let done = Completion {
            on: None,
            note: Some("Sent by email.".to_owned()),
            details: TaskDetails { sent_to: Some(roles), ..TaskDetails::default() },
        };
        done.store_in_txn(unit, one, today).await.map(drop)
    }
}

/// Completes the tasks whose recipients have all had their email.
/// This can also happen without a message, when the last recipient leaves.
pub(super) async fn complete_reached(
    context: &CouncilContext,
    reaches: &[TaskRecipients],
    memory: &SentLog,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let whole: Vec<TaskRecipients> =
        reaches.iter().filter(|it| it.is_whole(memory)).cloned().collect();
    for reach in whole {
        let write =
            context.work().write(async move |unit| reach.complete_in_txn(unit, today).await);
        ignoring_collision(write.await)?;
    }
    Ok(())
}

/// Records that the mail server accepted a message, and completes the notices that all their recipients now have.
pub async fn accepted(context: &CouncilContext, message: &Message) -> Result<(), ServiceError> {
    let (today, person) = (context.services.today(), message.person_id);
    let (receipts, reaches) = (message.receipts.clone(), message.reaches.clone());
    let abouts: BTreeSet<String> = reaches.iter().map(|reach| reach.about.clone()).collect();
    let address = digest(&message.address);
    // The delivery has its own transaction, so that a conflict with a user who changes the notice cannot cause a second message.
    let write = context.work().write(async move |unit| {
        for Receipt { about, offer } in receipts {
            let run = JobRun {
                job: job(&about),
                subject: format!("{person}:{}", offer.as_ref().map_or(0, |it| it.sequence)),
                due_on: NO_DAY,
                as_of: today,
                ran_at: unit.now,
                outcome: "done",
                details: json!(Delivery {
                    person,
                    offer,
                    address: Some(address.clone()),
                    on: Some(today)
                }),
            };
            job_run_claim_in_txn(unit.tx, unit.council, &run).await?;
        }
        Ok(())
    });
    write.await?;
    complete_reached(context, &reaches, &SentLog::load(context, abouts).await?).await
}
