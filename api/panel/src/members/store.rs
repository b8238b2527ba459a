//! Stores panel members: posts and terms of office.
//!
//! Table `panel_members`. Past terms are kept; earlier versions of a term are in the audit log.

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::PanelMemberId;
use permanence_store::schema::panel_members;
use permanence_store::{Conn, Filters as _, StoreError, load, page_by_id, row};

use super::record::{MemberFilter, PanelMember};

row! {
    PanelMember in panel_members {
        key { id }
        fields {
            panel, role, name, person_ref, substitute_for, from_on, to_on, note, version,
            created_at, updated_at, independent, qualified_on,
        }
    }
    create panel_member_create_in_txn;
    get panel_member_get(PanelMemberId);
    update panel_member_update_in_txn;
}

/// Lists members in the order of their appointment.
pub async fn panel_member_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &MemberFilter,
    after: Option<PanelMemberId>,
    limit: i64,
) -> Result<Vec<PanelMember>, StoreError> {
    use panel_members::dsl;
    let roles: Vec<&str> = filter.roles.iter().map(Code::as_str).collect();
    load!(
        conn,
        page_by_id!(panel_members, PanelMember, council, after, limit)
            .filter_some(filter.panel.as_ref(), |panel| dsl::panel.eq(panel.as_str()))
            .filter_if(!roles.is_empty(), dsl::role.eq_any(&roles))
            .filter_some(filter.on, |day| dsl::from_on.le(day))
            .filter_some(filter.on, |day| dsl::to_on.is_null().or(dsl::to_on.ge(day)))
    )
}

/// Lists all appointments of a person.
pub(crate) async fn panel_member_list_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<PanelMember>, StoreError> {
    load!(
        conn,
        panel_members::table
            .filter(panel_members::council.eq(council.as_str()))
            .filter(panel_members::person_ref.eq(person))
            .select(PanelMember::as_select())
    )
}

/// The references of these people with the names on their appointments, oldest first.
pub(crate) async fn panel_member_names(
    conn: &mut Conn,
    council: &CouncilCode,
    people: &[String],
) -> Result<Vec<(String, String)>, StoreError> {
    if people.is_empty() {
        return Ok(Vec::new());
    }
    let rows: Vec<(Option<String>, String)> = load!(
        conn,
        panel_members::table
            .filter(panel_members::council.eq(council.as_str()))
            .filter(panel_members::person_ref.eq_any(people))
            .order(panel_members::id.asc())
            .select((panel_members::person_ref, panel_members::name))
    )?;
    Ok(rows.into_iter().filter_map(|(person, name)| Some((person?, name))).collect())
}
