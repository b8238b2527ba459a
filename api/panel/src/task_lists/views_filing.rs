//! Describes a filing task for the client that carries it out: which document to put into the council's case system, and on whose file.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_core::CouncilCode;
use permanence_core::panel::Carer;
use permanence_core::rulebook::{FiledDocument, FiledOn, Filing};
use permanence_service::external::record::ExternalRef;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::TaskId;
use permanence_store::of_cases::distinct;
use permanence_store::{Conn, StoreError};
use uuid::Uuid;

use crate::bookings::record::Booking;
use crate::bookings::store::booking_list_of_sittings;
use crate::decisions::record::Decision;
use crate::decisions::store::decision_list_by_ids;
use crate::minutes::record::Revision;
use crate::minutes::store::revisions_of_sittings;
use crate::people::names::Names;
use crate::people::record::Person;
use crate::people::store::person_list_known;
use crate::tasks::filing::entry;
use crate::tasks::record::Task;
use crate::tasks::siblings::written_from;

/// A kind of document to file.
#[dto(code)]
pub enum FilingDocument {
    /// One child's part of the approved minutes.
    Minutes,
    /// The case note of a decision.
    Decision,
}

/// Whose file a document goes on.
#[dto(code)]
pub enum FilingPlace {
    /// The child's.
    Child,
    /// That of each carer whom the request is about.
    Carers,
}

/// A document to put on a file in the council's case system.
#[dto]
pub struct FilingView {
    /// What is to be filed.
    pub document: FilingDocument,
    /// Id of this version of the document. Store it under this id, so that a repeated run files nothing twice. A correction has
    /// another id.
    pub document_id: Uuid,
    /// Where to fetch it, as PDF or HTML; null if the minutes are kept in another system, or not approved yet.
    #[rule(len(1, 400))]
    #[schema(example = "/v1/councils/anytown/decisions/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11/page")]
    pub path: Option<String>,
    /// For minutes, the number of their revision.
    #[schema(example = json!(null))]
    pub revision: Option<i64>,
    /// Whose file it goes on.
    pub on: FilingPlace,
    /// The child, or each carer. It is empty if no carers are named, or you cannot open the case.
    #[rule(items(0, 50))]
    pub owners: Vec<FileOwner>,
    /// The reference under which it was filed, as sent with `completeTask`.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub reference: Option<String>,
}

/// A person on whose file a document goes.
#[dto]
pub struct FileOwner {
    /// Name.
    #[rule(len(1, 500))]
    #[schema(example = "Wren Finch")]
    pub name: String,
    /// The council's reference; null for a carer who is known only by name.
    #[rule(len(1, 300))]
    #[schema(example = "CH-20417")]
    pub reference: Option<String>,
    /// Ids in other systems.
    #[rule(items(0, 1000))]
    pub external_refs: Vec<ExternalRef>,
}

/// The records to which some filing tasks refer.
#[derive(Default)]
struct Records {
    revisions: Vec<Revision>,
    decisions: Vec<Decision>,
    bookings: Vec<Booking>,
    carers: Vec<Person>,
}

impl FilingView {
    /// The view of each filing task among `tasks`, by its id.
    pub(crate) async fn all(
        context: &CouncilContext,
        tasks: &[Task],
        names: &Names,
    ) -> Result<HashMap<TaskId, Self>, ServiceError> {
        let policy = context.policy(context.services.today())?;
        let filing =
            tasks.iter().filter_map(|it| Some((it, entry(policy, &it.code)?))).collect_vec();
        if filing.is_empty() {
            return Ok(HashMap::new());
        }
        let read = context.read(async |conn, council| Records::load(conn, council, &filing).await);
        let records = read.await?;
        let view = |(task, entry): &(&Task, &Filing)| {
            Some((task.id, Self::new(context, task, entry, names.case(task.case_id?)?, &records)?))
        };
        Ok(filing.iter().filter_map(view).collect())
    }

