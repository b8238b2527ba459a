//! Collects the dates of each child's steps to adoption or another permanent order: decision, placement order, match, placement and final order.
//! Both national data sets are written from them.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_cases::care_events::history::{EPISODE, PLACED_FOR_ADOPTION};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::store::care_event_list_with_withdrawn;
use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::facts::record::CaseFact;
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::facts::store::case_fact_list_withdrawn;
use permanence_cases::record::CaseFilter;
use permanence_core::PermanenceOption;
use permanence_core::care::{EndReason, TimeInCare};
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_drift::findings::store::cases_after;
use permanence_service::external::record::{ExternalRef, refs_in};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;

/// Number of cases read at a time. Other reads of the same thread wait meanwhile.
const BATCH_SIZE: i64 = 100;

/// The orders that give a child a permanent home, with their names in the Standard Safeguarding Dataset.
const ORDERS: [(PermanenceOption<'static>, &str); 3] = [
    (PermanenceOption::ADOPTION, "Adoption"),
    (PermanenceOption::SPECIAL_GUARDIANSHIP, "Special Guardianship"),
    (PermanenceOption::CHILD_ARRANGEMENTS, "Child Arrangements Order/ Residence Order"),
];

/// The facts with the dates that the Department for Education receives.
const SENT: [&str; 3] = [fact::SHOBPA_DECISION_ON, fact::MATCHED_ON, fact::PLACED_FOR_ADOPTION_ON];

/// The dates that follow from one decision that a child should be placed for adoption. For other orders there is no such decision.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PermanenceSteps {
    pub case_id: Option<CaseId>,
    pub reference: String,
    /// Date of the decision that the child should be placed for adoption.
    pub decided_on: Option<NaiveDate>,
    pub placement_order_on: Option<NaiveDate>,
    /// Date of the match with adopters.
    pub matched_on: Option<NaiveDate>,
    /// Date of the placement with the adopters.
    pub placed_on: Option<NaiveDate>,
    /// Date on which the decision was reversed, and the code of the reason.
    pub reversed: Option<(NaiveDate, Option<String>)>,
    /// Whether the record of the step was withdrawn, as a mistake or because its source deleted it.
    pub is_withdrawn: bool,
    /// The final order: its date and its name.
    pub order: Option<(NaiveDate, &'static str)>,
    /// The ids that the care events have for the referral of these steps; more than one if the sources differ.
    pub referrals: BTreeSet<String>,
    /// The ids of the case in other systems.
    pub external_refs: Vec<ExternalRef>,
}

impl PermanenceSteps {
    fn of(sheet: &Sheet<'_>, until: NaiveDate) -> Self {
        let on = |name: &str| exact_day(sheet, name).filter(|on| *on <= until);
        let orders =
            ORDERS.into_iter().filter_map(|(option, name)| Some((on(option.order_fact()?)?, name)));
        Self {
            decided_on: on(fact::SHOBPA_DECISION_ON),
            placement_order_on: on(fact::PLACEMENT_ORDER_ON),
            matched_on: on(fact::MATCHED_ON),
            placed_on: on(fact::PLACED_FOR_ADOPTION_ON),
            order: orders.max(),
            ..Self::default()
        }
    }

    /// Fills in the dates from the last day of a time in care that ended in adoption, because the order ends the facts that led to it.
    fn with_steps_before_adoption(
        self,
        time: &TimeInCare,
        child: &Child,
        dictionary: &Dictionary,
    ) -> Result<Self, ServiceError> {
        let is_adopted = time.end.is_some_and(EndReason::is_adoption);
        let Some(day) = time.ended_on.filter(|_| is_adopted).and_then(|on| on.pred_opt()) else {
            return Ok(self);
        };
        let sheet = child.sheet(dictionary, day)?;
        let before = Self::of(&sheet, day);
        // The match can be older than the first episode on record, but not than an earlier time in care.
        let ends = sheet.timeline.times_in_care().iter().filter_map(|it| it.ended_on);
        let left_on = ends.filter(|on| *on <= time.started_on).max();
        let adoptions = child.care_history()?.0.adoptions;
        let adoption =
            adoptions.iter().rfind(|it| it.matched_on > left_on && it.matched_on <= Some(day));
        Ok(Self {
            decided_on: self
                .decided_on
                .or(before.decided_on)
                .or(adoption.and_then(|it| it.decided_on)),
            placement_order_on: self.placement_order_on.or(before.placement_order_on),
            matched_on: self
                .matched_on
                .or(before.matched_on)
                .or(adoption.and_then(|it| it.matched_on)),
            placed_on: self.placed_on.or(before.placed_on),
            ..self
        })
    }

    /// Whether these steps have no decision or final order, and were all taken under the reversed decision.
    fn belongs_to(&self, decision: &Self) -> bool {
        let days = |it: &Self| [it.placement_order_on, it.matched_on, it.placed_on];
        let stood = decision.decided_on..=decision.reversed.as_ref().map(|(on, _)| *on);
        let mut pairs = days(self).into_iter().zip(days(decision));
        self.decided_on.is_none()
            && self.order.is_none()
            && pairs.all(|(on, known)| on.is_none() || on == known || stood.contains(&on))
    }

    pub(super) fn is_adoption(&self) -> bool {
        [self.decided_on, self.matched_on, self.placed_on].iter().any(Option::is_some)
    }
}

/// The day of a fact, unless the records show only that it was on that day or earlier.
fn exact_day(sheet: &Sheet<'_>, name: &str) -> Option<NaiveDate> {
    let value = sheet.value(name)?;
    let mut given = sheet.accounts.iter().filter_map(|account| account.facts.get(name));
    let is_exact = sheet.settled.get(name).is_none_or(|it| !it.sourced.may_be_earlier)
        || sheet.said.iter().any(|it| it.name.as_str() == name && it.value == value.to_json())
        || given.any(|told| !told.may_be_earlier && told.value == *value);
    value.day().filter(|_| is_exact)
}

/// Lists the steps of all children within the caller's scope. A decision that was reversed has an entry of its own.
/// The entries of a child follow each other, the latest last.
pub async fn list(context: &CouncilContext) -> Result<Vec<PermanenceSteps>, ServiceError> {
    Ok(list_with_withdrawn(context).await?.into_iter().filter(|one| !one.is_withdrawn).collect())
}

/// Like [`list`], but each child's entries begin with their withdrawn steps, for referrals that have no current ones.
pub(super) async fn list_with_withdrawn(
    context: &CouncilContext,
) -> Result<Vec<PermanenceSteps>, ServiceError> {
    let today = context.services.today();
    let mut steps = Vec::new();
    let mut after: Option<CaseId> = None;
    loop {
        let work = context.work();
        let (children, events, facts) = work
            .list(async move |conn, caller| {
                let (council, all) = (&caller.council, CaseFilter::default());
                let cases =
                    cases_after(conn, council, &caller.scope, &all, after, BATCH_SIZE).await?;
                let ids: Vec<CaseId> = cases.iter().map(|case| case.id).collect();
                let mut events = care_event_list_with_withdrawn(conn, council, &ids).await?;
                events.retain(|it| it.kind == PLACED_FOR_ADOPTION && it.withdrawn_on.is_some());
                let facts = case_fact_list_withdrawn(conn, council, &ids).await?;
                Ok::<_, StoreError>((children_load(conn, council, cases).await?, events, facts))
            })
            .await?;
        let Some(last) = children.last() else { return Ok(steps) };
        after = Some(last.case.id);
        let compute = context.off_the_async_threads(move |context| {
            let dictionary = context.policy(today)?.dictionary();
            for child in &children {
                let mut present = of(child, dictionary, today)?;
                present.iter_mut().for_each(|one| one.referrals = referrals(&child.events, one));
                let mut gone = withdrawn(child, &events, &facts);
                gone.retain(|gone| {
                    let is_other = |one: &PermanenceSteps| {
                        one.decided_on != gone.decided_on
                            && one.referrals.is_disjoint(&gone.referrals)
                    };
                    present.iter().filter(|one| one.is_adoption()).all(is_other)
                });
                steps.extend(gone.into_iter().chain(present).map(|one| PermanenceSteps {
                    case_id: Some(child.case.id),
                    reference: child.case.reference.clone(),
                    external_refs: refs_in(&child.case.details),
                    ..one
                }));
            }
            Ok(steps)
        });
        steps = compute.await?;
    }
}

fn of(
    child: &Child,
    dictionary: &Dictionary,
    today: NaiveDate,
) -> Result<Vec<PermanenceSteps>, ServiceError> {
    let sheet = child.sheet(dictionary, today)?;
    let times = sheet.timeline.times_in_care();
    let mut taken = Vec::new();
    // Each earlier time in care, as it was before the child came back.
    for (time, next) in times.iter().zip(times.iter().skip(1)) {
        let eve = next.started_on.pred_opt().unwrap_or(next.started_on);
        let steps = PermanenceSteps::of(&child.sheet(dictionary, eve)?, eve);
        taken.push(steps.with_steps_before_adoption(time, child, dictionary)?);
    }
    taken.retain(PermanenceSteps::is_adoption);
    let steps = PermanenceSteps::of(&sheet, NaiveDate::MAX);
    taken.push(match times.last() {
        Some(time) => steps.with_steps_before_adoption(time, child, dictionary)?,
        None => steps,
    });
    taken.retain(|steps| *steps != PermanenceSteps::default());
    // Several sources can have the same decision.
    let mut reversals: BTreeMap<NaiveDate, (NaiveDate, Option<String>)> = BTreeMap::new();
    for event in child.events.iter().filter(|event| event.kind == PLACED_FOR_ADOPTION) {
        if let (Some(decided_on), Some(reversed_on)) = (event.started_on, event.ended_on) {
            let (_, reason) = reversals.entry(decided_on).or_insert((reversed_on, None));
            *reason = reason.take().or_else(|| detail(event, "reversalReason"));
        }
    }
    // If the sources differ on whether a decision was reversed, the facts that apply to the child decide.
    reversals.retain(|decided_on, _| taken.iter().all(|it| it.decided_on != Some(*decided_on)));
    let mut all = Vec::new();
    for (decided_on, (reversed_on, reason)) in reversals {
        // A reversed decision keeps its steps, even if the placement order was revoked since.
        let eve = reversed_on.pred_opt().unwrap_or(reversed_on);
        let mut steps = PermanenceSteps {
            decided_on: Some(decided_on),
            reversed: Some((reversed_on, reason)),
            order: None,
            ..PermanenceSteps::of(&child.sheet(dictionary, eve)?, eve)
        };
        if let Some(at) = taken.iter().position(|it| it.belongs_to(&steps)) {
            let rest = taken.remove(at);
            steps.placement_order_on = rest.placement_order_on.or(steps.placement_order_on);
            steps.matched_on = rest.matched_on.or(steps.matched_on);
            steps.placed_on = rest.placed_on.or(steps.placed_on);
        }
        all.push(steps);
    }
    all.extend(taken);
    Ok(all)
}

/// An entry for each withdrawn record of a child, with the day of its step.
fn withdrawn(child: &Child, events: &[CareEvent], facts: &[CaseFact]) -> Vec<PermanenceSteps> {
    let events = events.iter().filter(|it| it.case_id == child.case.id);
    let facts =
        facts.iter().filter(|it| it.case_id == child.case.id && SENT.contains(&it.name.as_str()));
    let days = (events.map(|it| (it.started_on, detail(it, "referral"))))
        .chain(facts.map(|it| (it.value.as_str().and_then(|day| day.parse().ok()), None)));
    let entry = |(decided_on, referral): (Option<NaiveDate>, Option<String>)| {
        let one = PermanenceSteps { decided_on, is_withdrawn: true, ..PermanenceSteps::default() };
        let referrals = referral.map_or_else(|| referrals(&child.events, &one), |id| [id].into());
        PermanenceSteps { referrals, ..one }
    };
    days.map(entry).collect()
}

/// The ids of the referral that these steps belong to: from the decision itself, or else from the episode of care during the first step that has one.
fn referrals(events: &[CareEvent], steps: &PermanenceSteps) -> BTreeSet<String> {
    let of = |kind: &str, is_wanted: &dyn Fn(&CareEvent) -> bool| -> BTreeSet<String> {
        let wanted = events.iter().filter(|event| event.kind == kind && is_wanted(event));
        wanted.filter_map(|event| detail(event, "referral")).collect()
    };
    let own = of(PLACED_FOR_ADOPTION, &|event| event.started_on == steps.decided_on);
    let days = [steps.decided_on, steps.matched_on, steps.placed_on].into_iter().flatten();
    let of_episodes = days.map(|day| {
        of(EPISODE, &|event| {
            event.started_on <= Some(day) && event.ended_on.is_none_or(|end| day < end)
        })
    });
    [own].into_iter().chain(of_episodes).find(|ids| !ids.is_empty()).unwrap_or_default()
}

fn detail(event: &CareEvent, name: &str) -> Option<String> {
    event.details.get(name)?.as_str().map(str::to_owned)
}
