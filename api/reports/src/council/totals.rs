//! What a council's report keeps of each child, while the children are read in batches.

use std::collections::HashMap;

use permanence_cases::facts::sheet::Sheet;
use permanence_cases::merged::duplicates;
use permanence_core::calendar::Period;
use permanence_core::contract::fact;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::activity::ChildrenInCare;
use super::by_policy::PolicyResults;
use super::figures::StartOfCare;
use super::measures::Histories;
use super::records::CountedCases;
use crate::children::Batch;

/// The totals of a report so far. A part is `None` if the report does not have it.
#[derive(Default)]
pub(super) struct Totals {
    pub cases: CountedCases,
    pub by_policy: Option<PolicyResults>,
    pub measures: Option<Histories>,
    pub activity: Option<ChildrenInCare>,
    /// Only a list of children shows these days.
    pub looked_after_since: Option<HashMap<CaseId, StartOfCare>>,
}

impl Totals {
    /// Adds a batch of children. All parts share each child's sheet.
    pub(super) fn add(
        &mut self,
        context: &CouncilContext,
        Batch { children, carers }: Batch,
        period: Period,
    ) -> Result<(), ServiceError> {
        let dictionary = context.policy(period.to)?.dictionary();
        let cases = children.iter().map(|child| &child.case).chain(&carers);
        self.cases.duplicates.extend(cases.flat_map(duplicates).map(|duplicate| duplicate.id));
        self.cases.children.extend(children.iter().map(|child| child.case.id));
        self.cases.carers.extend(carers.iter().map(|carer| carer.id));
        let mut questions = Vec::new();
        for child in &children {
            let sheet = if let Some(results) = &mut self.by_policy {
                let sheet = child.sheet(dictionary, period.to)?;
                questions.push((child.case.id, results.add_child(context, &sheet, period)?));
                Some(sheet)
            } else if self.looked_after_since.is_some() {
                // The figures of the panels do not depend on a child's facts, so a damaged record must not stop them.
                child.sheet(dictionary, period.to).ok()
            } else {
                None
            };
            if let Some(starts) = &mut self.looked_after_since {
                starts.extend(sheet.as_ref().and_then(start_of_care).map(|it| (child.case.id, it)));
            }
            if let Some(activity) = &mut self.activity {
                let timeline = sheet.map(|sheet| sheet.timeline);
                let timeline = timeline.or_else(|| child.timeline(dictionary, period.to).ok());
                activity.add(child.case.id, &timeline.unwrap_or_default(), period);
            }
        }
        if let Some(results) = &mut self.by_policy {
            results.ask_about_each(context, questions, period)?;
        }
        if let Some(histories) = &mut self.measures {
            for child in children {
                histories.add(dictionary, child, period)?;
            }
        }
        Ok(())
    }
}

/// When the child's latest time in care began. An imported list can give an earlier day than the first episode on record.
fn start_of_care(sheet: &Sheet<'_>) -> Option<StartOfCare> {
    let time = sheet.timeline.times_in_care().last()?;
    let given = sheet.day(fact::BECAME_LOOKED_AFTER_ON);
    let on = given.filter(|on| *on <= sheet.as_of).unwrap_or(time.started_on);
    let settled = sheet.settled.get(fact::BECAME_LOOKED_AFTER_ON).map(|it| &it.sourced);
    let may_be_earlier = match settled.filter(|it| it.value.day() == Some(on)) {
        Some(told) => told.may_be_earlier,
        None => time.may_be_earlier && on == time.started_on,
    };
    Some(StartOfCare { on, may_be_earlier })
}
