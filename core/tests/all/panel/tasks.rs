//! The comparison of wanted tasks with stored ones, and the rule on whether a closed task comes back.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::contract::record::RecordKind;
use permanence_core::panel::FollowUpKind;
use permanence_core::tasks::{self, Cause, Closer, ComesBack, SERVER, of_task};
use serde_json::{Value, json};

use super::{Numbers, Task, follow_up};

type WantedTask = tasks::WantedTask<Numbers>;
type Verdict = tasks::Verdict<Numbers>;

fn day(text: &str) -> NaiveDate {
    format!("2026-{text}").parse().unwrap()
}

fn plan(stored: &[Task], today: &str) -> tasks::Plan<Numbers> {
    let now: DateTime<Utc> = format!("2026-{today}T09:00:00Z").parse().unwrap();
    tasks::Plan::new(stored.to_vec(), now, || 99)
}

/// A task for a state of the child's records since 1 March, due on 8 March.
fn wanted(returns: ComesBack) -> WantedTask {
    let mut it =
        WantedTask::new(FollowUpKind::Action, Code::new("visit").unwrap()).returning(returns);
    (it.case_id, it.due_on, it.occasion_on) = (Some(1), Some(day("03-08")), Some(day("03-01")));
    it
}

/// That task as it is stored, last changed on 2 March.
fn stored(status: &str, by: Option<&str>, mut details: Value) -> Task {
    details["occasionOn"] = details.get("occasionOn").cloned().unwrap_or(json!("2026-03-01"));
    let completed_on = (status == "completed").then_some("2026-03-02");
    follow_up(json!({
        "kind": "action", "code": "visit", "caseId": 1, "sittingId": null, "dueOn": "2026-03-08", "dueKey": "2026-03-08",
        "status": status, "completedOn": completed_on, "completedBy": by, "details": details,
    }))
}

/// The due date of the task that is created on a day.
fn created(old: &Task, wanted: &WantedTask, today: &str) -> Option<NaiveDate> {
    let mut plan = plan(std::slice::from_ref(old), today);
    let is_lacking = plan.lacks(wanted);
    plan.want(std::slice::from_ref(wanted), |_| None);
    let changes = plan.changes();
    assert!(changes.changed.is_empty());
    assert_eq!(changes.new.len(), usize::from(is_lacking));
    changes.new.first().and_then(|it| it.due_on)
}

#[test]
fn one_rule_says_whether_a_closed_task_comes_back() {
    use ComesBack::{AfterAWeek, AtOnce, Never, UnlessCancelled};
    let completed = stored("completed", Some("sw-1"), json!({}));
    let cancelled = stored("cancelled", None, json!({ "cancelledBy": "sw-1" }));
    let dropped = stored("cancelled", None, json!({ "cancelledBecause": "no_longer_needed" }));
    let (as_before, in_a_week) = (Some(day("03-08")), Some(day("03-16")));
    for (old, returns, on_the_sixth_day, after_a_week) in [
        (&completed, Never, None, None),
        (&completed, AtOnce, as_before, as_before),
        (&completed, AfterAWeek, None, in_a_week),
        (&completed, UnlessCancelled, None, in_a_week),
        (&cancelled, Never, None, None),
        (&cancelled, AfterAWeek, None, in_a_week),
        (&cancelled, UnlessCancelled, None, None),
        (&dropped, Never, as_before, as_before),
        (&stored("open", None, json!({})), AtOnce, None, None),
    ] {
        let found = ["03-08", "03-09"].map(|today| created(old, &wanted(returns), today));
        assert_eq!(found, [on_the_sixth_day, after_a_week], "{:?} {returns:?}", old.status);
    }
}

#[test]
fn a_deadline_of_the_policy_stays_when_its_task_comes_back() {
    let mut it = wanted(ComesBack::AfterAWeek);
    it.updates_due_date = true;
    assert_eq!(created(&stored("completed", Some("sw-1"), json!({})), &it, "03-20"), it.due_on);
}

#[test]
fn a_task_comes_back_at_once_if_the_record_that_ended_its_cause_is_gone() {
    let old = stored("completed", Some(SERVER), json!({ "completedByRecord": "decision" }));
    let mut it = wanted(ComesBack::Never);
    assert_eq!(created(&old, &it, "03-03"), None);
    it.ended_by = Some(Closer::Record(RecordKind::Decision));
    assert_eq!(created(&old, &it, "03-03"), it.due_on);
}

#[test]
fn work_counts_for_a_corrected_occasion_but_not_for_a_later_one() {
    let (old, mut it) = (stored("completed", Some("sw-1"), json!({})), wanted(ComesBack::Never));
    it.occasion_on = Some(day("02-20"));
    assert_eq!(created(&old, &it, "03-10"), None);
    it.occasion_on = Some(day("03-05"));
    assert_eq!(created(&old, &it, "03-10"), it.due_on);
}

#[test]
fn an_unwanted_task_ends_with_its_notice_and_a_second_plan_changes_nothing() {
    let late = stored("open", None, json!({}));
    let mut first = plan(std::slice::from_ref(&late), "03-09");
    assert!(of_task::overdue(&late, day("03-08")).is_none());
    first.want(&[of_task::overdue(&late, day("03-09")).unwrap()], |_| None);
    let notice = first.changes().new.remove(0);
    assert_eq!((notice.cause(), notice.due_on), (Cause::Task(1), Some(day("03-09"))));

    let end = |it: &Task| (it.kind == FollowUpKind::Action).then(|| Verdict::cancel("gone"));
    let mut second = plan(&[late.clone(), notice], "03-10");
    second.want(&[], end);
    let ended: Vec<Task> = second.changes().changed.into_iter().map(|it| it.0).collect();
    let reasons: Vec<_> = ended.iter().map(|it| it.details.cancelled_because.clone()).collect();
    assert_eq!(reasons, ["gone", "follow_up_closed"].map(|it| Some(it.to_owned())));

    let mut third = plan(&ended, "03-11");
    third.want(&[of_task::overdue(&late, day("03-11")).unwrap()], end);
    assert!(third.changes().is_empty());
}

#[test]
fn a_task_that_is_opened_again_does_not_end_the_one_that_took_its_place() {
    let first = stored("open", None, json!({ "reopenedOn": "2026-03-10" }));
    let second = Task { id: 2, ..first.clone() };
    let mut plan = plan(&[first, second], "03-10");
    plan.want(&[wanted(ComesBack::AfterAWeek)], |_| Some(Verdict::cancel("gone")));
    assert!(plan.changes().is_empty());
}

#[test]
fn every_stored_row_has_a_cause() {
    let cause = |own: Value| follow_up(own).cause();
    let of_council =
        |details: Value| json!({ "kind": "action", "sittingId": null, "details": details });
    assert_eq!(cause(json!({ "bookingId": 1 })), Cause::Booking);
    assert_eq!(cause(json!({ "bookingId": 1, "decisionId": 1 })), Cause::Decision);
    assert_eq!(cause(json!({ "kind": "record", "code": "minutes" })), Cause::Minutes(1));
    assert_eq!(
        cause(of_council(json!({ "periodFrom": "2026-03-01" }))),
        Cause::Period(day("03-01"))
    );
    assert_eq!(cause(of_council(json!({ "system": "lcs" }))), Cause::Subject("lcs".to_owned()));
    assert_eq!(cause(of_council(json!({ "occasionOn": "not a day" }))), Cause::Other);
}
