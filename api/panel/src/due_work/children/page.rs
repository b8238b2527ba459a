//! Loads the records of a batch of children in a few queries, and builds a [`ChildFile`] for each child who can have tasks.
//! A child's full facts are loaded only if their tasks depend on them.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::facts::child::children_load;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_cases::imported::Unsettled;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::retention::sealing::{SealNeed, seal_needs};
use permanence_core::CouncilCode;
use permanence_core::contract::tasks::is_due_at_sitting;
use permanence_core::rulebook::Policy;
use permanence_service::case_people::{self, CasePerson};
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use permanence_service::signs::moves::moves_of_cases;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::distinct;

use super::answers::{PolicyAnswers, rules_with_occasion};
use super::file::ChildFile;
use super::kinds::signatures::has_signatures;
use super::verdict::follows_timeline;
use crate::bookings::record::BookingStatus;
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::{SittingDates, is_postponed};
use crate::due_work::store::upgrade_days;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::people::store::person_list_known;
use crate::people::store_users::roles_used;
use crate::tasks::record::Task;

/// The records of a batch of children. Children who cannot have a task are left out.
pub(super) struct ChildBatch<'a> {
    today: NaiveDate,
    policy: &'a Policy,
    panel: PanelFile,
    children: HashMap<CaseId, PreparedChild>,
    seal_needs: HashMap<CaseId, SealNeed>,
    diary: SittingDates,
    roles_used: HashMap<String, Vec<Role>>,
    left_by_move: LeftByMove,
    unsettled: HashMap<CaseId, Unsettled>,
}

type LeftByMove = HashMap<CaseId, Vec<(CasePerson, NaiveDate)>>;

impl<'a> ChildBatch<'a> {
    /// Loads the records of these cases, apart from those of the `prepared` children.
    pub(super) async fn load(
        context: &'a CouncilContext,
        ids: &[CaseId],
        prepared: Vec<PreparedChild>,
    ) -> Result<Self, ServiceError> {
        let (today, now) = (context.services.today(), context.services.now());
        let (policy, file) = (context.policy(today)?, PanelFile::of_cases(ids.iter().copied()));
        let first = context.work().list(async move |conn, caller| {
            let parts =
                [FilePart::Bookings, FilePart::Tasks, FilePart::Cases, FilePart::Guards(now)];
            let file = file.load(conn, &caller.council, parts).await?;
            let people =
                if file.guards.is_empty() { FilePart::Assignees } else { FilePart::People };
            let file = file.load(conn, &caller.council, [people]).await?;
            let cases: Vec<Case> = file.cases.values().cloned().collect();
            let seal_needs = seal_needs(conn, &caller.council, &cases, today).await?;
            let moved = left_by_move(conn, &caller.council, &cases, today).await?;
            Ok::<_, StoreError>((file, seal_needs, moved))
        });
        let (mut panel, seal_needs, left_by_move) = first.await?;
        let unsettled: HashMap<_, _> =
            panel.cases.values().filter_map(|it| Some((it.id, Unsettled::of(it)?))).collect();
        let with_rows = unsettled.values().filter_map(|it| it.rows.as_ref());
        let mut others = distinct(with_rows.flat_map(|it| it.workers.iter().cloned()));
        others.retain(|it| panel.person(it).is_none());
        let plans_all = rules_with_occasion(policy).next().is_some() || has_signatures(policy);
        let mut ids: Vec<CaseId> = panel.cases.keys().copied().collect();
        ids.retain(|id| {
            let is_special = seal_needs.contains_key(id)
                || left_by_move.contains_key(id)
                || unsettled.contains_key(id)
                || panel.guards.contains_key(id);
            let lacks_worker =
                panel.cases.get(id).is_some_and(|it| panel.has_lost_worker(it, today));
            plans_all || is_special || lacks_worker || has_records(&panel, *id)
        });
        panel.cases.retain(|id, _| ids.binary_search(id).is_ok());

        let recommends = policy.rulebook.panels.iter().any(|panel| panel.recommends.is_some());
        let mut parts = vec![FilePart::Sittings, FilePart::Decisions];
        parts.extend(recommends.then_some(FilePart::Recommendations));
        let claims = FilePart::Claims(context.services.today());
        let needs_facts = |case: &&Case| needs_facts(policy, &panel, case, plans_all);
        let mut prepared: HashMap<CaseId, PreparedChild> =
            prepared.into_iter().map(|it| (it.child.case.id, it)).collect();
        let (mut children, mut needed) = (HashMap::new(), Vec::new());
        for case in panel.cases.values().filter(needs_facts) {
            match prepared.remove(&case.id) {
                Some(child) => drop(children.insert(case.id, child)),
                None => needed.push(case.clone()),
            }
        }
        let second = context.work().list(async move |conn, caller| {
            let council = &caller.council;
            let mut panel = panel.for_cases(ids).load(conn, council, parts).await?;
            let guarded: Vec<CaseId> = panel.guards.keys().copied().collect();
            if !guarded.is_empty() {
                panel =
                    panel.for_cases(guarded).load(conn, council, [claims, FilePart::Terms]).await?;
            }
            panel.people.extend(person_list_known(conn, council, &[], &others).await?);
            let (mut used, mut children) = (HashMap::new(), Vec::new());
            for person in readers(&panel) {
                let roles = roles_used(conn, council, &person).await?;
                used.insert(person, roles);
            }
            if !needed.is_empty() {
                children = children_load(conn, council, needed).await?;
            }
            Ok::<_, StoreError>((panel, used, children))
        });
        let (panel, roles_used, loaded) = second.await?;
        children.extend(loaded.into_iter().map(|child| (child.case.id, child.into())));
        let waiting = panel.cases.keys().copied().filter(|id| waits(policy, &panel, *id));
        let diary = SittingDates::load(context, &panel, waiting).await?;
        Ok(Self {
            today,
            policy,
            panel,
            children,
            seal_needs,
            diary,
            roles_used,
            left_by_move,
            unsettled,
        })
    }

