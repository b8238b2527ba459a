//! Agendas, minutes and letters as pages: what people typed stays text, and what was issued never changes.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::follow_ups;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

/// A name that would be markup, a formula or a placeholder if it were not text.
const NAME: &str = "<b>Wren</b> {{ 7 * 7 }} & *Finch*";

/// A page in this media type.
async fn page(day: &Day, role: Role, path: &str, media_type: &str) -> Answered {
    day.get(role, path).header("accept", media_type).await
}

/// A case that Derby's panel decided on 25 March, at 16:00 on that day: the sitting and the decision.
async fn decided(database: &TestDatabase) -> (Day, String, Value) {
    let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = before.make_sittings("2026-03-01", "2026-03-31").await;
    let sitting = sittings[0].1.clone();
    let child = json!({ "reference": "CH-1", "givenName": NAME, "socialWorker": "test-social_worker", "team": "north" });
    let child = id(&before.post(Role::HeadOfService, "/cases", &child).created().await);
    let item = id(&book(&before, &booking(&child, &sitting, "permanent_fostering_match")).await);
    submit(&before, &item, &MATCH_PAPERS).await;
    drop(before);
    let day = Day::at(database, "derby", "2026-03-25T16:00:00Z").await;
    let there = json!({ "present": [{ "role": "social_worker", "capacity": "presenter", "personRef": "test-social_worker" }] });
    attend(&day, &sitting, &there).await;
    let path = format!("/bookings/{item}");
    let body = json!({ "outcome": "approved", "rationale": "# It meets\n<script>alert(1)</script> the child's needs.",
        "conditions": ["Contact is reviewed."], "actions": [{ "action": "tell_the_child", "dueOn": "2026-04-01" }] });
    let made = day
        .change(Role::PanelChair, &path, &format!("{path}/decision"), &body)
        .await
        .expect(201)
        .json();
    (day, sitting, made)
}

