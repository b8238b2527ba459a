//! The types in which a `Child` holds its forms and the records of panels and trackers, and the methods that select
//! among them. `collector.rs` creates them from stored rows.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::care::FactSource;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::contract::record::{HISTORY, Record, RecordKind, THIS_BOOKING, day};
use permanence_core::panel::DecisionBrief;
use permanence_core::vocabulary::Vocabulary;
use permanence_service::fact_sheet::local_day;
use permanence_service::records::UrgentDecision;
use permanence_store::ids::BookingId;
use serde_json::{Map, Value};

use crate::care_history::kinds::CareEventKind;
use crate::care_history::origin::SOURCE;
use crate::care_history::record::CareEvent;
use crate::care_history::values::is_no_plan;
use crate::facts::child::Child;

/// A form, or a record of a panel or tracker, from which facts about a child follow.
#[derive(Debug, Clone, PartialEq)]
pub enum PanelOrFormRecord {
    Form(SubmittedForm),
    /// A booking that is on the agenda or decided.
    Booking(BookingWithSitting),
    Decision(Outcome),
    /// An urgent decision that the panel has to ratify, even if it does not count until then.
    Urgent(Box<UrgentDecision>, DateTime<Utc>),
    /// Any record, in the generic form that a rulebook can select.
    Record(RulebookRecord),
}

/// A record in the generic form that a rulebook can select, with its booking and the time of its last change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RulebookRecord {
    pub booking_id: Option<BookingId>,
    pub record: Record,
    pub at: DateTime<Utc>,
}

/// A submitted form.
#[derive(Debug, Clone, PartialEq)]
pub struct SubmittedForm {
    pub at: DateTime<Utc>,
    /// Content, with the field names of the form's schema.
    pub content: Map<String, Value>,
}

/// A booking with its sitting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingWithSitting {
    pub id: BookingId,
    pub request_type: Code,
    pub panel: Code,
    pub booked_on: NaiveDate,
    pub held_on: NaiveDate,
    pub at: DateTime<Utc>,
}

/// A decision on a child's case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outcome {
    /// Id of the booking; `None` for a decision outside panel, and for history.
    pub booking_id: Option<BookingId>,
    pub outside_panel: bool,
    pub brief: DecisionBrief,
    /// Type of request, for a decision without a booking.
    pub request_type: Option<Code>,
    /// Whether it was imported as history.
    pub history: bool,
    /// The panel that made a decision which is history.
    pub panel: Option<Code>,
    pub at: DateTime<Utc>,
}

impl PanelOrFormRecord {
    /// Whether the record is this booking, or its decision.
    #[must_use]
    pub fn is_of(&self, booking: BookingId) -> bool {
        match self {
            Self::Form(_) | Self::Urgent(..) => false,
            Self::Booking(heard) => heard.id == booking,
            Self::Decision(outcome) => outcome.booking_id == Some(booking),
            Self::Record(named) => {
                named.booking_id == Some(booking)
                    && matches!(named.record.kind, RecordKind::Booking | RecordKind::Decision)
            }
        }
    }

    /// Whether the record is a decision that was imported as history.
    #[must_use]
    pub fn is_history(&self) -> bool {
        match self {
            Self::Form(_) | Self::Booking(_) | Self::Urgent(..) => false,
            Self::Decision(outcome) => outcome.history,
            Self::Record(named) => {
                named.record.kind == RecordKind::Decision
                    && named.record.members.get(HISTORY) == Some(&Value::Bool(true))
            }
        }
    }

    /// The source to which its facts are attributed.
    pub const fn source(&self) -> FactSource {
        match self {
            Self::Form(_) => FactSource::Form,
            Self::Booking(_) | Self::Decision(_) | Self::Urgent(..) | Self::Record(_) => {
                FactSource::Panel
            }
        }
    }

