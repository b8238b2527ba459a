//! Converts the assessments and siblings in imported SSD tables to care event records, so that rules read them in the
//! same way as events from a sync.

use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_returns::SsdPeriod;
use permanence_returns::format::Table;

use super::child::Child;
use super::record::ListedFacts;
use crate::care_history::kinds::CareEventKind;

impl Child {
    /// The rows of the SSD's tables of assessments and of family members, as care event records.
    pub(super) fn listed_event_records(&self) -> impl Iterator<Item = Record> {
        let records = |list: Option<&ListedFacts>, kind: CareEventKind| {
            let periods = list.map(|it| SsdPeriod::all_of(&it.facts)).unwrap_or_default();
            periods.into_iter().map(move |period| {
                Record::new(RecordKind::CareEvent, period.started_on)
                    .with("kind", kind.as_str())
                    .with("ended_on", period.ended_on)
            })
        };
        let list = |table: Table| self.listed.iter().find(|it| it.list == table.name());
        let family = list(Table::SsdFamily).filter(|it| !self.has_other_family(it));
        let assessments = records(list(Table::SsdCinAssessments), CareEventKind::Assessment);
        let siblings = records(family, CareEventKind::Sibling);
        (assessments.map(|it| it.with("assessment", "single")))
            .chain(siblings.map(|it| it.with("lives_with_child", true)))
    }

    /// Whether staff have given the child another sibling group than the imported table has.
    fn has_other_family(&self, list: &ListedFacts) -> bool {
        let listed = list.facts.iter().find(|it| it.name == fact::SIBLING_GROUP_ID);
        let said = self.said.iter().find(|it| it.name == fact::SIBLING_GROUP_ID);
        said.zip(listed).is_some_and(|(said, listed)| said.value != listed.value)
    }
}