on_both_databases!(
    async fn an_agenda_is_a_page_to_print(database: &TestDatabase) {
        let (day, sitting, _) = decided(database).await;
        let path = format!("/sittings/{sitting}/agenda/page");
        let html = page(&day, Role::PanelChair, &path, "text/html").await.expect(200);
        assert!(html.header("content-type").starts_with("text/html"));
        assert!(html.header("content-security-policy").starts_with("default-src 'none'"));
        assert!(html.header("content-disposition").contains("agenda-2026-03-25.html"));
        for part in
            ["Wednesday 25 March 2026", "&lt;b&gt;Wren&lt;/b&gt; {{ 7 * 7 }} &amp; *Finch*", "CH-1"]
        {
            assert!(html.text.contains(part), "{part}: {}", html.text);
        }
        let pdf = page(&day, Role::PanelChair, &path, "application/pdf").await.expect(200);
        assert!(pdf.text.starts_with("%PDF-") && pdf.header("content-type") == "application/pdf");
        page(&day, Role::PanelChair, &path, "text/csv").await.problem(406, "not_acceptable");
        let agenda = day.get(Role::PanelChair, &format!("/sittings/{sitting}/agenda")).ok().await;
        assert_eq!(
            agenda["entries"][0]["presenters"],
            json!([{ "role": "social_worker", "name": null }])
        );
    }

    async fn only_the_record_of_minutes_offers_their_approval(database: &TestDatabase) {
        let (_, _, made) = decided(database).await;
        for (kind, is_offered) in [("record", true), ("distribution", false)] {
            let minutes = follow_ups(&made, kind)
                .into_iter()
                .find(|one| one["code"] == "minutes")
                .expect("minutes");
            assert_eq!(
                minutes["operations"].to_string().contains("approveMinutes"),
                is_offered,
                "{minutes}"
            );
        }
    }

    async fn a_letter_stays_as_it_was_issued(database: &TestDatabase) {
        let (day, _, made) = decided(database).await;
        let letter = follow_ups(&made, "letter")[0].clone();
        let (code, path) =
            (letter["code"].as_str().expect("a code"), format!("/letters/{}", id(&letter)));
        let template = format!("/letter-templates/{code}");
        let known = day.get(Role::PanelChair, &template).ok().await;
        assert_eq!(known["own"], false);
        let listed = day.get(Role::PanelChair, "/letter-templates").ok().await;
        assert_eq!(
            listed["items"],
            json!([known]),
            "a council finds the codes before it has saved a template"
        );
        let put = async |text: &str, etag: Option<&str>| {
            let put = day.put(Role::PanelAdministrator, &template, json!({ "text": text }));
            match etag {
                Some(etag) => put.if_match(etag).send().await,
                None => put.send().await,
            }
        };
        let wrong = put("# Dear\n\n{{ child.shoeSize }}", None).await;
        assert_eq!(wrong.faults(), [("/text".to_owned(), "invalid_template".to_owned())]);
        assert!(wrong.text.contains("Line 3"), "{}", wrong.text);
        let text = "# Dear {{ child.name }}\n\nThe panel said: **{{ decision.outcome }}**\n\n{{ decision.rationale }}";
        let own = put(text, None).await.expect(200);
        put(text, None).await.problem(428, "precondition_required");

        let draft = json!({ "facts": { "childName": "Wren", "addresseeNames": ["Ash"], "decisionDate": "2026-03-25", "outcome": "approved",
            "rationale": "It fits.", "panelChairName": "Rowan Ashdown" } });
        let act = async |verb: reqwest::Method, path: &str, etag: &str, body: &Value| {
            day.by(Role::PanelAdministrator).request(verb, path).if_match(etag).json(body).await
        };
        act(reqwest::Method::PUT, &format!("{path}/draft"), "\"v1\"", &draft).await.expect(200);
        let sent = json!({ "sentTo": ["foster_carer"] });
        let completion = format!("/follow-ups/{}/completion", id(&letter));
        act(reqwest::Method::POST, &completion, "\"v2\"", &sent).await.expect(200);
        let page_path = format!("{path}/page");
        let first = page(&day, Role::PanelChair, &page_path, "text/html").await.expect(200).text;
        for part in [
            "<h1>Dear &lt;b&gt;Wren&lt;/b&gt; {{ 7 * 7 }} &amp; *Finch*</h1>",
            "<strong>Approved</strong>",
            "&lt;script&gt;",
        ] {
            assert!(first.contains(part), "{part}: {first}");
        }
        assert!(!first.contains("<h1>It meets") && !first.contains("<script"), "{first}");
        put("Another text for {{ child.name }}", Some(own.etag())).await.expect(200);
        assert_eq!(
            page(&day, Role::PanelChair, &page_path, "text/html").await.expect(200).text,
            first
        );
        let example = page(&day, Role::PanelChair, &format!("{template}/page"), "text/html")
            .await
            .expect(200)
            .text;
        assert!(example.contains("Another text for Wren Finch"), "{example}");
    }

    async fn minutes_are_drafted_approved_sent_and_corrected(database: &TestDatabase) {
        let (day, sitting, made) = decided(database).await;
        let drafts = format!("/sittings/{sitting}/minutes");
        let draft = day.post(Role::PanelAdministrator, &drafts, json!({})).created().await;
        assert_eq!(
            (&draft["minutes"]["status"], &draft["entries"][0]["decision"]["outcome"]),
            (&json!("draft"), &json!("approved"))
        );
        assert!(
            draft["entries"][0]["decision"]["actions"].to_string().contains("tell_the_child"),
            "{draft}"
        );
        day.post(Role::PanelAdministrator, &drafts, json!({})).await.problem(409, "conflict");

        let path = format!("/minutes/{}", id(&draft["minutes"]));
        let patch = async |role, body: &Value| {
            let etag = day.get(role, &path).await.expect(200).etag().to_owned();
            day.patch(role, &path, body).if_match(&etag).await
        };
        let item = &draft["entries"][0]["bookingId"];
        let said = json!({ "opening": "The last minutes were agreed.", "refresh": true,
            "entries": [{ "bookingId": item, "discussion": "The plan was presented." }] });
        let view = patch(Role::PanelAdministrator, &said).await.expect(200).json();
        assert_eq!(view["entries"][0]["discussion"], "The plan was presented.");
        let secret = json!({ "entries": [{ "bookingId": item, "privileged": "Counsel advised against it." }] });
        let wrong = patch(Role::PanelAdministrator, &secret).await;
        assert_eq!(
            wrong.faults(),
            [("/entries/0/privileged".to_owned(), "not_allowed".to_owned())]
        );
        let view = patch(Role::HeadOfService, &secret).await.expect(200).json();
        assert_eq!(
            (&view["entries"][0]["privileged"], &view["opening"]),
            (&secret["entries"][0]["privileged"], &said["opening"])
        );
        let seen = day.get(Role::PanelAdministrator, &path).ok().await;
        assert_eq!(seen["entries"][0]["privileged"], Value::Null);

        let act = async |role, what: &str, body: &Value| {
            day.change(role, &path, &format!("{path}/{what}"), body).await
        };
        let sending = json!({ "sentTo": ["panel_chair", "social_worker", "team_manager"] });
        act(Role::PanelAdministrator, "distribution", &sending).await.problem(409, "conflict");
        let wrong = act(Role::PanelAdministrator, "approval", &json!({})).await;
        assert_eq!(wrong.faults(), [("/onBehalfOf".to_owned(), "required".to_owned())]);
        let chair = json!({ "onBehalfOf": "Rowan Ashdown" });
        let view = act(Role::PanelAdministrator, "approval", &chair).await.expect(200).json();
        assert_eq!(
            (&view["minutes"]["status"], &view["minutes"]["approvedBy"]),
            (&json!("approved"), &chair["onBehalfOf"])
        );
        patch(Role::PanelAdministrator, &json!({ "closing": "Too late." }))
            .await
            .problem(409, "conflict");
        // The records that Derby's policy requires for the decision follow.
        act(Role::PanelAdministrator, "distribution", &sending).await.expect(200);
        let decision = day.get(Role::PanelChair, &format!("/decisions/{}", id(&made))).ok().await;
        let minutes =
            follow_ups(&decision, "record").into_iter().find(|one| one["code"] == "minutes");
        assert_eq!(minutes.expect("minutes")["details"]["approvedByChairOn"], "2026-03-25");
        let copies =
            follow_ups(&decision, "distribution").into_iter().find(|one| one["code"] == "minutes");
        assert_eq!(copies.expect("a distribution")["status"], "completed_on_time");

        let main = page(&day, Role::HeadOfService, &format!("{path}/page"), "text/html")
            .await
            .expect(200)
            .text;
        assert!(
            main.contains("The plan was presented.") && main.contains("Approved by Rowan Ashdown"),
            "{main}"
        );
        assert!(!main.contains("Counsel advised"), "{main}");
        let part = format!("{path}/page?part=restricted");
        assert!(
            page(&day, Role::HeadOfService, &part, "text/html")
                .await
                .expect(200)
                .text
                .contains("Counsel advised")
        );
        assert!(
            !page(&day, Role::PanelAdministrator, &part, "text/html")
                .await
                .expect(200)
                .text
                .contains("Counsel advised")
        );
        assert!(
            page(&day, Role::HeadOfService, &part, "application/pdf")
                .await
                .expect(200)
                .text
                .starts_with("%PDF-")
        );

        let wrong = day.post(Role::PanelAdministrator, &drafts, json!({})).await;
        assert_eq!(wrong.faults(), [("/reason".to_owned(), "required".to_owned())]);
        let why = json!({ "reason": "A name was spelt wrong." });
        let second = day.post(Role::PanelAdministrator, &drafts, &why).created().await;
        assert_eq!(
            (&second["minutes"]["revision"], &second["opening"]),
            (&json!(2), &said["opening"])
        );
        let at = format!("/minutes/{}", id(&second["minutes"]));
        day.change(Role::PanelChair, &at, &format!("{at}/approval"), &json!({})).await.expect(200);
        let all = day.get(Role::PanelChair, &drafts).ok().await;
        let states: Vec<&Value> =
            all["items"].as_array().expect("revisions").iter().map(|one| &one["status"]).collect();
        assert_eq!(states, ["superseded", "approved"]);
        let audit = day.get(Role::Auditor, "/audit-events?limit=200").await.expect(200).text;
        assert!(!audit.contains("Counsel advised"), "privileged text is not in the audit log");
    }
);
