//! Finds the few records on which retention and sealing depend.

use std::collections::HashMap;
use std::sync::LazyLock;

use chrono::{DateTime, NaiveDate, Utc};
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::{Bool, Date, Nullable, Text};
use permanence_core::CouncilCode;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::{
    audit_events, care_events, case_facts, cases, form_submissions, holds, source_facts,
};
use permanence_store::types::JsonDoc;
use permanence_store::{Conn, Document, Moment, Prepared, Row as _, StoreError, among, on};

use super::record::{FACT, FORM, HOLD, LIST, Sign};
use crate::access::service::RESTRICT;
use crate::holds::store::in_force;
use crate::record::Case;
use crate::store::CaseRow;

/// An adoption, or an episode that may end with one or with a death. A later care event puts a death in doubt.
const ENDS: &str = r#"(care_events.kind = 'adoption' OR (care_events.kind = 'episode' AND (
    CAST(care_events.details AS TEXT) LIKE '%"E11"%' OR CAST(care_events.details AS TEXT) LIKE '%"E12"%'
    OR (CAST(care_events.details AS TEXT) LIKE '%"E2"%' AND NOT EXISTS (
        SELECT 1 FROM care_events AS later
        WHERE later.council = care_events.council AND later.case_id = care_events.case_id AND later.withdrawn_on IS NULL
            AND (later.started_on > care_events.ended_on OR (later.kind = 'episode' AND later.ended_on > care_events.ended_on)))))))"#;

const LIST_HAS_ORDER: &str = "CAST(facts AS TEXT) LIKE '%adoption_order_on%'";
const FORM_HAS_ORDER: &str = "CAST(content AS TEXT) LIKE '%adoptionOrderOn%'";

/// Whether a case is not restricted, no person was ever given or denied access to it, and [`signs_of_cases`] finds nothing.
static IS_PLAIN: LazyLock<String> = LazyLock::new(|| {
    let of_case = |table: &str, condition: &str| {
        format!(
            "SELECT 1 FROM {table} WHERE {table}.council = cases.council AND {table}.case_id = cases.id AND {condition}"
        )
    };
    let records = [
        of_case("case_access", "TRUE"),
        of_case("care_events", ENDS),
        of_case("case_facts", &format!("name = '{ADOPTION_ORDER_ON}'")),
        of_case("source_facts", LIST_HAS_ORDER),
        of_case("form_submissions", FORM_HAS_ORDER),
        "SELECT 1 FROM holds WHERE holds.council = cases.council AND released_at IS NULL \
            AND (holds.case_id IS NULL OR holds.case_id = cases.id)"
            .to_owned(),
    ];
    format!("NOT cases.restricted AND NOT EXISTS ({})", records.join(" UNION ALL "))
});

/// Returns a case that is hidden from no one and has no signs, unless it is merged. The caller checks that, and the scope.
pub(super) async fn case_get_if_plain(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
) -> Result<Option<Case>, StoreError> {
    let plain = cases::table.find((council.as_str(), id)).filter(sql::<Bool>(&IS_PLAIN));
    let row = on!(conn, get_result(Prepared(plain.select(CaseRow::as_select())))).optional()?;
    Ok(row.map(CaseRow::record))
}

type SignRow = (Option<CaseId>, String, Option<NaiveDate>, Option<NaiveDate>, Document);

/// The signs of up to 1,000 cases by their case; a hold on the council has none. [`IS_PLAIN`] must know each table.
///
/// Every care event of the cases in `whole` is a sign.
pub(super) async fn signs_of_cases(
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
                .filter(sql::<Bool>(LIST_HAS_ORDER))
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

/// The times at which the restrictions of these cases were set or lifted.
pub(super) async fn restriction_changes(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[AnyId],
) -> Result<Vec<(Option<CaseId>, DateTime<Utc>)>, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq("case"))
        .filter(audit_events::subject_id.eq_any(cases))
        .filter(audit_events::operation.eq(RESTRICT))
        .filter(audit_events::document.is_not_null())
        .select((audit_events::case_id, audit_events::occurred_at));
    let rows: Vec<(Option<CaseId>, Moment)> = on!(conn, load(changes))?;
    Ok(rows.into_iter().map(|(case, at)| (case, at.utc())).collect())
}
