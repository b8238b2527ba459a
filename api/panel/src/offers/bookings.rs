//! Who may decide on a booking or keep it on the list, and whether the panel is quorate.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL, PANEL_CHAIR, TEAM_MANAGER};
use permanence_core::contract::fact;
use permanence_core::life_cycle::BookingMove;
use permanence_core::outcomes::{AllowedOutcome, allowed};
use permanence_core::panel::places::check_free;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, SittingId};
use serde_json::{Value, json};

use super::hearings::{Hearings, day_of_decision};
use super::{Check, Checks, any_of};
use crate::bookings::item::Item;
use crate::bookings::lists::DatedBooking;
use crate::bookings::record::{Booking, BookingStatus, recommendation_of};
use crate::bookings::service::load_as_stored;
use crate::bookings::store::booking_get;
use crate::decisions::judgement::{not_before_sitting, quorum, refuse_without_quorum};
use crate::decisions::outcomes::outcomes_of;
use crate::papers::service::{Keeping, judge_keeping, keeping_posts};
use crate::posts::service::Posts;
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_get;

/// The checks of the caller's posts for the bookings of a list: to recommend, and to decide.
pub struct BookingOffers(HashMap<BookingId, (Check, Check)>);

impl BookingOffers {
    pub async fn of_list(
        context: &CouncilContext,
        all: &[DatedBooking],
    ) -> Result<Self, ServiceError> {
        Self::of_agenda(context, all.iter().map(|it| (&it.booking, it.held_on))).await
    }

    /// Takes each booking with the day of its sitting.
    pub(crate) async fn of_agenda(
        context: &CouncilContext,
        all: impl Iterator<Item = (&Booking, NaiveDate)>,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let open = all.filter(|(it, held_on)| it.is_listed() && *held_on <= today);
        Self::load(context, open.map(|(it, _)| (it.id, it.sitting_id)).collect()).await
    }

    pub(super) async fn load(
        context: &CouncilContext,
        mut wanted: Vec<(BookingId, SittingId)>,
    ) -> Result<Self, ServiceError> {
        wanted.retain(|_| context.caller.rights.has(Right::PanelRecord));
        let hearings =
            Hearings::load(context, wanted.iter().map(|it| Some(it.1)).collect()).await?;
        let ids: Vec<BookingId> = wanted.iter().map(|it| it.0).collect();
        let (mut checks, mut by_request) = (HashMap::new(), HashMap::new());
        for (booking, sitting, posts) in hearings.of_bookings(context, &ids).await? {
            let recommends = posts.require(context, PANEL, None);
            let mut decides = Ok(());
            if recommends.is_err() {
                let policy = context.policy(sitting.held_on)?;
                let key =
                    (&policy.rulebook.edition.id, &sitting.panel, booking.request_type.clone());
                let outcomes = by_request.entry(key).or_insert_with(|| {
                    allowed(
                        policy,
                        &context
                            .council
                            .ask(sitting.held_on, request(sitting, &booking).into_facts())
                            .question,
                    )
                });
                let is_recommended = recommendation_of(&booking).is_some();
                let ready = outcomes.iter().filter(|it| is_recommended || !it.recommendation_first);
                decides = gives_one_of(context, &posts, ready, None);
            }
            checks.insert(booking.id, (recommends, decides));
        }
        Ok(Self(checks))
    }

    pub(crate) fn checks(&self, id: BookingId) -> Checks {
        self.0.get(&id).cloned().map(named).unwrap_or_default()
    }

    pub(super) fn decides(&self, id: BookingId) -> Check {
        self.0.get(&id).map_or(Ok(()), |it| it.1.clone())
    }
}

/// The checks of one booking, with those of the policy.
pub(crate) async fn checks(context: &CouncilContext, item: &Item) -> Checks {
    let rights = context.caller.rights;
    if rights.has(Right::PanelDecide) && item.booking.after(BookingMove::Keep).is_ok() {
        return vec![("overridePaperworkRemoval", keeps(context, item).await)];
    }
    match rights.has(Right::PanelRecord) && (item.booking.is_listed() || item.awaited.is_some()) {
        true => named(hearing(context, item).await.unwrap_or_else(|it| (Err(it.clone()), Err(it)))),
        false => Vec::new(),
    }
}