    pub(super) fn files(&self) -> impl Iterator<Item = ChildFile<'_>> {
        self.panel.cases.values().map(|case| ChildFile {
            today: self.today,
            policy: self.policy,
            case,
            bookings: self.panel.bookings(case.id),
            stored: self.panel.tasks(case.id),
            prepared: self.children.get(&case.id),
            seal_need: self.seal_needs.get(&case.id).copied(),
            panel: &self.panel,
            diary: &self.diary,
            roles_used: &self.roles_used,
            left_by_move: self.left_by_move.get(&case.id).map_or(&[], Vec::as_slice),
            unsettled: self.unsettled.get(&case.id),
            answers: PolicyAnswers::default(),
        })
    }
}

/// For each open case, the carers' staff who lost access when the child moved.
/// Moves from before the database was upgraded to this check are ignored.
async fn left_by_move(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[Case],
    today: NaiveDate,
) -> Result<LeftByMove, StoreError> {
    let staff = |case: &Case| {
        let mut people = case_people::on_day(case_people::stored(&case.details), today);
        people.retain(|it| it.works_for_carers() && case.status == CaseStatus::Open);
        (!people.is_empty()).then_some((case.id, people))
    };
    let (naming, mut found): (Vec<_>, _) =
        (cases.iter().filter_map(staff).collect(), LeftByMove::new());
    let moves = moves_of_cases(conn, council, &naming, today).await?;
    for ((id, people), moves) in naming.into_iter().zip(moves) {
        // A child who has left care has no new carers.
        let has_moved = |on: &NaiveDate| *on <= today && moves.latest.is_some_and(|it| *on <= it.0);
        let ended = people
            .into_iter()
            .filter_map(|it| Some((moves.ended_by_move(&it).filter(has_moved)?, it)));
        ended.for_each(|(on, person)| found.entry(id).or_default().push((person, on)));
    }
    if !found.is_empty() {
        for (id, at) in upgrade_days(conn, council, &Vec::from_iter(found.keys().copied())).await? {
            found.entry(id).or_default().retain(|(_, on)| *on > local_day(at.utc()));
        }
    }
    Ok(found)
}

fn has_records(panel: &PanelFile, id: CaseId) -> bool {
    !panel.bookings(id).is_empty() || !panel.tasks(id).is_empty()
}

/// The people who can read a restricted case that is open or may have an open task.
fn readers(panel: &PanelFile) -> Vec<String> {
    let can_have_work =
        |case: &&Case| case.status == CaseStatus::Open || has_records(panel, case.id);
    let guards =
        panel.cases.values().filter(can_have_work).filter_map(|it| panel.guards.get(&it.id));
    distinct(guards.flat_map(|it| it.readers()).cloned())
}

fn needs_facts(policy: &Policy, panel: &PanelFile, case: &Case, plans_all: bool) -> bool {
    let follows_records = |task: &Task| {
        let mut entries = policy.rulebook.recorded.iter();
        let is_named = entries.any(|entry| entry.completes.contains(&task.code));
        follows_timeline(task) || (is_named && (task.is_open() || task.is_completed_by_record()))
    };
    case.restricted
        || panel.tasks(case.id).iter().any(follows_records)
        || (case.status == CaseStatus::Open
            && (plans_all || has_open_request(policy, panel, case.id)))
}

fn has_open_request(policy: &Policy, panel: &PanelFile, id: CaseId) -> bool {
    let mut all = panel.bookings(id).iter();
    all.any(|it| it.status == BookingStatus::Deferred || is_postponed(policy, it))
}

/// Whether a child has work that waits for a sitting.
fn waits(policy: &Policy, panel: &PanelFile, id: CaseId) -> bool {
    let is_for_sitting = |task: &Task| {
        task.is_open()
            && (task.code == *REVIEW || is_due_at_sitting(policy, &task.code, &task.clauses))
    };
    has_open_request(policy, panel, id) || panel.tasks(id).iter().any(is_for_sitting)
}
