//! The queries that load each part of a [`PanelFile`], the snapshot from which tasks, mail and permissions are decided.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::prelude::*;
use itertools::Itertools as _;
use permanence_cases::store::case_list_by_ids;
use permanence_core::CouncilCode;
use permanence_core::panel::DecisionDetails;
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::access::store_readers::guards;
use permanence_service::records::RecordIds;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, DecisionId};
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::schema::{decisions, sittings};
use permanence_store::{ALL_ROWS, Conn, Document, StoreError, of_cases};

use super::record::{FilePart, PanelFile, RecommendationReceipt};
use crate::attendance::store::attendance_list_of_sittings;
use crate::bookings::store::{booking_list_of_cases, booking_list_of_sittings};
use crate::members::record::MemberFilter;
use crate::members::store::{panel_member_list, panel_member_list_of_person};
use crate::minutes::store::revisions_of_sittings;
use crate::people::record::{Person, PersonFilter, PersonKind};
use crate::people::store::person_list_with_covered;
use crate::people::store::{person_list, person_list_known};
use crate::sittings::store::sitting_list_by_ids;
use crate::tasks::record::ON_MINUTES;
use crate::tasks::store::{task_list_of_cases, task_list_of_sittings};

impl PanelFile {
    /// As [`Self::load`], on a connection for longer reads.
    pub(crate) async fn read(
        self,
        context: &CouncilContext,
        parts: impl IntoIterator<Item = FilePart>,
    ) -> Result<Self, ServiceError> {
        let parts: Vec<FilePart> = parts.into_iter().collect();
        if parts.is_empty() {
            return Ok(self);
        }
        let work = context.services.work(&Caller::of_jobs(&context.caller.council));
        work.list(async move |conn, it| self.load(conn, &it.council, parts).await).await
    }

    /// As [`Self::load`], on the connection for short reads. Use it for a few rows.
    pub(crate) async fn fetch(
        self,
        context: &CouncilContext,
        parts: impl IntoIterator<Item = FilePart>,
    ) -> Result<Self, ServiceError> {
        let parts: Vec<FilePart> = parts.into_iter().collect();
        if parts.is_empty() {
            return Ok(self);
        }
        context.read(async |conn, council| self.load(conn, council, parts).await).await
    }

    /// Loads the parts in the given order. A part of cases or sittings needs no query if the file has none.
    pub(crate) async fn load(
        mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        parts: impl IntoIterator<Item = FilePart>,
    ) -> Result<Self, StoreError> {
        for part in parts {
            Box::pin(self.add(conn, council, part)).await?;
        }
        self.covers = self.people.iter().flat_map(Person::covers).collect();
        Ok(self)
    }

