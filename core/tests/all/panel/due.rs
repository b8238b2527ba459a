//! What is due on a day.

use permanence_core::evaluation;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::{Assessment, Due};
use serde_json::{Value, json};

use super::{Booking, Task, booking, follow_up};

fn reminder(on: &str) -> Value {
    json!({ "kind": "notice", "code": "reminder", "clauses": [], "dueOn": on, "to": ["social_worker", "team_manager"] })
}

fn removal() -> Value {
    json!({ "kind": "notice", "code": "removed_from_list", "clauses": [], "to": ["social_worker"], "removesFromList": true })
}

/// What is due on 20 March, for a sitting on the 24th whose papers are due on the 17th.
fn due(booking: &Booking, known: &[Task], notices: &[Value]) -> Due {
    let notices: Vec<evaluation::FollowUp> = serde_json::from_value(json!(notices)).unwrap();
    let said = Assessment {
        as_of: "2026-03-20".parse().unwrap(),
        held_on: "2026-03-24".parse().unwrap(),
        papers_due_on: "2026-03-17".parse().ok(),
        missing_papers: Some(&["care_plan".parse().unwrap()]),
        notices: &notices,
    };
    Due::of(booking, known, said)
}

#[test]
fn a_notice_is_due_once_for_each_role_from_its_day_on() {
    let listed = booking(1, json!({}));
    assert!(due(&listed, &[], &[reminder("2026-03-21")]).is_empty());
    let sent = json!({ "responsibleRole": "social_worker", "dueOn": "2026-03-20" });
    let roles = |known: &[Task]| -> Vec<String> {
        let notices = due(&listed, known, &[reminder("2026-03-20")]).notices;
        notices.into_iter().map(|notice| notice.to.unwrap().to_string()).collect()
    };
    assert_eq!(roles(&[]), ["social_worker", "team_manager"]);
    assert_eq!(roles(&[follow_up(sent.clone())]), ["team_manager"]);
    let of_another_sitting = Task { sitting_id: Some(2), ..follow_up(sent) };
    assert_eq!(roles(&[of_another_sitting]), ["social_worker", "team_manager"]);
}

#[test]
fn a_booking_without_papers_comes_off_the_list_unless_the_chair_keeps_it() {
    let removed = due(&booking(1, json!({})), &[], &[removal(), reminder("2026-03-18")]);
    assert!(removed.removes());
    assert_eq!(removed.notices, [], "the reminder falls after the removal");
    assert_eq!(removed.removal[0].due_on, "2026-03-18".parse().ok());
    assert_eq!(
        json!(removed.removal[0].details),
        json!({ "missingDocuments": ["care_plan"], "heldOn": "2026-03-24" })
    );
    let late = due(&booking(1, json!({ "bookedOn": "2026-03-19" })), &[], &[removal()]);
    assert_eq!(late.removal[0].due_on, "2026-03-19".parse().ok());
    for own in [
        json!({ "maintainedByChair": true }),
        json!({ "status": "decided" }),
        json!({ "status": "removed_from_list" }),
    ] {
        assert!(due(&booking(1, own.clone()), &[], &[removal()]).is_empty(), "{own}");
    }
}

#[test]
fn a_booking_returns_to_the_list_if_its_papers_were_in_time() {
    let back = due(&booking(1, json!({ "status": "removed_from_list" })), &[], &[]);
    assert_eq!(back.list, Some(BookingMove::Restore));
    assert!(back.at_an_earlier_date().is_empty());
}

#[test]
fn completion_on_the_due_date_is_on_time() {
    for (status, done, day, expected) in [
        ("open", None, "2026-03-20", "open"),
        ("open", None, "2026-03-21", "overdue"),
        ("completed", Some("2026-03-20"), "2026-03-25", "completed_on_time"),
        ("completed", Some("2026-03-21"), "2026-03-25", "completed_late"),
        ("cancelled", None, "2026-03-25", "cancelled"),
    ] {
        let action =
            follow_up(json!({ "dueOn": "2026-03-20", "status": status, "completedOn": done }));
        assert_eq!(action.status_on(day.parse().unwrap()).as_str(), expected);
    }
}
