//! Imports a council's own table of staff, which creates and updates person records.
//!
//! Posts, and so rights, follow from a person's user id, roles and team.
//! So a table never changes a user id, and changes its sender's own roles or team only if the sender may manage people.

use permanence_core::{Code, CouncilCode};
use permanence_panel::people::record::{Person, PersonKind};
use permanence_panel::people::store::person_list_known;
use permanence_returns::format::Table;
use permanence_returns::report::Rule;
use permanence_service::external::record::ExternalRef;
use permanence_service::{ServiceError, Services};
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::PersonId;
use permanence_store::{Conn, StoreError};
use serde_json::json;

use super::TablesContext;
use super::history::History;
use super::kinds::TableKind;
use super::mapping::folded;
use super::numbers::{self, Grant};
use super::row::{INVALID, Row};
use crate::staff::{REGISTER, name_key};

pub(crate) const USER: &str = "userId";
pub(super) const LEFT: &str = "leftOn";
const ROLES: &str = "roles";
pub(super) const REGISTRATION: &str = "registrationNumber";

pub(super) const KIND: TableKind = TableKind {
    table: Table::Staff,
    required: &[USER, "name"],
    optional: &["email", "phone", "team", LEFT, ROLES, REGISTRATION],
    content: &["name", "email", LEFT],
    ignored: &[],
};

/// Every change of a person, oldest first.
pub(super) async fn changes_of(
    services: &Services,
    council: &CouncilCode,
    id: PersonId,
) -> Result<Vec<AuditEvent>, StoreError> {
    let (council, subject) = (council.clone(), Some(("person".to_owned(), id.untyped())));
    let filter = AuditFilter { subject, changes_only: true, ..AuditFilter::default() };
    let read = async move |conn: &mut Conn| {
        audit_list(conn, &council, &filter, None, false, 100_000).await
    };
    services.store.list(read).await
}

/// Compares the rows of one user id with the stored person. Returns the person if they are new or changed.
pub(crate) async fn plan(
    run: &TablesContext,
    user: &str,
    rows: &mut [Row],
) -> Result<Option<Person>, ServiceError> {
    let (services, council) = (&run.context.services, &run.context.caller.council);
    let ids = [user.to_owned()];
    let read = async |conn: &mut Conn| person_list_known(conn, council, &[], &ids).await;
    let stored = services.store.read(read).await?.pop();
    let mut first: Option<(Person, &mut Row)> = None;
    for row in rows {
        let given = read_row(run, user, row);
        let is_alike = |it: &Person| it.reference.as_deref().map(name_key) == Some(name_key(user));
        match &stored {
            Some(person) if person.kind == PersonKind::Carer => {
                row.refuse(USER, "person_other", "This id does not belong to a member of staff.");
            }
            None if run.staff.find(user).is_ok_and(is_alike) => {
                let message = "A person has this id with other capitals or leading zeros. Write it exactly as in their tokens.";
                row.refuse(USER, "person_other", message);
            }
            _ => {}
        }
        match &first {
            _ if row.is_refused() => {}
            None => first = Some((given, row)),
            Some((earlier, _)) if *earlier == (Person { id: earlier.id, ..given }) => {}
            Some(_) => row.refuse(USER, Rule::RowContradicted.id(), Rule::RowContradicted.text()),
        }
    }
    let Some((mut given, row)) = first else { return Ok(None) };
    if run.sender.as_ref().is_some_and(|it| !it.manages_people)
        && user == run.context.caller.actor.id
    {
        let own = |it: &Person| (it.team.clone(), it.left_on, it.roles.clone());
        let (team, left_on, roles) = stored.as_ref().map(own).unwrap_or_default();
        for (column, differs) in [
            ("team", given.team != team),
            (LEFT, given.left_on != left_on),
            (ROLES, given.roles != roles),
        ] {
            if differs && row.has(column) {
                let message = "To change this in your own record you need the permission panel.manage, and not only as a chair.";
                row.warn(column, "permission_missing", message);
            }
        }
        given = Person { team, left_on, roles, ..given };
    }
    let Some(stored) = stored else { return Ok(Some(given)) };
    let history = History::of(changes_of(services, council, stored.id).await?);
    let id = stored.id.untyped();
    // An empty cell changes nothing, except that a person without a last day is back.
    let tells_end = row.has_column(LEFT) || history.is_undone(id);
    let removes_number = row.is_none(REGISTRATION);
    let is_blank = row.has_column(REGISTRATION) && !row.has(REGISTRATION) && !removes_number;
    let mut person = stored.clone();
    let mut takes = |member: &str, differs: bool, new: serde_json::Value| {
        let is_kept = differs && history.overrides(id, member, &new);
        if is_kept {
            row.keep_correction(member);
        }
        differs && !is_kept
    };
    if takes("name", given.name != person.name, json!(given.name)) {
        person.name = given.name;
    }
    for (member, value, given) in [
        ("email", &mut person.email, given.email),
        ("phone", &mut person.phone, given.phone),
        ("team", &mut person.team, given.team),
    ] {
        if takes(member, given.is_some() && given != *value, json!(given)) {
            *value = given;
        }
    }
    if takes(ROLES, !given.roles.is_empty() && given.roles != person.roles, json!(given.roles)) {
        person.roles = given.roles;
    }
    let (numbers, mut refs) = (given.external_refs, person.external_refs.clone());
    let before: Vec<ExternalRef> = refs.extract_if(.., |it| it.system == REGISTER).collect();
    let has_number = !before.is_empty();
    let differs = match numbers.is_empty() {
        true => has_number && removes_number,
        false => numbers.len() != before.len() || numbers.iter().any(|it| !before.contains(it)),
    };
    refs.extend(numbers);
    if takes("externalRefs", differs, json!(refs)) {
        person.external_refs = refs;
    }
    if takes(LEFT, tells_end && given.left_on != person.left_on, json!(given.left_on)) {
        person.left_on = given.left_on;
    }
    if is_blank && has_number && !run.numbers.loses_number(person.id) && person.left_on.is_none() {
        let message = "An empty cell changes nothing, so the person keeps their number, and the children of that number. To remove it, write none.";
        row.warn(REGISTRATION, "value_without_effect", message);
    }
    let next = Person { version: person.version + 1, updated_at: run.now, ..person.clone() };
    Ok((person != stored).then_some(next))
}

