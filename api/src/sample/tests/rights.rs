//! An unauthorised caller learns only that access was denied.

use permanence_service::rights::Role;
use reqwest::Method;

use super::{NOTE, NOTES, send, serve};

#[actix_web::test]
async fn an_unauthenticated_caller_learns_nothing_else() {
    let served = serve().await;
    let bad = [
        None,
        Some("Bearer x".to_owned()),
        Some("Basic eDp5".to_owned()),
        Some(format!("Bearer {}", served.token("anytown", Role::HeadOfService, -100))),
    ];
    for authorization in bad {
        for (method, path) in
            [(Method::GET, format!("{NOTES}?colour=red")), (Method::POST, NOTES.to_owned())]
        {
            let mut request = served.ask(method, &path).header("accept", "text/csv");
            if let Some(value) = &authorization {
                request = request.header("authorization", value);
            }
            let answer = send(request).await;
            assert_eq!(answer.problem(), (401, "unauthorized"));
            assert!(answer.header("www-authenticate").starts_with("Bearer"));
        }
    }
}

#[actix_web::test]
async fn a_resource_of_another_council_looks_like_a_missing_one() {
    let served = serve().await;
    let elsewhere = served.token("elsewhere", Role::HeadOfService, 60);
    let answer = send(served.ask(Method::GET, NOTE).bearer_auth(&elsewhere)).await;
    assert_eq!(answer.problem(), (404, "not_found"));
    let absent = NOTE.replace("0000", "1111");
    let other = send(served.by_head(Method::GET, &absent)).await;
    assert_eq!(other.problem(), (404, "not_found"));
    assert_eq!(answer.body["detail"], other.body["detail"]);
}

#[actix_web::test]
async fn a_missing_permission_is_reported_before_the_body_is_read() {
    let served = serve().await;
    let auditor = served.token("anytown", Role::Auditor, 60);
    let answer = send(served.ask(Method::POST, NOTES).bearer_auth(auditor).body("nonsense")).await;
    assert_eq!(answer.problem(), (403, "forbidden"));
}
