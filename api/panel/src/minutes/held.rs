//! Keeps the earlier wordings of privileged text during a hold. Those of all other texts are in the audit log.

use permanence_cases::retention::is_on_hold;
use permanence_core::calendar::london;
use permanence_service::Unit;
use permanence_store::StoreError;

use super::record::{EarlierWording, MinutesItem};

/// Adds to the changed items of a draft the privileged text that the change would lose.
pub(super) async fn keep_wordings(
    unit: &mut Unit<'_>,
    stored: Vec<MinutesItem>,
    changed: &mut Vec<MinutesItem>,
) -> Result<(), StoreError> {
    let (replaced_at, today) = (unit.now, london::local(unit.now).date());
    let has_text = |it: &MinutesItem| it.privileged.is_some() || !it.earlier_wordings.is_empty();
    for old in stored.into_iter().filter(has_text) {
        let is_held = is_on_hold(unit.tx, unit.council, old.case_id, today).await?;
        let Some(new) = changed.iter_mut().find(|it| it.booking_id == old.booking_id) else {
            changed.extend(is_held.then_some(old));
            continue;
        };
        let lost = old.privileged.filter(|text| is_held && new.privileged.as_ref() != Some(text));
        new.earlier_wordings = old.earlier_wordings;
        new.earlier_wordings
            .extend(lost.map(|privileged| EarlierWording { privileged, replaced_at }));
    }
    Ok(())
}