/// Reads the roles in a row, as codes or labels between semicolons or commas. If any role is unknown, the whole cell is ignored.
fn roles(run: &TablesContext, row: &mut Row) -> Option<Vec<Code>> {
    let text = row.optional_text(ROLES)?;
    let vocabulary = run.context.policy(run.today).ok()?.dictionary().vocabulary();
    let codes = &vocabulary.list(&Code::new(ROLES).ok()?)?.codes;
    let role = |text: &str| {
        let is_it = |code: &&Code| {
            [code.as_str(), &vocabulary.label(code)].map(folded).contains(&folded(text))
        };
        codes.keys().find(is_it).cloned()
    };
    let found =
        text.split([';', ',']).map(str::trim).filter(|it| !it.is_empty()).map(role).collect();
    if Option::is_none(&found) {
        row.warn(
            ROLES,
            "code_unknown",
            "A role is not in the council's list `roles`, so the cell was not used.",
        );
    }
    found
}

/// The person as a row describes them.
fn read_row(run: &TablesContext, user: &str, row: &mut Row) -> Person {
    let email = row.text("email", 200);
    if email.as_ref().is_some_and(|it| it.len() < 3 || !it.contains('@')) {
        row.refuse("email", INVALID, "This is not an email address.");
    }
    let phone = row.text("phone", 50);
    if phone.as_ref().is_some_and(|it| it.chars().count() < 3) {
        row.refuse("phone", INVALID, "This is not a phone number.");
    }
    let mut numbers = numbers::in_row(row);
    let is_refused = numbers.iter().any(|it| run.numbers.grant(user, it) == Grant::Refused);
    numbers.retain(|it| run.numbers.grant(user, it) == Grant::Given);
    if is_refused {
        let message = "Another current person has this number, so it was not used. Give that person a row with their own number, or with the day on which they left.";
        row.warn(REGISTRATION, "already_used", message);
    }
    Person {
        id: PersonId::generate(),
        reference: Some(user.to_owned()),
        name: row.text("name", 200).unwrap_or_default(),
        kind: PersonKind::Staff,
        roles: roles(run, row).unwrap_or_default(),
        team: row.text("team", 200),
        email,
        phone,
        note: None,
        left_on: row.day(LEFT),
        version: 1,
        created_at: run.now,
        updated_at: run.now,
        external_refs: numbers
            .into_iter()
            .map(|id| ExternalRef { system: REGISTER.to_owned(), id })
            .collect(),
        daily_summary: false,
        covered_by: None,
        covered_until: None,
        covered_from: None,
        earlier_covers: None,
    }
}
