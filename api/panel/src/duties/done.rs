//! Finds the days on which a council did its repeating duties, such as holding a meeting or writing a report.
//! The evidence is its sittings, forms, trackers and completed tasks.

use chrono::NaiveDate;
use permanence_cases::facts::store_stated::tracker_record_list;
use permanence_core::contract::record::{DATE, Record, RecordKind, day};
use permanence_core::rulebook::{Duty, Policy};
use permanence_core::tasks::duties::{completing, is_of_trackers, shows_done};
use permanence_core::{Code, CouncilCode, FactName};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{ALL_ROWS, Conn, StoreError};
use serde_json::{Map, Value, json};

use super::store::{activation_day, duty_action_list, first_record_day};
use crate::forms::record::{FormFilter, FormSubmission, FormsAbout};
use crate::forms::store::form_submission_list;
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::sitting_list;
use crate::tasks::record::Task;

/// Number of forms read at a time.
const PAGE: i64 = 1_000;

/// The records that show whether duties were done.
#[derive(Debug)]
pub(super) struct Evidence {
    /// The day of the council's first record.
    pub(super) began_on: Option<NaiveDate>,
    /// The day on which the council's present rulebook was activated.
    pub(super) activated_on: Option<NaiveDate>,
    pub(super) actions: Vec<Task>,
    sittings: Vec<Sitting>,
    records: Vec<Record>,
    today: NaiveDate,
}

/// The days on which each duty with a `fact` was done, as facts in JSON. They are complete from `since` on.
pub async fn duty_facts(
    context: &CouncilContext,
    policy: &Policy,
    since: NaiveDate,
) -> Result<Map<String, Value>, ServiceError> {
    let duties = policy.rulebook.duties.iter();
    let named: Vec<(&Duty, &FactName)> =
        duties.filter_map(|duty| Some((duty, duty.fact.as_ref()?))).collect();
    if named.is_empty() {
        return Ok(Map::new());
    }
    let evidence = Evidence::load(context, policy, since).await?;
    let days = |(duty, fact): (&Duty, &FactName)| {
        let mut days = evidence.recorded(policy, duty);
        // A duty that was done late counts for the period in which it was due.
        let done = evidence.actions_of(duty).filter(|action| shows_done(policy, duty, action));
        days.extend(done.filter_map(|action| Some(action.completed_on?.min(action.due_key))));
        days.sort_unstable();
        days.dedup();
        (fact.camel(), json!(days))
    };
    Ok(named.into_iter().map(days).collect())
}

/// All submissions of these forms about the council, oldest first; of all its forms if none is named.
pub async fn council_forms(
    conn: &mut Conn,
    council: &CouncilCode,
    forms: Vec<Code>,
) -> Result<Vec<FormSubmission>, StoreError> {
    let (about, filter) = (FormsAbout::Council(None), FormFilter { forms, booking_id: None });
    let mut all: Vec<FormSubmission> = Vec::new();
    loop {
        let after = all.last().map(|last| last.id);
        let page = form_submission_list(conn, council, &about, &filter, after, PAGE).await?;
        let is_full = i64::try_from(page.len()).is_ok_and(|count| count >= PAGE);
        all.extend(page);
        if !is_full {
            return Ok(all);
        }
    }
}

impl Evidence {
    /// Reads only the kinds of record that the duties of a policy name.
    pub(super) async fn load(
        context: &CouncilContext,
        policy: &Policy,
        since: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let duties = &policy.rulebook.duties;
        let codes: Vec<Code> = duties.iter().map(|duty| duty.code.clone()).collect();
        let entries = || duties.iter().flat_map(|duty| completing(policy, duty));
        let of_sittings = duties.iter().any(|duty| duty.panel.is_some());
        let of_forms = entries().any(|entry| entry.from == RecordKind::Form);
        let of_trackers =
            duties.iter().any(|duty| duty.section.is_some() || is_of_trackers(policy, duty));
        let (today, work) = (context.services.today(), context.work());
        work.list(async move |conn, caller| {
            let council = &caller.council;
            let (mut sittings, mut records) = (Vec::new(), Vec::new());
            if of_sittings {
                let status = vec![SittingStatus::Scheduled, SittingStatus::Held];
                let filter = SittingFilter { from: Some(since), to: None, panel: None, status };
                let page = SittingPage { descending: false, after: None, limit: ALL_ROWS };
                sittings = sitting_list(conn, council, &filter, page).await?;
            }
            if of_trackers {
                records = tracker_record_list(conn, council).await?;
            }
            if of_forms {
                let forms = council_forms(conn, council, Vec::new()).await?;
                records.extend(forms.into_iter().map(form_record));
            }
            let began_on = first_record_day(conn, council).await?;
            let activated_on = activation_day(conn, council).await?;
            let actions = duty_action_list(conn, council, &codes, since).await?;
            let actions = actions.into_iter().collect();
            Ok::<_, StoreError>(Self { began_on, activated_on, actions, sittings, records, today })
        })
        .await
    }

    pub(super) fn actions_of(&self, duty: &Duty) -> impl Iterator<Item = &Task> {
        self.actions.iter().filter(move |action| action.code == duty.code)
    }

    /// The days on which a record shows the duty as done, in order.
    /// A sitting counts even if it is still to come; other records do not.
    pub(super) fn recorded(&self, policy: &Policy, duty: &Duty) -> Vec<NaiveDate> {
        let sittings = self.sittings.iter().filter(|it| Some(&it.panel) == duty.panel.as_ref());
        let mut days: Vec<NaiveDate> = sittings.map(|sitting| sitting.held_on).collect();
        let (dictionary, today) = (policy.dictionary(), self.today);
        for entry in completing(policy, duty) {
            let member = entry.member.as_ref().map_or(DATE, FactName::as_str);
            let selected = self.records.iter().filter(|it| entry.selects(it, dictionary, today));
            let dated = selected.filter_map(|record| day(&record.get(member, dictionary, today)?));
            days.extend(dated.filter(|on| *on <= today));
        }
        days.sort_unstable();
        days
    }

    /// The earliest day on which one of the children who are now in a section joined it.
    pub(super) fn occupied_since(&self, policy: &Policy, section: &Code) -> Option<NaiveDate> {
        let is_in = |record: &&Record| {
            let get = |name: &str| record.get(name, policy.dictionary(), self.today);
            record.kind == RecordKind::TrackerEntry
                && get("section").is_some_and(|own| own == section.as_str())
                && get("left_on").is_none()
        };
        self.records.iter().filter(is_in).map(|record| record.date).min()
    }
}

fn form_record(form: FormSubmission) -> Record {
    let record = Record::new(RecordKind::Form, local_day(form.created_at));
    record.with("form", &form.form).with_content(form.content)
}
