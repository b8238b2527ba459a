//! Loads the records that can show an adoption or a death, for many cases in one statement.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Bool, Date, Nullable, Text};
use permanence_core::CouncilCode;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_store::ids::CaseId;
use permanence_store::schema::{care_events, case_facts, form_submissions, holds, source_facts};
use permanence_store::types::JsonDoc;
use permanence_store::{Conn, Document, Prepared, StoreError, among, on};

use super::{FACT, FORM, HOLD, LIST, Sign};

/// The condition that a hold is in force on a day.
#[macro_export]
macro_rules! in_force {
    ($day:expr) => {
        holds::released_at.is_null().and(holds::until_on.is_null().or(holds::until_on.ge($day)))
    };
}

/// An adoption, or an episode that may end with one or with a death. A later care event puts a death in doubt.
const ENDS: &str = r#"(care_events.kind = 'adoption' OR (care_events.kind = 'episode' AND (
    CAST(care_events.details AS TEXT) LIKE '%"E11"%' OR CAST(care_events.details AS TEXT) LIKE '%"E12"%'
    OR (CAST(care_events.details AS TEXT) LIKE '%"E2"%' AND NOT EXISTS (
        SELECT 1 FROM care_events AS later
        WHERE later.council = care_events.council AND later.case_id = care_events.case_id AND later.withdrawn_on IS NULL
            AND (later.started_on > care_events.ended_on OR (later.kind = 'episode' AND later.ended_on > care_events.ended_on)))))))"#;

const LIST_HAS_ORDER: &str = "CAST(facts AS TEXT) LIKE '%adoption_order_on%'";
const FORM_HAS_ORDER: &str = "CAST(content AS TEXT) LIKE '%adoptionOrderOn%'";

type SignRow = (Option<CaseId>, String, Option<NaiveDate>, Option<NaiveDate>, Document);

/// The signs of up to 1,000 cases by their case; a hold on the council has none.
///
/// Every care event and list of the cases in `whole` is a sign.
pub async fn signs_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    whole: &[CaseId],
    today: NaiveDate,
) -> Result<HashMap<Option<CaseId>, Vec<Sign>>, StoreError> {
    macro_rules! undated {
        ($case:expr, $kind:expr, $content:expr) => {{
            let none = || sql::<Nullable<Date>>("NULL");
            ($case, $kind.into_sql::<Text>(), none(), none(), $content)
        }};
    }
    macro_rules! all {
        () => {{
            let events = care_events::table
                .filter(care_events::council.eq(council.as_str()))
                .filter(among!(care_events::case_id, cases))
                .filter(care_events::withdrawn_on.is_null())
                .filter(sql::<Bool>(ENDS).or(among!(care_events::case_id, whole)))
                .select((
                    care_events::case_id.nullable(),
                    care_events::kind,
                    care_events::started_on,
                    care_events::ended_on,
                    care_events::details,
                ));
            let facts = case_facts::table
                .filter(case_facts::council.eq(council.as_str()))
                .filter(among!(case_facts::case_id, cases))
                .filter(case_facts::name.eq(ADOPTION_ORDER_ON))
                .filter(case_facts::withdrawn_on.is_null())
                .select(undated!(case_facts::case_id.nullable(), FACT, case_facts::value));
            let lists = source_facts::table
                .filter(source_facts::council.eq(council.as_str()))
                .filter(among!(source_facts::case_id, cases))
                .filter(sql::<Bool>(LIST_HAS_ORDER).or(among!(source_facts::case_id, whole)))
                .select(undated!(source_facts::case_id.nullable(), LIST, source_facts::facts));
            let forms = form_submissions::table
                .filter(form_submissions::council.eq(council.as_str()))
                .filter(among!(form_submissions::case_id, cases))
                .filter(sql::<Bool>(FORM_HAS_ORDER))
                .select(undated!(form_submissions::case_id, FORM, form_submissions::content));
            let holds = holds::table
                .filter(holds::council.eq(council.as_str()))
                .filter(in_force!(today))
                .filter(holds::case_id.is_null().or(among!(holds::case_id, cases)))
                .select(undated!(holds::case_id, HOLD, sql::<JsonDoc>("'null'")));
            events.union_all(facts).union_all(lists).union_all(forms).union_all(holds)
        }};
    }
    let rows: Vec<SignRow> = match cases.len() {
        1 => on!(conn, load(Prepared(all!())))?,
        _ => on!(conn, load(all!()))?,
    };
    let mut signs: HashMap<_, Vec<Sign>> = HashMap::new();
    for (case, kind, started_on, ended_on, Document(content)) in rows {
        signs.entry(case).or_default().push(Sign { kind, started_on, ended_on, content });
    }
    Ok(signs)
}
