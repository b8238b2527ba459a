//! Moves a child to their new social worker's team when the source changes the worker but names no team.
//! Files, tables and the sync all use this rule.

use chrono::NaiveDate;
use permanence_cases::imported::Imported;
use permanence_cases::record::Case;

use crate::staff::Staff;

/// What a source has sent about a child's social worker, as far as it decides the team.
pub(crate) struct Handover<'a> {
    /// The case's worker before this change.
    pub(crate) former: Option<&'a str>,
    /// Whether this source also gave the last allocation. Two sources can have different ids for one person.
    pub(crate) is_same_source: bool,
    pub(crate) names_team: bool,
}

impl Handover<'_> {
    /// Sets the team of a case that already has its new worker. Returns whether it set or cleared the team.
    pub(crate) fn follow(
        &self,
        case: &mut Case,
        imported: &mut Imported,
        staff: &Staff,
        today: NaiveDate,
    ) -> bool {
        if case.team.is_some() {
            imported.team_unknown_since = None;
        }
        imported.team_of_worker.take_if(|it| case.team.as_ref() != Some(it));
        let Some(worker) = case.social_worker.as_deref().filter(|_| !self.names_team) else {
            return false;
        };
        let record = staff.with_user_id(worker);
        let team = record.and_then(|it| it.team.clone());
        let former = self.former.and_then(|it| staff.find(it).ok());
        let is_new_id = self.former != Some(worker);
        let is_new_person =
            is_new_id && former.is_none_or(|it| it.reference.as_deref() != Some(worker));
        if team.is_some() {
            // The worker's person record may be imported after their cases, so a missing team is filled in later.
            let fills = case.team.is_none() && (is_new_id || imported.team_unknown_since.is_some());
            if is_new_person || fills {
                imported.team_of_worker.clone_from(&team);
                (case.team, imported.team_unknown_since) = (team, None);
            }
            return is_new_person || fills;
        }
        let is_certain = self.is_same_source || (former.is_some() && record.is_some());
        // The new worker's team is unknown. That is noted only if the handover is certain and the council uses teams.
        if !(is_new_person && is_certain && (case.team.is_some() || staff.has_teams())) {
            return false;
        }
        (case.team, imported.team_of_worker) = (None, None);
        imported.team_unknown_since.get_or_insert(today);
        true
    }
}
