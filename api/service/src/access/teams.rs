//! Detects that a manager's teams match no case, which usually means that tokens spell the teams differently from the cases.

use std::collections::BTreeSet;

use permanence_core::CouncilCode;
use permanence_store::{Conn, Store, StoreError};

use super::Limits;
use super::store::open_teams;
use crate::rights::{Principal, Right};
use crate::{ServiceError, Services};

/// Whether a manager's teams give them no open case in any of their councils. A hidden case counts as absent, so the answer does
/// not show that it exists.
pub async fn has_no_team_case(
    services: &Services,
    principal: &Principal,
) -> Result<bool, ServiceError> {
    if !principal.reach(Right::CasesRead).teams {
        return Ok(false);
    }
    let mut is_checked = false;
    for council in
        principal.councils.iter().filter(|it| services.councils.get(it.as_str()).is_some())
    {
        let limits = Limits::of(services, council, principal, Right::CasesRead, None).await?;
        // A person who has left sees no case anyway, so their teams are not the cause.
        if limits.has_left {
            continue;
        }
        let read = async |conn: &mut Conn| open_teams(conn, council, &limits.hidden).await;
        if services.store.read(read).await?.iter().any(|team| principal.teams.contains(team)) {
            return Ok(false);
        }
        is_checked = true;
    }
    Ok(is_checked)
}

/// The teams of all open cases of these councils, for the operator.
pub async fn teams_in_use(
    store: &Store,
    councils: &[&CouncilCode],
) -> Result<BTreeSet<String>, StoreError> {
    let mut teams = BTreeSet::new();
    for council in councils {
        let read = async |conn: &mut Conn| open_teams(conn, council, &[]).await;
        teams.extend(store.read(read).await?);
    }
    Ok(teams)
}
