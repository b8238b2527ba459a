//! Causes one error of each status, as the examples of the API description.

use jsonwebtoken::Algorithm;
use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::http::auth::provider::{Answers, Provider, SigningKey};
use crate::support::{Answered, NOW, TestApp, councils};

/// Each error under the name of its shared response.
pub(super) async fn exchanges() -> Vec<(String, Value)> {
    let limit = "{ hasty = { requests_per_second = 1, burst = 1 } }";
    let settings =
        [("PERMANENCE__LIMITS__CLIENTS", limit), ("PERMANENCE__SERVER__BODY_LIMIT", "1024")];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let worker = app.client("derby", Role::SocialWorker);
    let (child, name) = (json!({ "reference": "CH-20417" }), json!({ "givenName": "Wren" }));
    let created = worker.post("/cases", &child).await.expect(201);
    let case = created.header("location");
    worker.edit(case, &name).await.expect(200);
    let post = |kind: &str, body: String| {
        worker.request(Method::POST, "/cases").header("content-type", kind).raw(|it| it.body(body))
    };
    let requests = [
        (400, worker.get("/cases?limit=all")),
        (401, app.get(case)),
        (403, worker.post("/sittings", json!({ "heldOn": "2026-03-25" }))),
        (404, app.user("derby", "sw-2", Role::SocialWorker, &[]).get(case)),
        (406, worker.get(case).header("accept", "application/xml")),
        (409, worker.post("/cases", &child)),
        (412, worker.patch(case, &name).if_match(created.etag())),
        (413, post("application/json", " ".repeat(2000))),
        (415, post("application/xml", "<case/>".to_owned())),
        (422, worker.post("/cases", json!({ "reference": "CH-2", "dateOfBirth": "4 May" }))),
        (428, worker.patch(case, &name)),
    ];
    let mut errors = Vec::new();
    for (status, request) in requests {
        errors.push(request.await.expect(status));
    }
    errors.push(over_the_rate_limit(&app).await.expect(429));
    app.database().run("ALTER TABLE cases RENAME TO lost_cases").await;
    errors.push(worker.get(case).await.expect(500));
    errors.push(without_the_identity_provider().await.expect(503));
    let named = |it: &Answered| (format!("Problem{}", it.status), json!({ "response": it.json() }));
    errors.iter().map(named).collect()
}

async fn over_the_rate_limit(app: &TestApp) -> Answered {
    let hasty = app.user("derby", "hasty", Role::SocialWorker, &[]);
    for _ in 0..50 {
        let answer = hasty.get("/v1/councils").await;
        if answer.status != 200 {
            return answer;
        }
    }
    panic!("the rate limit was not reached");
}

async fn without_the_identity_provider() -> Answered {
    let key = SigningKey::new("one", Algorithm::ES256);
    let provider = Provider::start(&[&key]);
    provider.answer(Answers::Nothing);
    let app = provider.trusted(&[]).await;
    app.get("/v1/councils").token(&key.sign(&provider.claims())).await
}
