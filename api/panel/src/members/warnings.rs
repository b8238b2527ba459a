//! Warnings about appointing a person to a panel or adding them to a sitting, such as an unknown user id or an odd term of office.
//! They point out likely mistakes, and do not forbid the request.

use chrono::{Months, NaiveDate};
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::CouncilCode;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, Fault, ServiceError};
use permanence_store::{ALL_ROWS, Conn, StoreError};

use super::record::{MemberFilter, PanelMember};
use super::store::{panel_member_list, panel_member_list_of_person};
use crate::attendance::store::attendance_whole_sittings;
use crate::people::record::{Person, PersonKind};
use crate::people::store::person_find_by_reference;
use crate::people::store_users::roles_used;
use crate::sittings::record::{SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::{sitting_list, sitting_list_by_ids};

pub(crate) const LISTED_TWICE: &str = "listed_twice";
const UNUSUAL_TERM: &str = "unusual_term";
const OMITS_SITTING: &str = "term_omits_sitting";

/// A term that begins further ahead than this probably has a mistyped year.
const USUAL_NOTICE: Months = Months::new(12);

/// What the records show about a person who is given a seat on a panel.
/// Their roles may be incomplete, because only their token has them for certain.
pub(crate) struct SeatHolder {
    record: Option<Person>,
    pub(crate) terms: Vec<PanelMember>,
    /// The roles on the person's record, and those in which they have used this service.
    roles: Vec<Role>,
}

impl SeatHolder {
    pub(crate) async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        person: &str,
    ) -> Result<Self, StoreError> {
        // Not every caller may learn a carer's name.
        let record = person_find_by_reference(conn, council, person).await?;
        let record = record.filter(|it| it.kind != PersonKind::Carer);
        let mut roles = roles_used(conn, council, person).await?;
        roles.extend(
            record.iter().flat_map(|it| &it.roles).filter_map(|it| Role::parse(it.as_str())),
        );
        Ok(Self { record, terms: panel_member_list_of_person(conn, council, person).await?, roles })
    }

    /// The person's name, or a phrase in its place, for the beginning of a sentence.
    pub(crate) fn name(&self) -> &str {
        let recorded = self.record.as_ref().map(|it| &it.name);
        recorded.or(self.terms.last().map(|it| &it.name)).map_or("A person whom you name", |it| it)
    }

    /// A warning if the person is unknown, or has left before a day.
    pub(crate) fn absence(&self, day: NaiveDate) -> Option<RecordWarning> {
        if self.record.is_none() && self.terms.is_empty() && self.roles.is_empty() {
            let message = "A user id that you give belongs to no one who is in the list of staff or has worked here.";
            return Some(warning(
                "person_unknown",
                message,
                "Check the id, or add the person to the staff.",
            ));
        }
        let last = self.record.as_ref().filter(|it| it.has_left(day))?.left_on?;
        let message = format!(
            "{} gets no papers after their last day, {}.",
            self.name(),
            last.format("%-d %B %Y")
        );
        Some(warning("has_left", &message, "Choose someone else, or correct their last day."))
    }

    /// As [`Self::absence`], or else a warning if the person may lack a role that can read the papers.
    pub(crate) fn warning(&self, day: NaiveDate) -> Option<RecordWarning> {
        let reads = |role: &Role| {
            let reach = reach(*role, Right::PanelRead);
            reach.sittings || reach.council
        };
        let (code, cause) = match self.roles.is_empty() {
            true => ("roles_unknown", "has not worked here yet, so their roles are not known"),
            false => ("no_panel_role", "is not known to sign in as a panel member or a chair"),
        };
        let message =
            format!("{} {cause}. Without a panel role they cannot read the papers.", self.name());
        let next_step =
            "Ask your IT service whether their account has the role of a panel member or a chair.";
        let lacks_role = !self.roles.iter().any(reads);
        self.absence(day).or_else(|| lacks_role.then(|| warning(code, &message, next_step)))
    }
}

