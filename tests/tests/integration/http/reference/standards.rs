//! What browsers, proxies and clients that follow the description can rely on.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::json;

use super::{items, text};
use crate::databases::TestDatabase;
use crate::support::{NOW, Spec, TestApp, councils};

const ORIGIN: &str = "https://panels.example";

#[tokio::test]
async fn a_page_on_another_origin_can_use_every_method_and_header() {
    let origins = format!("['{ORIGIN}']");
    let settings = [("PERMANENCE__CORS__ORIGINS", origins.as_str())];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let preflight = app.ask(Method::OPTIONS, "/v1/councils").header("origin", ORIGIN);
    let preflight = preflight.header("access-control-request-method", "HEAD");
    let headers = "authorization,baggage,cache-control,sentry-trace,traceparent,x-requested-with";
    let allowed = preflight.header("access-control-request-headers", headers).await.expect(200);
    assert_eq!(allowed.header("access-control-allow-headers"), headers);

    let response = app.get("/health/live").header("origin", ORIGIN).send().await.expect(200);
    let exposed: Vec<&str> = response.header("access-control-expose-headers").split(", ").collect();
    let spec = Spec::of_this_build();
    let mut names = vec!["Content-Disposition".to_owned()];
    for operation in spec.operations() {
        for response in operation.said["responses"].as_object().expect("responses").values() {
            let headers = spec.resolved(response)["headers"].as_object().into_iter().flatten();
            names.extend(headers.map(|(name, _)| name.clone()));
        }
    }
    for name in names {
        assert!(
            exposed.contains(&name.to_lowercase().as_str()),
            "{name} is missing in api/http/src/server.rs"
        );
    }
}

#[tokio::test]
async fn a_version_that_apache_has_marked_as_compressed_is_recognised() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let token = app.token("derby", Role::HeadOfService);
    let create = app.post("/v1/councils/derby/cases").token(&token);
    let case = create.json(&json!({ "reference": "CH-1" })).send().await.expect(201);
    let read = || app.get(case.header("location")).token(&token);
    let marked = format!("{}-gzip\"", read().send().await.etag().trim_end_matches('"'));
    read().header("if-none-match", &marked).send().await.expect(304);
    let change = || app.patch(case.header("location")).token(&token).if_match(&marked);
    change().json(&json!({ "team": "north" })).send().await.expect(200);
    change().json(&json!({ "team": "south" })).send().await.expect(412);
    read().header("if-none-match", &marked).send().await.expect(200);
}

#[tokio::test]
async fn the_nginx_guide_compresses_the_large_responses() {
    let guide = include_str!("../../../../../docs/deployment.md");
    let types = guide.lines().find(|line| line.contains("gzip_types")).expect("the line");
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let token = app.token("derby", Role::HeadOfService);
    for (path, accept) in [
        ("/openapi.json", "*/*"),
        ("/docs/swagger-initializer.js", "*/*"),
        ("/v1/councils/derby/cases", "text/csv"),
    ] {
        let response =
            app.get(path).token(&token).header("accept", accept).send().await.expect(200);
        let kind = response.header("content-type").split(';').next().expect("a type");
        assert!(types.contains(kind), "{kind}");
    }
}

#[tokio::test]
async fn a_refused_caller_is_given_one_time_to_wait() {
    let settings =
        [("PERMANENCE__LIMITS__REQUESTS_PER_SECOND", "1"), ("PERMANENCE__LIMITS__BURST", "5")];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let token = app.token("derby", Role::HeadOfService);
    for _ in 0..100 {
        let response = app.get("/v1/me").token(&token).send().await;
        if response.status == 429 {
            let wait = response.header("retry-after");
            return assert_eq!(response.header("ratelimit"), format!("\"caller\";r=0;t={wait}"));
        }
    }
    panic!("no request was refused");
}

#[tokio::test]
async fn a_filter_refuses_a_format_exactly_if_its_schema_does() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let roles = [Role::HeadOfService, Role::IntegrationClient, Role::PanelAdministrator];
    let token = app.mint("reader", &["derby"], &roles, &[], 3600);
    let create = app.post("/v1/councils/derby/cases").token(&token);
    let case = create.json(&json!({ "reference": "CH-1" })).created().await;
    let (spec, long) = (Spec::of_this_build(), "a".repeat(81));
    let mut refused = 0;
    for operation in spec.operations() {
        let path = operation.at(&[("council", "derby"), ("caseId", text(&case["id"]))]);
        let lists = items(&operation.said["parameters"]);
        for filter in lists.filter(|one| one["schema"]["items"]["type"] == "string") {
            let name = text(&filter["name"]);
            if let Some(example) = filter.get("example") {
                assert_eq!(spec.violations(&filter["schema"], example), [""; 0], "{name}");
            }
            for value in ["", "some_code", "one|other", "ANY-1", "A-", "No code", "é", &long] {
                let response =
                    app.get(&format!("{path}?{name}={value}")).token(&token).send().await;
                let is_refused = response.faults().iter().any(|(_, code)| code == "bad_name");
                let is_invalid = !spec.violations(&filter["schema"], &json!([value])).is_empty();
                assert_eq!(
                    is_refused, is_invalid,
                    "{} {name}={value}: {}",
                    operation.id, response.text
                );
                refused += usize::from(is_refused);
            }
        }
    }
    assert!(refused > 50, "{refused}");
}

#[tokio::test]
async fn a_template_is_checked_in_every_branch_and_prints_lists_and_links() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let token = app.token("derby", Role::PanelAdministrator);
    let path = "/v1/councils/derby/letter-templates/decision_letter";
    let standard = app.get(path).token(&token).ok().await;
    let put = async |text: &str| {
        app.put(path).token(&token).if_match("*").json(&json!({ "text": text })).send().await
    };
    let wrong =
        put("{% if decision.outcomeCode == 'deferred' %}\n{{ child.shoeSize }}{% endif %}").await;
    let warning = text(&wrong.expect(200).json()["warning"]).to_string();
    assert!(warning.contains("Line 2"), "{warning}");
    // The template that a council begins with passes the same check.
    let more = "{% if decision.reviewOn is defined %}Once: {{ decision.conditions }} Twice: {{ decision.conditions | join(\"; \") }}\
        {% endif %} [Appeals](https://example.org/appeal)";
    let right = put(&format!("{}\n\n{more}", text(&standard["text"]))).await.expect(200);
    assert!(right.json()["warning"].is_null(), "{}", right.text);
    let page = app.get(&format!("{path}/page")).token(&token).send().await.expect(200).text;
    for part in ["Once: Contact is", "Twice: Contact is", "Appeals (https://example.org/appeal)"] {
        assert!(page.contains(part), "{part}: {page}");
    }
}
