//! The chair's approval of minutes. The council's policy may allow their distribution only then, and may require that they
//! are filed afterwards.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Capability;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact;
use permanence_core::evaluation::FollowUp as Asked;
use permanence_core::facts::FactValue;
use permanence_service::{Admits, Caller, CouncilContext, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::FollowUpId;
use serde_json::{Map, json};

use super::completion::add_details;
use super::judgement::{APPROVED_ON, Known, insert, is_approved, known, load};
use super::record::{FollowUp, FollowUpKind, FollowUpState};
use super::service::{Draft, Origin};
use super::store::{follow_up_create_in_txn, follow_up_get, follow_up_update_in_txn};

/// Records the chair's approval of minutes, and creates the follow-ups that the policy requires after it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the record is not minutes, was
/// cancelled or is already approved; [`ServiceError::Invalid`] for a date in the future or before the decision.
pub async fn approve(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    on: Option<NaiveDate>,
) -> Result<FollowUp, ServiceError> {
    let minutes = load(context, (FollowUpKind::Record, id)).await?;
    if !admits(minutes.version) {
        return Err(ServiceError::Stale);
    }
    approvable(&minutes)?;
    let on = on.unwrap_or_else(|| context.services.today());
    let approval = Approval::of(context, minutes, on).await?;
    let (now, caller) = (context.services.now(), context.caller.clone());
    let work = async move |tx: &mut Tx| approval.store_in_txn(tx, &caller, now).await;
    context.services.store.write(work).await
}

/// The approval of one record, with the follow-ups that the policy requires after it.
#[derive(Debug, Clone)]
pub(crate) struct Approval {
    minutes: FollowUp,
    on: NaiveDate,
    new: Vec<Draft>,
}

impl Approval {
    /// Asks the policy what follows from the approval of a record.
    pub(crate) async fn of(
        context: &CouncilContext,
        minutes: FollowUp,
        on: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let new = arising(context, &minutes, on).await?;
        Ok(Self { minutes, on, new })
    }

    /// Stores the approval if the record has not changed since.
    pub(crate) async fn store_in_txn(
        self,
        tx: &mut Tx,
        caller: &Caller,
        now: DateTime<Utc>,
    ) -> Result<FollowUp, ServiceError> {
        let origin = Origin::from(&self.minutes);
        let found = follow_up_get(tx, &caller.council, self.minutes.id).await?;
        let found = found.filter(|found| found.version == self.minutes.version);
        let mut minutes = found.ok_or(ServiceError::Stale)?;
        add_details(&mut minutes, Map::from_iter([(APPROVED_ON.to_owned(), json!(self.on))]));
        minutes.updated_at = now;
        let kept = follow_up_update_in_txn(tx, &caller.council, minutes).await?;
        let minutes = kept.ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &minutes, None)?;
        let new = self.new.into_iter().map(|draft| draft.into_follow_up(origin, now));
        let new: Vec<FollowUp> = new.collect();
        follow_up_create_in_txn(tx, &caller.council, &new).await?;
        for one in &new {
            caller.record(tx, now, one, None)?;
        }
        Ok(minutes)
    }
}

fn approvable(minutes: &FollowUp) -> Result<(), ServiceError> {
    let reason = if minutes.code != *MINUTES {
        "Only minutes are approved by the chair."
    } else if minutes.status == FollowUpState::Cancelled {
        "These minutes are no longer needed."
    } else if is_approved(minutes) {
        "The chair has already approved these minutes."
    } else {
        return Ok(());
    };
    Err(ServiceError::Conflict(reason.into()))
}

/// The follow-ups that the policy requires with the approval, but not without it.
async fn arising(
    context: &CouncilContext,
    minutes: &FollowUp,
    on: NaiveDate,
) -> Result<Vec<Draft>, ServiceError> {
    let fault = |code: &str, message: &str| ServiceError::invalid("/approvedOn", code, message);
    if on > context.services.today() {
        return Err(fault("in_the_future", "The date of the approval must not be in the future."));
    }
    let Some(Known { decision, follow_ups, facts: without }) = known(context, minutes).await?
    else {
        return Ok(Vec::new());
    };
    if on < decision.decided_on {
        return Err(fault("out_of_order", "The date must not be before the date of the decision."));
    }
    let mut with = without.clone();
    insert(&mut with, fact::APPROVED_BY_CHAIR_ON, FactValue::Date(on));
    let answers = context.ask_each(Capability::FollowUp, on, vec![without, with]).await?;
    let [without, with] = answers.as_slice() else {
        return Err(ServiceError::PluginFailed("an answer is missing".into()));
    };
    let new = with.follow_ups.iter().filter(|one| {
        let is_same = |other: &&Asked| other.kind == one.kind && other.code == one.code;
        let is_known = |known: &&FollowUp| {
            known.kind == FollowUpKind::from(one.kind) && known.code == one.code
        };
        without.follow_ups.iter().find(is_same).is_none()
            && follow_ups.iter().find(is_known).is_none()
    });
    Ok(new.map(Draft::from).collect())
}