/// The warnings about an appointment, without those that it had `before`.
pub(super) async fn on_term(
    context: &CouncilContext,
    term: &PanelMember,
    before: Option<&PanelMember>,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let today = context.services.today();
    let is_over = term.to_on.is_some_and(|last| last < today);
    let is_far = Some(term.from_on) > today.checked_add_months(USUAL_NOTICE);
    let mut all = Vec::new();
    if is_over && before.is_none() {
        let message = "This term has ended already, so it gives no seat at a coming sitting.";
        all.push(warning(UNUSUAL_TERM, message, "Check the last day."));
    }
    if is_far && before.is_none_or(|it| it.from_on != term.from_on) {
        all.push(warning(
            UNUSUAL_TERM,
            "This term begins in more than a year.",
            "Check the first day.",
        ));
    }
    let read = context.read(async |conn, council| {
        let mut found = Vec::new();
        let is_new = |_: &_| !is_over && before.is_none_or(|it| it.person_ref != term.person_ref);
        if let Some(person) = term.person_ref.as_ref().filter(is_new) {
            found.extend(
                SeatHolder::load(conn, council, person).await?.warning(term.from_on.max(today)),
            );
        }
        if today < term.from_on && before.is_none_or(|it| it.from_on != term.from_on) {
            found.extend(first_sitting(conn, council, term).await?);
        }
        found.extend(namesake(conn, council, term, before).await?);
        if let Some(before) = before {
            found.extend(omitted_sitting(conn, council, term, before).await?);
        }
        Ok(found)
    });
    all.extend(Box::pin(read).await?);
    Ok(all)
}

/// Turns the warnings into an error if the client sent `refuseIfUnusual`.
pub(crate) fn stop_on(warnings: &[RecordWarning], stops: bool) -> Result<(), ServiceError> {
    if !stops || warnings.is_empty() {
        return Ok(());
    }
    let fault = |warning: &RecordWarning| {
        Fault::new(
            "/refuseIfUnusual",
            "unusual",
            format!("{} {}", warning.message, warning.next_step),
        )
    };
    Err(ServiceError::Invalid(warnings.iter().map(fault).collect()))
}

pub(crate) fn warning(code: &str, message: &str, next_step: &str) -> RecordWarning {
    RecordWarning {
        code: code.to_owned(),
        message: message.to_owned(),
        next_step: next_step.to_owned(),
    }
}

/// Warns if a member with the same name already has the post.
/// Unless both appointments have a user id, they may be two people, so this is not an error.
async fn namesake(
    conn: &mut Conn,
    council: &CouncilCode,
    term: &PanelMember,
    before: Option<&PanelMember>,
) -> Result<Option<RecordWarning>, StoreError> {
    let repeats = |own: &PanelMember, other: &PanelMember| {
        own.shares_post_with(other)
            && (own.person_ref.is_none() || other.person_ref.is_none())
            && own.name.trim().to_lowercase() == other.name.trim().to_lowercase()
    };
    let others = panel_member_list(conn, council, &MemberFilter::default(), None, ALL_ROWS).await?;
    let is_new =
        |other: &PanelMember| repeats(term, other) && !before.is_some_and(|it| repeats(it, other));
    let message = "A member with this name has this post on some of these days already.";
    let next_step = "If it is the same person, change that appointment instead.";
    Ok(others.iter().any(is_new).then(|| warning(LISTED_TWICE, message, next_step)))
}

/// Warns of a term that begins on the day of a sitting.
/// It gives no access to papers before that day, so the member could not prepare.
async fn first_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    term: &PanelMember,
) -> Result<Option<RecordWarning>, StoreError> {
    let (day, panel) = (Some(term.from_on), Some(term.panel.clone()));
    let filter =
        SittingFilter { from: day, to: day, panel, status: vec![SittingStatus::Scheduled] };
    let page = SittingPage { descending: false, after: None, limit: 1 };
    let sits =
        term.person_ref.is_some() && !sitting_list(conn, council, &filter, page).await?.is_empty();
    let message = "This term begins on the day of a sitting, and gives no papers before that day.";
    let next_step = "To let them read beforehand, put them on that sitting's attendance list, or begin the term earlier.";
    Ok(sits.then(|| warning(UNUSUAL_TERM, message, next_step)))
}

/// Warns if a shortened term leaves out a sitting that the member attended, which may then lose its quorum.
async fn omitted_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    term: &PanelMember,
    before: &PanelMember,
) -> Result<Option<RecordWarning>, StoreError> {
    let Some(person) = &before.person_ref else { return Ok(None) };
    let ids = attendance_whole_sittings(conn, council, person).await?;
    let mut attended = sitting_list_by_ids(conn, council, &ids).await?;
    attended.retain(|it| it.panel == term.panel && it.status == SittingStatus::Held);
    let days = attended.iter().map(|it| it.held_on);
    let omitted = days.filter(|day| before.includes(*day) && !term.includes(*day)).max();
    Ok(omitted.map(|day| {
        let message = format!(
            "{} attended the sitting of {}, which this term leaves out. They may no longer count for its quorum.",
            term.name,
            day.format("%-d %B %Y")
        );
        warning(OMITS_SITTING, &message, "Check the first and the last day.")
    }))
}
