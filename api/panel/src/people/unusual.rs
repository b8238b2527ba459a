//! Warns of likely mistakes in a person's record: a team that no one else has, or a second record with the same name.

use permanence_cases::store::folded;
use permanence_cases::unusual::new_team;
use permanence_cases::views_warnings::RecordWarning;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;

use super::record::PersonKind;
use super::service::NewPerson;
use super::store::staff_with_name;

pub(super) async fn of_new(
    context: &CouncilContext,
    new: &NewPerson,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let mut warnings = of_team(context, new.team.as_ref()).await?;
    if new.kind == PersonKind::Staff {
        let name = folded(Some(&new.name));
        let same = context.read(async |conn, council| staff_with_name(conn, council, &name).await);
        // A record with the same user id needs no warning: the request is then refused, or is a repeat.
        if same.await?.iter().any(|it| it.reference.is_none() || it.reference != new.reference) {
            let (message, next_step) = (
                "A member of staff has this name already.",
                "If it is the same person, use that record.",
            );
            warnings.push(RecordWarning::new("entered_twice", message, next_step));
        }
    }
    Ok(warnings)
}

pub(super) async fn of_team(
    context: &CouncilContext,
    team: Option<&String>,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let Some(team) = team else { return Ok(Vec::new()) };
    let read = async |conn: &mut Conn| new_team(conn, &context.caller, team).await;
    Ok(Vec::from_iter(context.services.store.read(read).await?))
}
