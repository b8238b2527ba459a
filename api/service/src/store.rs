//! Queries on a council's calendar, for policy questions.

use chrono::NaiveDate;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_core::panel::SittingStatus;
use permanence_store::schema::{audit_events, sitting_days, sittings};
use permanence_store::{Conn, Limited, Moment, StoreError, on, written};

use crate::fact_sheet::local_day;

/// A version of the council's calendar: the hash of the last audit event of any sitting. A position would not do, because a
/// restored database can use it again.
pub(crate) async fn calendar_version(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<Vec<u8>>, StoreError> {
    let latest = || {
        let events = audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            // Must match the condition of the index.
            .filter(sql::<Bool>("subject_kind = 'sitting'"))
            .order(audit_events::seq.desc());
        written!(Limited(events.select(audit_events::hash), 1))
    };
    Ok(on!(conn, get_result(latest())).optional()?)
}

/// A day for which a sitting is or was planned.
pub(crate) struct PlannedDay {
    pub(crate) panel: String,
    pub(crate) planned_on: NaiveDate,
    /// The day of the sitting now; `None` if it does not take place.
    pub(crate) held_on: Option<NaiveDate>,
    pub(crate) off_pattern: bool,
    pub(crate) entered_on: NaiveDate,
}

/// The planned days of all panels from a day on, in their order.
pub(crate) async fn planned_days(
    conn: &mut Conn,
    council: &CouncilCode,
    from: NaiveDate,
) -> Result<Vec<PlannedDay>, StoreError> {
    let of_sitting =
        sittings::council.eq(sitting_days::council).and(sittings::id.eq(sitting_days::sitting_id));
    let days = sitting_days::table
        .inner_join(sittings::table.on(of_sitting))
        .filter(sitting_days::council.eq(council.as_str()))
        .filter(sitting_days::held_on.ge(from))
        .select((
            (sitting_days::panel, sitting_days::held_on),
            (sittings::held_on, sittings::status, sittings::off_pattern, sittings::created_at),
        ));
    type Row = ((String, NaiveDate), (NaiveDate, String, bool, Moment));
    let rows: Vec<Row> = on!(conn, load(days))?;
    let takes_place = [SittingStatus::Scheduled.as_str(), SittingStatus::Held.as_str()];
    let day = |((panel, planned_on), (held_on, status, off_pattern, entered)): Row| PlannedDay {
        panel,
        planned_on,
        held_on: takes_place.contains(&status.as_str()).then_some(held_on),
        off_pattern,
        entered_on: local_day(entered.utc()),
    };
    let mut days: Vec<PlannedDay> = rows.into_iter().map(day).collect();
    days.sort_by_key(|day| day.planned_on);
    Ok(days)
}
