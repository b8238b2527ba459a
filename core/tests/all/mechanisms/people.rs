//! A quorum counted in people.

use permanence_core::contract::Quorum;
use permanence_core::evaluation::Certainty;
use permanence_core::mechanism::QuorumNeed;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Answer, Facts};
use serde_json::{Value, json};

use super::trial::{ask, codes, policy};

fn answer(needs: &Value, facts: Value) -> Answer {
    let policy = policy("quorum", json!({ "rule": { "quorum": { "needs": needs } } }));
    ask(&policy, "2026-04-08", facts)
}

fn statutory() -> Value {
    json!([
        { "at_least": 5, "substitutes": "none" },
        { "of": ["chair", "deputy_chair"], "in_the_chair": true },
        { "of": ["social_worker"], "years_of_experience": 3, "in_the_chair": false },
        { "independent": true, "unless_present": ["chair"] }
    ])
}

fn worker(qualified_on: &str) -> Value {
    json!({ "role": "social_worker", "qualifiedOn": qualified_on })
}

#[test]
fn people_are_counted_with_their_qualities() {
    let (senior, m) = (worker("2023-04-08"), "member");
    let staff = |role: &str| json!({ "role": role, "independent": false });
    let with = |kind: &str| json!({ "role": m, "attendanceType": kind });
    let ada = |role: &str| json!({ "role": role, "name": "Ada", "yearsOfExperience": 9 });
    let staff_worker =
        json!({ "role": "social_worker", "yearsOfExperience": 3, "independent": false });
    let vice = |last: Value| json!([staff("deputy_chair"), staff_worker, staff(m), staff(m), last]);
    for (present, quorate, missing) in [
        (json!(["chair", senior, m, m, m]), Some(true), None),
        (json!(["panel_chair", senior, m, m, m]), Some(true), None),
        (json!(["chair", worker("2023-04-09"), m, m, m]), Some(false), None),
        (json!(["chair", "social_worker", m, m, m]), None, Some("qualifiedOn")),
        // A quality that the quorum does not depend on need not be known.
        (json!(["chair", "social_worker", senior, m, m]), Some(true), None),
        (json!(["chair", "social_worker", m, m]), Some(false), Some("qualifiedOn")),
        (json!(["chair", senior, worker("2027-01-01"), m, m]), Some(true), None),
        (json!(["chair", senior, m, m, with("observer")]), Some(false), None),
        (json!(["chair", senior, m, m, with("presenter")]), Some(false), None),
        (json!(["chair", senior, m, m, with("apologies")]), Some(false), None),
        (json!(["chair", senior, m, m, with("substitute")]), Some(false), None),
        (json!(["chair", senior, m, m, "minute_taker"]), Some(false), None),
        (json!(["chair", ada("social_worker"), ada(m), m, m]), Some(false), None),
        // The person in the chair is not also the social worker.
        (json!([ada("chair"), ada("social_worker"), m, m, m, m]), Some(false), None),
        (json!(["chair", ada("deputy_chair"), ada("social_worker"), m, m, m]), Some(true), None),
        (vice(staff(m)), Some(false), None),
        (vice(json!(m)), None, Some("independent")),
        (vice(json!("independent_member")), Some(true), None),
        (vice(staff("independent_member")), Some(false), None),
        (json!([]), Some(false), None),
    ] {
        let answer = answer(&statutory(), json!({ "present": present }));
        assert_eq!(answer.results["quorate"], json!(quorate), "{present}");
        assert_eq!(Quorum::of(&answer).allows_decisions(), quorate == Some(true), "{present}");
        assert_eq!(answer.findings.is_empty(), quorate == Some(true), "{present}");
        let named = answer.findings.iter().flat_map(|it| &it.missing).next();
        assert_eq!(named.map(String::as_str), missing, "{present}");
    }
}

