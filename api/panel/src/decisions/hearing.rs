//! Checks whether the panel is quorate for a booking, and which posts the caller holds at its hearing.
//! Recording a decision and offering that operation use the same checks.

use chrono::NaiveDate;
use permanence_core::contract::fact;
use permanence_core::{Answer, Capability};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, SittingId};

use super::judgement::{AnswerWithFacts, ask, not_before_sitting, refuse_without_quorum};
use crate::attendance::record::Attendance;
use crate::attendance::terms::{InOffice, names_people};
use crate::bookings::item::{Item, for_file};
use crate::bookings::record::Booking;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::chair::Chair;
use crate::posts::service::Posts;
use crate::sittings::record::Sitting;

/// A booking at its sitting, with those who attend.
#[derive(Clone, Copy)]
pub(crate) struct Hearing<'a> {
    pub(crate) sitting: &'a Sitting,
    pub(crate) booking: &'a Booking,
    /// The booking with the child's records. Lists do not load them.
    pub(crate) item: Option<&'a Item>,
    agenda: &'a [Booking],
    attendance: &'a [Attendance],
    file: &'a PanelFile,
}

impl<'a> Hearing<'a> {
    /// Loads the records that the hearing of an item needs. With `for_posts`, it also loads what [`Self::posts`] needs.
    pub(crate) async fn file_of(
        context: &CouncilContext,
        item: &Item,
        for_posts: bool,
    ) -> Result<PanelFile, ServiceError> {
        PanelFile::default().fetch(context, people(context, &item.attendance, for_posts)).await
    }

    /// As [`Self::file_of`], for all bookings on these sittings.
    pub(crate) async fn file_of_sittings(
        context: &CouncilContext,
        ids: impl IntoIterator<Item = SittingId>,
        for_posts: bool,
    ) -> Result<PanelFile, ServiceError> {
        let ids: Vec<SittingId> = ids.into_iter().collect();
        if ids.is_empty() {
            return Ok(PanelFile::default());
        }
        let file = PanelFile::of_sittings(ids);
        let file = file
            .read(context, [FilePart::Sittings, FilePart::Agendas, FilePart::Attendance])
            .await?;
        let all = file.sittings.keys().flat_map(|id| file.attendance(*id)).cloned();
        let parts = people(context, &all.collect::<Vec<_>>(), for_posts);
        file.fetch(context, parts).await
    }

    pub(crate) fn of(item: &'a Item, file: &'a PanelFile) -> Self {
        let Item { sitting, booking, others, attendance, .. } = item;
        Self { sitting, booking, item: Some(item), agenda: others, attendance, file }
    }

    pub(crate) fn in_file(file: &'a PanelFile, id: BookingId, on: SittingId) -> Option<Self> {
        let (sitting, booking) = (file.sittings.get(&on)?, file.item(on, Some(id))?);
        let (agenda, attendance) = (file.agenda(on), file.attendance(on));
        Some(Self { sitting, booking, item: None, agenda, attendance, file })
    }

    /// Checks a decision or a recommendation with this date. Without a quorum the panel can still postpone an item.
    pub(crate) fn may_decide(
        &self,
        context: &CouncilContext,
        quorum: &Answer,
        on: NaiveDate,
        postpones: bool,
    ) -> Result<(), ServiceError> {
        not_before_sitting(on, self.sitting.held_on, context.services.today())?;
        if postpones {
            Ok(())
        } else {
            refuse_without_quorum(context.policy(quorum.as_of)?, quorum)
        }
    }

    pub(crate) async fn quorum(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<AnswerWithFacts, ServiceError> {
        let in_office = InOffice::among(self.file.terms.clone(), self.sitting, self.attendance);
        let there = in_office.hearing(&self.booking.item_among(self.agenda));
        let there: Vec<_> = there.into_iter().map(|entry| for_file(entry, self.booking)).collect();
        let there: Vec<_> = there.iter().collect();
        let session = self.booking.session.as_ref();
        let mut facts = in_office.facts(context.policy(as_of)?, self.sitting, session, &there);
        facts.code(fact::REQUEST_TYPE, Some(&self.booking.request_type));
        let mut judged = ask(context, Capability::Quorum, as_of, facts.into_facts()).await?;
        in_office.explain(&mut judged.answer);
        Ok(judged)
    }

    /// The caller's posts on a day, with the chair as the attendance list has it.
    pub(crate) fn posts<'c>(
        &self,
        context: &'c CouncilContext,
        on: NaiveDate,
    ) -> Result<Posts<'c>, ServiceError> {
        let there = Attendance::of_item(self.attendance, &self.booking.item_among(self.agenda));
        let posts = Posts::in_file(context, self.file, on)?;
        Ok(posts.with_chair(|policy| {
            Chair::of_item(policy, self.sitting, self.booking, &there, &self.file.terms)
        }))
    }
}

fn people(context: &CouncilContext, attendance: &[Attendance], for_posts: bool) -> Vec<FilePart> {
    let me = for_posts.then(|| FilePart::Person(context.caller.actor.id.clone()));
    me.into_iter()
        .chain((for_posts || names_people(attendance)).then_some(FilePart::Terms))
        .collect()
}