/// The same before a paper or legal advice is added, because that response is written in the transaction.
pub(crate) async fn before_addition(
    context: &CouncilContext,
    id: BookingId,
) -> Result<Checks, ServiceError> {
    if !context.caller.rights.has(Right::PanelRecord) {
        return Ok(Vec::new());
    }
    let has_checks = context.read(async |conn, council| {
        let Some(booking) = booking_get(conn, council, id).await? else { return Ok(false) };
        let sitting = sitting_get(conn, council, booking.sitting_id).await?;
        Ok(!booking.is_listed() || sitting.is_some_and(|it| it.held_on <= context.services.today()))
    });
    if !has_checks.await? {
        return Ok(Vec::new());
    }
    match load_as_stored(context, id).await {
        Err(ServiceError::NotFound) => Ok(Vec::new()),
        item => Ok(Box::pin(checks(context, &item?)).await),
    }
}

/// Holds back the offers of a new booking that depend on attendance or posts, which its creation does not read. This matters only
/// for a late booking: the state of any other does not allow them yet.
pub(crate) fn before_creation(context: &CouncilContext) -> Checks {
    let names: &[&'static str] = match Posts::are_required(context) {
        _ if !context.caller.rights.has(Right::PanelRecord) => &[],
        true => &["recordRecommendation", "recordDecision", "overridePaperworkRemoval"],
        false => &["recordRecommendation"],
    };
    let reason =
        "It is not checked for a new booking. Open the booking to see whether you can do this.";
    names.iter().map(|name| (*name, Err(ServiceError::Conflict(reason.into())))).collect()
}

/// Whether the caller can record a recommendation, and a decision with any outcome.
pub(super) async fn hearing(
    context: &CouncilContext,
    item: &Item,
) -> Result<(Check, Check), ServiceError> {
    let (held_on, case) = (item.sitting.held_on, Some(&item.child.case));
    not_before_sitting(held_on, held_on, context.services.today())?;
    let quorate =
        refuse_without_quorum(&quorum(context, item, held_on).await?.answer).map_err(|_| {
            ServiceError::Conflict("The panel is not quorate. Check the attendance list.".into())
        });
    let mut outcomes = outcomes_of(context, item)?;
    let had_any = !outcomes.is_empty();
    outcomes.retain(|it| is_ready(it, quorate.is_ok()));
    let mut decides = Ok(());
    if had_any && outcomes.is_empty() {
        decides = quorate
            .clone()
            .and(Err(ServiceError::Conflict("Record the panel's recommendation first.".into())));
    }
    if !Posts::are_required(context) {
        return Ok((quorate, decides));
    }
    let posts = Posts::of(context, day_of_decision(context, &item.sitting, &item.booking))
        .await?
        .hearing(item);
    Ok((
        quorate.and(posts.require(context, PANEL, case)),
        decides.and(gives_one_of(context, &posts, outcomes.iter(), case)),
    ))
}

/// Fits the forms to the caller's posts, and returns the codes of the outcomes that they can record now.
pub(crate) async fn fit_to_caller(
    context: &CouncilContext,
    item: &Item,
    outcomes: &mut [AllowedOutcome],
) -> Result<Vec<String>, ServiceError> {
    if outcomes.is_empty() || !context.caller.rights.has(Right::PanelRecord) {
        return Ok(Vec::new());
    }
    let (closed, held_on) = (fit_forms(context, item, outcomes).await?, item.sitting.held_on);
    if not_before_sitting(held_on, held_on, context.services.today()).is_err() {
        return Ok(Vec::new());
    }
    // With an attendance list, the outcomes are already those that its quorum allows.
    let is_quorate = !item.attendance.is_empty()
        || refuse_without_quorum(&quorum(context, item, held_on).await?.answer).is_ok();
    let open = outcomes.iter().filter(|it| is_ready(it, is_quorate) && !closed.contains(&it.code));
    Ok(open.map(|it| it.code.to_string()).collect())
}

