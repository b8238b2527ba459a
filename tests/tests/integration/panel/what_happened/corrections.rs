//! A correction that keeps the outcome and the carers changes only the tasks of what it corrects.

use serde_json::{Value, json};

use super::{
    Booked, MATCH, NEXT, Office, correct, each, mend_word, note, omits, outcome_with, says,
};
use crate::on_both_databases;
use crate::support::id;

fn action(description: &str, due_on: &str) -> Value {
    json!({ "description": description, "responsibleRole": "social_worker", "dueOn": due_on })
}

fn actions() -> Value {
    json!([action("Tell Wren in person.", "2026-03-31"), action("Ring the school.", "2026-04-10")])
}

/// Decides Wren's match with [`actions`], and completes the first of them.
async fn decided(office: &Office, outcome: &str, mut more: Value) -> (Booked, Value) {
    let wren = office.booked("Wren", MATCH, json!({})).await;
    office.sit().await;
    more["actions"] = actions();
    let made = office.decide(&wren, outcome, more).await;
    let told = office.tasks(&wren.case, "other_action").await.remove(0);
    office.act(&told, "completion", json!({ "note": "She was pleased." })).ok().await;
    (wren, made)
}

on_both_databases!(
    async fn a_corrected_word_leaves_each_task_as_it_was(database: &TestDatabase) {
        let office = Office::with(database, "bradford", "permanence_panel").await;
        let (wren, first) = decided(&office, "approved", json!({})).await;

        office.on("03-26");
        let before = office.work(&wren.case).await;
        let second = office.correct(&wren, mend_word).await;
        assert_eq!(office.work(&wren.case).await, before);

        // A program sends the whole decision again, and does not say which actions continue.
        office.on("03-27");
        let again = json!({ "rationale": "The child is well settled.", "actions": actions() });
        let third = correct(&office.chair(), &second, outcome_with("approved", again)).await;
        assert_eq!(office.work(&wren.case).await, before);

        let ids = |made: &Value| {
            let tasks = made["followUps"].as_array().expect("tasks").iter();
            let mut all: Vec<String> = tasks.filter(|it| it["kind"] != "notice").map(id).collect();
            all.sort();
            all
        };
        assert_eq!(ids(&third), ids(&first));
        assert_eq!([&third["corrects"], &third["decidedOn"]], [&second["id"], &first["decidedOn"]]);
        let old = office.decision(&first).await;
        assert_eq!([&old["status"], &old["rationale"]], ["withdrawn", "The child is setled."]);
        assert_eq!(old["withdrawal"]["keepsOutcome"], true);
        assert_eq!(old["withdrawal"]["reason"], "A slip in the record.");
        omits(&note(&old), "withdrawn");
        omits(&note(&office.decision(&third).await), "withdrawn");

        let earlier = office.timeline(&wren.case, "earlier_decision").await;
        assert_eq!(each(&earlier, "subjectId"), json!([first["id"], second["id"]]));
        assert_eq!(each(&earlier, "dayOn"), json!(["2026-03-26", "2026-03-27"]));
        assert_eq!(each(&earlier, "status"), json!(["corrected", "corrected"]));
        assert_eq!(earlier[0]["summary"], first["summary"]);
        let in_force = office.timeline(&wren.case, "decision").await;
        assert_eq!(each(&in_force, "subjectId"), json!([third["id"]]));
        office.verify().await;
    }
);

#[tokio::test]
async fn a_corrected_word_changes_no_task_in_the_other_councils() {
    let hearings = [
        ("derby", MATCH, "approved"),
        ("somerset", "placement_move", "ratified"),
        ("dudley", MATCH, "refused"),
        ("east-riding", "special_guardianship_support", "advice_given"),
    ];
    for (council, request, outcome) in hearings {
        let office = Office::open(council).await;
        let wren = office.booked("Wren", request, json!({})).await;
        office.sit().await;
        let more =
            json!({ "timescale": "2026-06-30", "reviewOn": "2026-09-01", "actions": actions() });
        office.decide(&wren, outcome, more).await;
        let told = office.tasks(&wren.case, "other_action").await.remove(0);
        office.act(&told, "completion", json!({})).ok().await;

        office.on("04-20");
        let before = office.work(&wren.case).await;
        let corrected = office.correct(&wren, mend_word).await;
        assert_eq!(corrected["decidedOn"], "2026-03-25", "{council}");
        assert_eq!(office.work(&wren.case).await, before, "{council}");
        office.verify().await;
    }
}

#[tokio::test]
async fn an_added_changed_or_removed_action_changes_only_its_own_task() {
    let office = Office::open("bradford").await;
    let (wren, _) = decided(&office, "approved", json!({})).await;
    let ring = id(&office.tasks(&wren.case, "other_action").await[1]);
    office.on("03-26");
    let mut expected = office.work(&wren.case).await;

    let visit = action("Visit the aunt.", "2026-04-20");
    office.correct(&wren, |it| it["actions"].as_array_mut().expect("actions").push(visit)).await;
    let added = id(&office.tasks(&wren.case, "other_action").await[2]);
    let state = json!({
        "code": "other_action", "status": "open", "dueOn": "2026-04-20", "completedOn": null, "note": null,
        "description": "Visit the aunt.", "draft": null,
    });
    expected.insert(added.clone(), state);
    assert_eq!(office.work(&wren.case).await, expected);

    let change = |it: &mut Value| {
        it["actions"][1]["description"] = json!("Ring the scouts.");
        it["actions"][1]["dueOn"] = json!("2026-04-14");
    };
    office.correct(&wren, change).await;
    let state = expected.get_mut(&ring).expect("the task");
    (state["description"], state["dueOn"]) = (json!("Ring the scouts."), json!("2026-04-14"));
    assert_eq!(office.work(&wren.case).await, expected);

    let remove = |it: &mut Value| it["actions"].as_array_mut().expect("actions").truncate(2);
    let last = office.correct(&wren, remove).await;
    expected.get_mut(&added).expect("the task")["status"] = json!("cancelled");
    assert_eq!(office.work(&wren.case).await, expected);
    let note = note(&office.decision(&last).await);
    says(&note, "Ring the scouts.");
    omits(&note, "aunt");
    office.verify().await;
}

