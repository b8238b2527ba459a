//! What was asked of the panel, and what was decided. It comes from what staff meant: the server adds only ids, and whether it
//! accepted a request.

use chrono::NaiveDate;

use super::staff::Person;
use super::step::{Child, Verdict};
use crate::councils::{Maker, Panel};

pub const WHY_URGENT: &str = "The court sits first.";

#[derive(Clone, Default)]
pub struct Ledger {
    pub requests: Vec<Request>,
    /// In the order in which they were recorded. A correction adds one.
    pub made: Vec<DecisionVersion>,
}

/// A booking.
#[derive(Clone)]
pub struct Request {
    pub id: String,
    pub child: Child,
    pub panel: &'static Panel,
    pub sitting: String,
    pub carers: Vec<String>,
    pub is_about_next_carers: bool,
    /// The path of its minutes.
    pub minutes: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Recommendation,
    Decision,
    Urgent,
}

/// One version of a decision or a recommendation.
#[derive(Clone)]
pub struct DecisionVersion {
    pub id: String,
    pub child: Child,
    /// An urgent decision has none.
    pub booking: Option<String>,
    pub panel: &'static Panel,
    pub kind: Kind,
    pub verdict: Verdict,
    pub on: NaiveDate,
    pub carers: Vec<String>,
    pub reasons: String,
    pub actions: Vec<String>,
    /// Whether its letter went out before a correction named the carers.
    pub was_sent_unnamed: bool,
    pub recorder: Person,
    pub recorded_on: NaiveDate,
    pub end: Option<Replacement>,
    /// The booking whose decision has ratified or refused this urgent one.
    pub settled_by: Option<String>,
}

/// The correction of a version.
#[derive(Clone, Copy)]
pub struct Replacement {
    pub on: NaiveDate,
    /// Whether the outcome and the carers stayed.
    pub keeps_outcome: bool,
}

impl Ledger {
    pub fn request(&self, id: &str) -> Option<&Request> {
        self.requests.iter().find(|it| it.id == id)
    }

    /// The last thing that was recorded for a child.
    pub fn latest(&self, child: Child) -> Option<&DecisionVersion> {
        self.made.iter().rfind(|it| it.child == child)
    }

    /// What stood on a booking at the end of a day, the recommendation first.
    pub fn on_booking(&self, id: &str, day: NaiveDate) -> Vec<&DecisionVersion> {
        let stood =
            |it: &&DecisionVersion| it.recorded_on <= day && it.end.is_none_or(|end| day < end.on);
        self.made.iter().filter(|it| it.booking.as_deref() == Some(id)).filter(stood).collect()
    }

    /// The decision on a booking, or else its recommendation.
    pub fn last_word(&self, id: &str) -> Option<&DecisionVersion> {
        self.on_booking(id, NaiveDate::MAX).pop()
    }

    /// The urgent decision on a type of request that the panel has still to ratify.
    pub fn unratified(&self, child: Child, panel: &Panel) -> Option<&DecisionVersion> {
        self.made.iter().find(|it| it.awaits_ratification(child, panel))
    }

    /// The urgent decision that a booking brings to the panel.
    pub fn brought_by(&self, request: &Request) -> Option<&DecisionVersion> {
        match self.last_word(&request.id) {
            Some(_) => self.made.iter().find(|it| it.settled_by.as_ref() == Some(&request.id)),
            None => self.unratified(request.child, request.panel),
        }
    }

    /// What the panel has said of an urgent decision.
    pub fn ratification(&self, urgent: &DecisionVersion) -> Option<Verdict> {
        Some(self.last_word(urgent.settled_by.as_ref()?)?.verdict)
    }

    pub fn standing_of_request(&self, request: &Request) -> &'static str {
        match self.last_word(&request.id) {
            Some(made) if made.kind == Kind::Recommendation => "awaiting_decision",
            Some(_) => "decided",
            None if self.brought_by(request).is_some() => "awaiting_ratification",
            None => "awaiting_panel",
        }
    }

    pub fn standing(&self, made: &DecisionVersion) -> &'static str {
        match made.booking.as_ref().and_then(|id| self.request(id)) {
            Some(request) => self.standing_of_request(request),
            None if made.settled_by.is_some() => "decided",
            None => "awaiting_ratification",
        }
    }

    /// The day on which a version of a booking's decision lost its outcome or its carers, also through a later version.
    pub fn withdrawn_on(&self, made: &DecisionVersion) -> Option<NaiveDate> {
        let later = self.made.iter().skip_while(|it| it.id != made.id);
        let versions = later.filter(|it| (&it.booking, it.kind) == (&made.booking, made.kind));
        versions.filter_map(|it| it.end).find(|end| !end.keeps_outcome).map(|end| end.on)
    }

    pub fn add(&mut self, made: DecisionVersion) {
        let mut all = self.made.iter_mut();
        if made.kind == Kind::Decision
            && let Some(urgent) = all.find(|it| it.awaits_ratification(made.child, made.panel))
        {
            urgent.settled_by.clone_from(&made.booking);
        }
        self.made.push(made);
    }

    pub fn correct(&mut self, id: &str, new: DecisionVersion) {
        let old = self.made.iter_mut().find(|it| it.id == id).expect("a decision");
        old.end = Some(Replacement { on: new.recorded_on, keeps_outcome: new.has_outcome_of(old) });
        self.made.push(new);
    }
}

impl DecisionVersion {
    /// `None` for the panel.
    pub fn maker(&self) -> Option<&'static Maker> {
        match self.kind {
            Kind::Recommendation => None,
            Kind::Decision => self.panel.recommends_to.as_ref(),
            Kind::Urgent => self.panel.urgently.as_ref(),
        }
    }

    pub fn outcome(&self) -> &'static str {
        self.maker().map_or(self.panel.outcomes, |it| it.outcomes)[self.verdict as usize]
    }

    /// Carers who were not named before have not changed.
    pub fn has_outcome_of(&self, earlier: &Self) -> bool {
        self.verdict == earlier.verdict
            && (earlier.carers.is_empty() || self.carers == earlier.carers)
    }

    /// The outcome in words. Only a panel ratifies.
    pub fn label(&self) -> String {
        let code = match (self.kind, self.outcome()) {
            (Kind::Urgent, "ratified") => "agreed",
            (_, code) => code,
        };
        format!("{}{}", code[..1].to_uppercase(), code[1..].replace('_', " "))
    }

    /// The words in which every page has the day and the maker.
    pub fn sentence(&self) -> String {
        let verb = match self.kind {
            Kind::Recommendation => "Recommended",
            Kind::Decision => "Decided",
            Kind::Urgent => "Decided outside panel",
        };
        let by = self.maker().map(|it| format!("{}, {}", it.name, it.label));
        format!("{verb} on {} by {}", in_words(self.on), by.as_deref().unwrap_or("the panel"))
    }

    fn awaits_ratification(&self, child: Child, panel: &Panel) -> bool {
        (self.kind, self.child, self.panel.request) == (Kind::Urgent, child, panel.request)
            && self.end.is_none()
            && self.settled_by.is_none()
    }
}

pub fn in_words(day: NaiveDate) -> String {
    day.format("%-d %B %Y").to_string()
}
