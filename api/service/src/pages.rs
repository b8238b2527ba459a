//! Pagination: queries read one row more than a page holds, which shows whether there is another page.

use permanence_store::ids::CaseId;

/// Number of rows to query.
pub fn one_more(limit: u16) -> i64 {
    i64::from(limit) + 1
}

/// Cuts the extra row. The second value is the key of the last row, if there is another page.
///
/// It leaves out nothing. The records of a child's file need [`Seal::page`](crate::access::sealed::Seal::page).
pub fn whole_page<T, K>(
    mut found: Vec<T>,
    limit: u16,
    key: impl FnOnce(&T) -> K,
) -> (Vec<T>, Option<K>) {
    let limit = usize::from(limit);
    let more = found.len() > limit;
    found.truncate(limit);
    let next = found.last().filter(|_| more).map(key);
    (found, next)
}

pub fn cases_of(rows: impl IntoIterator<Item = CaseId>) -> Vec<CaseId> {
    let mut cases: Vec<CaseId> = rows.into_iter().collect();
    cases.sort_unstable();
    cases.dedup();
    cases
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_extra_row_indicates_another_page() {
        let rows = |count: u16| whole_page((0..count).collect(), 2, |row| *row);
        assert_eq!(rows(0), (vec![], None));
        assert_eq!(rows(2), (vec![0, 1], None));
        assert_eq!(rows(3), (vec![0, 1], Some(1)));
    }
}
