//! Every kind of record: its name in the audit log, who may read it, its place in the feed, and the caches that depend on it.

use self::Cache::{Bookings, Findings, Tasks};
use crate::rights::Right;

#[derive(Debug, Clone, Copy)]
pub struct Kind {
    /// The name of the kind in the audit log.
    pub name: &'static str,
    /// The permission that is needed to read a record of this kind. If it is `None`, the history of a case does not show the
    /// record's content.
    pub right: Option<Right>,
    pub feed: Option<Feed>,
    /// The caches that stay valid when a record without a case changes. All others are emptied.
    pub ignored_by: &'static [Cache],
}

/// How the feed of changes presents a kind.
#[derive(Debug, Clone, Copy)]
pub struct Feed {
    /// An address below the council that the role `integration_client` can read. `{id}` and `{caseId}` are those of the event;
    /// other names are members of the record.
    pub path: &'static str,
    pub about: &'static str,
}

/// Results that the server keeps for each case until its records change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cache {
    /// The findings on overdue children.
    Findings,
    /// The due work of bookings.
    Bookings,
    /// The check of whether a child's records create or close any task.
    Tasks,
}

macro_rules! kinds {
    ($($name:ident = $kind:expr;)+) => {
        $(pub const $name: Kind = $kind;)+

        /// In the order of the API description.
        pub static KINDS: &[Kind] = &[$($name),+];
    };
}

kinds! {
    CASE = named("case").of_case(Right::CasesRead)
        .in_feed("/cases/{id}", "A case, also its allocation, closure, restriction or merge.");
    CARE_EVENT = named("care_event").of_case(Right::CasesRead)
        .in_feed("/cases/{caseId}/care-events/{id}", "An episode, a review or another event of a child's care.");
    CASE_FACT = named("case_fact").of_case(Right::CasesRead)
        .in_feed("/cases/{caseId}/facts", "A fact that was set on a case, or withdrawn.");
    SOURCE_FACTS = named("source_facts").of_case(Right::CasesRead)
        .in_feed("/cases/{caseId}/facts", "The facts of an imported list about a case.");
    CASE_ACCESS = named("case_access").of_case(Right::AccessManage);
    HOLD = named("hold").of_case(Right::RetentionManage).ignored_by(&[Findings, Bookings])
        .in_feed("/cases/{caseId}", "A hold on a case, or without `caseId` on the council. See `retention.onHold` of a case.");
    FORM_SUBMISSION = named("form_submission").of_case(Right::FormsRead).ignored_by(&[Findings, Tasks])
        .in_feed("/form-submissions/{id}", "A submitted form.");
    EXCEPTION_REPORT = named("exception_report").of_case(Right::ExceptionsRead)
        .in_feed("/exception-reports/{id}", "A report on an overdue child.");
    TRACKER_ENTRY = named("tracker_entry").of_case(Right::ExceptionsRead)
        .in_feed("/tracker-entries/{id}", "A child's entry on a tracker.");
    SITTING = named("sitting")
        .in_feed("/sittings/{id}", "A sitting.");
    BOOKING = named("booking").of_case(Right::PanelRead)
        .in_feed("/bookings/{id}", "A booking.");
    PAPERWORK = named("paperwork").of_case(Right::PanelRead)
        .in_feed("/bookings/{bookingId}", "A paper of a booking.");
    LEGAL_ADVICE = named("legal_advice").of_case(Right::PrivilegedRead)
        .in_feed("/bookings/{bookingId}", "Legal advice on a booking. Its text is privileged, and not at this address.");
    ATTENDANCE = named("attendance").of_case(Right::PanelRead).ignored_by(&[Findings, Tasks])
        .in_feed("/sittings/{sittingId}", "The attendance for one booking, whose id is `recordId`.");
    DECISION = named("decision").of_case(Right::PanelRead)
        .in_feed("/decisions/{id}", "A decision or a recommendation. A withdrawal is a change. See `caseNote.effect`.");
    MINUTES = named("minutes").ignored_by(&[Findings, Tasks])
        .in_feed("/minutes/{id}", "A revision of the minutes of a sitting.");
    ACTION = named("action").of_case(Right::PanelRead).ignored_by(&[Findings, Tasks])
        .in_feed("/follow-ups/{id}", "An action.");
    LETTER = named("letter").of_case(Right::PanelRead).ignored_by(&[Findings])
        .in_feed("/follow-ups/{id}", "A letter to send.");
    RECORD = named("record").of_case(Right::PanelRead).ignored_by(&[Findings, Tasks])
        .in_feed("/follow-ups/{id}", "A record to create in the case management system.");
    DISTRIBUTION = named("distribution").of_case(Right::PanelRead).ignored_by(&[Findings, Tasks])
        .in_feed("/follow-ups/{id}", "A document to distribute.");
    NOTICE = named("notice").of_case(Right::PanelRead).ignored_by(&[Findings, Tasks])
        .in_feed("/follow-ups/{id}", "A notice to send, such as a reminder.");
    PERSON = named("person").ignored_by(&[Findings, Bookings])
        .in_feed("/people/{id}", "A member of staff, a carer or another person.");
    PANEL_MEMBER = named("panel_member").ignored_by(&[Findings, Bookings])
        .in_feed("/members/{id}", "A term of office on a panel.");
    LETTER_TEMPLATE = named("letter_template").ignored_by(&[Findings, Bookings])
        .in_feed("/letter-templates/{code}", "The template of a letter.");
    IMPORT = named("import").ignored_by(&[Findings, Bookings, Tasks])
        .in_feed("/imports/{id}", "An import, or the request to undo it.");
    SYNC_DAY = named("sync_day");
    CALENDAR_FEED = named("calendar_feed").ignored_by(&[Findings, Bookings, Tasks])
        .in_feed("/calendar-feeds", "A calendar feed. The list has those of others only for callers who manage panels.");
    WEBHOOK = named("webhook").ignored_by(&[Findings, Bookings, Tasks])
        .in_feed("/webhooks", "A webhook. One that was removed is no longer in the list.");
    REDACTION = named("redaction").ignored_by(&[Findings, Bookings])
        .in_feed("", "Data was removed from the case in `caseId` or from its history; without `caseId`, a person was erased. Remove it from your copies too.");
    RULEBOOK = named("rulebook")
        .in_feed("", "Other rules are in service.");
    RECOVERY = named("recovery")
        .in_feed("", "The database was restored or failed over. See `lastKeptSequence`.");
    EMERGENCY_ACCESS = named("emergency_access").ignored_by(&[Findings, Bookings])
        .in_feed("", "A person took access to a restricted case. It names no case: review it with `listCaseAccess`.");
}

