//! Loads the records of one case or of many, from any table that has a `case_id`.

use std::collections::{BTreeSet, HashMap};

use itertools::Itertools as _;

use crate::ids::CaseId;

/// Number of cases in one statement.
pub const CASES: usize = 1_000;

/// Returns the rows of a query that belong to these cases of the council. An error returns from the calling function.
///
/// `of_cases!(conn, council, cases, holds, holds::table.select(holds::id))` runs one statement for each [`CASES`] cases, and none
/// without a case. The order of the query holds within each statement.
#[macro_export]
macro_rules! of_cases {
    ($conn:expr, $council:expr, $cases:expr, $table:ident, $query:expr) => {{
        use ::diesel::{ExpressionMethods as _, QueryDsl as _};
        let mut rows = Vec::new();
        for chunk in $cases.chunks($crate::of_cases::CASES) {
            let of_council = $table::council.eq($council.as_str());
            let of_chunk = $crate::among!($table::case_id, chunk);
            rows.append(&mut $crate::on!($conn, load($query.filter(of_council).filter(of_chunk)))?);
        }
        rows
    }};
}

/// Groups records by their case, and keeps their order.
pub fn by_case<T>(records: impl IntoIterator<Item = (CaseId, T)>) -> HashMap<CaseId, Vec<T>> {
    records.into_iter().into_group_map()
}

/// Sorted keys for a query, each once.
pub fn distinct<T: Ord>(keys: impl IntoIterator<Item = T>) -> Vec<T> {
    BTreeSet::from_iter(keys).into_iter().collect()
}