#[test]
fn each_unmet_need_has_its_reason() {
    let present = json!(["chair", { "role": "member", "attendanceType": "observer" }]);
    let few = answer(&statutory(), json!({ "present": present }));
    let messages: Vec<&str> = few.findings.iter().map(|it| it.message.as_str()).collect();
    assert_eq!(
        messages,
        [
            "The panel is not quorate. It needs at least 5 members. Only 1 is present.",
            "The panel is not quorate. It needs at least 1 social worker with 3 years of experience, apart from the person in the chair. None is present."
        ]
    );
    assert_eq!(few.findings[0].evidence["notCounted"], json!(["member"]));
    let unknown = answer(&json!([{ "at_least": 3 }]), json!({}));
    assert_eq!(unknown.results["quorate"], Value::Null);
    assert_eq!(unknown.findings[0].certainty, Certainty::CannotBeKnown);
    assert_eq!(unknown.findings[0].missing, ["present"]);
}

#[test]
fn the_chair_is_the_recorded_one_or_the_next_who_may_chair() {
    let needs =
        json!([{ "of": ["chair", "deputy_chair"], "in_the_chair": true, "independent": true }]);
    let vice = |independent: bool| json!({ "role": "deputy_chair", "independent": independent });
    for (chair, present, quorate) in [
        ("chair", json!([vice(true)]), Some(true)),
        ("member", json!([vice(true), "member"]), Some(false)),
        ("member", json!([vice(true)]), Some(false)),
        (
            "deputy_chair",
            json!([{ "role": "chair", "independent": true }, vice(false)]),
            Some(false),
        ),
        ("deputy_chair", json!([vice(true), vice(true)]), Some(true)),
        ("deputy_chair", json!([vice(true), vice(false)]), None),
    ] {
        let answer = answer(&needs, json!({ "chair": chair, "present": present }));
        assert_eq!(answer.results["quorate"], json!(quorate), "{chair}: {present}");
    }
}

#[test]
fn a_flag_names_the_empty_roles_and_stops_nothing() {
    let need =
        json!({ "each_of": ["iro_manager", "head_of_service"], "substitutes": "same_grade" });
    let rule = json!({ "needs": [need], "flag": "core_member_missing", "missing": "empty" });
    let policy = policy("quorum", json!({ "rule": { "quorum": rule } }));
    for (grade, empty) in [(14, json!([])), (13, json!(["iro_manager"]))] {
        let sent = json!({ "role": "team_manager", "substituteFor": "iro_manager", "grade": grade, "memberGrade": "14" });
        let answer = ask(&policy, "2026-04-08", json!({ "present": ["head_of_service", sent] }));
        assert_eq!(answer.results["empty"], empty);
        assert_eq!(codes(&answer).len(), usize::from(grade == 13));
        assert!(Quorum::of(&answer).allows_decisions());
    }
    // Qualities that no need asks for are not facts of this policy.
    let facts = json!({ "present": [{ "role": "chair", "independent": true }] });
    assert!(Facts::read(facts.as_object().unwrap(), policy.dictionary()).is_err());
}

#[test]
fn needs_are_worded_for_people() {
    for (need, words) in [
        (json!({ "at_least": 5 }), "at least 5 members"),
        (json!({ "at_least": 2, "independent": true }), "at least 2 independent members"),
        (
            json!({ "of": ["social_worker"], "years_of_experience": 3 }),
            "at least 1 social worker with 3 years of experience",
        ),
        (
            json!({ "of": ["chair", "deputy_chair"], "in_the_chair": true }),
            "at least 1 chair or deputy chair in the chair",
        ),
        (
            json!({ "at_least": 2, "of": ["iro_manager", "team_manager"] }),
            "at least 2 members as IRO manager or team manager",
        ),
        (
            json!({ "independent": true, "unless_present": ["chair"] }),
            "at least 1 independent member, unless the chair is present",
        ),
    ] {
        let need: QuorumNeed = serde_json::from_value(need).unwrap();
        assert_eq!(need.words(&Vocabulary::shared()), words);
    }
}
