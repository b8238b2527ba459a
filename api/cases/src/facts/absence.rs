//! Detects a child in care who has disappeared from the council's files or sync, without an end of care.
//!
//! The weekly list then shows one question about the child, until the data has the child again or a person closes the
//! case. A complete file shows the absence at once. A sync request has only some children, so there a child counts as
//! absent after a fortnight without data.

use chrono::NaiveDate;
use permanence_core::Facts;
use permanence_core::care::{FactSource, Involvement};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::child::{Child, child_of};
use super::complete::{CurrentSource, Source};
use super::gaps::LEGAL_STATUS;
use super::sheet::Sheet;
use crate::imported::{Absence, IN_CARE};
use crate::syncs::{Syncs, is_quiet};

/// A child in care who is missing from the newest files or sync.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Absent {
    /// The last day on which the source had the child.
    pub last_seen: NaiveDate,
    pub from: AbsentFrom,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AbsentFrom {
    /// The newest complete return, list 8 or SSD extract.
    Files,
    /// The sync of this system, or any sync if only old files have the child.
    Sync(Option<String>),
}

impl Absent {
    /// Whether the weekly list shows a question about this child. It does not if the whole sync has stopped or lacks
    /// many children, because one warning then covers them all.
    pub fn is_question(&self, syncs: &Syncs) -> bool {
        match &self.from {
            // The import has already checked that the files do not lack too many children.
            AbsentFrom::Files => true,
            AbsentFrom::Sync(system) => syncs.is_reliable(system.as_deref()),
        }
    }
}

impl Sheet<'_> {
    /// The absence, if the source of the child's episodes has stopped sending the child by `day`. `facts` are this sheet's.
    pub fn absent(&self, facts: &Facts, day: NaiveDate) -> Option<Absent> {
        let (CurrentSource { source, to }, child) = (self.complete.episodes, self.child);
        let involvement = Involvement::of(facts, self.as_of);
        // Not every file has the children with short breaks.
        let has_breaks = facts.code(LEGAL_STATUS).is_some_and(|it| it == "short_breaks");
        let is_open = child.case.closed_on.is_none_or(|on| on > day);
        if source == Source::Files
            && is_open
            && !has_breaks
            && let Some(Absence { last_seen, .. }) = child.absence().filter(|it| it.since <= day)
        {
            return Some(Absent { last_seen, from: AbsentFrom::Files });
        }
        let is_involved = matches!(involvement, Involvement::InCare | Involvement::ShortBreaks);
        let last_seen =
            to.filter(|to| is_involved && is_quiet(*to, day) && child.may_be_quiet(day))?;
        let imported = child.imported();
        let system = imported.running_syncs().find(|(_, it)| it.has_episodes);
        let system = system.filter(|_| source == Source::Sync).map(|(name, _)| name.clone());
        Some(Absent { last_seen, from: AbsentFrom::Sync(system) })
    }
}

impl Child {
    /// The absence that an import noted on the case, unless the files of that import were held back.
    pub(super) fn absence(&self) -> Option<Absence> {
        let accepted_to = self.coverage.tables.get(IN_CARE)?.to;
        self.imported().absence.filter(|it| it.since <= accepted_to)
    }

    /// Whether the source may have stopped sending the child. False if the case is closed, a sync has sent the child
    /// lately, or the child's records come only from staff and yearly returns.
    pub fn may_be_quiet(&self, day: NaiveDate) -> bool {
        let is_extracted = || {
            let mut sources = self.events.iter().map(|it| FactSource::of(&it.source));
            !self.listed.is_empty()
                || sources.any(|it| !matches!(it, FactSource::Api | FactSource::Ssda903))
        };
        self.case.closed_on.is_none()
            && self.synced_on().map_or_else(is_extracted, |on| is_quiet(on, day))
    }
}

/// The last day on which the source had the child, if the weekly list reports the child as absent today.
pub(crate) async fn dropped_after(
    context: &CouncilContext,
    id: CaseId,
) -> Result<Option<NaiveDate>, ServiceError> {
    let (child, today) = (child_of(context, id).await?, context.services.today());
    let absent = {
        let sheet = child.open_work(context.policy(today)?.dictionary(), today)?;
        sheet.absent(&sheet.facts(), today)
    };
    let Some(absent) = absent else { return Ok(None) };
    let syncs = context.read(async |conn, council| Syncs::load(conn, council, today).await).await?;
    Ok(absent.is_question(&syncs).then_some(absent.last_seen))
}
