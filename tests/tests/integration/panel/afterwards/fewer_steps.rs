//! No one has to tell the server what it knows, or ask another person to correct their slip.

use serde_json::json;

use super::{Office, Role, act, only, why};
use crate::on_both_databases;
use crate::support::id;

on_both_databases!(
    async fn an_administrator_corrects_her_own_slip_until_it_is_made_known(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "derby").await;
        let booked =
            [office.booked("CH-1", json!({})).await, office.booked("CH-2", json!({})).await];
        office.on("03-25");
        let (clerk, mut decisions) = (office.clerk(), Vec::new());
        let right = json!({ "reason": "A slip.", "decision": { "outcome": "approved", "rationale": "A good match." } });
        for it in &booked {
            let wrong = json!({ "outcome": "rejected", "rationale": "A good match.", "onBehalfOf": "Rowan Ashdown" });
            let wrong = format!(
                "/decisions/{}",
                id(&clerk
                    .post(&format!("/bookings/{}/decision", it.booking), wrong)
                    .created()
                    .await)
            );
            assert_eq!(
                clerk.get(&wrong).ok().await["operations"],
                json!(["withdrawDecision", "correctDecision"])
            );
            office
                .user("other", Role::PanelAdministrator)
                .post(&format!("{wrong}/correction"), &right)
                .await
                .expect(403);
            let made = clerk.post(&format!("{wrong}/correction"), &right).created().await;
            assert_eq!(made["onBehalfOf"], "Rowan Ashdown");
            decisions.push(format!("/decisions/{}", id(&made)));
            if decisions.len() == 1 {
                let facts = json!({ "addresseeNames": ["Robin Heath"] });
                act(
                    &clerk,
                    &only(&office.chair(), "decision_letter").await,
                    "completion",
                    json!({ "facts": facts }),
                )
                .await;
            }
        }
        clerk.post(&format!("{}/correction", decisions[0]), &right).await.expect(403);
        office
            .chair()
            .post(&format!("{}/approval", office.draft(json!({})).await), json!({}))
            .ok()
            .await;
        clerk.post(&format!("{}/withdrawal", decisions[1]), why()).await.expect(403);
        assert_eq!(clerk.get(&decisions[1]).ok().await["operations"], json!([]));
    }

    async fn a_paper_after_the_decision_does_not_change_what_the_panel_had(
        database: &TestDatabase,
    ) {
        let office = Office::open(database, "derby").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-26");
        office.decide(&it.booking, "approved", json!({})).await;
        let (worker, path) = (office.worker(), format!("/bookings/{}", it.booking));
        let before = worker.get(&path).ok().await;
        worker
            .post(&format!("{path}/papers"), json!({ "document": "agency_ssw_report" }))
            .created()
            .await;
        let after = worker.get(&path).ok().await;
        assert_eq!(
            (&after["checklist"], &after["findings"]),
            (&before["checklist"], &before["findings"])
        );
        for (at, is_later) in [(3, false), (4, true)] {
            assert_eq!(after["papers"][at]["afterDecision"], is_later);
            assert_eq!(
                after["papers"][at]["operations"].to_string().contains("uploadPaperFile"),
                is_later
            );
        }
    }

    async fn legal_advice_is_entered_once_for_siblings(database: &TestDatabase) {
        let office = Office::open(database, "bradford").await;
        let first = office.booked("CH-1", json!({})).await;
        let second = office.booked("CH-2", json!({ "withBookingId": first.booking })).await;
        let lawyer = office.user("lawyer", Role::LegalAdviser);
        let advice = json!({ "advice": "The order can stay.", "forSiblings": true });
        let path = format!("/bookings/{}/legal-advice", first.booking);
        lawyer.post(&path, &advice).created().await;

        let (head, case) = (office.head(), format!("/cases/{}", first.case));
        head.put(
            &format!("{case}/restriction"),
            json!({ "restricted": true, "reason": "A relative works here." }),
        )
        .ok()
        .await;
        head.post(
            &format!("{case}/access"),
            json!({ "person": "lawyer", "reason": "She advises." }),
        )
        .success()
        .await;
        lawyer.post(&path, &advice).created().await;
        let copies = lawyer.all(&format!("/bookings/{}/legal-advice", second.booking)).await;
        assert_eq!(
            copies.iter().map(|it| it["advice"].as_str()).collect::<Vec<_>>(),
            [Some("The order can stay."), None]
        );
    }

    async fn the_role_of_the_token_decides_and_a_quorum_limits_the_offers(database: &TestDatabase) {
        let office = Office::open(database, "bradford").await;
        let it = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        let alone = json!({ "present": [{ "role": "head_of_service", "capacity": "member" }] });
        office.clerk().attend(&office.sittings[0], &alone).await;
        let booking = office.chair().get(&format!("/bookings/{}", it.booking)).ok().await;
        assert!(booking["outcomes"].as_array().unwrap().iter().all(|it| it["postpones"] == true));
        assert!(booking["notOffered"].to_string().contains("The panel itself decides"));

        let urgent = json!({ "caseId": it.case, "requestType": office.request, "outcome": "resolved",
            "rationale": "Contact must resume.", "reason": "It cannot wait." });
        assert_eq!(
            office.head().post("/urgent-decisions", urgent).created().await["decidedBy"],
            "head_of_service"
        );
    }

    async fn a_reviewing_officer_corrects_a_review_and_nothing_else(database: &TestDatabase) {
        let office = Office::open(database, "derby").await;
        let case = format!("/cases/{}", office.booked("CH-1", json!({})).await.case);
        let events = format!("{case}/care-events");
        let officer = office.user("officer", Role::IndependentReviewingOfficer);
        let overview = officer.get(&format!("{case}/overview")).ok().await;
        let listed = officer.all("/cases").await;
        for view in [&officer.get(&case).ok().await, &overview["case"], &listed[0]] {
            assert_eq!(view["operations"], json!(["createCareEvent", "submitForm"]));
        }
        let episode = id(&officer.all(&events).await[0]);
        let review = id(&officer
            .post(&events, json!({ "kind": "review", "startedOn": "2026-02-02" }))
            .created()
            .await);
        let change = json!({ "startedOn": "2026-02-20" });
        assert_eq!(
            officer.patch(&format!("{events}/{review}"), &change).ok().await["startedOn"],
            "2026-02-20"
        );
        officer.patch(&format!("{events}/{episode}"), &change).await.expect(403);
    }
);
