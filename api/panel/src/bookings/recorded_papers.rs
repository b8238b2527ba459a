//! Lets a child's existing records, such as a submitted form, count as papers of a booking, so that no one has to submit them again.
//!
//! These papers are derived each time and never stored, so a correction of the record also corrects the paper.

use std::borrow::Cow;

use chrono::NaiveDate;
use permanence_cases::facts::stated::{PanelOrFormRecord, RulebookRecord};
use permanence_core::code::camel;
use permanence_core::contract::record::{FIRST_SAVED_ON, RecordKind, day};
use permanence_core::contract::{Papers, fact};
use permanence_core::rulebook::Policy;
use permanence_core::{Capability, Code};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::PaperId;
use serde_json::{Value, json};

use super::item::Item;
use crate::papers::record::{Paper, RECORD};

impl Item {
    /// The item with all its papers: those that were submitted for it, those that it shares with siblings, and those of its
    /// checklist that the child's records provide. The last two are not stored, so they follow their records.
    pub(crate) async fn with_all_papers(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Cow<'_, Self>, ServiceError> {
        let policy = self.edition(context)?;
        let mut item =
            self.with_siblings(context, policy).await?.map_or(Cow::Borrowed(self), Cow::Owned);
        if self.decision_id.is_some()
            && self.awaited.is_none()
            && item.papers.iter().any(Paper::is_after_decision)
        {
            item.to_mut().papers.retain(|it| !it.is_after_decision());
        }
        let mut offered = item.offered(policy, as_of)?;
        if offered.is_empty() {
            return Ok(item);
        }
        let facts = item.facts(policy, as_of)?.into_facts();
        let [answer] = context.ask_edition(policy, [Capability::Paperwork], as_of, facts).await?;
        let Papers { missing, optional, .. } = Papers::of(policy, &answer);
        let wanted = [missing.known().unwrap_or_default(), optional].concat();
        offered.retain(|paper| wanted.iter().any(|entry| Papers::serves(&paper.document, entry)));
        item.to_mut().papers.extend(offered);
        Ok(item)
    }

    /// The child's records that would count as papers, had a paper of the same type not been submitted.
    pub async fn records_beside_papers(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Vec<Paper>, ServiceError> {
        let policy = self.edition(context)?;
        let mut item = self.with_siblings(context, policy).await?.unwrap_or_else(|| self.clone());
        let submitted = std::mem::take(&mut item.papers);
        let mut records = item.offered(policy, as_of)?;
        records.retain(|record| submitted.iter().any(|paper| paper.document == record.document));
        Ok(records)
    }

    /// The latest record for each type of paper that was not submitted.
    /// Records from before an earlier decision on the same request are ignored, as are those about a plan or placement that has ended.
    fn offered(&self, policy: &Policy, as_of: NaiveDate) -> Result<Vec<Paper>, ServiceError> {
        let (dictionary, until) = (policy.dictionary(), as_of.min(self.sitting.held_on));
        let records = || {
            self.child.stated.iter().filter_map(move |stated| match stated {
                PanelOrFormRecord::Record(named) if first_day(named) <= until => Some(named),
                _ => None,
            })
        };
        let member = |named: &RulebookRecord, name: &str| named.record.get(name, dictionary, until);
        let settles = |named: &&RulebookRecord| {
            named.record.kind == RecordKind::Decision
                && member(named, fact::REQUEST_TYPE) == Some(json!(self.booking.request_type))
                && member(named, "postponed") != Some(Value::Bool(true))
        };
        let heard_on = records().filter(settles).map(|named| named.record.date).max();
        let mut papers: Vec<Paper> = Vec::new();
        for named in records().filter(|named| Some(named.record.date) > heard_on) {
            let on = until.max(named.record.date);
            let Some(document) = policy.paper_of(&named.record, on) else { continue };
            if self.papers.iter().any(|paper| paper.document == document) {
                continue;
            }
            let (scope, on) =
                (named.record.scope(dictionary), named.record.day_in_timeline(dictionary, until));
            if !self.child.timeline(dictionary, until)?.counts(scope, on) {
                continue;
            }
            let approvals = member(named, fact::APPROVED_BY);
            let approvals = approvals.and_then(|roles| serde_json::from_value(roles).ok());
            papers.retain(|paper| paper.document != document);
            papers.push(self.paper(named, document, approvals.unwrap_or_default()));
        }
        Ok(papers)
    }

    fn paper(&self, named: &RulebookRecord, document: Code, approvals: Vec<Code>) -> Paper {
        // The paper counts as received when the form was first saved, so that a correction does not make it late.
        let days_since = named.record.date - first_day(named);
        Paper {
            id: PaperId::generate(),
            booking_id: self.booking.id,
            case_id: self.booking.case_id,
            document,
            received_at: named.at - days_since,
            submitted_by: None,
            approvals,
            contents: Vec::new(),
            details: json!({ RECORD: named.record.kind }),
            version: 1,
            created_at: named.at,
            updated_at: named.at,
            withdrawn_on: None,
        }
    }
}

fn first_day(named: &RulebookRecord) -> NaiveDate {
    named.record.members.get(&camel(FIRST_SAVED_ON)).and_then(day).unwrap_or(named.record.date)
}
