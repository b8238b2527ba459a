//! The released structs that contain a booking, with their conversions.

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::record::Case;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Code};
use permanence_service::fact_sheet::FactSheet;
pub use permanence_service::records::Booking;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::DecisionId;

use crate::attendance::record::Attendance;
use crate::bookings::judgement::Judgement;
use crate::bookings::{item, lists, service, store};
use crate::follow_ups::record::FollowUp;
use crate::legal_advice::record::LegalAdvice;
use crate::papers::record::Paper;
use crate::posts::record::OnBehalf;
use crate::sittings::record::{Sitting, SittingSession, chair_role};

/// The released form of [`item::Item`].
#[derive(Debug, Clone)]
pub struct Item {
    pub booking: Booking,
    pub decision_id: Option<DecisionId>,
    pub sitting: Sitting,
    pub child: Child,
    pub papers: Vec<Paper>,
    pub advice: Vec<LegalAdvice>,
    pub attendance: Vec<Attendance>,
    pub others: Vec<Booking>,
    pub notices: Vec<FollowUp>,
    pub awaited: Option<FollowUp>,
}

/// The released form of [`service::Judged`].
#[derive(Debug, Clone)]
pub struct Judged {
    pub item: Item,
    pub judgement: Judgement,
}

/// The released form of [`lists::Listed`].
#[derive(Debug, Clone, PartialEq)]
pub struct Listed {
    pub booking: Booking,
    pub decision_id: Option<DecisionId>,
}

/// The released form of [`lists::AgendaItem`].
#[derive(Debug, Clone, PartialEq)]
pub struct AgendaItem {
    pub number: u32,
    pub listed: Listed,
    pub case: Case,
    pub papers: Vec<Code>,
    pub received: Vec<Paper>,
    pub unconfirmed: Vec<(Code, OnBehalf)>,
    pub presenters: Vec<(Code, Option<String>)>,
    pub social_worker_name: Option<String>,
}

/// The released form of [`store::Placed`].
#[derive(Debug, Clone)]
pub struct Placed {
    pub booking: Booking,
    pub panel: String,
    pub held_on: NaiveDate,
}

/// Converts each of some records.
pub(super) fn all<T, U: From<T>>(records: Vec<T>) -> Vec<U> {
    records.into_iter().map(U::from).collect()
}

impl Item {
    #[must_use]
    pub fn session(&self) -> Option<&SittingSession> {
        self.sitting.session(self.booking.session.as_ref())
    }

    /// The role that is to chair the item.
    #[must_use]
    pub fn chair_role(&self) -> Option<&Code> {
        self.session().and_then(|it| it.chair_role.as_ref()).or(self.sitting.chair_role.as_ref())
    }

    /// The role that chaired the item, from the attendance record.
    #[must_use]
    pub fn chaired_by(&self) -> Option<Code> {
        self.sitting.chaired_by(self.booking.session.as_ref())
    }

    /// The post that chaired the item, or else the one that is to chair it.
    #[must_use]
    pub fn chairing(&self) -> Option<Code> {
        chair_role(&self.sitting, self.booking.session.as_ref())
    }

    /// The people who attended for the item.
    pub fn attended(&self) -> impl Iterator<Item = &Attendance> {
        Attendance::of_item(&self.attendance, &self.booking.item_among(&self.others)).into_iter()
    }

    /// Returns the facts about the item as of a day.
    pub fn facts(&self, policy: &Policy, as_of: NaiveDate) -> Result<FactSheet, ServiceError> {
        self.live().facts(policy, as_of)
    }

    /// Asks the policy about the item as of a day.
    pub async fn judge(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Judgement, ServiceError> {
        self.live().judge(context, as_of).await
    }

    /// Assesses the item, and also returns the answer of the routing rules.
    pub async fn judge_with_route(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<(Judgement, Answer), ServiceError> {
        let judgement = self.judge(context, as_of).await?;
        let routing = judgement.routing.clone();
        Ok((judgement, routing))
    }

    /// The child's other records that count as papers.
    pub async fn records_beside_papers(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Vec<Paper>, ServiceError> {
        self.live().records_beside_papers(context, as_of).await
    }

    /// The bookings of the siblings who have the same carers.
    pub async fn with_same_carers(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<Booking>, ServiceError> {
        self.live().with_same_carers(context).await.map(all)
    }

    fn live(&self) -> item::Item {
        let Self {
            booking,
            decision_id,
            sitting,
            child,
            papers,
            advice,
            attendance,
            others,
            notices,
            awaited,
        } = self.clone();
        let (booking, others) = (booking.into(), all(others));
        item::Item {
            booking,
            decision_id,
            sitting,
            child,
            papers,
            advice,
            attendance,
            others,
            notices,
            awaited,
        }
    }
}

impl Judged {
    /// Replaces the booking with its latest stored state.
    #[must_use]
    pub fn with(mut self, booking: Booking) -> Self {
        self.item.booking = booking;
        self
    }
}

impl From<item::Item> for Item {
    fn from(live: item::Item) -> Self {
        let item::Item {
            booking,
            decision_id,
            sitting,
            child,
            papers,
            advice,
            attendance,
            others,
            notices,
            awaited,
        } = live;
        let (booking, others) = (booking.into(), all(others));
        Self {
            booking,
            decision_id,
            sitting,
            child,
            papers,
            advice,
            attendance,
            others,
            notices,
            awaited,
        }
    }
}

impl From<service::Judged> for Judged {
    fn from(live: service::Judged) -> Self {
        Self { item: live.item.into(), judgement: live.judgement }
    }
}

impl From<lists::AgendaItem> for AgendaItem {
    fn from(live: lists::AgendaItem) -> Self {
        let lists::Listed { booking, decision_id } = live.listed;
        Self {
            number: live.number,
            listed: Listed { booking: booking.into(), decision_id },
            case: live.case,
            papers: live.papers,
            received: live.received,
            unconfirmed: live.unconfirmed,
            presenters: live.presenters,
            social_worker_name: live.social_worker_name,
        }
    }
}

impl From<store::Placed> for Placed {
    fn from(live: store::Placed) -> Self {
        Self { booking: live.booking.into(), panel: live.panel, held_on: live.held_on }
    }
}
