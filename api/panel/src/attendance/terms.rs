//! Members who attend outside their term of office do not make the quorum.

use permanence_core::{Answer, Code, Effect, Finding};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;

use super::record::{Attendance, Capacity};
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::sittings::record::Sitting;

/// Number of a panel's appointments that are read, past ones included.
const MAX_TERMS: i64 = 10_000;

/// Code of the finding on such a member.
const NOT_IN_OFFICE: &str = "not_in_office";

/// The entries of an attendance list that can count for the quorum.
pub(crate) struct InOffice {
    pub(crate) attendance: Vec<Attendance>,
    /// The posts of those who were left out.
    lapsed: Vec<Code>,
}

impl InOffice {
    /// The terms are read each time, because one can end after the list was entered.
    pub(crate) async fn of(
        context: &CouncilContext,
        sitting: &Sitting,
        attendance: &[Attendance],
    ) -> Result<Self, ServiceError> {
        let mut terms: Vec<PanelMember> = Vec::new();
        if attendance.iter().any(|entry| entry.person_ref.is_some() || entry.member_id().is_some())
        {
            let council = &context.caller.council;
            let filter =
                MemberFilter { panel: Some(sitting.panel.clone()), ..MemberFilter::default() };
            let read = async |conn: &mut Conn| {
                panel_member_list(conn, council, &filter, None, MAX_TERMS).await
            };
            terms = context.services.store.read(read).await?;
        }
        let has_lapsed = |entry: &&Attendance| {
            let own: Vec<&PanelMember> = terms.iter().filter(|term| is_of(entry, term)).collect();
            !own.is_empty() && !own.iter().any(|term| term.includes(sitting.held_on))
        };
        let (lapsed, others): (Vec<&Attendance>, Vec<&Attendance>) =
            attendance.iter().partition(has_lapsed);
        Ok(Self {
            attendance: others.into_iter().cloned().collect(),
            lapsed: lapsed.into_iter().map(|entry| entry.role.clone()).collect(),
        })
    }

    /// Adds a finding for each member who was left out.
    pub(crate) fn explain(&self, answer: &mut Answer) {
        let Ok(code) = Code::new(NOT_IN_OFFICE) else { return };
        for post in &self.lapsed {
            let message = "A member does not count for the quorum, because their term does not include the day of the sitting.";
            let mut finding = Finding::new(code.clone(), Effect::Flag, message);
            finding.responsible_role = Some(post.clone());
            answer.findings.push(finding);
        }
    }
}

/// Whether an appointment is to the post in which a person attends. A former member may still attend as a substitute.
fn is_of(entry: &Attendance, term: &PanelMember) -> bool {
    let is_named = entry.person_ref.is_some() && entry.person_ref == term.person_ref;
    entry.member_id() == Some(term.id)
        || (is_named && entry.capacity == Capacity::Member && entry.role == term.role)
}
