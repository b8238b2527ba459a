//! A faulty or oversized draft is refused with its problems.

use super::*;

/// The request with one value of the draft's edition replaced.
fn with(pointer: &str, value: Value) -> Value {
    let mut draft = rulebook("8 weeks");
    *draft["editions"][0].pointer_mut(pointer).unwrap() = value;
    request(&draft)
}

#[tokio::test]
async fn a_faulty_draft_is_refused_with_the_place_and_the_cause() {
    let (app, _) = anytown(&TestDatabase::sqlite(), &[]).await;
    let token = app.token("anytown", Role::HeadOfService);
    let good = rulebook("8 weeks");
    let mut other = good.clone();
    other["council"]["code"] = json!("othertown");
    let beside = |pointer: &str, name: &str, value: Value| {
        let mut body = request(&good);
        body.pointer_mut(pointer).unwrap()[name] = value;
        body
    };
    let anchor = "/rules/0/rule/due_date/from/0";
    let (at, offset) = ("/against/draft", format!("/against/draft/editions/0{anchor}/offset"));
    let mut retyped = with("/facts/sent_to_panel_on/type", json!("boolean"));
    retyped["against"]["draft"]["editions"][0]["rules"][0]["rule"] =
        deadline("date_of_birth", "1 weeks")["rule"].take();
    for (body, pointer, code, words) in [
        (request(&json!({})), at, "invalid_draft", "missing field `council`"),
        (with(&format!("{anchor}/offset"), json!("8 moons")), &offset, "invalid_draft", "weeks"),
        (with(&format!("{anchor}/fact"), json!("snet_on")), at, "invalid_draft", "snet_on"),
        (request(&other), "/against/draft/council/code", "other_council", "another council"),
        (retyped, at, "stored_fact_does_not_fit", "sentToPanelOn"),
        (beside("/against", "edition", json!("9")), "/against/edition", "unknown_edition", "draft"),
        (beside("", "facts", json!({})), "/facts", "not_with_draft", "without facts"),
        (beside("", "caseload", json!(false)), "/caseload", "not_with_draft", "caseload: true"),
    ] {
        let refused = send(&app, &token, &body).await;
        refused.problem(422, "invalid");
        assert_eq!(refused.faults(), [(pointer.to_owned(), code.to_owned())], "{}", refused.text);
        assert!(refused.text.contains(words), "{}", refused.text);
    }
}

#[tokio::test]
async fn a_draft_past_a_limit_is_refused() {
    let (app, _) = anytown(&TestDatabase::sqlite(), &[]).await;
    let token = app.token("anytown", Role::HeadOfService);
    let many = |count: usize, value: Value| Value::Array(vec![value; count]);
    let deep =
        (0..64).fold(json!({ "fact": "chair", "known": true }), |it, _| json!({ "not": it }));
    let long = json!({ "fact": "sent_to_panel_on", "offset": "9000 working_days" });
    for (body, words) in [
        (with("/rules/0/clauses", many(100_000, json!(1))), "100000 values"),
        (with("/rules/1/when", deep), "64 levels"),
        (request(&json!({ "editions": many(101, json!({})) })), "100 editions"),
        (with("/clauses", many(2_001, json!({}))), "2000 clauses"),
        (with("/rules", many(1_001, json!({}))), "1000 rules"),
        (with("/rules/0/rule/due_date/from", many(3, long)), "20000 working days"),
    ] {
        let refused = send(&app, &token, &body).await;
        assert_eq!(refused.faults(), [("/against/draft".into(), "draft_too_large".into())]);
        assert!(
            refused.problem(422, "invalid")["detail"].as_str().unwrap().contains(words),
            "{words}"
        );
    }
}

#[tokio::test]
async fn a_slow_draft_is_stopped() {
    let (app, _) = anytown(&TestDatabase::sqlite(), &[]).await;
    let token = app.token("anytown", Role::HeadOfService);
    let mut draft = rulebook("8 weeks");
    let always = json!({ "when": { "fact": "date_of_birth", "known": true }, "value": 1_000 });
    draft["editions"][0]["derived"] =
        json!({ "often": { "means": "Often.", "first_of": [always] } });
    let mut slow = deadline("date_of_birth", "5000 working_days");
    slow["for_each"] = json!({ "of": "often" });
    add(&mut draft, "ANY-SLOW-01", "exception", slow);
    // Enough children for the limit on a fast machine too.
    for number in 0..200 {
        let case = json!({ "reference": format!("MORE-{number}"), "dateOfBirth": "2019-05-04" });
        app.post(&format!("{COUNCIL}/cases")).token(&token).json(&case).send().await.expect(201);
    }
    let refused = send(&app, &token, &request(&draft)).await;
    assert_eq!(refused.faults(), [("/against/draft".into(), "draft_too_slow".into())]);
}
