//! A child has one case, however the reference is spelled. If the match is ambiguous, it is reported and nothing is
//! changed.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::imports::{assert_adds_up, episodes, import, issues, texts};
use crate::on_both_servers;
use crate::support::{TestApp, text};

async fn open(app: &TestApp, reference: &str) -> Value {
    app.client("derby", Role::HeadOfService).case(reference).id().await.into()
}

async fn events(app: &TestApp, case: &Value) -> usize {
    let path = format!("/cases/{}/care-events", text(case));
    app.client("derby", Role::HeadOfService).get(&path).items().await.len()
}

on_both_servers!(
    async fn leading_zeros_and_case_do_not_create_a_second_case(app: &TestApp) {
        let (number, letters) = (open(app, "000732").await, open(app, "ab12").await);
        let rows = episodes("732,01/05/2024,S,C2,N1,U6,PR1,,\nAB12,01/05/2024,S,C2,N1,U6,PR1,,\n");
        let done = import(app, texts(&[("episodes.csv", &rows)])).await;
        assert_adds_up(app, &done).await;
        assert_eq!(done["result"]["casesCreated"], 0, "{done}");
        assert_eq!((events(app, &number).await, events(app, &letters).await), (1, 1));
    }

    async fn an_exact_reference_takes_precedence(app: &TestApp) {
        let (short, long) = (open(app, "732").await, open(app, "0732").await);
        let done = import(
            app,
            texts(&[("episodes.csv", &episodes("0732,01/05/2024,S,C2,N1,U6,PR1,,\n"))]),
        )
        .await;
        assert_eq!(done["result"]["casesCreated"], 0, "{done}");
        assert_eq!((events(app, &short).await, events(app, &long).await), (0, 1));
    }

    async fn an_ambiguous_reference_is_reported_and_changes_no_case(app: &TestApp) {
        let (short, long) = (open(app, "732").await, open(app, "0732").await);
        let done = import(
            app,
            texts(&[("episodes.csv", &episodes("000732,01/05/2024,S,C2,N1,U6,PR1,,\n"))]),
        )
        .await;
        assert_eq!(
            (&done["result"]["casesCreated"], &done["result"]["eventsCreated"]),
            (&json!(0), &json!(0)),
            "{done}"
        );
        let lines = issues(app, &done, "&rule=case_ambiguous").await;
        assert_eq!((lines.len(), &lines[0]["severity"]), (1, &json!("error")));
        assert_eq!((events(app, &short).await, events(app, &long).await), (0, 0));
    }

    async fn a_child_who_is_only_in_reviews_needs_an_existing_case(app: &TestApp) {
        let known = open(app, "7").await;
        let reviews = "CHILD,DOB,REVIEW,REVIEW_CODE\n7,,20/05/2024,PN1\n8,,20/05/2024,PN1\n";
        let done = import(app, texts(&[("reviews.csv", reviews)])).await;
        assert_adds_up(app, &done).await;
        let result = &done["result"];
        assert_eq!(
            (&result["casesCreated"], &result["rowsUsed"], &result["rowsNotUsed"]),
            (&json!(0), &json!(1), &json!(1)),
            "{done}"
        );
        assert_eq!(events(app, &known).await, 1);
    }
);
