//! A draft shows only the children whom its caller may read, and the reads are recorded.

use super::*;
use crate::on_both_databases;
use crate::support::wait_until;

on_both_databases!(
    async fn callers_get_only_their_own_children_and_totals(database: &TestDatabase) {
        let (app, ids) = anytown(database, &[]).await;
        let body = request(&rulebook("8 weeks"));
        let worker = app.mint("sw-2", &["anytown"], &[Role::SocialWorker], &[], 3600);
        let own = send(&app, &worker, &body).await.expect(200);
        assert!(!own.text.contains("CH-1") && !own.text.contains("CH-2"), "{}", own.text);
        let own = &own.json()["draft"];
        assert_eq!((&own["cases"], &own["overdue"]), (&json!(3), &counts(0, 1)));
        assert_eq!(each(&own["joining"], "reference"), ["CH-3"]);
        // A chair reads the whole weekly list, but the records only of children on their sittings.
        let chair = send(&app, &app.token("anytown", Role::PanelChair), &body).await.expect(200);
        let chair = &chair.json()["draft"];
        assert_eq!((&chair["cases"], &chair["silent"]), (&json!(0), &json!([])));
        let officer = app.token("anytown", Role::CouncilOfficer);
        send(&app, &officer, &body).await.problem(403, "forbidden");
        // CH-5 is only counted.
        let auditor = app.client("anytown", Role::Auditor);
        let reads = async |case: &str| {
            let path = format!("{COUNCIL}/audit-events?caseId={case}&actor=sw-2");
            auditor.get(&path).ok().await["items"].take()
        };
        for case in [&ids[2], &ids[4]] {
            let logged = async || Some(reads(case).await).filter(|it| *it != json!([]));
            let events = wait_until(10, async || logged().await.ok_or("no read".to_owned())).await;
            assert_eq!(each(&events, "operation"), ["compareCouncils"]);
        }
        assert_eq!(reads(&ids[0]).await, json!([]));
    }

    async fn a_restricted_child_is_neither_named_nor_counted(database: &TestDatabase) {
        let (app, ids) = anytown(database, &[]).await;
        let head = app.client("anytown", Role::HeadOfService);
        let path = format!("{COUNCIL}/cases/{}/restriction", ids[1]);
        let version = head.get(&path).await.expect(200);
        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        head.put(&path, &restriction).if_match(version.etag()).await.expect(200);
        let token = app.token("anytown", Role::PanelAdministrator);
        let answer = send(&app, &token, &request(&rulebook("8 weeks"))).await.expect(200);
        assert!(!answer.text.contains("CH-2") && !answer.text.contains(&ids[1]), "{}", answer.text);
        let found = &answer.json()["draft"];
        assert_eq!((&found["cases"], &found["overdue"]), (&json!(4), &counts(1, 2)));
        assert_eq!(clause(found, "ANY-DRIFT-01")["appliesTo"], 3);
    }
);
