//! Decides whether a case is about a child or an adult carer, and refuses changes that would confuse the two.
//!
//! A carer's case is on no list of children. So that no child is lost that way, any record of a child in care
//! overrides the case's `kind`.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::{ADULT_AGE, FactSource};
use permanence_core::code::camel;
use permanence_core::contract::code::is_request_about_carers;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_service::ServiceError;
use permanence_service::fact_sheet::local_day;
use permanence_store::{Conn, StoreError};

use super::child::{Child, children_as_stored};
use super::record::CaseFact;
use super::sheet::Sheet;
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::merged::entered_at;
use crate::record::{Case, CaseKind};

impl Child {
    /// Whether the case says that it is a carer's, and no record says otherwise.
    pub fn is_stated_carer(&self) -> bool {
        self.case.kind == Some(CaseKind::Carer) && !self.shows_child()
    }

    fn shows_child(&self) -> bool {
        let says_in_care = |set: &CaseFact| {
            (set.name == fact::LOOKED_AFTER && set.value == true)
                || (set.name == fact::BECAME_LOOKED_AFTER_ON && !set.value.is_null())
        };
        began_as_minor(&self.case)
            || self.events.iter().any(is_of_care)
            || self.listed.iter().any(|it| !it.is_undone())
            || self.said.iter().any(says_in_care)
    }
}

impl Sheet<'_> {
    /// Without a `kind`, a case is a carer's if it is booked only for items about a carer, and nothing suggests a child.
    pub(super) fn is_carer(&self) -> bool {
        let (child, vocabulary) = (self.child, self.dictionary.vocabulary());
        if child.case.kind.is_some() {
            return child.is_stated_carer();
        }
        let bookings = child.records_of(RecordKind::Booking);
        let mut requests =
            bookings.filter_map(|it| it.record.text(&camel(fact::REQUEST_TYPE))).peekable();
        child.events.is_empty()
            && child.listed.is_empty()
            && !is_minor(&child.case, self.as_of)
            && requests.peek().is_some()
            && requests.all(|request| is_request_about_carers(vocabulary, request))
    }
}

/// Whether the person was under 18 when the case was entered.
#[must_use]
pub fn began_as_minor(case: &Case) -> bool {
    is_minor(case, local_day(entered_at(case)))
}

/// Whether only a child can have this event: it is an episode, or imported. Imported files contain only children.
#[must_use]
pub fn is_of_care(event: &CareEvent) -> bool {
    event.withdrawn_on.is_none()
        && (event.kind == CareEventKind::Episode.as_str()
            || FactSource::of(&event.source).is_import())
}

/// Whether a case says that it is a child's, or its records show one.
pub async fn is_childs(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
) -> Result<bool, StoreError> {
    let loaded = Box::pin(children_as_stored(conn, council, vec![case.clone()])).await?;
    Ok(case.kind == Some(CaseKind::Child) || loaded.iter().any(Child::shows_child))
}

pub(crate) fn refuse_minor_as_carer(case: &Case) -> Result<(), ServiceError> {
    if case.kind == Some(CaseKind::Carer) && began_as_minor(case) {
        let message = "A carer is an adult, but the date of birth is a child's. Correct the kind or the date of birth.";
        return Err(ServiceError::invalid("/kind", "contradicts", message));
    }
    Ok(())
}

pub(crate) async fn refuse_child_as_carer(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
) -> Result<(), ServiceError> {
    refuse_minor_as_carer(case)?;
    if case.kind == Some(CaseKind::Carer) && is_childs(conn, council, case).await? {
        let message =
            "This case has records of a child in care. Create another case for the carer.";
        return Err(ServiceError::invalid("/kind", "contradicts", message));
    }
    Ok(())
}

pub(crate) fn refuse_care_of_carer(case: &Case, event: &CareEvent) -> Result<(), ServiceError> {
    if case.kind == Some(CaseKind::Carer) && is_of_care(event) {
        let message = "This is a carer's case. Record the event on the child's case, or first change the kind of this one.";
        return Err(ServiceError::invalid("/kind", "contradicts", message));
    }
    Ok(())
}

fn is_minor(case: &Case, day: NaiveDate) -> bool {
    case.date_of_birth.is_some_and(|born| day.years_since(born) < Some(ADULT_AGE))
}