fn is_ready(outcome: &AllowedOutcome, is_quorate: bool) -> bool {
    !outcome.recommendation_first && (outcome.postpones || is_quorate)
}

/// Closes the form of each outcome that only another post can record, and returns their codes. The other forms ask for the
/// caller's post if they do not speak for the panel.
async fn fit_forms(
    context: &CouncilContext,
    item: &Item,
    outcomes: &mut [AllowedOutcome],
) -> Result<Vec<Code>, ServiceError> {
    let mut closed = Vec::new();
    if !Posts::are_required(context) {
        return Ok(closed);
    }
    let (on, case) =
        (day_of_decision(context, &item.sitting, &item.booking), Some(&item.child.case));
    let posts = Posts::of(context, on).await?.hearing(item);
    let is_for_panel = posts.require(context, PANEL, case).is_ok();
    for outcome in outcomes.iter_mut().filter(|it| !it.recommendation_first) {
        let may_record = gives_one_of(context, &posts, std::iter::once(&*outcome), case).is_ok();
        let names_post = outcome.schema.pointer("/properties/decidedBy").is_some();
        let Value::Object(form) = &mut outcome.schema else { continue };
        if !may_record {
            form.insert("readOnly".to_owned(), Value::Bool(true));
            form.insert(
                "description".to_owned(),
                json!("Only the holder of another post can record this outcome."),
            );
            // No value is valid, so a form library does not submit it.
            form.insert("not".to_owned(), json!({}));
            closed.push(outcome.code.clone());
        } else if let Some(Value::Array(required)) = form.get_mut("required")
            && names_post
            && !is_for_panel
            && required.iter().all(|it| it != "decidedBy")
        {
            required.push("decidedBy".into());
        }
    }
    Ok(closed)
}

fn gives_one_of<'a>(
    context: &CouncilContext,
    posts: &Posts<'_>,
    outcomes: impl Iterator<Item = &'a AllowedOutcome>,
    case: Option<&Case>,
) -> Check {
    let mut deciders: Vec<&str> =
        outcomes.flat_map(|it| &it.decided_by).map(Code::as_str).collect();
    deciders.extend(deciders.is_empty().then_some(PANEL));
    any_of(deciders.into_iter().map(|post| posts.require(context, post, case)))
}

/// Whether the item's place is still free, and the policy accepts a post of the caller as the one that keeps it.
async fn keeps(context: &CouncilContext, item: &Item) -> Check {
    check_free(
        &Booking { status: BookingStatus::Listed, ..item.booking.clone() },
        &item.sitting,
        &item.others,
    )?;
    if !Posts::are_required(context) {
        return Ok(());
    }
    let (posts, chair, mut tried) =
        (keeping_posts(context, item).await?, item.chairing(), Vec::new());
    let own = posts.all();
    let own = own.iter().map(String::as_str);
    for post in chair.iter().map(Code::as_str).chain([PANEL_CHAIR]).chain(own) {
        let (Ok(requested_by), Ok(decided_by)) = (Code::new(TEAM_MANAGER), Code::new(post)) else {
            continue;
        };
        let keeping = Keeping { requested_by, decided_by, reason: "Any reason.".to_owned() };
        let allowed = match judge_keeping(context, item, &keeping).await {
            // The caller chooses the other fields.
            Err(ServiceError::Refused(faults))
                if faults.iter().all(|it| it.pointer != "/decidedBy") =>
            {
                Ok(())
            }
            other => other.map(drop),
        };
        tried.push(posts.require(context, post, Some(&item.child.case)).and(allowed));
    }
    any_of(tried)
}

/// The facts of a request that do not depend on the child.
fn request(sitting: &Sitting, booking: &Booking) -> FactSheet {
    let mut sheet = FactSheet::default();
    sheet
        .code(fact::PANEL, Some(&sitting.panel))
        .code(fact::FORUM, Some(&sitting.panel))
        .code(fact::REQUEST_TYPE, Some(&booking.request_type));
    sheet
}

fn named((recommends, decides): (Check, Check)) -> Checks {
    vec![("recordRecommendation", recommends), ("recordDecision", decides)]
}
