//! Lists audit events. Most events are reads, so each filter has an index that avoids scanning the events that it excludes.

use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool, Nullable, Text};
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, NullableExpressionMethods as _,
    OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use futures_util::future::BoxFuture;
use permanence_core::CouncilCode;

use super::read_cases::{CasesAhead, MANY_CASES, rows_with_case};
use super::record::{AuditEvent, AuditFilter};
use super::rows::AuditRow;
use crate::conn::on;
use crate::ids::{AnyId, CareEventId, CaseId};
use crate::schema::{audit_events, care_events};
use crate::{Conn, Filters as _, Moment, StoreError, load};

const MICROSECONDS_OF_A_DAY: i64 = 86_400_000_000;
/// The most positions that one query names; SQLite allows 32,766 values.
const MAX_POSITIONS: i64 = 20_000;

/// Lists events after a position in the chain, oldest first; with `newest_first`, events before the position, newest first.
pub fn audit_list<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    filter: &'a AuditFilter,
    cursor: Option<i64>,
    newest_first: bool,
    limit: i64,
) -> BoxFuture<'a, Result<Vec<AuditEvent>, StoreError>> {
    Box::pin(async move {
        let wanted = usize::try_from(limit).unwrap_or_default();
        let beyond = |position: i64| match cursor {
            Some(seq) if newest_first => position < seq,
            Some(seq) => position > seq,
            None => true,
        };
        let of_subject = |event: &AuditEvent| match &filter.subject {
            Some((kind, id)) => event.subject_kind == *kind && event.subject_id == Some(*id),
            None => true,
        };
        let case_id = match (&filter.subject, filter.case_id) {
            (Some((kind, id)), None) => case_of(conn, council, kind, *id).await?,
            (_, case_id) => case_id,
        };
        let between = positions_of_days(conn, council, filter).await?;
        let mut search = Search { council, filter, case_id, between, newest_first, limit };
        match cursor {
            Some(seq) if newest_first => {
                search.pass(row_of(conn, council, seq.saturating_sub(1)).await?.saturating_add(1));
            }
            Some(seq) => search.pass(seq),
            None => {}
        }
        let (mut found, mut ahead) = (Vec::new(), CasesAhead::default());
        loop {
            let rows = search.rows(conn).await?;
            let is_last = rows.len() < wanted;
            let mut rows = rows.into_iter();
            while found.len() < wanted
                && let Some(row) = rows.next()
            {
                search.pass(row.seq);
                let missing = wanted - found.len();
                if row.read_count().is_some() {
                    let needed = if case_id.is_some() { MANY_CASES } else { missing };
                    let cases = ahead.take(conn, &row, rows.as_slice(), needed).await?;
                    let mut reads = row.positions(cases)?;
                    reads
                        .retain(|(seq, id)| beyond(*seq) && case_id.is_none_or(|only| only == *id));
                    if newest_first {
                        reads.reverse();
                    }
                    let events = reads.into_iter().map(|(seq, id)| row.read_event(seq, id));
                    found.extend(events.filter(of_subject).take(missing));
                } else {
                    let mut events = row.into_events()?;
                    events.retain(|event| beyond(event.seq) && of_subject(event));
                    if newest_first {
                        events.reverse();
                    }
                    found.extend(events.into_iter().take(missing));
                }
            }
            if is_last || found.len() >= wanted {
                return Ok(found);
            }
        }
    })
}

/// Finds the rows that can contain matching events.
#[derive(Clone, Copy)]
struct Search<'a> {
    council: &'a CouncilCode,
    filter: &'a AuditFilter,
    /// The case that the filter names, or the case of the record that it names. Rows that contain several events can only be
    /// found by their case.
    case_id: Option<CaseId>,
    /// The rows lie strictly between these positions.
    between: (i64, i64),
    newest_first: bool,
    limit: i64,
}

