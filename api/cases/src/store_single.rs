//! Reads a case with what its access and its retention depend on, in one statement.

use chrono::NaiveDate;
use diesel::pg::Pg;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::access::OneCase;
use permanence_service::access::readers::{AccessList, AccessRow};
use permanence_service::signs::Signs;
use permanence_service::signs::store::{SignRow, signs_in};
use permanence_service::{access_list, case_people, sign_rows};
use permanence_store::ids::CaseId;
use permanence_store::schema::{cases, people};
use permanence_store::{Conn, Prepared, Row as _, StoreError, load_together};

use crate::record::Case;
use crate::store::CaseRow;

/// Reads a case, with the person's access to it and the records on which its retention depends. Merged duplicates are
/// not included.
pub(crate) async fn case_get_with_access(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    person: &str,
    today: NaiveDate,
) -> Result<(Option<Case>, (OneCase, AccessList), Signs), StoreError> {
    let (ids, none): ([CaseId; 1], [CaseId; 0]) = ([id], []);
    load_together! { conn;
        found: CaseRow = cases::table.find((council.as_str(), id))
            .select(<CaseRow as Selectable<Pg>>::construct_selection());
        access: AccessRow = access_list!(council, person, today, id);
        covers: (NaiveDate,) = people::table.filter(people::council.eq(council.as_str()))
            .filter(people::covered_until.ge(today))
            .filter(people::covered_by.eq(person).or(people::earlier_covers.is_not_null()))
            .select((people::covered_until.assume_not_null(),));
        signs: SignRow = Prepared(sign_rows!(council, &ids, &none, today));
    }
    let case = CaseRow::records(found).pop();
    let named = case.as_ref().map(|it| case_people::stored(&it.details)).unwrap_or_default();
    let may_hold_post =
        !covers.is_empty() || named.iter().any(|it| it.staff().is_some_and(|it| it == person));
    Ok((case, (OneCase { id, may_hold_post }, AccessList(access)), signs_in(signs)))
}