    /// Builds the view. `None` if the task has a filing code but no document, as when a person typed that code.
    fn new(
        context: &CouncilContext,
        task: &Task,
        entry: &Filing,
        case: &Case,
        records: &Records,
    ) -> Option<Self> {
        let (document, document_id, path, revision) = match entry.document {
            FiledDocument::Minutes => {
                // An open task files the latest approved revision.
                // If that had changed this child's text, the task would have been cancelled.
                let (sitting_id, number) =
                    (task.sitting_id?, task.details.revision.filter(|_| !task.is_open()));
                let revision = records.revisions.iter().rfind(|it| {
                    it.sitting_id == sitting_id
                        && it.approved_on.is_some()
                        && number.is_none_or(|number| number == it.number)
                });
                let path = revision.map(|it| format!("minutes/{}/page?caseId={}", it.id, case.id));
                (FilingDocument::Minutes, task.id.into(), path, revision.map(|it| it.number))
            }
            FiledDocument::Decision => {
                let id = written_from(task).or(task.details.withdrawn_decision_id)?;
                // The note of a withdrawn decision needs its own id, because it differs from the note that was filed before.
                let version = written_from(task).map_or(task.id.into(), Uuid::from);
                (FilingDocument::Decision, version, Some(format!("decisions/{id}/page")), None)
            }
        };
        let (on, owners) = match entry.on {
            FiledOn::Child => {
                let (name, reference) = (case.full_name(), Some(case.reference.clone()));
                let child = FileOwner { name, reference, external_refs: case.external_refs() };
                (FilingPlace::Child, vec![child])
            }
            FiledOn::Carers if context.caller.access.opens(case) => {
                (FilingPlace::Carers, records.carers_of(task))
            }
            FiledOn::Carers => (FilingPlace::Carers, Vec::new()),
        };
        let path = path.map(|it| format!("/v1/councils/{}/{it}", context.caller.council));
        let reference = task.details.reference.clone();
        Some(Self { document, document_id, path, revision, on, owners, reference })
    }
}

impl Records {
    async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        filing: &[(&Task, &Filing)],
    ) -> Result<Self, StoreError> {
        let sittings = distinct(filing.iter().filter_map(|it| it.0.sitting_id));
        let revisions = revisions_of_sittings(conn, council, &sittings).await?;
        let mut all = Self { revisions, ..Self::default() };
        let of_carers = || filing.iter().filter(|it| it.1.on == FiledOn::Carers).map(|it| it.0);
        if of_carers().next().is_none() {
            return Ok(all);
        }
        let ids = of_carers().filter_map(|it| it.decision_id.or(it.details.withdrawn_decision_id));
        all.decisions = decision_list_by_ids(conn, council, &distinct(ids)).await?;
        let undecided = of_carers().filter(|it| it.decision_id.is_none());
        let sittings = distinct(undecided.filter_map(|it| it.sitting_id));
        all.bookings = booking_list_of_sittings(conn, council, &sittings).await?;
        let named = of_carers().flat_map(|it| all.named(it));
        let references = named.filter_map(|it| it.person_ref.clone()).unique().collect_vec();
        all.carers = person_list_known(conn, council, &[], &references).await?;
        Ok(all)
    }

    fn named(&self, task: &Task) -> &[Carer] {
        let id = task.decision_id.or(task.details.withdrawn_decision_id);
        let decision = self.decisions.iter().find(|it| Some(it.id) == id);
        let booking = || self.bookings.iter().find(|it| Some(it.id) == task.booking_id);
        let carers =
            decision.map(|it| &it.details.carers).or_else(|| Some(&booking()?.details.carers));
        carers.map_or(&[], Vec::as_slice)
    }

    fn carers_of(&self, task: &Task) -> Vec<FileOwner> {
        let owner = |carer: &Carer| {
            let is_theirs = |person: &&Person| {
                person.reference.is_some() && person.reference == carer.person_ref
            };
            let person = self.carers.iter().find(is_theirs);
            FileOwner {
                name: carer.name.clone(),
                reference: carer.person_ref.clone(),
                external_refs: person.map(|it| it.external_refs.clone()).unwrap_or_default(),
            }
        };
        self.named(task).iter().map(owner).collect()
    }
}