/// Implements [`Audited`](crate::Audited) for a record with an `id` and a `version`: `audited!(Paper as PAPERWORK, case_id)`.
/// Leave out the field for a record that never has a case.
#[macro_export]
macro_rules! audited {
    ($record:ty as $kind:ident $(, $case:ident)?) => {
        impl $crate::Audited for $record {
            fn subject(&self) -> $crate::Subject {
                $crate::Subject {
                    kind: $crate::audit::kinds::$kind.name,
                    id: self.id.untyped(),
                    version: self.version,
                    case_id: None$(.or(self.$case.into()))?,
                }
            }
        }
    };
}

/// The kind with this name in the audit log.
pub fn find(name: &str) -> Option<&'static Kind> {
    KINDS.iter().find(|kind| kind.name == name)
}

/// The names of the kinds that belong to a case, each with its permission.
pub fn of_cases() -> impl Iterator<Item = (&'static str, Right)> {
    KINDS.iter().filter_map(|kind| Some((kind.name, kind.right?)))
}

/// The names of the kinds whose changes are in the feed.
pub fn in_feed() -> impl Iterator<Item = (&'static str, Feed)> {
    KINDS.iter().filter_map(|kind| Some((kind.name, kind.feed?)))
}

const fn named(name: &'static str) -> Kind {
    Kind { name, right: None, feed: None, ignored_by: &[] }
}

impl Kind {
    const fn of_case(self, right: Right) -> Self {
        Self { right: Some(right), ..self }
    }

    const fn in_feed(self, path: &'static str, about: &'static str) -> Self {
        Self { feed: Some(Feed { path, about }), ..self }
    }

    const fn ignored_by(self, ignored_by: &'static [Cache]) -> Self {
        Self { ignored_by, ..self }
    }
}