    async fn add(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        part: FilePart,
    ) -> Result<(), StoreError> {
        let (cases, days) = (self.case_ids.as_slice(), self.sitting_ids.as_slice());
        match part {
            FilePart::Cases => {
                for some in cases.chunks(CASES) {
                    let found = case_list_by_ids(conn, council, some).await?;
                    self.cases.extend(found.into_iter().map(|it| (it.id, it)));
                }
            }
            FilePart::Bookings => {
                let all = booking_list_of_cases(conn, council, cases).await?;
                self.bookings = all.into_iter().into_group_map_by(|it| it.case_id);
            }
            FilePart::Tasks => {
                let all = task_list_of_cases(conn, council, cases).await?.into_iter();
                self.tasks = all.filter_map(|it| Some((it.case_id?, it))).into_group_map();
            }
            FilePart::Decisions => self.decided_on = decision_days(conn, council, cases).await?,
            FilePart::Recommendations => {
                self.recommendations = recommendations(conn, council, cases).await?;
            }
            FilePart::Guards(now) => self.guards = guards(conn, council, cases, now).await?,
            FilePart::Claims(as_of) => {
                let all = claims_on_cases(conn, council, cases, as_of).await?;
                self.claims = all.into_iter().into_group_map_by(|it| it.case_id);
            }
            FilePart::Sittings => {
                let booked = self.bookings.values().flatten().map(|it| it.sitting_id);
                let named = self.tasks.values().flatten().filter_map(|it| it.sitting_id);
                let mut ids = distinct(days.iter().copied().chain(booked).chain(named));
                ids.retain(|id| !self.sittings.contains_key(id));
                for some in ids.chunks(CASES) {
                    let found = sitting_list_by_ids(conn, council, some).await?;
                    self.sittings.extend(found.into_iter().map(|it| (it.id, it)));
                }
            }
            FilePart::Agendas | FilePart::Attendance | FilePart::Minutes if days.is_empty() => {}
            FilePart::Agendas => {
                let all = booking_list_of_sittings(conn, council, days).await?;
                let all = all.into_iter().sorted_by_key(|it| it.id);
                self.agendas = all.into_group_map_by(|it| it.sitting_id);
            }
            FilePart::Attendance => {
                let all = attendance_list_of_sittings(conn, council, days).await?;
                let all = all.into_iter().sorted_by_key(|it| it.id);
                self.attendance = all.into_group_map_by(|it| it.sitting_id);
            }
            FilePart::Minutes => {
                let all = revisions_of_sittings(conn, council, days).await?;
                self.revisions = all.into_iter().into_group_map_by(|it| it.sitting_id);
                let all = task_list_of_sittings(conn, council, days, &ON_MINUTES).await?;
                let all = all.into_iter().sorted_by_key(|it| it.id);
                self.on_minutes = all.filter_map(|it| Some((it.sitting_id?, it))).into_group_map();
            }
            FilePart::Assignees => {
                let ids = distinct(self.tasks.values().flatten().filter_map(|it| it.assignee_id));
                let own = cases.iter().filter_map(|id| self.cases.get(id)?.social_worker.clone());
                self.people = person_list_known(conn, council, &ids, &distinct(own)).await?;
            }
            FilePart::Attendees => {
                let all = self.attendance.values().flatten();
                let mut named = distinct(all.filter_map(|it| it.person_ref.clone()));
                named.retain(|it| self.person(it).is_none());
                self.people.extend(person_list_known(conn, council, &[], &named).await?);
            }
            FilePart::Staff | FilePart::People => {
                let mut filter = PersonFilter::default();
                if matches!(part, FilePart::Staff) {
                    filter.kind = vec![PersonKind::Staff, PersonKind::Other];
                }
                self.people = person_list(conn, council, &filter, None, ALL_ROWS).await?;
            }
            FilePart::Terms => {
                let all = MemberFilter::default();
                self.terms = panel_member_list(conn, council, &all, None, ALL_ROWS).await?;
            }
            FilePart::Person(reference) => {
                self.people = person_list_with_covered(conn, council, &reference).await?;
            }
            FilePart::TermsOf(reference) => {
                self.terms = panel_member_list_of_person(conn, council, &reference).await?;
            }
        }
        Ok(())
    }
}

async fn decision_days(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<DecisionId, NaiveDate>, StoreError> {
    let in_force = decisions::table.filter(decisions::withdrawn_on.is_null());
    let days = in_force.select((decisions::id, decisions::decided_on));
    Ok(of_cases!(conn, council, cases, decisions, days).into_iter().collect())
}

async fn recommendations(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<DecisionId, RecommendationReceipt>, StoreError> {
    let of_decision = sittings::council
        .eq(decisions::council)
        .and(sittings::id.nullable().eq(decisions::sitting_id));
    let recommended = decisions::table
        .inner_join(sittings::table.on(of_decision))
        .filter(decisions::recommends.eq(true))
        .select((decisions::id, sittings::panel, decisions::details));
    let rows = of_cases!(conn, council, cases, decisions, recommended);
    let read = |(id, panel, details): (DecisionId, String, Document)| {
        let details: DecisionDetails<RecordIds> = details.read().unwrap_or_default();
        (id, RecommendationReceipt { panel, received_on: details.minutes_received_on })
    };
    Ok(rows.into_iter().map(read).collect())
}
