//! Gives rules the assessments and the siblings of SSD tables, as they get those of a sync.

use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_returns::SsdPeriod;
use permanence_returns::format::Table;

use super::child::Child;
use super::record::ListedFacts;
use crate::care_history::kinds::CareEventKind;

impl Child {
    /// The periods of the two tables as care events.
    pub(super) fn listed_event_records(&self) -> impl Iterator<Item = Record> {
        let records = |list: Option<&ListedFacts>, kind: CareEventKind| {
            let periods = list.map(|it| SsdPeriod::all_of(&it.facts)).unwrap_or_default();
            periods.into_iter().map(move |it| {
                Record::new(RecordKind::CareEvent, it.started_on)
                    .with("kind", kind.as_str())
                    .with("ended_on", it.ended_on)
            })
        };
        let list = |table: Table| self.listed.iter().find(|it| it.list == table.name());
        let family = list(Table::SsdFamily).filter(|it| !self.has_other_family(it));
        let assessments = records(list(Table::SsdCinAssessments), CareEventKind::Assessment);
        let siblings = records(family, CareEventKind::Sibling);
        (assessments.map(|it| it.with("assessment", "single")))
            .chain(siblings.map(|it| it.with("lives_with_child", true)))
    }

    /// Whether staff have taken the child out of the table's family.
    fn has_other_family(&self, list: &ListedFacts) -> bool {
        let listed = list.facts.iter().find(|it| it.name == fact::SIBLING_GROUP_ID);
        let said = self.said.iter().find(|it| it.name == fact::SIBLING_GROUP_ID);
        said.zip(listed).is_some_and(|(said, listed)| said.value != listed.value)
    }
}
