//! Counts the rows that the newest imports and syncs refused, for a caution on the weekly list. A new child whose only
//! row was refused has no case, and so is on no list.

use std::collections::BTreeSet;

use chrono::TimeDelta;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::store_refused::{latest_imports, latest_syncs, refusals};

/// The requests of a sync that are at most this far apart belong to one run.
const ONE_RUN: TimeDelta = TimeDelta::minutes(30);

/// The number of refused rows for the whole council. For each table, only its latest import counts.
pub(super) async fn refused_rows(context: &CouncilContext) -> Result<usize, ServiceError> {
    let read = context.work().list(async |conn, caller| {
        let imports = latest_imports(conn, &caller.council).await?;
        let mut syncs = latest_syncs(conn, &caller.council).await?;
        let newest = syncs.first().map(|(_, at)| *at);
        syncs.retain(|(_, at)| newest.is_some_and(|newest| newest - *at <= ONE_RUN));
        let (mut tables, mut files) = (BTreeSet::new(), BTreeSet::new());
        for (id, sections) in imports {
            let new = sections.iter().filter(|it| !tables.contains(&(it.table, it.year)));
            files.extend(new.map(|it| (id, Some(it.file.clone()))));
            tables.extend(sections.iter().map(|it| (it.table, it.year)));
        }
        files.extend(syncs.into_iter().map(|(id, _)| (id, None)));
        let ids: Vec<_> = files.iter().map(|(id, _)| *id).collect();
        let mut rows = refusals(conn, &caller.council, &ids).await?;
        rows.retain(|(id, file, _)| files.contains(&(*id, file.clone())));
        Ok::<_, StoreError>(rows.len())
    });
    read.await
}
