//! What a pack says about each child, and to whom.

use permanence_api::auth::Role;
use serde_json::json;

use super::pdf::{pages, paper};
use super::{Booked, Derby, page_with, with_poppler};
use crate::support::{Callers, NOW, TestApp, councils};

const ADMINISTRATOR: Role = Role::PanelAdministrator;

const REQUIRED: [&str; 4] = [
    "updated_single_assessment",
    "child_chronology",
    "last_statutory_review_minutes",
    "agency_ssw_report",
];

async fn seat_member(derby: &Derby<'_>, sitting: &str) {
    let present = json!([
        { "role": "head_of_service_specialist_services", "capacity": "member" },
        { "role": "iro_representative", "capacity": "member", "personRef": "test-panel_member" },
    ]);
    let body = json!({ "chair": "head_of_service_specialist_services", "present": present });
    derby
        .put(ADMINISTRATOR, &format!("/sittings/{sitting}/attendance"), body)
        .if_match("*")
        .await
        .expect(200);
}

with_poppler!(
    async fn guidance_is_not_among_the_findings(database: &TestDatabase) {
        const GUIDANCE: &str = "Age band gap";
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let clerk = app.client("bradford", ADMINISTRATOR).any_version();
        let case = clerk.case("CH-1").set("dateOfBirth", "2018-05-04").id().await;
        let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U3" });
        let episode = json!({ "kind": "episode", "startedOn": "2025-01-06", "details": details });
        clerk.post(&format!("/cases/{case}/care-events"), episode).created().await;
        let sitting = clerk.sitting("2026-03-24").id().await;
        let booking = clerk.booking(&case, &sitting, "special_guardianship_support").id().await;
        let judged = clerk.get(&format!("/bookings/{booking}")).ok().await;
        assert!(judged.to_string().contains(GUIDANCE), "{judged}");

        let request = clerk.get(&format!("/sittings/{sitting}/pack"));
        let (_, pack) = request.header("accept", "application/pdf").download().await;
        let text = pages(&pack).concat();
        assert!(text.contains("Findings") && !text.contains(GUIDANCE), "{text}");
    }

    async fn a_member_gets_the_agenda_a_summary_and_the_papers_under_their_name(
        database: &TestDatabase,
    ) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let member =
            json!({ "reference": "test-panel_member", "name": "Zoë Żółć", "kind": "staff" });
        derby.post(ADMINISTRATOR, "/people", member).created().await;
        let march = derby.sitting("2026-03-25").await;
        let wren = derby.child("Wren", &march).await;
        for document in REQUIRED {
            derby.submit(&wren, json!({ "document": document })).await;
        }
        for (kind, day, details) in [
            (
                "episode",
                "2025-01-06",
                json!({ "start": "S", "legalStatus": "C2", "placement": "U6" }),
            ),
            (
                "permanence_plan",
                "2025-04-01",
                json!({ "option": "adoption", "timescale": "By the summer" }),
            ),
        ] {
            let event = json!({ "kind": kind, "startedOn": day, "details": details });
            derby
                .post(ADMINISTRATOR, &format!("/cases/{}/care-events", wren.case), event)
                .created()
                .await;
        }

        let app = TestApp::with(database.clone(), councils(), "2026-03-25T16:00:00Z", &[]).await;
        let derby = Derby::of(&app);
        seat_member(&derby, &march).await;
        let decision = json!({ "outcome": "approved", "rationale": "Wren wants to stay.", "timescale": "2026-06-30" });
        derby
            .post(Role::PanelChair, &format!("/bookings/{}/decision", wren.booking), decision)
            .if_match("*")
            .created()
            .await;
        let april = derby.sitting("2026-04-29").await;
        let wren = Booked { booking: derby.book(&wren.case, &april).await, ..wren };
        derby.upload(&wren, "child_chronology", &paper("Born on a Thursday", "")).await;
        seat_member(&derby, &april).await;

        let pack = pages(&derby.pdf(Role::PanelMember, &april).await);

        for (page, number) in pack.iter().zip(1..) {
            assert!(page.contains("Copy for Zoë Żółć, 25 March 2026"), "{page}");
            assert!(page.contains(&format!("Page {number} of {}", pack.len())), "{page}");
        }
        assert!(pack[1].contains("agenda") && pack[1].contains("CH-Wren"), "{}", pack[1]);
        for part in [
            "1. Wren Example (CH-Wren)",
            "Looked after since: 6 January 2025",
            "Episode: Care order; Foster placement",
            "Permanence option: Adoption",
            "Timescale: By the summer",
            "25 March 2026 Approved Wren wants to stay.",
            "DER-",
        ] {
            assert!(pack[2].contains(part), "{part}: {}", pack[2]);
        }
        let number = page_with(&pack, "Born on a Thursday") + 1;
        assert!(pack[0].contains(&format!("chronology {number} ")), "{}", pack[0]);
        let earlier = pages(&derby.pdf(Role::PanelMember, &march).await).concat();
        assert!(!earlier.contains("Wren wants to stay."), "it was decided at this sitting");
    }

    async fn each_reader_gets_only_what_they_may_read_and_is_audited(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let sitting = derby.sitting("2026-03-25").await;
        let (wren, lark) =
            (derby.child("Wren", &sitting).await, derby.child("Lark", &sitting).await);
        derby.upload(&wren, "child_chronology", &paper("Open to all", "")).await;
        derby.upload(&wren, "written_legal_advice", &paper("Counsel advises", "")).await;
        derby.upload(&lark, "child_chronology", &paper("Hidden address", "")).await;
        seat_member(&derby, &sitting).await;
        let restriction = json!({ "restricted": true, "reason": "Her address must stay secret.", "people": ["test-head_of_service"] });
        derby
            .put(Role::HeadOfService, &format!("/cases/{}/restriction", lark.case), restriction)
            .if_match("*")
            .await
            .expect(200);

        let texts =
            ["Open to all", "No history is recorded", "Counsel advises", "Hidden address", "Lark"];
        for (role, count) in [
            (Role::SocialWorker, 0),
            (Role::PanelMember, 2),
            (Role::PanelChair, 3),
            (Role::LegalAdviser, 3),
            (Role::HeadOfService, 5),
        ] {
            let zip = derby.zip(role, &sitting).await;
            let zipped = zip.iter().flat_map(|(_, file)| pages(file)).collect::<String>();
            for pack in [pages(&derby.pdf(role, &sitting).await).concat(), zipped] {
                let shown: Vec<_> = texts.into_iter().filter(|text| pack.contains(text)).collect();
                assert_eq!(shown, texts[..count], "{role:?}");
                // Only the chair has a record, from their appointment.
                let reader = match role {
                    Role::PanelChair => "Rowan Ashdown".to_owned(),
                    _ => format!("test-{}", role.as_str()),
                };
                assert!(pack.contains(&format!("Copy for {reader}")), "{role:?}");
            }
        }

        for (child, readers) in [(&wren, 4), (&lark, 1)] {
            let path = format!("/audit-events?limit=200&caseId={}", child.case);
            let log = derby.get(Role::Auditor, &path).ok().await;
            let events = log["items"].as_array().unwrap().iter();
            let reads = events.filter(|event| event.to_string().contains("getSittingPack"));
            assert_eq!(reads.count(), 2 * readers, "{log:#}");
        }
    }

    async fn a_form_is_printed_once_for_siblings(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let (sitting, clerk) = (derby.sitting("2026-03-25").await, derby.by(ADMINISTRATOR));
        let wren = derby.child("Wren", &sitting).await;
        let ash = clerk.case("CH-Ash").id().await;
        let booking = clerk.booking(&ash, &sitting, "permanent_fostering_match");
        booking.set("withBookingId", &wren.booking).set("sameCarers", true).create().await;
        let content = json!({ "safeguardingIssues": "One allegation, unfounded." });
        let form = json!({ "form": "agency_ssw_report", "content": content });
        clerk.post(&format!("/cases/{ash}/form-submissions"), form).created().await;
        seat_member(&derby, &sitting).await;

        let pages = pages(&derby.pdf(Role::PanelMember, &sitting).await);
        let printed = page_with(&pages, "One allegation, unfounded.");
        assert!(pages[printed].to_lowercase().contains("safeguarding"), "{}", pages[printed]);
        assert!(page_with(&pages, "about the carers of all children") > printed);

        derby.upload(&wren, "agency_ssw_report", &paper("The signed last page", "")).await;
        let with_file =
            crate::reports::pack::pdf::pages(&derby.pdf(Role::PanelMember, &sitting).await);
        let file = page_with(&with_file, "The signed last page");
        assert!(page_with(&with_file, "One allegation, unfounded.") > file);
    }
);
