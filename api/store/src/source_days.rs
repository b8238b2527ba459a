//! Finds the last day that each source of a council's care records covers: imported files, and each system that syncs.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;

use crate::coverage::import_coverage;
use crate::schema::external_refs;
use crate::{Conn, StoreError, on};

/// The days of the files, and of each system that syncs.
#[derive(Debug)]
pub struct SourceDays {
    pub files: Option<NaiveDate>,
    /// The last day that SSD extracts cover, apart from other files.
    pub ssd: Option<NaiveDate>,
    pub systems: Vec<(String, Option<NaiveDate>)>,
    /// The last day of the SSD extracts and syncs, if the council has ended them.
    pub feed_ends_on: Option<NaiveDate>,
}

pub async fn source_days(conn: &mut Conn, council: &CouncilCode) -> Result<SourceDays, StoreError> {
    let coverage = import_coverage(conn, council).await?;
    let returned = coverage.last_run(&coverage.episodes, NaiveDate::MAX).map(|run| run.to);
    let by_system = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::synced_on.is_not_null())
        .group_by(external_refs::system)
        .select((external_refs::system, diesel::dsl::max(external_refs::synced_on)));
    Ok(SourceDays {
        files: coverage.tables.values().map(|it| it.to).chain(returned).max(),
        ssd: coverage.tables.get("ssd_cla_episodes").map(|it| it.to),
        systems: on!(conn, load(by_system))?,
        feed_ends_on: coverage.feed_ends_on,
    })
}
