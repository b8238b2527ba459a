//! Reads a case with what its access, its retention and its offers depend on, in one statement.

use chrono::NaiveDate;
use diesel::dsl::sql;
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::sql_types::{Date, Nullable, Text};
use permanence_core::CouncilCode;
use permanence_service::access::readers::{AccessList, AccessRow};
use permanence_service::signs::Signs;
use permanence_service::signs::store::{SignRow, signs_in};
use permanence_service::{access_list, sign_rows};
use permanence_store::ids::CaseId;
use permanence_store::schema::{cases, panel_members, people};
use permanence_store::types::{JsonDoc, Uid};
use permanence_store::{Conn, Prepared, Row as _, StoreError, load_together, on};
use serde_json::Value;

use crate::record::Case;
use crate::store::CaseRow;

/// Begins the kind of a row of `post_rows!`. No kind of sign has a colon.
const POST: &str = "post:";

/// A person's roles and current appointments. The rows have the columns of signs, so that one statement can read both.
macro_rules! post_rows {
    ($council:expr, $person:expr, $today:expr) => {{
        let no_case = || None::<CaseId>.into_sql::<Nullable<Uid>>();
        let no_day = || None::<NaiveDate>.into_sql::<Nullable<Date>>();
        let post = || POST.into_sql::<Text>();
        let terms = panel_members::table
            .filter(panel_members::council.eq($council.as_str()))
            .filter(panel_members::person_ref.eq($person))
            .filter(panel_members::from_on.le($today))
            .filter(panel_members::to_on.is_null().or(panel_members::to_on.ge($today)))
            .select((
                no_case(),
                post().concat(panel_members::role),
                no_day(),
                no_day(),
                sql::<JsonDoc>("'null'"),
            ));
        people::table
            .filter(people::council.eq($council.as_str()))
            .filter(people::reference.eq($person))
            .select((no_case(), post(), no_day(), no_day(), people::roles))
            .union_all(terms)
    }};
}

/// The access list and the signs are only those of this case. The last part has the person's posts, if they are wanted.
pub(crate) async fn case_get_with_access(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    (person, with_posts): (&str, bool),
    today: NaiveDate,
) -> Result<(Option<Case>, AccessList, Signs, Option<Vec<String>>), StoreError> {
    let (ids, none): ([CaseId; 1], [CaseId; 0]) = ([id], []);
    macro_rules! load_with {
        ($signs:expr) => {{
            load_together! { conn;
                found: CaseRow = cases::table.find((council.as_str(), id))
                    .select(<CaseRow as Selectable<Pg>>::construct_selection());
                access: AccessRow = access_list!(council, person, today, id);
                signs: SignRow = Prepared($signs);
            }
            (found, access, signs)
        }};
    }
    let (found, access, mut signs) = if with_posts {
        load_with!(
            sign_rows!(council, &ids, &none, today).union_all(post_rows!(council, person, today))
        )
    } else {
        load_with!(sign_rows!(council, &ids, &none, today))
    };
    let posts = with_posts.then(|| take_posts(&mut signs));
    Ok((CaseRow::records(found).pop(), AccessList(access), signs_in(signs), posts))
}

pub(crate) async fn posts_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<Vec<String>, StoreError> {
    let mut rows: Vec<SignRow> = on!(conn, load(post_rows!(council, person, today)))?;
    Ok(take_posts(&mut rows))
}

fn take_posts(rows: &mut Vec<SignRow>) -> Vec<String> {
    let mut posts = Vec::new();
    for (_, kind, _, _, roles) in rows.extract_if(.., |it| it.0.is_none() && it.1.starts_with(POST))
    {
        let appointed = kind.strip_prefix(POST).filter(|it| !it.is_empty());
        let roles = roles.0.as_array().into_iter().flatten().filter_map(Value::as_str);
        posts.extend(roles.chain(appointed).map(str::to_owned));
    }
    posts
}
