//! Loads the [signs](super) of many cases in one statement: the records that can show an adoption, a death or a move.

use chrono::NaiveDate;
use diesel::prelude::*;
use futures_util::future::BoxFuture;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, Document, Prepared, StoreError, on};

use super::{Sign, Signs};

/// The condition that a hold is in force on a day.
#[macro_export]
macro_rules! in_force {
    ($day:expr) => {
        holds::released_at.is_null().and(holds::until_on.is_null().or(holds::until_on.ge($day)))
    };
}

/// An adoption, or an episode that may end with one or with a death. A later care event puts a death in doubt.
pub const ENDS: &str = "(care_events.kind = 'adoption' OR (care_events.kind = 'episode' AND (
    care_events.details ->> 'end' IN ('E11', 'E12') OR (care_events.details ->> 'end' = 'E2' AND NOT EXISTS (
        SELECT 1 FROM care_events AS later
        WHERE later.council = care_events.council AND later.case_id = care_events.case_id AND later.withdrawn_on IS NULL
            AND (later.started_on > care_events.ended_on OR (later.kind = 'episode' AND later.ended_on > care_events.ended_on)))))))";

pub type SignRow = (Option<CaseId>, String, Option<NaiveDate>, Option<NaiveDate>, Document);

/// The query of [`signs_of_cases`].
#[macro_export]
macro_rules! sign_rows {
    (@undated $case:expr, $kind:ident, $content:expr) => {{
        let none = || sql::<Nullable<Date>>("NULL");
        ($case, $crate::signs::$kind.into_sql::<Text>(), none(), none(), $content)
    }};
    ($council:expr, $cases:expr, $whole:expr, $today:expr) => {{
        use ::diesel::dsl::sql;
        use ::diesel::sql_types::{Bool, Date, Nullable, Text};
        use ::permanence_store::schema::{care_events, case_facts, form_submissions, holds, source_facts};
        use ::permanence_store::{among, types::JsonDoc};
        let events = care_events::table
            .filter(care_events::council.eq($council.as_str()))
            .filter(among!(care_events::case_id, $cases))
            .filter(care_events::withdrawn_on.is_null())
            .filter(sql::<Bool>($crate::signs::store::ENDS).or(among!(care_events::case_id, $whole)))
            .select((
                care_events::case_id.nullable(),
                care_events::kind,
                care_events::started_on,
                care_events::ended_on,
                care_events::details,
            ));
        let facts = case_facts::table
            .filter(case_facts::council.eq($council.as_str()))
            .filter(among!(case_facts::case_id, $cases))
            .filter(case_facts::name.eq(::permanence_core::contract::fact::ADOPTION_ORDER_ON))
            .filter(case_facts::withdrawn_on.is_null())
            .select($crate::sign_rows!(@undated case_facts::case_id.nullable(), FACT, case_facts::value));
        let has_order = sql::<Bool>("CAST(facts AS TEXT) LIKE '%adoption_order_on%'");
        let lists = source_facts::table
            .filter(source_facts::council.eq($council.as_str()))
            .filter(among!(source_facts::case_id, $cases))
            .filter(has_order.or(among!(source_facts::case_id, $whole)))
            .select($crate::sign_rows!(@undated source_facts::case_id.nullable(), LIST, source_facts::facts));
        let forms = form_submissions::table
            .filter(form_submissions::council.eq($council.as_str()))
            .filter(among!(form_submissions::case_id, $cases))
            .filter(sql::<Bool>("CAST(content AS TEXT) LIKE '%adoptionOrderOn%'"))
            .select($crate::sign_rows!(@undated form_submissions::case_id, FORM, form_submissions::content));
        let holds = holds::table
            .filter(holds::council.eq($council.as_str()))
            .filter($crate::in_force!($today))
            .filter(holds::case_id.is_null().or(among!(holds::case_id, $cases)))
            .select($crate::sign_rows!(@undated holds::case_id, HOLD, sql::<JsonDoc>("'null'")));
        events.union_all(facts).union_all(lists).union_all(forms).union_all(holds)
    }};
}

/// Loads the signs of up to 1,000 cases. For the cases in `whole`, all care events and imported list rows are loaded, and not
/// only those about an adoption or a death.
pub fn signs_of_cases<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    cases: &'a [CaseId],
    whole: &'a [CaseId],
    today: NaiveDate,
) -> BoxFuture<'a, Result<Signs, StoreError>> {
    Box::pin(async move {
        Ok(signs_in(match cases.len() {
            1 => on!(conn, load(Prepared(sign_rows!(council, cases, whole, today))))?,
            _ => on!(conn, load(sign_rows!(council, cases, whole, today)))?,
        }))
    })
}

#[must_use]
pub fn signs_in(rows: Vec<SignRow>) -> Signs {
    let mut signs = Signs::new();
    for (case, kind, started_on, ended_on, Document(content)) in rows {
        signs.entry(case).or_default().push(Sign { kind, started_on, ended_on, content });
    }
    signs
}