    pub const fn recorded_at(&self) -> DateTime<Utc> {
        match self {
            Self::Form(form) => form.at,
            Self::Booking(heard) => heard.at,
            Self::Decision(outcome) => outcome.at,
            Self::Urgent(_, at) => *at,
            Self::Record(named) => named.at,
        }
    }
}

impl RulebookRecord {
    /// The date of the sitting to which the record belongs.
    pub(super) fn held_on(&self) -> Option<NaiveDate> {
        day(self.record.members.get("panelDate")?)
    }

    /// The panel that made a decision.
    pub(super) fn forum(&self) -> Option<&str> {
        let is_history = self.record.members.get(HISTORY) == Some(&Value::Bool(true));
        self.record.text(fact::PANEL).filter(|_| is_history || self.booking_id.is_some())
    }
}

impl Child {
    /// All records that a rulebook can name, each with its booking.
    #[must_use]
    pub fn records(&self) -> Vec<(Option<BookingId>, Record)> {
        let stored = self.stored_records().map(|it| (it.booking_id, it.record.clone()));
        stored
            .chain(self.event_records(&Vocabulary::shared()).map(|record| (None, record)))
            .collect()
    }

    /// Prepares the records for policy questions about one booking. The booking and its decision are removed, because
    /// they are what the question is about. Its other records are marked as belonging to it.
    pub fn focus_on(&mut self, booking: BookingId) {
        self.stated.retain(|record| !record.is_of(booking));
        for stated in &mut self.stated {
            let PanelOrFormRecord::Record(named) = stated else { continue };
            let is_own = named.booking_id == Some(booking);
            // The recommendation on another booking is not the `recommended_on` of this one.
            if is_own || named.record.kind == RecordKind::Recommendation {
                named.record.members.insert(camel(THIS_BOOKING), Value::Bool(is_own));
            }
        }
    }

    /// The forms, or the records of panels and trackers, of one kind.
    pub fn records_of(&self, kind: RecordKind) -> impl Iterator<Item = &RulebookRecord> {
        self.stored_records().filter(move |named| named.record.kind == kind)
    }

    /// The decisions outside panel that the panel has to ratify, or has.
    pub fn urgent_decisions(&self) -> impl Iterator<Item = &UrgentDecision> {
        self.stated.iter().filter_map(|stated| match stated {
            PanelOrFormRecord::Urgent(decision, _) => Some(&**decision),
            _ => None,
        })
    }

    pub(crate) fn stored_records(&self) -> impl Iterator<Item = &RulebookRecord> + Clone {
        self.stated.iter().filter_map(|stated| match stated {
            PanelOrFormRecord::Record(named) => Some(named),
            _ => None,
        })
    }

    pub(super) fn event_records(&self, vocabulary: &Vocabulary) -> impl Iterator<Item = Record> {
        let counts = |event: &&CareEvent| {
            let option = event.details.get("option").and_then(|it| it.as_str());
            event.withdrawn_on.is_none() && !option.is_some_and(|it| is_no_plan(it, vocabulary))
        };
        let stored = self.events.iter().filter(counts).filter_map(|event| {
            // A relative needs no date, and counts from the day of the entry.
            let is_person = matches!(
                CareEventKind::parse(&event.kind),
                Some(CareEventKind::ConnectedPerson | CareEventKind::Sibling)
            );
            let entered = is_person.then(|| local_day(event.created_at));
            let date = self
                .day_of_repeated_plan(event)
                .or(event.started_on)
                .or(event.ended_on)
                .or(entered)?;
            // A rulebook cannot select by the notes of an import.
            let details = event.details.as_object().into_iter().flatten();
            let members = details.filter(|(name, _)| *name != SOURCE);
            let members = members.map(|(name, value)| (name.clone(), value.clone())).collect();
            let record = Record { kind: RecordKind::CareEvent, date, members };
            Some(record.with("kind", &event.kind).with("ended_on", event.ended_on))
        });
        self.listed_plan_records().chain(self.listed_event_records()).chain(stored)
    }
}
