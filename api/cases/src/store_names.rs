//! Finds cases by their names. It reads the stored names, so a search needs no further copy that a redaction could miss.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::cases;
use permanence_store::{CaseScope, Conn, StoreError, load, within_scope};

use crate::name_search::NameSearch;
use crate::record::folded;

/// The names and date of birth by which a second case for the same child is recognised.
#[derive(Debug, Clone)]
pub struct Particulars {
    pub given_name: String,
    pub family_name: String,
    pub date_of_birth: NaiveDate,
}

/// Whether a case within the scope has this date of birth, and names that begin with these.
pub async fn case_exists_like(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    child: &Particulars,
) -> Result<bool, StoreError> {
    let (given, from) = (folded(Some(&child.given_name)), folded(Some(&child.family_name)));
    // Both databases use the index for a range.
    let below = format!("{from}\u{10FFFF}");
    let given_names: Vec<Option<String>> = load!(conn, {
        let mut query = cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::family_name_key.ge(&from).and(cases::family_name_key.lt(&below)))
            .filter(cases::date_of_birth.eq(child.date_of_birth))
            .select(cases::given_name)
            .into_boxed::<Db>();
        within_scope!(query, council, scope);
        query
    })?;
    Ok(given_names.iter().any(|it| folded(it.as_deref()).starts_with(&given)))
}

/// The cases within the scope that have these names, in the order of their family names.
pub(crate) async fn case_ids_by_name(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    names: &NameSearch,
) -> Result<Vec<CaseId>, StoreError> {
    let all: Vec<(CaseId, Option<String>, Option<String>)> = load!(conn, {
        let mut query = cases::table
            .filter(cases::council.eq(council.as_str()))
            .order((cases::family_name_key.asc(), cases::id.asc()))
            .select((cases::id, cases::given_name, cases::family_name))
            .into_boxed::<Db>();
        within_scope!(query, council, scope);
        query
    })?;
    let found = all.into_iter().filter(|it| names.matches(it.1.as_deref(), it.2.as_deref()));
    Ok(found.map(|it| it.0).collect())
}
