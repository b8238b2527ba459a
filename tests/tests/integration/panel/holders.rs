//! Tasks, documents and offers agree on who holds a post, and on whether the panel can decide.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{attend, case};
use crate::databases::TestDatabase;
use crate::support::{Callers, Client, Day, id, text};

const MATCH: &str = "permanent_fostering_match";

async fn codes_of(user: &Client) -> Vec<String> {
    let own = user.get("/tasks?mine=true&limit=200").items().await;
    own.iter().map(|it| text(&it["followUp"]["code"])).collect()
}

/// Bradford on the day of a sitting that was booked in good time. Returns the sitting and the booking.
async fn on_the_day(database: &TestDatabase) -> (Day, String, String) {
    let before = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
    let sitting = before.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
    let child = case(&before, "CH-1").await;
    let booked = before.by(Role::SocialWorker).booking(&child, &sitting, MATCH).id().await;
    (Day::at(database, "bradford", "2026-03-24T15:00:00Z").await, sitting, booked)
}

/// A quorum without the head of service, so that the service manager chairs.
fn under_the_deputy() -> Value {
    let member = |role: &str| json!({ "role": role, "capacity": "member", "personRef": role });
    let roles = ["through_care_service_manager", "social_work_service_manager", "iro_manager"];
    json!({ "present": roles.map(member) })
}

#[tokio::test]
async fn the_administrator_has_the_task_of_a_manager_whose_team_is_not_recorded() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", "2026-03-02T09:30:00Z").await;
    let (clerk, manager) = (day.by(Role::PanelAdministrator), day.by(Role::TeamManager));
    let person = clerk.person("test-team_manager", "Kit Invented").set("roles", ["team_manager"]);
    let (person, child) = (person.id().await, case(&day, "CH-1").await);
    let action = json!({ "caseId": child, "description": "Read the plan.", "responsibleRole": "team_manager" });
    clerk.post("/actions", action).created().await;

    // Mail cannot know the team in the manager's token, so it goes to the administrator.
    let has_it = async |user| codes_of(user).await.contains(&"other_action".to_owned());
    assert_eq!((has_it(&manager).await, has_it(&clerk).await), (true, true));

    let call = format!("PATCH /people/{person}");
    clerk.clone().any_version().step(&call, json!({ "team": "north" })).success().await;
    assert_eq!((has_it(&manager).await, has_it(&clerk).await), (true, false));
}

#[tokio::test]
async fn a_booking_on_the_day_of_its_sitting_offers_what_it_does_when_it_is_read() {
    let (day, sitting, _) = on_the_day(&TestDatabase::sqlite()).await;
    attend(&day, &sitting, &under_the_deputy()).await;
    let (clerk, late) = (day.by(Role::PanelAdministrator), case(&day, "CH-2").await);
    let created = clerk.booking(&late, &sitting, MATCH).create().await;
    let read = clerk.get(&format!("/bookings/{}", id(&created))).ok().await;
    assert!(created["operations"].as_array().unwrap().contains(&json!("recordDecision")));
    assert_eq!(created["operations"], read["booking"]["operations"]);
}

#[tokio::test]
async fn the_minutes_name_the_deputy_who_chaired_and_the_deputy_approves_them() {
    let database = TestDatabase::sqlite();
    let (day, sitting, booking) = on_the_day(&database).await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    clerk.person("through_care_service_manager", "Dee Invented").create().await;
    attend(&day, &sitting, &under_the_deputy()).await;
    let deputy =
        |day: &Day| day.app.user("bradford", "through_care_service_manager", Role::PanelChair, &[]);
    let decision = json!({ "outcome": "deferred", "rationale": "The carers were away." });
    deputy(&day)
        .any_version()
        .post(&format!("/bookings/{booking}/decision"), decision)
        .created()
        .await;
    let minutes = clerk.post(&format!("/sittings/{sitting}/minutes"), json!({})).created().await;
    assert_eq!(minutes["entries"][0]["chair"]["name"], "Dee Invented", "{minutes}");
    assert_eq!(minutes["chair"], "through_care_service_manager");

    let day = Day::at(&database, "bradford", "2026-03-25T09:30:00Z").await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    let own = clerk.get("/tasks?mine=true&kind=record").items().await;
    let task = own.iter().map(|it| &it["followUp"]).find(|it| it["code"] == "minutes").unwrap();
    clerk.post(&format!("/follow-ups/{}/completion", id(task)), json!({})).ok().await;
    let approves = async |user| codes_of(&user).await.contains(&"approve_minutes".to_owned());
    assert!(approves(deputy(&day)).await);
    assert!(!approves(day.by(Role::PanelChair)).await, "another chair has the deputy's task");
}

#[tokio::test]
async fn a_member_gets_and_completes_the_duties_of_their_post_and_no_case() {
    const DUTIES: &str = "/tasks?mine=true&code=check_weekly_admissions";
    let database = TestDatabase::sqlite();
    let before = Day::at(&database, "dudley", "2026-03-04T09:30:00Z").await;
    let child = case(&before, "CH-1").await;
    let clerk = before.by(Role::PanelAdministrator);
    for (user, post) in [("kit", "permanency_coordinator"), ("lee", "court_progression_manager")] {
        clerk.person(user, "Kit Invented").create().await;
        let term = json!({ "role": post, "name": "Kit Invented", "personRef": user });
        clerk.post("/members", term).created().await;
    }
    let of_child = json!({ "caseId": child, "description": "Ring.", "responsibleRole": "permanency_coordinator" });
    let of_child = clerk.post("/actions", of_child).created().await;
    drop(before);

    let day = Day::at(&database, "dudley", "2026-03-06T09:30:00Z").await;
    let [kit, lee] =
        ["kit", "lee"].map(|it| day.app.user("dudley", it, Role::PanelMember, &[]).any_version());
    let own = kit.get("/tasks?mine=true").items().await;
    let [task] = &own[..] else { panic!("{own:#?}") };
    assert_eq!(task["followUp"]["code"], "check_weekly_admissions");
    assert_eq!(task["followUp"]["operations"], json!(["completeTask"]));
    assert_eq!(kit.get("/tasks").items().await, own);
    let with_clerk = day.get(Role::PanelAdministrator, DUTIES).items().await;
    assert_eq!(with_clerk.len(), 1, "no one knows yet that Kit can sign in");
    kit.get(&format!("/tasks/{}", id(&of_child))).await.expect(404);
    kit.get(&format!("/cases/{child}")).await.expect(404);

    let path = format!("/tasks/{}", id(task));
    let completion = format!("/follow-ups/{}/completion", id(task));
    assert!(lee.get("/tasks").items().await.is_empty());
    lee.get(&path).await.expect(404);
    lee.post(&completion, json!({})).await.expect(404);
    assert_eq!(kit.get(&path).ok().await["title"], task["title"]);
    let done = kit.post(&completion, json!({})).ok().await;
    assert_eq!(done["status"], "completed_on_time");
    assert_eq!(done["onBehalf"], json!([]));
    drop(day);

    let day = Day::at(&database, "dudley", "2026-03-12T09:30:00Z").await;
    let next = day.app.user("dudley", "kit", Role::PanelMember, &[]).get(DUTIES).items().await;
    assert!(next.len() == 1 && next[0]["id"] != task["id"], "{next:#?}");
    assert!(day.get(Role::PanelAdministrator, DUTIES).items().await.is_empty());
}
