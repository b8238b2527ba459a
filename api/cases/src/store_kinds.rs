//! Finds out with a case which kinds of record it has. Most children have few, and one query costs less than one for each kind.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::{
    bookings, care_events, case_facts, cases, decisions, exception_reports, follow_ups,
    form_submissions, legal_advice, paperwork, source_facts, tracker_entries,
};
use permanence_store::{Conn, Row as _, StoreError, on};

use crate::record::Case;
use crate::store::CaseRow;

/// The kinds of record that need not be looked for; by default none.
#[derive(Debug, Default)]
pub(crate) struct Absent(Vec<Kind>);

impl Absent {
    pub(crate) fn may_have(&self, kind: Kind) -> bool {
        !self.0.contains(&kind)
    }

    /// The cases that may have records of this kind.
    pub(crate) fn with<'a>(&self, kind: Kind, cases: &'a [CaseId]) -> &'a [CaseId] {
        if self.may_have(kind) { cases } else { &[] }
    }
}

macro_rules! kinds {
    ($($kind:ident in $table:ident,)+) => {
        /// A kind of record from which facts about a child follow.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(crate) enum Kind {
            $($kind,)+
        }

        /// Returns a case and the kinds of record that it lacks. The caller checks that it is within the scope.
        pub(crate) async fn case_get_with_absent(
            conn: &mut Conn,
            council: &CouncilCode,
            id: CaseId,
        ) -> Result<Option<(Case, Absent)>, StoreError> {
            let council = council.as_str();
            let has = ($(diesel::dsl::exists(
                $table::table.filter($table::council.eq(council)).filter($table::case_id.eq(id)).select($table::case_id)
            ),)+);
            let stored = cases::table.find((council, id));
            let found: Option<(CaseRow, ($(kinds!(@answer $table),)+))> =
                on!(conn, get_result(stored.select((CaseRow::as_select(), has)))).optional()?;
            let Some((row, has)) = found else { return Ok(None) };
            let kinds = [$(Kind::$kind),+].into_iter().zip(<[bool; _]>::from(has));
            let absent = kinds.filter(|(_, has)| !has).map(|(kind, _)| kind);
            Ok(Some((row.record(), Absent(absent.collect()))))
        }
    };
    (@answer $table:ident) => { bool };
}

kinds! {
    CareEvent in care_events,
    Fact in case_facts,
    ListedFacts in source_facts,
    Form in form_submissions,
    Booking in bookings,
    Decision in decisions,
    Paper in paperwork,
    Advice in legal_advice,
    FollowUp in follow_ups,
    TrackerEntry in tracker_entries,
    Report in exception_reports,
}
