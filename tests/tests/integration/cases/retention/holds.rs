use permanence_api::auth::Role;
use serde_json::json;

use super::{CLIENT, Council, HEAD, NEXT_WEEK, OFFICER};
use crate::on_both_databases;
use crate::support::{Callers, id};

const REASON: &str = "The Larkspur inquiry";

async fn is_held(council: &Council, case: &str) -> bool {
    council.retention(case).await["onHold"].as_bool().unwrap()
}

on_both_databases!(
    async fn a_hold_follows_its_case_until_it_is_released(database: &TestDatabase) {
        let council = Council::new(database).await;
        let (case, twin) = (council.case("CH-1", None).await, council.case("CH-2", None).await);
        let body = json!({ "caseId": twin, "reason": REASON });
        council.post(Role::PanelAdministrator, "/holds", body.clone()).await.expect(403);
        let hold = council.post(OFFICER, "/holds", body.clone()).created().await;
        assert!(is_held(&council, &twin).await && !is_held(&council, &case).await);
        let history = format!("/cases/{twin}/history");
        assert!(council.get(OFFICER, &history).await.text.contains(REASON));
        for (role, path) in [
            (Role::SocialWorker, history),
            (Role::SocialWorker, format!("/cases/{twin}/overview")),
            (Role::Auditor, "/audit-events".to_owned()),
            (CLIENT, "/events".to_owned()),
        ] {
            assert!(!council.get(role, &path).await.expect(200).text.contains(REASON), "{path}");
        }

        council.merge(&case, &twin).await;
        assert!(is_held(&council, &case).await);
        let of_case = format!("/holds?caseId={case}");
        assert_eq!(council.get(OFFICER, &of_case).items().await, std::slice::from_ref(&hold));
        council.post(OFFICER, "/holds", body).await.expect(409);
        let (release, why) =
            (format!("/holds/{}/release", id(&hold)), json!({ "reason": "Over." }));
        council.restrict(&case, true).await;
        assert!(council.get(OFFICER, "/holds").items().await.is_empty());
        council.post(OFFICER, &release, why.clone()).await.expect(404);
        let hidden = json!({ "caseId": case, "reason": REASON });
        council.post(OFFICER, "/holds", hidden).await.expect(404);
        council.restrict(&case, false).await;

        let undo = format!("/cases/{twin}/merge-undo");
        council.post(HEAD, &undo, json!({ "reason": "They are twins." })).await.expect(200);
        assert!(is_held(&council, &twin).await && !is_held(&council, &case).await);
        council.post(OFFICER, &release, why.clone()).await.expect(200);
        council.post(OFFICER, &release, why).await.expect(409);
        assert!(!is_held(&council, &twin).await);
        assert!(council.get(OFFICER, "/holds").items().await.is_empty());
        let ended = council.get(OFFICER, "/holds?ended=true").items().await;
        assert_eq!(ended[0]["releasedBy"], "test-data_protection_officer");
    }

    async fn a_hold_on_the_council_covers_every_case_until_its_last_day(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.case("CH-1", Some("1950-06-01")).await;
        let until = |day: &str| json!({ "reason": REASON, "until": day });
        let past = council.post(OFFICER, "/holds", until("2026-03-01")).await.expect(422);
        assert_eq!(past.faults(), [("/until".to_owned(), "in_the_past".to_owned())]);
        council.post(OFFICER, "/holds", until("2026-03-02")).await.expect(201);
        assert!(is_held(&council, &case).await);
        council.close(&case, "Left care.").await;
        let due = council.get(OFFICER, "/cases?disposalDueOn=2026-03-02").items().await;
        assert_eq!(due[0]["retention"]["onHold"], true);
        let new = council.post(HEAD, "/cases", json!({ "reference": "CH-2" })).await.expect(201);
        assert_eq!(new.json()["retention"]["onHold"], true);

        let later = Council::with(database, NEXT_WEEK, &[]).await;
        let read = later.get(HEAD, &format!("/cases/{}", id(&new.json())));
        let read = read.header("if-none-match", new.etag()).send().await.expect(200);
        assert_eq!(read.json()["retention"]["onHold"], false);
        assert!(later.get(OFFICER, "/holds").items().await.is_empty());
    }
);
