//! Finds the protections that a restore from backup has lost: those for which the destruction log is newer than the
//! database.

use std::collections::BTreeMap;

use permanence_core::CouncilCode;
use permanence_store::{Conn, StoreError};

use super::change::Change;
use super::record::{Positions, Protected, Protections, latest};
use super::service::stored;
use super::store::{changed_by_people, protection_positions};

/// The lines of the destruction log for one case that are newer than the database.
pub struct LostProtections {
    pub lines: Vec<Protections>,
    /// Older lines with a protection that the database lacks, and that the newest ones have ended again.
    pub earlier: Vec<Protections>,
    /// `None` if the database does not have the case.
    pub change: Option<Change>,
}

impl LostProtections {
    /// Whether the lines have a protection that the database lacks.
    #[must_use]
    pub fn protects(&self) -> bool {
        !self.earlier.is_empty()
            || self.change.as_ref().is_none_or(|it| !it.protecting().is_empty())
    }
}

pub async fn find(
    conn: &mut Conn,
    council: &CouncilCode,
    lines: &[Protections],
) -> Result<BTreeMap<Protected, LostProtections>, StoreError> {
    let positions = protection_positions(conn, council).await?;
    let (latest, mut lost) = (latest(lines), BTreeMap::new());
    for (of, line) in latest.iter().filter(|(of, it)| positions.get(*of) < Some(&it.position)) {
        let Some(stored) = stored(conn, council, &positions, *of).await? else {
            if !line.is_empty() {
                lost.insert(
                    *of,
                    LostProtections {
                        lines: vec![(*line).clone()],
                        earlier: Vec::new(),
                        change: None,
                    },
                );
            }
            continue;
        };
        if stored.position >= line.position {
            continue;
        }
        // If the undo of a merge was lost, one case has the records of two children, and needs the protections of both.
        let newest: Vec<_> =
            stored.protects.iter().filter_map(|it| latest.get(it).copied()).cloned().collect();
        let is_ended = |line: &&Protections| {
            line.position > stored.position
                && line.protects.iter().any(|it| stored.protects.contains(it))
                && !Change::new(stored.clone(), std::slice::from_ref(line)).protecting().is_empty()
                && !Change::new((*line).clone(), &newest).opening().is_empty()
        };
        let (earlier, of) = (lines.iter().filter(is_ended).cloned().collect(), stored.case_id());
        lost.insert(
            of,
            LostProtections { change: Some(Change::new(stored, &newest)), lines: newest, earlier },
        );
    }
    Ok(lost)
}

/// The change that these lines ask for now; `None` if the database does not have the case.
pub async fn change(
    conn: &mut Conn,
    council: &CouncilCode,
    of: Protected,
    lines: &[Protections],
) -> Result<Option<Change>, StoreError> {
    Ok(stored(conn, council, &Positions::new(), of).await?.map(|it| Change::new(it, lines)))
}

/// The part of these lines that would open the case. `None` if there is none, or if a person has changed the
/// protections after the audit position `since`.
pub async fn opening(
    conn: &mut Conn,
    council: &CouncilCode,
    lines: Vec<Protections>,
    since: i64,
) -> Result<Option<(Protected, LostProtections)>, StoreError> {
    let Some(of) = lines.first().map(Protections::case_id) else { return Ok(None) };
    let Some(stored) = stored(conn, council, &Positions::new(), of).await? else { return Ok(None) };
    let changed = changed_by_people(conn, council).await?;
    if stored.protects.iter().any(|it| changed.get(it) > Some(&since)) {
        return Ok(None);
    }
    let (of, change) = (stored.case_id(), Change::new(stored, &lines).opening());
    Ok((!change.is_empty())
        .then(|| (of, LostProtections { change: Some(change), lines, earlier: Vec::new() })))
}
