//! Undoes an import's changes to people. A later change to a person is kept, and does not block the undo.

use permanence_panel::people::record::Person;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::audit::imports::IMPORTED;
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::ImportId;
use permanence_store::{StoreError, Tx};
use serde_json::Value;

use super::history::{UNDONE, document, is_of_user};
use super::records::{Writes, reason};
use super::staff::changes_of;
use crate::staff::everyone;

/// Undoes the changes.
/// People whom the import created are marked as having left.
/// Returns their number, and the number of people restored.
pub(crate) async fn people(
    services: &Services,
    caller: &Caller,
    import: ImportId,
    why: &str,
) -> Result<(u32, u32), ServiceError> {
    let (mark, mut ended, mut restored) = (Some(reason(import)), Vec::new(), Vec::new());
    let caller = Caller { operation: UNDONE, ..caller.clone() };
    for now in everyone(services, &caller.council).await? {
        let events = changes_of(services, &caller.council, now.id).await?;
        let is_own = |event: &AuditEvent| event.operation == IMPORTED && event.why == mark;
        let Some(index) = events.iter().position(is_own) else { continue };
        let person = match index.checked_sub(1).and_then(|before| events.get(before..=index)) {
            Some([before, left]) => reverted(&now, before, left)?,
            _ if events.iter().any(is_of_user) => continue,
            _ => {
                let last = services.today().pred_opt().into_iter().chain(now.left_on).min();
                Person { left_on: last, ..now.clone() }
            }
        };
        if person == now && (index > 0 || events.last().is_some_and(|it| !is_own(it))) {
            continue;
        }
        let person = Person { version: now.version + 1, updated_at: services.now(), ..person };
        if index == 0 { &mut ended } else { &mut restored }.push(person);
    }
    // All are written together, because the import may have swapped their numbers or passed them on.
    for person in &mut ended {
        person.external_refs.retain(|id| !restored.iter().any(|it| it.external_refs.contains(id)));
    }
    let count = |people: &[Person]| u32::try_from(people.len()).unwrap_or_default();
    let counts = (count(&ended), count(&restored));
    let council = caller.council.clone();
    let people = Some(([ended, restored].concat(), caller, why.to_owned()));
    let writes = Writes { people, ..Writes::default() };
    services.store.write_once(async move |tx: &mut Tx| writes.store(tx, &council).await).await?;
    Ok(counts)
}

/// Restores a person's fields to their values `before` the import, except those that have changed since the import `left` them.
fn reverted(now: &Person, before: &AuditEvent, left: &AuditEvent) -> Result<Person, StoreError> {
    let (before, left): (Value, Value) = (document(before)?, document(left)?);
    let mut person = serde_json::to_value(now)?;
    for (name, value) in person.as_object_mut().into_iter().flatten() {
        if let Some(earlier) = before.get(name).filter(|_| left.get(name) == Some(value)) {
            value.clone_from(earlier);
        }
    }
    Ok(Person {
        version: now.version,
        updated_at: now.updated_at,
        ..serde_json::from_value(person)?
    })
}