impl Search<'_> {
    /// Continues the search after this position.
    fn pass(&mut self, seq: i64) {
        let (after, before) = self.between;
        self.between =
            if self.newest_first { (after, before.min(seq)) } else { (after.max(seq), before) };
    }

    /// The next `limit` rows, in order.
    async fn rows(&self, conn: &mut Conn) -> Result<Vec<AuditRow>, StoreError> {
        let operations = &self.filter.operations;
        let mut rows = Vec::new();
        if self.case_id != self.filter.case_id {
            // Two queries are needed, because no index covers both the record's own rows and the rows with several events of its
            // case.
            let filter = &AuditFilter { case_id: self.case_id, ..self.filter.clone() };
            rows = Search { filter, ..*self }.load(conn, operations, None).await?;
            rows.extend(Search { case_id: None, ..*self }.load(conn, operations, None).await?);
        } else if self.case_id.is_some() || operations.is_empty() {
            rows = self.load(conn, operations, None).await?;
        } else {
            // The index has the rows in order for only one operation at a time.
            for operation in operations.chunks(1) {
                rows.extend(self.load(conn, operation, None).await?);
            }
        }
        if let Some(case_id) = self.case_id.filter(|_| !self.filter.changes_only) {
            rows.extend(self.shared_reads(conn, case_id).await?);
        }
        rows.sort_by_key(|row| if self.newest_first { -row.seq } else { row.seq });
        rows.dedup_by_key(|row| row.seq);
        rows.truncate(usize::try_from(self.limit).unwrap_or_default());
        Ok(rows)
    }

    /// The next rows of requests that read this case together with others: at least `limit`, if there are that many.
    async fn shared_reads(
        mut self,
        conn: &mut Conn,
        case_id: CaseId,
    ) -> Result<Vec<AuditRow>, StoreError> {
        let (mut rows, mut batch) = (Vec::new(), self.limit.min(MAX_POSITIONS));
        let is_below = |count: usize, limit: i64| i64::try_from(count).is_ok_and(|n| n < limit);
        loop {
            let (between, newest_first) = (self.between, self.newest_first);
            let positions = rows_with_case(
                conn,
                self.council,
                case_id,
                between.0,
                between.1,
                newest_first,
                batch,
            )
            .await?;
            let Some(last) = positions.last() else { return Ok(rows) };
            let found = self.load(conn, &self.filter.operations, Some(&positions)).await?;
            // For a case of another council, SQLite returns positions of that council's chain.
            rows.extend(found.into_iter().filter(|row| row.read_count().is_some()));
            if is_below(positions.len(), batch) || !is_below(rows.len(), self.limit) {
                return Ok(rows);
            }
            // The other filters have excluded many rows, so continue with a larger batch.
            self.pass(*last);
            batch = (batch * 10).min(MAX_POSITIONS);
        }
    }

    /// Loads the next matching rows. If `positions` is given, it replaces the filters by case and by record.
    async fn load(
        &self,
        conn: &mut Conn,
        operations: &[String],
        positions: Option<&[i64]>,
    ) -> Result<Vec<AuditRow>, StoreError> {
        let (filter, (after, before)) = (self.filter, self.between);
        load!(conn, {
            let mut query = audit_events::table
                .filter(audit_events::council.eq(self.council.as_str()))
                .select(AuditRow::as_select())
                .limit(self.limit)
                .into_boxed::<Db>();
            if let Some(positions) = positions {
                query = query.filter(audit_events::seq.eq_any(positions));
            } else {
                if let Some((kind, id)) = &filter.subject {
                    let alone = audit_events::subject_kind
                        .eq(kind)
                        .and(audit_events::subject_id.eq(id).assume_not_null());
                    query = match self.case_id {
                        Some(case_id) => query.filter(
                            alone.or(audit_events::marks
                                .is_not_null()
                                .and(audit_events::case_id.eq(case_id).assume_not_null())),
                        ),
                        None => query.filter(alone),
                    };
                }
                query = query
                    .filter_some(filter.case_id, |id| audit_events::case_id.eq(id))
                    .filter_if(after > 0, audit_events::seq.gt(after))
                    .filter_if(before < i64::MAX, audit_events::seq.lt(before));
            }
            query = query.filter_some(filter.actor.as_ref(), |actor| audit_events::actor.eq(actor));
            match operations {
                [] => {}
                [only] => query = query.filter(audit_events::operation.eq(only)),
                several => query = query.filter(audit_events::operation.eq_any(several)),
            }
            query = query
                // This is a literal and not a parameter, so that the planner can always use the partial index.
                .filter_if(filter.refused_only, sql::<Bool>("subject_kind = 'refused_attempt'"))
                .filter_if(filter.changes_only, audit_events::document.is_not_null())
                .filter_some(filter.from, |at| audit_events::occurred_at.ge(Moment::new(at)))
                .filter_some(filter.until, |at| audit_events::occurred_at.lt(Moment::new(at)));
            if self.newest_first {
                query.order(audit_events::seq.desc())
            } else {
                query.order(audit_events::seq.asc())
            }
        })
    }
}

