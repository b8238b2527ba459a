//! A paper that was recorded for the wrong child.

use super::*;
use crate::on_both_databases;
use crate::support::text;

const REQUEST: &str = "permanent_fostering_match";

on_both_databases!(
    async fn a_moved_paper_leaves_nothing_with_the_wrong_children(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let clerk = server.by(ADMINISTRATOR).any_version();
        let sitting = clerk.sitting("2026-03-25").id().await;
        let (mut cases, mut bookings) = (Vec::new(), Vec::new());
        for reference in ["CH-1", "CH-2", "CH-3"] {
            let case = clerk.case(reference).id().await;
            bookings.push(clerk.booking(&case, &sitting, REQUEST).id().await);
            cases.push(case);
        }
        let paper = json!({ "document": "care_plan", "reference": "Care plan of Stranger Unrelated",
            "link": "https://documents.example.org/Stranger", "externalRefs": [{ "system": "dms", "id": "Stranger-1" }] });
        clerk
            .post(&format!("/bookings/{}/papers", bookings[0]), paper)
            .key("paper")
            .created()
            .await;
        for pair in bookings.windows(2) {
            let paper =
                text(&clerk.get(&format!("/bookings/{}", pair[0])).ok().await["papers"][0]["id"]);
            let body = json!({ "reason": "It is about Ottoline.", "rightBookingId": pair[1] });
            clerk.post(&format!("/papers/{paper}/withdrawal"), body).ok().await;
        }

        for (case, is_right) in cases.iter().zip([false, false, true]) {
            let head = server.by(HEAD);
            let history =
                json!(head.all(&format!("/cases/{case}/history?limit=1")).await).to_string();
            let export = head.get(&format!("/cases/{case}/export")).await.expect(200).text;
            assert_eq!([history, export].map(|it| it.contains("Stranger")), [is_right; 2]);
            let copy =
                head.get(&format!("/cases/{case}/export?leaveOut=restricted")).await.expect(200);
            assert!(!copy.text.contains("Ottoline"));
        }
        server.close(&cases[2]).await;
        let (hold, disposal) =
            (server.hold(Some(&cases[0])).await, of_case(&cases[2], "legal_obligation"));
        assert_eq!(server.request(&disposal).await.expect(409).faults()[0].1, "on_hold");
        server.release(&hold).await;
        server.redact(&disposal).await;
        let left = stored(database).await;
        assert!(!left.contains("stranger") && !left.contains("ottoline"));
        assert!(server.history(&cases[0]).await.contains("withdrawPaper"));
    }
);
