//! Who joins or leaves the list, which dates move, what is unknown, and which clauses are silent.

use super::*;
use crate::on_both_databases;
use crate::support::Spec;

on_both_databases!(
    async fn a_changed_period_moves_named_children_onto_the_list_and_off_it(
        database: &TestDatabase,
    ) {
        let (app, ids) = anytown(database, &[]).await;
        let token = app.token("anytown", Role::HeadOfService);
        let answer = send(&app, &token, &request(&rulebook("8 weeks"))).await.expect(200).json();
        let spec = Spec::of_this_build();
        let faults = spec.faults(&spec.operation("compareCouncils"), 200, &answer);
        assert_eq!(faults, Vec::<String>::new());
        let stricter = &answer["draft"];
        assert_eq!((&stricter["overdue"], &stricter["dueSoon"]), (&counts(1, 3), &counts(2, 0)));
        assert_eq!(each(&stricter["joining"], "reference"), ["CH-2", "CH-3"]);
        assert_eq!(stricter["joining"][0]["clauses"], json!(["ANY-DRIFT-01"]));
        let changed = clause(stricter, "ANY-DRIFT-01");
        let kinds = ["date_moves", "becomes_overdue", "becomes_overdue", "date_moves"];
        assert_eq!(each(&changed["children"], "change"), kinds);
        assert_eq!(
            changed["children"][3],
            json!({ "caseId": ids[3], "reference": "CH-4", "change": "date_moves",
                "activeDueOn": "2026-05-18", "draftDueOn": "2026-04-20" })
        );
        let numbers = ["appliesTo", "becomesOverdue", "moved"].map(|name| &changed[name]);
        assert_eq!(numbers, [4, 2, 2]);
        for empty in ["leaving", "silent", "notCompared"] {
            assert_eq!(stricter[empty], json!([]), "{empty}");
        }
        let longer = changes(&app, &rulebook("26 weeks")).await;
        assert_eq!(each(&longer["leaving"], "reference"), ["CH-1"]);
        assert_eq!(clause(&longer, "ANY-DRIFT-01")["children"][0]["draftDueOn"], "2026-05-04");
        // Neither draft was kept.
        let list = app.get(&format!("{COUNCIL}/overdue-children")).token(&token).send().await;
        assert_eq!(each(&list.expect(200).json()["items"], "reference"), ["CH-1"]);
    }

    async fn silent_clauses_and_missing_facts_are_named(database: &TestDatabase) {
        let (app, _) = anytown(database, &[]).await;
        let mut draft = rulebook("12 weeks");
        draft["editions"][0]["facts"]["life_story_on"] =
            json!({ "type": "date", "means": "Begun." });
        add(&mut draft, "ANY-SILENT-01", "deadline", deadline("life_story_on", "2 weeks"));
        let mut open = deadline("sent_to_panel_on", "2 weeks");
        open["when"] = json!({ "fact": "life_story_on", "after": "2025-01-01" });
        open["if_unknown"] = json!("report");
        add(&mut draft, "ANY-UNKNOWN-01", "exception", open);
        // It applies, although it is not due yet for any child.
        add(&mut draft, "ANY-LATER-01", "exception", deadline("sent_to_panel_on", "2 years"));
        draft["editions"][0]["rules"][1]["severity"] = json!("escalated");
        let found = changes(&app, &draft).await;
        assert_eq!(each(&found["silent"], "clause"), ["ANY-SILENT-01", "ANY-UNKNOWN-01"]);
        let silent =
            json!({ "clause": "ANY-SILENT-01", "isNew": true, "factsOfNoChild": ["lifeStoryOn"] });
        assert_eq!(found["silent"][0], silent);
        let missing = json!([{ "fact": "lifeStoryOn", "children": counts(0, 3) }]);
        assert_eq!(clause(&found, "ANY-UNKNOWN-01")["missingFacts"], missing);
        assert_eq!(found["overdue"], counts(1, 1));
        let quorum = json!([{ "clause": "ANY-QUORUM-01", "reason": "other_subject" }]);
        assert_eq!(found["notCompared"], quorum);
    }

    async fn a_draft_derives_its_own_facts_from_the_records(database: &TestDatabase) {
        let (app, ids) = anytown(database, &[]).await;
        let client = app.client("anytown", Role::IntegrationClient);
        let review = json!({ "kind": "review", "startedOn": "2026-01-05" });
        client.post(&format!("{COUNCIL}/cases/{}/care-events", ids[4]), &review).await.expect(201);
        let mut draft = rulebook("12 weeks");
        let edition = &mut draft["editions"][0];
        edition["facts"]["looked_at_on"] = json!({ "type": "date", "means": "The last review." });
        edition["recorded"] = json!([
            { "fact": "looked_at_on", "from": "care_event", "where": { "kind": "review" }, "member": "date" }
        ]);
        edition["derived"] = json!({ "noted_on": { "means": "A week later.", "date": "looked_at_on", "offset": "1 weeks" } });
        add(&mut draft, "ANY-REVIEW-01", "exception", deadline("noted_on", "2 weeks"));
        let found = changes(&app, &draft).await;
        assert_eq!(each(&found["joining"], "reference"), ["CH-5"]);
        assert_eq!(clause(&found, "ANY-REVIEW-01")["children"][0]["draftDueOn"], "2026-01-26");
    }

    async fn steps_before_the_tracking_day_do_not_count_in_a_draft(database: &TestDatabase) {
        let tracked = [("PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM", "2026-02-01")];
        let (app, _) = anytown(database, &tracked).await;
        let mut draft = rulebook("8 weeks");
        draft["editions"][0]["rules"][0]["step"] = json!("once");
        let found = changes(&app, &draft).await;
        assert_eq!(each(&found["leaving"], "reference"), ["CH-1"]);
        assert_eq!(each(&found["joining"], "reference"), ["CH-2", "CH-3"]);
    }

    async fn an_edition_that_starts_later_is_named_and_can_be_chosen(database: &TestDatabase) {
        let (app, _) = anytown(database, &[]).await;
        let (mut draft, mut next) =
            (rulebook("12 weeks"), rulebook("8 weeks")["editions"][0].take());
        next["edition"] = json!({ "id": "2", "title": "Next", "effective_from": "2026-09-01" });
        draft["editions"].as_array_mut().unwrap().push(next);
        let today = changes(&app, &draft).await;
        assert_eq!((&today["overdue"], &today["laterEditions"]), (&counts(1, 1), &json!(["2"])));
        let mut body = request(&draft);
        body["against"]["edition"] = json!("2");
        let token = app.token("anytown", Role::HeadOfService);
        let chosen = send(&app, &token, &body).await.expect(200).json();
        assert_eq!(chosen["other"]["edition"], "2");
        assert_eq!(chosen["draft"]["overdue"], counts(1, 3));
    }
);