/// The positions just before and just after the rows of the days that the filter touches.
///
/// Reads reach the chain late, so positions are not in the order of time. The query therefore looks up the first and the last
/// position of each day that has events.
async fn positions_of_days(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AuditFilter,
) -> Result<(i64, i64), StoreError> {
    #[derive(diesel::QueryableByName)]
    struct Span {
        #[diesel(sql_type = Nullable<BigInt>)]
        low: Option<i64>,
        #[diesel(sql_type = Nullable<BigInt>)]
        high: Option<i64>,
    }
    // One record or case has few changes, so narrowing the positions by day would not help.
    let is_narrow = filter.changes_only && (filter.case_id.is_some() || filter.subject.is_some());
    if is_narrow || filter.from.or(filter.until).is_none() {
        return Ok((0, i64::MAX));
    }
    // The expression must match that of the index `audit_events_day`.
    let day = match conn.either() {
        Conn::Pg(_) => "((occurred_at AT TIME ZONE 'UTC')::date - DATE '1970-01-01')",
        Conn::Sqlite(_) => "(occurred_at / 86400000000)",
    };
    let events = format!("FROM audit_events WHERE council = $1 AND {day}");
    let text = format!(
        "WITH RECURSIVE days (n) AS (SELECT (SELECT min({day}) {events} >= $2) \
         UNION ALL SELECT (SELECT min({day}) {events} > n) FROM days WHERE n < $3) \
         SELECT min((SELECT min(seq) {events} = n)) AS low, max((SELECT max(seq) {events} = n)) AS high \
         FROM days WHERE n <= $3"
    );
    let [first, last] = [(filter.from, i64::MIN), (filter.until, i64::MAX)]
        .map(|(at, open)| at.map_or(open, |at| at.timestamp_micros()) / MICROSECONDS_OF_A_DAY);
    let of_days = diesel::sql_query(text)
        .bind::<Text, _>(council.as_str())
        .bind::<BigInt, _>(first)
        .bind::<BigInt, _>(last);
    let span: Span = on!(conn, get_result(of_days))?;
    Ok(span.low.zip(span.high).map_or((0, 0), |(low, high)| (low - 1, high + 1)))
}

/// Position of the row that contains the event at this position.
async fn row_of(conn: &mut Conn, council: &CouncilCode, seq: i64) -> Result<i64, StoreError> {
    let next = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.ge(seq))
        .order(audit_events::seq.asc())
        .limit(1)
        .select(audit_events::seq);
    let row: Option<i64> = on!(conn, get_result(next)).optional()?;
    Ok(row.unwrap_or(seq))
}

/// The case of a record, by which the rows that contain several events are found.
async fn case_of(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: &str,
    id: AnyId,
) -> Result<Option<CaseId>, StoreError> {
    match kind {
        "case" => Ok(Some(CaseId::from(*id.as_uuid()))),
        "care_event" => {
            let id = CareEventId::from(*id.as_uuid());
            let case_id =
                care_events::table.find((council.as_str(), id)).select(care_events::case_id);
            Ok(on!(conn, get_result(case_id)).optional()?)
        }
        _ => Ok(None),
    }
}
