//! A chair has the business of their own panel and sittings, and decides nothing else.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CHAIR, Derby, MATCH, appoint, attendance, heard, tasks};
use crate::on_both_databases;
use crate::support::{Client, TestApp, councils, id, text};

on_both_databases!(
    async fn the_role_alone_makes_no_one_a_chair(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (case, sitting) =
            (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
        let (unbooked, booking) = (
            day.child("Ash", json!({})).await,
            format!("/bookings/{}", day.book(&case, &sitting, json!({})).await),
        );
        let [chair, other] = ["chair", "other"].map(|it| day.user(it, Role::PanelChair));
        let seat =
            json!({ "present": [{ "role": CHAIR, "capacity": "member", "personRef": "other" }] });
        let reads = async |user: &Client| {
            let me = user.get("/v1/me").ok().await;
            let all = me["permissions"].as_array().unwrap().iter();
            let all =
                all.filter(|it| it["cases"] == json!(["all"])).map(|it| text(&it["permission"]));
            (all.collect::<Vec<_>>(), me["warnings"][0]["code"].clone())
        };
        other.get(&booking).await.expect(404);
        other.put(&format!("/sittings/{sitting}/attendance"), &seat).await.expect(422);
        let decision = json!({ "outcome": "approved", "rationale": "She is settled." });
        other.post(&format!("{booking}/decision"), decision).await.expect(404);
        assert_eq!(
            reads(&other).await,
            (vec!["policy.read".to_owned()], json!("chair_not_appointed"))
        );
        assert!(!day.open_to(&case, "").await.contains(&"panel_chair".to_owned()));
        assert_eq!(tasks(&day.clerk, "appoint_chair").await.len(), 1);

        appoint(&day, "chair", "2026-03-02", None).await;
        assert!(tasks(&day.clerk, "appoint_chair").await.is_empty());
        let (all, warning) = reads(&chair).await;
        assert_eq!(all, ["policy.read", "exceptions.read", "reports.read", "exceptions.count"]);
        assert_eq!(warning, Value::Null);
        assert_eq!(day.open_to(&case, "chair").await, ["seat", "chair", "weekly_list"]);
        assert_eq!(day.open_to(&unbooked, "chair").await, ["weekly_list"]);
        chair.get(&booking).ok().await;
        chair.get(&format!("/cases/{unbooked}")).await.expect(404);
        assert_eq!(chair.all("/overdue-children?list=tracker").await.len(), 2);

        other.get(&booking).await.expect(404);
        assert!(other.all("/overdue-children?list=tracker").await.is_empty());
        // They cannot give themselves the business either.
        let own = json!({ "role": CHAIR, "name": "Kit Harrow", "personRef": "other" });
        other.post("/members", &own).await.expect(422);
        chair.post("/members", &own).await.expect(422);
        other.put(&format!("/sittings/{sitting}/attendance"), seat).await.expect(422);
        assert_eq!(
            other.get(&format!("/sittings/{sitting}")).ok().await["sitting"]["operations"],
            json!([])
        );
    }

    async fn the_administrator_lists_the_chair_where_the_policy_names_no_such_post(
        database: &TestDatabase,
    ) {
        let app = TestApp::with(database.clone(), councils(), "2026-03-02T09:00:00Z", &[]).await;
        let clerk = app.user("somerset", "clerk", Role::PanelAdministrator, &[]);
        let (case, sitting) =
            (clerk.case("SO-1").id().await, clerk.sitting("2026-03-19").id().await);
        clerk.booking(&case, &sitting, "permanent_fostering_match").create().await;
        let seat = |role: &str, person: &str| json!({ "role": role, "capacity": "member", "personRef": person });
        let present = [seat("operations_manager_cla", "listed"), seat("iro_manager", "member")];
        clerk
            .attend(&sitting, &json!({ "present": present, "chair": "operations_manager_cla" }))
            .await;
        for (person, is_chair) in [("listed", true), ("member", false)] {
            let user = app.user("somerset", person, Role::PanelChair, &[]);
            let place = json!({ "location": "Room 2" });
            let changed = user.patch(&format!("/sittings/{sitting}"), place).if_match("*").await;
            assert_eq!(changed.status == 200, is_chair, "{person}: {}", changed.text);
        }
    }

    async fn a_chair_does_not_gain_a_past_sitting_by_their_own_entry(database: &TestDatabase) {
        let [case, sitting, ..] = heard(database).await;
        let day = Derby::on(database, "2026-04-04").await;
        let (other, path) =
            (day.user("other", Role::PanelChair), format!("/sittings/{sitting}/attendance"));
        let entry = |role: &str, capacity: &str| {
            attendance(&[json!({ "role": role, "capacity": capacity, "personRef": "other" })])
        };
        let refused = [(String::new(), "post_not_held".into())];
        let observer = entry("iro_representative", "observer");
        assert_eq!(other.put(&path, &observer).await.faults(), refused);
        other.get(&format!("/cases/{case}")).await.expect(404);

        // The administrator can add them, but that does not let them take the chair.
        day.clerk.put(&path, &observer).ok().await;
        assert_eq!(other.put(&path, entry(CHAIR, "member")).await.faults(), refused);
        day.user("chair", Role::PanelChair).put(&path, attendance(&[])).ok().await;
        appoint(&day, "other", "2026-01-01", None).await;
        other.put(&path, &observer).ok().await;
    }

    async fn a_deputy_for_one_item_cannot_list_themselves_for_the_others(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let own = day.book(&day.child("Wren", json!({})).await, &sitting, json!({})).await;
        let other = day.child("Ash", json!({})).await;
        day.book(&other, &sitting, json!({})).await;
        let list = |booking: Option<&String>| {
            attendance(&[
                json!({ "role": CHAIR, "capacity": "member", "personRef": "deputy", "bookingId": booking }),
            ])
        };
        day.clerk.attend(&sitting, &list(Some(&own))).await;
        let (deputy, path) =
            (day.user("deputy", Role::PanelChair), format!("/sittings/{sitting}/attendance"));
        deputy.put(&path, list(Some(&own))).ok().await;
        let refused = deputy.put(&path, list(None)).await;
        assert_eq!(refused.faults(), [("/present/2/personRef".into(), "post_not_held".into())]);
        deputy.get(&format!("/cases/{other}")).await.expect(404);
    }

    async fn those_who_heard_an_adjourned_item_keep_it_when_it_moves(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        appoint(&day, "next", "2026-01-01", None).await;
        let (case, sitting) =
            (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
        let booking = day.book(&case, &sitting, json!({})).await;
        day.report_on_carers(&case, "Robin Heath").await;
        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&sitting, &[]).await;
        let path = format!("/bookings/{booking}");
        let advice = json!({ "givenBy": "local_authority_lawyer", "advice": "The order can end." });
        let lawyer = day.user("lawyer", Role::LegalAdviser);
        lawyer.post(&format!("{path}/legal-advice"), advice).success().await;
        let adjournment = json!({ "reason": "Time ran out." });
        day.clerk.post(&format!("{path}/adjournment"), adjournment).success().await;
        let minutes = day.minute(&sitting, &booking, "Heard in part.").await;
        let privileged =
            json!({ "entries": [{ "bookingId": booking, "privileged": "Seek an order." }] });
        day.head.patch(&minutes, privileged).ok().await;

        for (today, to) in [("2026-03-26", "2026-04-22"), ("2026-03-27", "2026-05-27")] {
            let day = Derby::on(database, today).await;
            let to =
                json!({ "sittingId": day.clerk.sitting(to).id().await, "reason": "To go on." });
            day.clerk.post(&format!("{path}/relocation"), to).success().await;
            let read =
                async |who: &str, role: Role, path: &str| day.user(who, role).get(path).await.text;
            assert!(read("member", Role::PanelMember, &minutes).await.contains("Heard in part."));
            assert!(!read("absent", Role::PanelMember, &minutes).await.contains("Heard in part."));
            assert!(read("chair", Role::PanelChair, &minutes).await.contains("Seek an order."));
            let advice = read("chair", Role::PanelChair, &format!("{path}/legal-advice")).await;
            assert!(advice.contains("The order can end."), "{advice}");
            assert_eq!(day.open_to(&case, "member").await, ["seat"]);
        }

        let day = Derby::on(database, "2026-06-18").await;
        for (who, role) in [("member", Role::PanelMember), ("chair", Role::PanelChair)] {
            let reader = day.user(who, role);
            reader.get(&format!("/cases/{case}")).await.expect(404);
            let text = reader.get(&minutes).await.text;
            assert!(text.contains("Heard in part.") && !text.contains("Seek an order."), "{text}");
        }
    }

    async fn a_chair_keeps_their_sitting_for_twelve_weeks(database: &TestDatabase) {
        appoint(
            &Derby::on(database, "2026-03-01").await,
            "chair",
            "2026-01-01",
            Some("2026-03-31"),
        )
        .await;
        let [case, sitting, booking, _] = heard(database).await;

        let day = Derby::on(database, "2026-06-01").await;
        appoint(&day, "next", "2026-04-01", None).await;
        let later = day.clerk.sitting("2026-06-24").id().await;
        let theirs = day.book(&day.child("Ash", json!({})).await, &later, json!({})).await;
        let (chair, minutes) = (
            day.user("chair", Role::PanelChair),
            day.minute(&sitting, &booking, "Heard in full.").await,
        );
        chair.get(&format!("/bookings/{theirs}")).await.expect(404);
        let send = tasks(&day.clerk, "minutes").await.remove(0);
        day.clerk.post(&format!("/follow-ups/{}/completion", id(&send)), json!({})).ok().await;
        let task = tasks(&chair, "approve_minutes").await.remove(0);
        chair.get(&format!("/follow-ups/{}", id(&task))).ok().await;
        chair.post(&format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
        assert_eq!(day.clerk.get(&minutes).ok().await["minutes"]["status"], "approved");

        for (on, status, reasons) in
            [("2026-06-17", 200, &["papers", "chair"][..]), ("2026-06-18", 404, &["papers"])]
        {
            let day = Derby::on(database, on).await;
            day.user("chair", Role::PanelChair).get(&format!("/cases/{case}")).await.expect(status);
            assert_eq!(day.open_to(&case, "chair").await, reasons);
        }
    }

    async fn only_the_chair_of_the_item_or_the_head_of_service_changes_its_decision(
        database: &TestDatabase,
    ) {
        let [.., decision] = heard(database).await;
        let day = Derby::on(database, "2026-07-03").await;
        appoint(&day, "next", "2026-07-01", None).await;
        let (path, reason) = (format!("/decisions/{decision}"), "The wrong outcome was entered.");
        let next = day.user("next", Role::PanelChair);
        assert_eq!(next.get(&path).ok().await["operations"], json!([]));
        let refused = next.post(&format!("{path}/withdrawal"), json!({ "reason": reason })).await;
        assert_eq!(refused.faults(), [("".into(), "post_not_held".into())]);
        let right = json!({ "reason": reason, "decision": { "outcome": "rejected", "rationale": "It is too soon." } });
        let made = day.head.post(&format!("{path}/correction"), right).created().await;
        assert_eq!([&made["outcome"], &made["decidedOn"]], ["rejected", "2026-03-25"]);
    }

    async fn a_deputy_who_was_absent_cannot_approve_the_minutes(database: &TestDatabase) {
        let [_, sitting, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-26").await;
        let term = json!({ "role": "deputy_head_of_service_fieldwork", "name": "Kit Harrow", "personRef": "deputy", "fromOn": "2026-01-01" });
        day.clerk.post("/members", term).created().await;
        let approval = format!("{}/approval", day.minute(&sitting, &booking, "Heard.").await);
        day.user("deputy", Role::PanelChair).post(&approval, json!({})).await.expect(422);
        day.user("chair", Role::PanelChair).post(&approval, json!({})).ok().await;
    }

    async fn the_administrator_can_withdraw_an_urgent_decision_that_she_entered(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let urgent = json!({ "caseId": day.child("Wren", json!({})).await, "requestType": "special_guardianship_support",
            "decidedBy": "head_of_service", "onBehalfOf": "Harper Example", "outcome": "approved", "rationale": "It suits.", "reason": "The court sits first." });
        let made = day.clerk.post("/urgent-decisions", urgent).created().await;
        let offers =
            day.clerk.get(&format!("/decisions/{}", id(&made))).ok().await["operations"].take();
        assert!(offers.as_array().unwrap().contains(&json!("withdrawDecision")));
        day.clerk
            .post(
                &format!("/decisions/{}/withdrawal", id(&made)),
                json!({ "reason": "The wrong child." }),
            )
            .ok()
            .await;
    }

    async fn a_panel_without_a_post_for_its_chair_can_appoint_one(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let clerk = day.app.client("somerset", Role::PanelAdministrator);
        clerk.sitting("2026-03-26").create().await;
        assert!(
            tasks(&clerk, "appoint_chair").await[0].to_string().contains("such as panel chair")
        );
        clerk
            .post(
                "/members",
                json!({ "role": "panel_chair", "name": "Rowan Ashdown", "personRef": "chair" }),
            )
            .created()
            .await;
        assert!(tasks(&clerk, "appoint_chair").await.is_empty());
    }

    async fn the_chair_of_another_sitting_cannot_keep_an_item_on_the_list(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        appoint(&day, "chair", "2026-03-02", None).await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking =
            day.clerk.booking(&day.child("Wren", json!({})).await, &sitting, MATCH).id().await;

        let day = Derby::on(database, "2026-03-19").await;
        let path = format!("/bookings/{booking}/removal-override");
        let body = json!({ "requestedBy": "team_manager", "decidedBy": CHAIR, "reason": "The papers come on Friday." });
        day.user("other", Role::PanelChair).post(&path, &body).await.expect(404);
        let kept = day.user("chair", Role::PanelChair).post(&path, &body).ok().await;
        assert_eq!(kept["booking"]["status"], "listed");
    }

    async fn a_withdrawn_booking_and_a_new_name_end_what_a_seat_shows(database: &TestDatabase) {
        let [case, sitting, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-25").await;
        let wrong = day.child("Ash", json!({})).await;
        let booked = day.clerk.booking(&wrong, &sitting, MATCH).id().await;
        let member = day.user("member", Role::PanelMember);
        member.get(&format!("/cases/{wrong}")).ok().await;
        day.clerk
            .post(
                &format!("/bookings/{booked}/withdrawal"),
                json!({ "reason": "The wrong child." }),
            )
            .ok()
            .await;
        member.get(&format!("/cases/{wrong}")).await.expect(404);
        assert!(day.open_to(&wrong, "member").await.is_empty());

        let day = Derby::on(database, "2026-10-12").await;
        let (member, path) =
            (day.user("member", Role::PanelMember), format!("/bookings/{booking}"));
        member.get(&path).ok().await;
        assert_eq!(day.open_to(&case, "member").await, ["papers"]);
        day.sync("Wren", json!({ "familyName": "Newname" })).await;
        member.get(&path).await.expect(404);
        assert!(day.open_to(&case, "member").await.is_empty());
    }

    async fn an_urgent_decision_without_a_named_post_waits_for_the_panel(database: &TestDatabase) {
        let on = async |day: &str| {
            let now = format!("{day}T15:00:00Z");
            TestApp::with(database.clone(), councils(), &now, &[]).await
        };
        let overdue = async |app: &TestApp| {
            let rows = app
                .client("bradford", Role::HeadOfService)
                .all("/exceptions?code=postponed_request_overdue")
                .await;
            !rows.is_empty()
        };
        let app = on("2026-03-02").await;
        let clerk = app.client("bradford", Role::PanelAdministrator).any_version();
        let case = clerk.case("CH-1").id().await;
        let [first, _, third] = [
            clerk.sitting("2026-03-10").id().await,
            clerk.sitting("2026-03-17").id().await,
            clerk.sitting("2026-04-07").id().await,
        ];
        let booking = clerk.booking(&case, &first, MATCH).id().await;
        app.client("bradford", Role::HeadOfService)
            .any_version()
            .post(&format!("/bookings/{booking}/deferral"), json!({ "reason": "No report." }))
            .ok()
            .await;

        let app = on("2026-04-01").await;
        assert!(overdue(&app).await);
        let urgent = json!({ "caseId": case, "requestType": MATCH, "outcome": "approved", "rationale": "It cannot wait." });
        let refused = app
            .user("bradford", "other", Role::PanelChair, &[])
            .post("/urgent-decisions", &urgent)
            .await;
        assert_eq!(refused.faults(), [("/decidedBy".into(), "post_not_held".into())]);
        let made = app
            .client("bradford", Role::HeadOfService)
            .post("/urgent-decisions", &urgent)
            .created()
            .await;
        assert!(
            made["findings"]
                .as_array()
                .unwrap()
                .iter()
                .any(|it: &Value| it["code"] == "awaits_panel")
        );
        assert!(overdue(&app).await);
        let clerk = app.client("bradford", Role::PanelAdministrator).any_version();
        assert_eq!(text(&tasks(&clerk, "ratify_urgent_decision").await[0]["dueOn"]), "2026-04-07");
        clerk
            .post(
                &format!("/bookings/{booking}/relocation"),
                json!({ "sittingId": third, "reason": "It is ready." }),
            )
            .ok()
            .await;
        assert!(!overdue(&app).await && tasks(&clerk, "ratify_urgent_decision").await.is_empty());
    }

    async fn a_closed_case_is_reopened_before_its_ratification_is_booked(database: &TestDatabase) {
        let on = async |day: &str| {
            TestApp::with(database.clone(), councils(), &format!("{day}T15:00:00Z"), &[]).await
        };
        let app = on("2026-03-02").await;
        let clerk = app.client("bradford", Role::PanelAdministrator);
        let case = clerk.case("CH-1").id().await;
        let urgent = json!({ "caseId": case, "requestType": MATCH, "outcome": "approved", "rationale": "It cannot wait." });
        app.client("bradford", Role::HeadOfService)
            .post("/urgent-decisions", urgent)
            .created()
            .await;
        assert_eq!(tasks(&clerk, "ratify_urgent_decision").await.len(), 1);

        let app = on("2026-03-06").await;
        let clerk = app.client("bradford", Role::PanelAdministrator).any_version();
        let step = async || {
            let own = clerk.get("/tasks?mine=true&code=ratify_urgent_decision").items().await;
            text(&own[0]["nextOperation"])
        };
        clerk.put(&format!("/cases/{case}/closure"), json!({ "reason": "Left care." })).ok().await;
        assert_eq!(step().await, "reopenCase");
        let reason = json!({ "reason": "The panel must ratify." });
        clerk.post(&format!("/cases/{case}/reopening"), reason).ok().await;
        assert_eq!(step().await, "createBooking");
        clerk.booking(&case, &clerk.sitting("2026-03-24").id().await, MATCH).create().await;
        assert!(tasks(&clerk, "ratify_urgent_decision").await.is_empty());
    }

    async fn booking_a_restricted_child_asks_at_once_to_admit_the_panel(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        appoint(&day, "chair", "2026-03-02", None).await;
        day.clerk
            .person("clerk", "Ellis Marlow")
            .set("roles", ["panel_administrator"])
            .create()
            .await;
        let (case, sitting) =
            (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
        day.restrict(&case).await;
        day.worker("sw-Wren").booking(&case, &sitting, MATCH).create().await;
        for (person, post) in [("chair", "panel_chair"), ("Ellis Marlow", "panel_administrator")] {
            let task = tasks(&day.head, "give_case_access").await.remove(0);
            assert!(task["details"]["posts"].as_array().unwrap().contains(&json!(post)), "{task}");
            day.head
                .post(
                    &format!("/cases/{case}/access"),
                    json!({ "person": person, "reason": "Hears the child." }),
                )
                .created()
                .await;
        }
        assert!(tasks(&day.head, "give_case_access").await.is_empty());
    }
);