#[tokio::test]
async fn a_corrected_day_or_fact_changes_only_the_tasks_that_count_from_it() {
    let office = Office::open("anytown").await;
    let facts = json!({ "facts": { "introductionsBeganOn": "2026-03-23" } });
    let (wren, _) = decided(&office, "agreed", facts).await;
    let plan = id(&office.task(&wren.case, "update_care_plan").await);
    let visit = id(&office.task(&wren.case, "visit_child").await);
    office.on("03-27");
    let mut expected = office.work(&wren.case).await;
    assert_eq!(
        [&expected[&plan]["dueOn"], &expected[&visit]["dueOn"]],
        ["2026-04-08", "2026-03-30"]
    );

    office.correct(&wren, |it| it["decidedOn"] = json!("2026-03-26")).await;
    expected.get_mut(&plan).expect("the task")["dueOn"] = json!("2026-04-09");
    assert_eq!(office.work(&wren.case).await, expected);

    let later = json!({ "introductionsBeganOn": "2026-03-24" });
    let corrected = office.correct(&wren, |it| it["facts"] = later).await;
    assert_eq!(corrected["decidedOn"], "2026-03-26");
    expected.get_mut(&visit).expect("the task")["dueOn"] = json!("2026-03-31");
    assert_eq!(office.work(&wren.case).await, expected);

    office.correct(&wren, |it| it["facts"] = json!({})).await;
    expected.get_mut(&visit).expect("the task")["status"] = json!("cancelled");
    assert_eq!(office.work(&wren.case).await, expected);
    office.verify().await;
}

#[tokio::test]
async fn another_outcome_or_other_carers_withdraw_the_decision() {
    let changes = [
        ("outcome", json!("rejected"), "Dear Robin Heath"),
        ("carers", json!(NEXT), "Dear Kit Fenwick and Sam Fenwick"),
    ];
    for (field, value, greeting) in changes {
        let office = Office::open("derby").await;
        let (wren, first) = decided(&office, "approved", json!({})).await;
        let sent = office.task(&wren.case, "decision_letter").await;
        office.send(&sent).ok().await;

        office.on("03-26");
        let second = office.correct(&wren, |it| it[field] = value).await;
        assert_eq!(office.decision(&first).await["withdrawal"]["keepsOutcome"], false, "{field}");
        assert_eq!(office.task(&wren.case, "tell_of_withdrawn_decision").await["status"], "open");
        assert!(office.tasks(&wren.case, "check_sent_letter").await.is_empty());
        says(&office.letter(&sent).await, "was withdrawn on 26 March 2026");
        let letters = office.tasks(&wren.case, "decision_letter").await;
        let new = letters.iter().find(|it| it["status"] == "open").expect("a new letter");
        assert_eq!(new["decisionId"], second["id"]);
        says(&office.letter(new).await, greeting);
        let earlier = office.timeline(&wren.case, "earlier_decision").await;
        assert_eq!(each(&earlier, "status"), json!(["replaced"]));
        office.verify().await;
    }
}

#[tokio::test]
async fn a_withdrawal_after_a_correction_undoes_what_followed_from_both_versions() {
    let office = Office::open("derby").await;
    let (wren, _) = decided(&office, "approved", json!({})).await;
    let sent = office.task(&wren.case, "decision_letter").await;
    office.send(&sent).ok().await;
    let minutes = office.approve_minutes().await;
    office.on("03-26");
    let second = office.correct(&wren, mend_word).await;

    office.on("03-27");
    let path = format!("/decisions/{}/withdrawal", id(&second));
    let gone = office.chair().post(&path, json!({ "reason": "The wrong child." })).ok().await;
    assert_eq!(gone["standing"], Value::Null);
    let open = office.clerk().tasks(&format!("caseId={}&kind=action&status=open", wren.case)).await;
    let mut open: Vec<&str> = open.iter().filter_map(|it| it["code"].as_str()).collect();
    open.sort_unstable();
    let expected = [
        "correct_minutes",
        "move_item_not_reached",
        "review_completed_actions",
        "tell_of_withdrawn_decision",
    ];
    assert_eq!(open, expected);
    says(&office.letter(&sent).await, "was withdrawn on 27 March 2026");
    assert_eq!(office.read(&minutes).await["entries"][0]["decision"]["withdrawnOn"], "2026-03-27");
    let earlier = office.timeline(&wren.case, "earlier_decision").await;
    assert_eq!(each(&earlier, "status"), json!(["corrected", "withdrawn"]));
    assert_eq!(office.read(&wren.path).await["booking"]["standing"], "awaiting_panel");
    office.verify().await;
}
