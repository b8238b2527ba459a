//! A correction begins with what was recorded, and keeps what has been done.

use permanence_api::auth::Role::SocialWorker;
use serde_json::{Value, json};

use super::Panel;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers as _, id, text};

fn typed(decision: &Value) -> Vec<&Value> {
    let all = decision["followUps"].as_array().expect("tasks").iter();
    all.filter(|it| it["code"] == "other_action").collect()
}

on_both_databases!(
    async fn a_corrected_decision_keeps_its_actions_with_what_was_done(database: &TestDatabase) {
        let panel = Panel::new(database).await;
        panel.room(0, &[0, 1, 2], json!({})).await.expect(200);
        let action =
            |what: &str| json!({ "description": what, "responsibleRole": "social_worker" });
        let actions = ["Ring the scouts.", "Visit the aunt.", "Not for this child."].map(action);
        let made = panel.decide(0, json!({ "actions": actions, "reviewOn": "2026-06-01" })).await;
        let done = format!("/follow-ups/{}/completion", id(typed(&made)[0]));
        panel
            .day
            .post(SocialWorker, &done, json!({ "note": "They rang back." }))
            .if_match("*")
            .ok()
            .await;
        let moved = json!({ "dueOn": "2026-04-01", "remindOn": "2026-03-20" });
        panel.clerk().patch(&format!("/follow-ups/{}", id(typed(&made)[1])), moved).ok().await;

        let correction = panel.hearing(0).await["correction"].take();
        let mut decision = correction["recorded"].clone();
        assert!(
            jsonschema::is_valid(&correction["outcomes"][0]["schema"], &decision),
            "{correction}"
        );
        assert_eq!([&decision["reviewOn"], &decision["onBehalfOf"]], ["2026-06-01", "Harper Vale"]);
        assert_eq!(decision["actions"].as_array_mut().expect("actions").drain(2..).count(), 1);
        decision["actions"][0]["description"] = json!("Ring the school.");
        decision["outcome"] = json!("not_agreed");
        let path = format!("/decisions/{}/correction", text(&correction["decisionId"]));
        let mut wrong = json!({ "reason": "A typing error.", "decision": decision });
        let right = wrong.clone();
        wrong["decision"]["actions"][1]["continuesId"] = json!(panel.cases[0]);
        let refused = panel.clerk().post(&path, wrong).await.expect(422);
        assert_eq!(refused.faults()[0].0, "/decision/actions/1/continuesId");

        let corrected = panel.clerk().post(&path, right).created().await;
        let [rung, visit] = typed(&corrected)[..] else { panic!("{corrected}") };
        assert_eq!(
            [&rung["details"]["description"], &rung["note"]],
            ["Ring the school.", "They rang back."]
        );
        assert_eq!(rung["completedOn"], "2026-03-02");
        assert_eq!([&visit["dueOn"], &visit["remindOn"]], ["2026-04-01", "2026-03-20"]);
        let open =
            panel.clerk().all(&format!("/tasks?caseId={}&kind=action", panel.cases[0])).await;
        let mut codes: Vec<String> = open.iter().map(|it| text(&it["followUp"]["code"])).collect();
        codes.sort();
        assert_eq!(codes, ["other_action", "review_decision"]);
    }
);

#[tokio::test]
async fn notes_are_shared_with_a_sibling_only_if_the_user_says_so() {
    let panel = Panel::new(&TestDatabase::sqlite()).await;
    let minutes = panel.minutes().await;
    let write = async |item: usize, text: &str, for_siblings: bool| {
        let entry = json!({ "bookingId": panel.bookings[item], "discussion": text, "forSiblings": for_siblings });
        let mut view = panel.clerk().patch(&minutes, json!({ "entries": [entry] })).ok().await;
        json!([view["entries"][2]["discussion"].take(), view["entries"][3]["discussion"].take()])
    };
    assert_eq!(write(2, "Both.", true).await, json!(["Both.", "Both."]));
    assert_eq!(write(3, "Both are well.", true).await, json!(["Both are well.", "Both are well."]));
    assert_eq!(write(3, "Only Lark.", false).await, json!([null, "Only Lark."]));
    assert_eq!(write(2, "Only Wren.", true).await, json!(["Only Wren.", "Only Lark."]));

    let sharing = async || {
        let hearing = panel.hearing(2).await;
        assert_eq!(hearing["siblingBookingIds"], json!([panel.bookings[3]]));
        json!([hearing["canShare"], hearing["sharesByDefault"]])
    };
    assert_eq!(sharing().await, json!([true, true]));
    let lark = format!("/cases/{}", panel.cases[3]);
    panel.clerk().patch(&lark, json!({ "socialWorker": "someone-else" })).ok().await;
    assert_eq!(sharing().await, json!([true, false]));
    let head = panel.day.by(permanence_api::auth::Role::HeadOfService).any_version();
    head.put(
        &format!("{lark}/restriction"),
        json!({ "restricted": true, "reason": "A colleague's child." }),
    )
    .success()
    .await;
    head.post(
        &format!("{lark}/access"),
        json!({ "person": "test-panel_administrator", "reason": "Takes the minutes." }),
    )
    .created()
    .await;
    assert_eq!(sharing().await, json!([false, false]));
}
