//! Generated clients and spreadsheets: what they send is understood, and what they get is what they can read.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, NOW, Spec, TestApp, councils};

/// `openapi-typescript` makes a field with a `default` required, so the description says the default in words.
#[test]
fn no_field_of_a_body_has_a_default() {
    let spec = Spec::of_this_build();
    for (name, schema) in spec.document()["components"]["schemas"].as_object().expect("schemas") {
        for (field, said) in schema["properties"].as_object().into_iter().flatten() {
            assert!(said.get("default").is_none(), "{name}.{field}");
        }
    }
}

on_both_databases!(
    /// The body is what the generated C# client (generator `csharp`, library `httpclient`) sends to change the team.
    async fn a_client_that_sends_null_for_unset_members_clears_nothing(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let body = json!({ "reference": "CH-1", "givenName": "Wren", "dateOfBirth": "2017-05-04", "team": "north" });
        let case = day.post(Role::HeadOfService, "/cases", &body).created().await;
        let path = day.path(&format!("/cases/{}", case["id"].as_str().expect("an id")));
        let patch = || day.by(Role::HeadOfService).request(Method::PATCH, &path).if_match("*");
        let sent = json!({ "givenName": null, "familyName": null, "dateOfBirth": null, "sex": null, "socialWorker": null,
            "team": "south", "service": null, "why": null, "clear": [] });
        let changed =
            patch().header("user-agent", "OpenAPI-Generator/1.0.0/csharp").json(&sent).ok().await;
        assert_eq!(
            (&changed["givenName"], &changed["dateOfBirth"], &changed["team"]),
            (&case["givenName"], &case["dateOfBirth"], &json!("south"))
        );
        // The same from a client without the header.
        patch().json(&sent).await.expect(422);
        assert_eq!(day.get(Role::HeadOfService, &path).ok().await["givenName"], "Wren");
        let cleared = patch().json(&json!({ "givenName": null })).ok().await;
        assert_eq!(
            (&cleared["givenName"], &cleared["dateOfBirth"]),
            (&json!(null), &case["dateOfBirth"])
        );
    }

    async fn every_list_is_a_table_for_spreadsheets(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        for number in 1..=60 {
            let body = json!({ "reference": format!("{number:04}"), "givenName": "=1+1", "familyName": "O'Finch, \"Wren\"" });
            day.post(Role::HeadOfService, "/cases", &body).await.expect(201);
        }
        let request = day.get(Role::HeadOfService, "/cases?sort=reference");
        let table = request.header("accept", "text/csv").await.expect(200);
        assert!(table.header("content-type").starts_with("text/csv"), "{:?}", table.headers);
        let lines: Vec<&str> = table.text.trim_start_matches('\u{feff}').lines().collect();
        assert_eq!(lines.len(), 61, "one line for each case, not only the first page");
        let column =
            |name: &str| lines[0].split(',').position(|column| column == name).expect("the column");
        let first: Vec<&str> = lines[1].split(',').collect();
        assert!(first[column("reference")].contains("0001"), "{}", lines[1]);
        assert_eq!(first[column("givenName")], "'=1+1", "a formula stays text");
        assert!(lines[1].contains("\"O'Finch, \"\"Wren\"\"\""), "{}", lines[1]);
    }
);

#[tokio::test]
async fn a_client_is_told_its_limit() {
    let limits = "{ case-system = { requests_per_second = 1, burst = 2 } }";
    let settings = [("PERMANENCE__LIMITS__CLIENTS", limits)];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let ask = async |subject: &str| {
        let token = app.mint(subject, &["derby"], &[Role::IntegrationClient], &[], 3600);
        app.get("/v1/councils/derby/events").token(&token).send().await
    };
    let first = ask("case-system").await.expect(200);
    assert_eq!(first.header("ratelimit-policy"), "\"caller\";q=2;w=2");
    assert!(first.header("ratelimit").starts_with("\"caller\";r=1;t="), "{:?}", first.headers);
    let mut last = ask("case-system").await;
    for _ in 0..20 {
        if last.status == 429 {
            break;
        }
        last = ask("case-system").await;
    }
    last.problem(429, "too_many_requests");
    assert_eq!(last.header("retry-after"), "1");
    let other = ask("other-system").await.expect(200);
    assert_eq!(other.header("ratelimit"), "", "nobody else has this limit");
}
