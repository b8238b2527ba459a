//! An impossible value about a child is refused. An unusual one gets a warning, which a screen can have before it is stored.

use permanence_api::auth::Role::{
    DataAnalyst, HeadOfService, IndependentReviewingOfficer, PanelAdministrator, SocialWorker,
    TeamManager,
};
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Answered, Callers as _, Client, Day, id};

const NOW: &str = "2026-04-20T09:00:00Z";

fn fault(pointer: &str, code: &str) -> [(String, String); 1] {
    [(pointer.to_owned(), code.to_owned())]
}

fn codes(list: &Value) -> Vec<&str> {
    list.as_array().into_iter().flatten().map(|it| it["code"].as_str().unwrap()).collect()
}

fn asking(mut body: Value) -> Value {
    body["refuseIfUnusual"] = true.into();
    body
}

#[track_caller]
fn assert_asks(answer: &Answered, words: &str) {
    assert_eq!(answer.faults(), fault("", "unusual"));
    assert!(answer.text.contains(words), "{}", answer.text);
}

fn worker(day: &Day) -> Client {
    day.by(SocialWorker).any_version()
}

/// The path of a child who has been on an interim care order since December 2024.
async fn child(day: &Day) -> String {
    let known = json!({ "dateOfBirth": "2018-06-11", "team": "north" });
    let case = format!("/cases/{}", worker(day).case("CH-1").with(known).id().await);
    let details = json!({ "start": "S", "legalStatus": "C1", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2024-12-02", "details": details });
    worker(day).post(&format!("{case}/care-events"), asking(episode)).created().await;
    case
}

async fn add_staff(day: &Day, user: &str, more: Value) -> Value {
    let mut person =
        json!({ "reference": user, "name": format!("{user} Example"), "kind": "staff" });
    person.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    day.post(PanelAdministrator, "/people", person).created().await
}

on_both_databases!(
    async fn an_extension_fits_the_proceedings(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (case, worker) = (child(&day).await, day.by(SocialWorker));
        let set = async |name: &str, on: &str| {
            worker.put(&format!("{case}/facts/{name}"), asking(json!({ "value": on }))).await
        };
        let is_missing = async || {
            let overview = worker.get(&format!("{case}/overview")).ok().await;
            let steps = overview["steps"].as_array().unwrap();
            steps.iter().any(|it| it["reason"]["missing"] == json!(["proceedingsExtendedTo"]))
        };
        let name = "proceedingsExtendedTo";
        assert_eq!(set(name, "2062-04-30").await.faults(), fault("/value", "in_the_future"));
        assert_eq!(set(name, "2020-04-30").await.faults(), fault("/value", "out_of_order"));
        assert_asks(&set(name, "2027-04-30").await, "eight weeks at a time");
        assert!(is_missing().await);

        // A table's impossible day does not count either.
        for on in ["30/04/2062", "30/04/2020"] {
            let content = format!("reference,fact,value\nCH-1,{name},{on}\n");
            let body =
                json!({ "kind": "tables", "files": [{ "name": "facts.csv", "content": content }] });
            let analyst = day.by(DataAnalyst);
            let issues = format!("/imports/{}/issues", id(&analyst.import(&body).await));
            assert!(analyst.all(&issues).await.iter().any(|it| it["severity"] != "notice"), "{on}");
            assert!(is_missing().await, "{on}");
        }
        set(name, "2026-04-30").await.expect(200);
        assert!(!is_missing().await);

        let name = "placementDelayReviewedOn";
        assert_eq!(set(name, "2026-04-21").await.faults(), fault("/value", "in_the_future"));
        assert!(set(name, "2016-04-20").await.text.contains("before the child's birth"));
        set(name, "2026-04-20").await.expect(200);
        set("finalCourtDate", "2026-09-01").await.expect(200);
    }

    async fn a_plan_is_agreed_once_and_not_in_the_future(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (path, worker) = (format!("{}/care-events", child(&day).await), worker(&day));
        let plan = |on: &str| json!({ "kind": "permanence_plan", "startedOn": on, "details": { "option": "adoption" } });
        let refused = worker.post(&path, plan("2026-04-21")).await;
        assert_eq!(refused.faults(), fault("/startedOn", "in_the_future"));
        let decision = json!({ "kind": "placed_for_adoption", "startedOn": "2026-01-05", "details": { "matchedOn": "2062-01-05" } });
        let refused = worker.post(&path, decision).await;
        assert_eq!(refused.faults(), fault("/details/matchedOn", "in_the_future"));
        let episode = json!({ "kind": "episode", "startedOn": "2014-12-02", "details": { "legalStatus": "C1", "placement": "U6" } });
        assert_eq!(worker.post(&path, episode).await.faults(), fault("/startedOn", "out_of_order"));

        let asked = worker.post(&path, asking(plan("2016-01-09"))).await.expect(422);
        assert!(asked.text.contains("before the child's birth"), "{}", asked.text);
        assert_eq!(worker.all(&path).await.len(), 1);
        let early = worker.post(&path, plan("2016-01-09")).created().await;
        assert_eq!(codes(&early["warnings"]), ["plan_outside_care", "before_birth"]);
        // A question that the records have already is not asked again.
        let own = format!("{path}/{}", id(&early));
        worker.patch(&own, asking(json!({ "details": { "note": "To check." } }))).ok().await;
        let mended = worker.patch(&own, asking(json!({ "startedOn": "2026-01-09" }))).ok().await;
        assert_eq!(mended["warnings"], json!([]));
        assert_asks(&worker.post(&path, asking(plan("2026-01-09"))).await, "for this day already");
    }

    async fn the_record_of_a_review_has_the_day_of_one(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", NOW).await;
        let (case, worker) = (child(&day).await, worker(&day));
        let review = json!({ "kind": "review", "startedOn": "2026-04-14" });
        worker.post(&format!("{case}/care-events"), review).created().await;
        let path = format!("{case}/form-submissions");
        let record = |on: &str| json!({ "form": "review_record", "content": { "heldOn": on, "endorsedOption": "adoption" } });
        assert_asks(
            &worker.post(&path, asking(record("2026-04-10"))).await,
            "nearest was on 14 April 2026",
        );
        assert_asks(&worker.post(&path, asking(record("2026-05-10"))).await, "has not come yet");
        let saved = worker.post(&path, record("2026-04-10")).created().await;
        assert_eq!(codes(&saved["warnings"]), ["no_review_that_day"]);
        let change = asking(json!({ "content": { "heldOn": "2026-04-14" } }));
        let mended = worker.patch(&format!("/form-submissions/{}", id(&saved)), change).ok().await;
        assert_eq!(mended["warnings"], json!([]));

        let overview = worker.get(&format!("{case}/overview")).ok().await;
        let later = overview["laterDeadlines"].as_array().unwrap();
        assert!(later.iter().any(|it| it["dueOn"] == "2026-06-14"), "{later:?}");
    }

    async fn a_new_team_worker_or_birthday_is_confirmed(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (case, clerk) = (child(&day).await, day.by(PanelAdministrator).any_version());
        add_staff(&day, "gone", json!({ "leftOn": "2026-01-31" })).await;
        let kit = add_staff(&day, "kit", json!({ "team": "south" })).await;
        assert_eq!(codes(&kit["findings"]), ["team_unknown"]);
        for (change, words) in [
            (json!({ "team": "Nroth" }), "The teams are: north, south."),
            (json!({ "socialWorker": "kti" }), "not among the staff"),
            (json!({ "people": [{ "role": "team_manager", "person": "gone" }] }), "has left"),
            (json!({ "dateOfBirth": "2008-01-11" }), "is an adult"),
            (json!({ "dateOfBirth": "2025-06-11" }), "before they were born"),
        ] {
            assert_asks(&clerk.patch(&case, asking(change)).await, words);
        }
        let refused = clerk.patch(&case, json!({ "dateOfBirth": "2081-06-11" })).await;
        assert_eq!(refused.faults(), fault("/dateOfBirth", "in_the_future"));
        let closure = json!({ "reason": "Left.", "closedOn": "2006-04-01" });
        let refused = clerk.put(&format!("{case}/closure"), closure).await;
        assert_eq!(refused.faults(), fault("/closedOn", "out_of_order"));

        let usual = json!({ "team": "south", "socialWorker": "kit", "givenName": "Wren", "familyName": "Example" });
        assert_eq!(clerk.patch(&case, asking(usual)).ok().await["warnings"], Value::Null);
        let moved = clerk.patch(&case, json!({ "team": "east" })).ok().await;
        assert_eq!(codes(&moved["warnings"]), ["team_unknown"]);

        let mut again = json!({ "reference": "CH-2", "givenName": "wren", "familyName": "Example", "dateOfBirth": "2018-06-11" });
        assert_asks(
            &clerk.post("/cases", asking(again.clone())).await,
            "Another case has this name",
        );
        again["givenName"] = "Robin".into();
        clerk.post("/cases", asking(again)).created().await;
        let twice = json!({ "name": "Kit Example", "kind": "staff" });
        assert_asks(&clerk.post("/people", asking(twice)).await, "has this name already");
    }

    async fn access_opens_the_case_or_says_why_it_may_not(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (case, head) = (child(&day).await, day.by(HeadOfService).any_version());
        let (path, restriction) = (format!("{case}/access"), format!("{case}/restriction"));
        let to = |person: &str| json!({ "person": person, "reason": "Helps out." });
        assert_asks(&head.post(&path, asking(to("alex"))).await, "not restricted");
        head.put(&restriction, json!({ "restricted": true, "reason": "Known to staff." }))
            .ok()
            .await;
        add_staff(&day, "alex", json!({ "roles": ["social_worker"] })).await;
        add_staff(&day, "mel", json!({ "roles": ["team_manager"], "team": "north" })).await;
        add_staff(&day, "gone", json!({ "roles": ["head_of_service"], "leftOn": "2026-01-31" }))
            .await;
        assert_asks(&head.post(&path, asking(to("alex"))).await, "probably opens nothing");
        assert_asks(&head.post(&path, asking(to("new"))).await, "not known to have a role");
        assert_eq!(head.post(&path, to("gone")).await.faults(), fault("/person", "has_left"));
        head.post(&path, asking(to("mel"))).created().await;
        day.app.user("derby", "mel", TeamManager, &["north"]).get(&case).ok().await;

        let mistyped = head.post(&path, to("alx")).created().await;
        assert_eq!(codes(&mistyped["findings"]), ["person_unknown"]);
        let listed = head.get(&restriction).ok().await["access"].take();
        for access in listed.as_array().unwrap() {
            let expected: &[&str] =
                if access["person"] == "alx" { &["person_unknown"] } else { &[] };
            assert_eq!(codes(&access["findings"]), expected, "{}", access["person"]);
        }

        let given = head.post(&path, to("alex")).created().await;
        assert_eq!(codes(&given["findings"]), ["access_in_doubt"]);
        let alex = day.app.user("derby", "alex", SocialWorker, &["south"]);
        alex.case("CH-2").id().await;
        alex.get(&case).await.expect(404);
        let open_to = head.get(&restriction).ok().await["openTo"].take();
        let entry = open_to.as_array().unwrap().iter().find(|it| it["person"] == "alex").unwrap();
        assert_eq!(codes(&entry["findings"]), ["opens_nothing"]);
        let end = format!("/case-access/{}/revocation", id(&given));
        head.post(&end, json!({ "reason": "It opens nothing." })).ok().await;

        let refused = head.post(&path, to("alex")).await;
        assert_eq!(refused.faults(), fault("/person", "opens_nothing"));
        assert!(refused.text.contains("lend it"));
        let loan = json!({ "person": "alex", "reason": "Helps out.", "loan": "read", "untilAt": "2026-04-30T17:00:00Z" });
        head.post(&path, asking(loan)).created().await;
        alex.get(&case).ok().await;
    }

    async fn an_excluded_reviewing_officer_is_replaced(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let (case, head) = (child(&day).await, day.by(HeadOfService).any_version());
        let role = IndependentReviewingOfficer.as_str();
        let name = async |officer: &str| {
            add_staff(&day, officer, json!({ "roles": [role] })).await;
            head.patch(&case, json!({ "people": [{ "role": role, "person": officer }] }))
                .ok()
                .await;
        };
        let tasks = async || head.all("/tasks?mine=true&code=give_case_access").await;
        name("ivy").await;
        let exclusion = json!({ "person": "ivy", "reason": "A relative.", "excluded": true });
        let path = format!("{case}/access");
        assert_asks(
            &head.post(&path, asking(exclusion.clone())).await,
            "child's reviewing officer",
        );
        assert!(tasks().await.is_empty());
        head.post(&path, exclusion).created().await;
        assert_eq!(tasks().await[0]["followUp"]["details"]["posts"], json!([role]));
        name("ash").await;
        assert!(tasks().await.is_empty());
    }
);
