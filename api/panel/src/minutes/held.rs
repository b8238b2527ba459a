//! Keeps the earlier wordings of legally privileged text in minutes while a case is on hold, so that nothing is lost.
//! Other text needs no such copy, because the audit log has its earlier versions.

use permanence_cases::retention::is_on_hold;
use permanence_core::calendar::london;
use permanence_service::Unit;
use permanence_store::StoreError;

use super::record::{EarlierWording, MinutesItem};

/// Adds to the changed items of a draft the privileged text that the change would lose. Both lists have the same order.
pub(super) async fn keep_wordings(
    unit: &mut Unit<'_>,
    stored: Vec<MinutesItem>,
    changed: &mut [MinutesItem],
) -> Result<(), StoreError> {
    let (replaced_at, today) = (unit.now, london::local(unit.now).date());
    for (old, new) in stored.into_iter().zip(changed) {
        if let Some(privileged) =
            old.privileged.filter(|text| new.privileged.as_ref() != Some(text))
            && is_on_hold(unit.tx, unit.council, old.case_id, today).await?
        {
            new.earlier_wordings.push(EarlierWording { privileged, replaced_at });
        }
    }
    Ok(())
}
