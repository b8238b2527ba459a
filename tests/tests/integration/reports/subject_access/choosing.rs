//! The officer makes a copy that can be handed over.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::for_programs;
use super::reading::{Council, OFFICER, assert_in_order, assert_none};
use crate::on_both_databases;
use crate::reports::redactions::tables;
use crate::support::id;

const HEAD: Role = Role::HeadOfService;

/// The next id after these words on the page for staff.
fn id_after<'a>(page: &'a str, words: &str) -> &'a str {
    let rest = page.split_once(words).unwrap_or_else(|| panic!("no \"{words}\" in\n{page}")).1;
    &rest.split_once('#').expect("an id").1[..8]
}

async fn meeting(council: &Council, day: &str, note: &str) -> String {
    let body = json!({ "kind": "planning_meeting", "startedOn": day, "details": { "note": note } });
    let event = council.call(HEAD, "POST /cases/<case>/care-events", &body).await.json();
    format!("PATCH /cases/<case>/care-events/{}", id(&event))
}

on_both_databases!(
    async fn the_officer_chooses_texts_sentences_and_records(database: &TestDatabase) {
        let council = Council::after_the_story(database).await;
        let mixed =
            meeting(&council, "2025-07-01", "Wren wants a dog. Jo has therapy.\nWren likes owls.")
                .await;
        meeting(&council, "2025-08-01", "Her carer had an operation.").await;
        let wrong = meeting(&council, "2025-09-01", "Ottoline ran away.").await;
        council
            .call(
                HEAD,
                &wrong,
                &json!({ "withdrawnOn": "2026-05-03", "why": "Wrong child: Ottoline." }),
            )
            .await;
        let mistyped = meeting(&council, "2025-10-01", "Peregrine is unwell.").await;
        council.call(HEAD, &mistyped, &json!({ "details": { "note": "All is well." } })).await;

        let staff = council.page(OFFICER, "").await;
        assert_in_order(&staff, &["Ottoline ran away. [Withdrawn] #"]);
        let [note, record, reasons, own] =
            ["Wren likes owls.", "On 1 August 2025", "Wren is happy with", "Wren wants to stay."]
                .map(|words| id_after(&staff, words));
        let query = format!("?omit={note}.2&omit={record}&omit={reasons}&keep={own}");
        let page = council.page(OFFICER, &query).await;
        assert_in_order(
            &page,
            &[
                "Wren wants a dog. [left out: free text]",
                "Wren likes owls.",
                "All is well.",
                "Wren wants to stay.",
                "Yours sincerely",
            ],
        );
        assert_none(&page, &["#", "1 August 2025"]);
        for text in [page, council.json(&query).await.to_string()] {
            assert_none(
                &text,
                &["therapy", "had an operation", "Ottoline", "Peregrine", "happy", "challenge"],
            );
        }
        let least =
            council.page(OFFICER, &format!("?leaveOut=marked&keep={note}&omit={note}.2")).await;
        assert_in_order(&least, &["Wren wants a dog."]);
        assert_none(&least, &["therapy", "All is well."]);

        // The sentence stays out after an edit of its note.
        council
            .call(
                HEAD,
                &mixed,
                &json!({ "details": { "note": "Jo has therapy. Wren wants a cat." } }),
            )
            .await;
        assert_none(&council.page(OFFICER, &query).await, &["therapy"]);
        for (query, pointer) in
            [(format!("omit={note}&omit={note}.4"), "/omit/1"), ("keep=wren".to_owned(), "/keep/0")]
        {
            let path = format!("/cases/{}/export?{query}", council.kept["case"]);
            let refusal = council.app.client("derby", OFFICER).get(&path).await.expect(400);
            assert_eq!(refusal.faults(), [(pointer.to_owned(), "unknown_part".to_owned())]);
        }
    }

    async fn an_event_of_several_sources_appears_once(database: &TestDatabase) {
        let council = Council::after_the_story(database).await;
        let files = json!([
            { "name": "ssd_cla_episodes 2026-04-20.csv", "content": "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_episode_ceased_date\n4711,c1,2023-05-02,S,\n" },
            { "name": "ssd_cla_reviews 2026-04-20.csv", "content": "clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled\nc1,2025-05-21,N\nc1,2026-04-15,N\n" },
        ]);
        council.app.client("derby", Role::IntegrationClient).import_files(files).await;
        let counts = |page: &str| {
            ["you came into care", "there was a review"].map(|it| page.matches(it).count())
        };
        let page = council.page(OFFICER, "?leaveOut=restricted").await;
        assert_eq!(counts(&page), [1, 3], "{page}");

        let child = json!({ "id": "C-4711", "reference": "4711", "dateOfBirth": "2017-05-04", "carers": "Ash Madeup", "careEvents": [
            { "id": "1", "kind": "episode", "startedOn": "2023-05-01", "endedOn": "2025-06-01", "details": { "start": "S", "legalStatus": "V2", "placement": "U6", "end": "X1" } },
            { "id": "2", "kind": "episode", "startedOn": "2025-06-01", "endedOn": "2026-05-01", "details": { "start": "B", "legalStatus": "C2", "placement": "U4", "end": "E41" } },
            { "id": "1", "kind": "review", "startedOn": "2025-05-20" }, { "id": "2", "kind": "review", "startedOn": "2025-11-12" },
        ] });
        council
            .call(
                Role::IntegrationClient,
                "POST /external/case_system/cases",
                &json!({ "cases": [child] }),
            )
            .await;
        let review = json!({ "kind": "review", "startedOn": "2025-11-13", "details": { "note": "Wren sent a drawing." } });
        council.call(HEAD, "POST /cases/<case>/care-events", &review).await;
        let page = council.page(OFFICER, "?leaveOut=restricted").await;
        assert_eq!((counts(&page), for_programs(&page)), ([1, 3], vec![]), "{page}");
        assert_in_order(
            &page,
            &[
                "you came and spoke for yourself",
                "This lasted until 1 May 2026.",
                "13 November 2025 says: Wren sent a drawing.",
            ],
        );
        assert_none(&page, &["ynced", "by episodes", "Source: case"]);
    }

    async fn a_hold_keeps_each_wording_of_privileged_minutes(database: &TestDatabase) {
        let council = Council::after_the_story(database).await;
        let write = async |text: Value| {
            let body = json!({ "refresh": true, "entries": [{ "bookingId": "<other>", "privileged": text }] });
            council.call(HEAD, "PATCH /minutes/<minutes>", &body).await
        };
        write(json!("Quince, before the hold.")).await;
        write(json!("Damson, the first.")).await;
        council
            .call(
                OFFICER,
                "POST /holds",
                &json!({ "caseId": "<sibling>", "reason": "An inquiry." }),
            )
            .await;
        write(json!("Damson, the second.")).await;
        assert_none(&write(json!("Medlar.")).await.text, &["Damson"]);

        let read =
            async |path: &str| council.call(OFFICER, &format!("GET {path}"), &Value::Null).await;
        let page = read("/cases/<sibling>/export/page").await.text;
        assert_in_order(&page, &["until 3 May 2026: Damson, the first.", "Damson, the second."]);
        assert_none(&page, &["Quince"]);
        assert_none(&read("/cases/<sibling>/export?leaveOut=restricted").await.text, &["Damson"]);
        assert_none(&tables(database).await["audit_events"], &["Damson"]);
        assert_eq!(read("/audit-chain?compareRecords=true").await.json()["intact"], true);
    }
);
