//! Forms and single tasks give no one access by mistake, and refuse no one who has the task on their list.

use permanence_api::auth::Role::{HeadOfService, PanelAdministrator, PanelMember, SocialWorker};
use serde_json::{Value, json};

use super::desk::items;
use crate::support::{Callers as _, Sandbox, id, text};

async fn at_work(home: &tempfile::TempDir) -> (Sandbox, Value) {
    let sandbox = Sandbox::start(home.path(), &["--council", "derby", "--with-work"]).await;
    let booking = sandbox.get(SocialWorker, "/bookings?status=listed").items().await.remove(1);
    (sandbox, booking)
}

#[tokio::test]
async fn choosing_another_member_in_the_form_leaves_nothing_of_the_first() {
    let home = tempfile::tempdir().expect("a folder");
    let (sandbox, booking) = at_work(&home).await;
    let members = sandbox.get(PanelAdministrator, "/members").items().await;
    let [wrong, right] = ["panel_member", "panel_chair"]
        .map(|who| members.iter().find(|it| it["personRef"] == who).expect("a member"));
    let path = format!("/sittings/{}/attendance", text(&booking["sittingId"]));
    let mistake =
        json!({ "role": wrong["role"], "personRef": wrong["personRef"], "capacity": "member" });
    let sitting =
        sandbox.put(PanelAdministrator, &path, json!({ "present": [mistake] })).ok().await;
    let form =
        items(&sitting["forms"]).find(|it| it["operation"] == "recordAttendance").expect("a form");
    let present = &form["schema"]["properties"]["present"];
    let mut row = present["default"][0].clone();
    assert_eq!((&row["memberId"], &row["personRef"]), (&wrong["id"], &Value::Null));
    let shown = &present["items"]["properties"];
    assert!(row.as_object().expect("a row").keys().all(|field| shown[field].is_object()), "{row}");

    (row["memberId"], row["role"]) = (right["id"].clone(), right["role"].clone());
    let corrected = sandbox.put(PanelAdministrator, &path, json!({ "present": [row] })).ok().await;
    assert_eq!(corrected["attendance"][0]["personRef"], "panel_chair");
    row["personRef"] = wrong["personRef"].clone();
    let refused =
        sandbox.put(PanelAdministrator, &path, json!({ "present": [row] })).await.expect(422);
    assert_eq!(refused.faults(), [("/present/0/personRef".to_owned(), "invalid_value".to_owned())]);
}

#[tokio::test]
async fn the_task_to_give_access_is_read_as_it_is_listed_and_only_by_its_owner() {
    let home = tempfile::tempdir().expect("a folder");
    let (sandbox, booking) = at_work(&home).await;
    let path = format!("/cases/{}/restriction", text(&booking["caseId"]));
    sandbox
        .put(
            HeadOfService,
            &path,
            json!({ "restricted": true, "reason": "A relative works here." }),
        )
        .ok()
        .await;
    let listed = sandbox.get(HeadOfService, "/tasks?code=give_case_access").items().await.remove(0);
    let path = format!("/tasks/{}", id(&listed));
    assert_eq!(sandbox.get(HeadOfService, &path).ok().await, listed);
    assert_eq!(listed["givenName"], Value::Null);
    for role in [PanelAdministrator, PanelMember] {
        sandbox.get(role, &path).await.expect(404);
    }
    let papers =
        sandbox.get(SocialWorker, "/tasks?code=submit_missing_papers").items().await.remove(0);
    assert_eq!(papers["followUp"]["caseId"], booking["caseId"]);
    sandbox.get(HeadOfService, &format!("/tasks/{}", id(&papers))).await.expect(404);
}

#[tokio::test]
async fn an_appointment_without_an_id_takes_the_id_from_the_persons_other_post() {
    let home = tempfile::tempdir().expect("a folder");
    let (sandbox, booking) = at_work(&home).await;
    let members = sandbox.get(PanelAdministrator, "/members").items().await;
    let [person, post] = ["panel_member", "panel_chair"]
        .map(|who| members.iter().find(|it| it["personRef"] == who).expect("a member"));
    let other = members
        .iter()
        .find(|it| it["role"] != person["role"] && it["role"] != post["role"])
        .expect("a third post");
    let path = format!("/members/{}", id(other));
    sandbox
        .by(PanelAdministrator)
        .patch(&path, json!({ "personRef": null, "name": person["name"] }))
        .ok()
        .await;
    let row = json!({ "role": other["role"], "memberId": other["id"], "personRef": "panel_member", "capacity": "member" });
    let path = format!("/sittings/{}/attendance", text(&booking["sittingId"]));
    let sitting = sandbox.put(PanelAdministrator, &path, json!({ "present": [row] })).ok().await;
    assert_eq!(sitting["attendance"][0]["personRef"], "panel_member");
}
