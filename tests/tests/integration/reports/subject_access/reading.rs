//! One child with an imported history, two bookings, a letter and corrections: `tests/data/subject_access.jsonl`.

use std::collections::BTreeMap;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{for_programs, text_of};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, NOW, TestApp, councils, wait_until};

pub const OFFICER: Role = Role::DataProtectionOfficer;

pub struct Council {
    pub app: TestApp,
    /// What the steps have kept from their responses, for `<name>` in later ones.
    pub kept: BTreeMap<String, String>,
}

impl Council {
    pub async fn after_the_story(database: &TestDatabase) -> Self {
        let start = async |now: &str| TestApp::with(database.clone(), councils(), now, &[]).await;
        let mut council = Self { app: start(NOW).await, kept: BTreeMap::new() };
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/data/subject_access.jsonl");
        for line in std::fs::read_to_string(file).expect("the story").lines() {
            let step: Value = serde_json::from_str(line).expect(line);
            if let Some(now) = step["now"].as_str() {
                council.app = start(now).await;
                continue;
            }
            let role = step["as"].as_str().and_then(Role::parse).expect(line);
            let call = step["call"].as_str().expect(line);
            // Only the read of the import has to wait.
            let kept = wait_until(60, async || {
                let response = council.call(role, call, &step["body"]).await.json();
                let keep = step["keep"].as_object().into_iter().flatten();
                let kept = keep
                    .map(|(name, path)| Some((name.clone(), found(&response, path.as_str()?)?)));
                kept.collect::<Option<Vec<_>>>().ok_or_else(|| response.to_string())
            });
            let kept = kept.await;
            council.kept.extend(kept);
        }
        council
    }

    pub async fn call(&self, role: Role, call: &str, body: &Value) -> Answered {
        let filled = |text: &str| {
            self.kept.iter().fold(text.to_owned(), |text, (name, value)| {
                text.replace(&format!("<{name}>"), value)
            })
        };

        let body: Value = serde_json::from_str(&filled(&body.to_string())).expect("a body");
        let client = self.app.client("derby", role).any_version();
        let response = client.step(&filled(call), body).await;
        assert!(response.status < 300, "{call}: {}", response.text);
        response
    }

    pub async fn page(&self, role: Role, query: &str) -> String {
        text_of(
            &self
                .call(role, &format!("GET /cases/<case>/export/page{query}"), &Value::Null)
                .await
                .text,
        )
    }

    pub async fn json(&self, query: &str) -> Value {
        self.call(OFFICER, &format!("GET /cases/<case>/export{query}"), &Value::Null).await.json()
    }
}

/// The text at a path; `kind=letter` selects from a list.
fn found(response: &Value, path: &str) -> Option<String> {
    let part = |value: &'_ Value, part: &str| match part.split_once('=') {
        Some((name, wanted)) => value.as_array()?.iter().find(|one| one[name] == wanted).cloned(),
        None => value.pointer(&format!("/{part}")).cloned(),
    };
    let value =
        path.split('/').skip(1).try_fold(response.clone(), |value, name| part(&value, name))?;
    value.as_str().map(str::to_owned)
}

pub fn assert_in_order(page: &str, parts: &[&str]) {
    let mut rest = page;
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("no \"{part}\" at its place in\n{page}"))
            .1;
    }
}

pub fn assert_none(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(!text.contains(part), "\"{part}\" is in\n{text}");
    }
}

on_both_databases!(
    async fn a_care_leaver_reads_their_record(database: &TestDatabase) {
        let council = Council::after_the_story(database).await;
        let page = council.page(OFFICER, "?leaveOut=restricted").await;
        assert_in_order(
            &page,
            &[
                "Your record: Wren Finch",
                "Who holds it? Derby",
                "yearly return to the Department for Education",
                "At least until 4 May 2092.",
                "Information Commissioner’s Office",
                "such as legal advice: 7",
                "Social worker: Robin Invented.",
                "On 1 May 2023 you came into care. Your legal status was “in care by agreement, without a court order (section 20)”. Your placement was “with foster carers”.",
                "On 20 May 2025 there was a review of your care.",
                "This record was withdrawn on 3 May 2026, and no longer counts. It said: On 13 January 2026 there was a meeting",
                "was filled in by Robin Invented",
                "Rowan Ashdown, head of service; team manager;",
                "On 25 February 2026 the panel made a decision: deferred.",
                "Wren is doing well at school.",
                "On 25 March 2026 the panel made a decision: approved.",
                "“planning meeting” of 13 January 2026 was withdrawn.",
                "On 3 May 2026 the family name was changed from “Pinch” to “Finch”.",
                "The name was misspelt.",
                "(Permanent Fostering), issued on 25 March 2026",
                "Dear Ash Madeup and sam",
                "Wren is happy with her carers.",
                "[left out: restricted]",
                "Yours sincerely",
            ],
        );
        assert_eq!(for_programs(&page), [""; 0], "{page}");
        assert_none(
            &page,
            &[
                "test-",
                "tm-0815",
                "Linnet",
                "4712",
                "challenge",
                "[Others",
                "[Restricted",
                "lawyer",
                "Looked after: yes",
            ],
        );
        assert!(page.split_whitespace().count() < 3_000, "{page}");

        let mut council = council;
        let (head, none) = (Role::HeadOfService, &Value::Null);
        let advice = "In my view the council breached its duty by leaving both children at home.";
        let advice = json!({ "givenBy": "local_authority_lawyer", "advice": advice });
        council.call(Role::LegalAdviser, "POST /bookings/<other>/legal-advice", &advice).await;
        let decisions = council.call(head, "GET /decisions?caseId=<case>", none).await.json();
        let wrong = found(&decisions, "/items/outcome=approved/id").expect("a decision");
        council.kept.insert("wrong".to_owned(), wrong);
        let rationale = "Legal says the council breached its duty by leaving both children.";
        let correction = json!({ "reason": "Mistyped.", "decision": { "outcome": "rejected", "rationale": rationale } });
        council.call(head, "POST /decisions/<wrong>/correction", &correction).await;
        let sibling = json!({ "kind": "sibling", "startedOn": "2024-03-01", "details": { "person": "P-78" } });
        council.call(head, "POST /cases/<case>/care-events", &sibling).await;
        let page = council.page(OFFICER, "?leaveOut=restricted").await;
        assert_in_order(
            &page,
            &[
                "From 1 March 2024 your record shows that you have a brother or sister.",
                "On 20 May 2025 there was a review",
                "made by mistake and was corrected on 3 May 2026. It does not count. It said: On 25 March 2026",
                "Why it was withdrawn or corrected: Mistyped.",
                "Who has looked at this record",
                "Data protection officer: 1 person or system, 1 time",
            ],
        );
        assert_none(&page, &["breached", "Wren is happy", "Explain the decision to Wren"]);
    }

    async fn a_marked_text_does_not_come_back_through_a_copy(database: &TestDatabase) {
        let council = Council::after_the_story(database).await;
        assert_in_order(
            &council.page(OFFICER, "").await,
            &[
                "For staff: check the marked parts",
                "Wait. The aunt could challenge the plan in court. [Restricted]",
                "Wren is happy with her carers. [Others]",
                "We noted that the aunt could challenge the plan in court. [Restricted]",
                "As you know, a challenge would probably fail. [Restricted]",
            ],
        );
        let whole = council.json("").await;
        assert_eq!(whole["leftOut"], json!([]));
        assert!(
            whole["letters"][0]["document"]["paragraphs"].to_string().contains("Yours sincerely")
        );
        let renamed =
            whole["changes"].as_array().expect("changes").iter().find(|one| one["kind"] == "case");
        let renamed = &renamed.expect("a change of the case")["document"];
        assert_eq!(
            [&renamed["before"], &renamed["after"]],
            [&json!({ "familyName": "Pinch" }), &json!({ "familyName": "Finch" })]
        );

        assert_none(
            &council.json("?leaveOut=restricted").await.to_string(),
            &["challenge", "legal_advice", "lawyer"],
        );
        let copy = council.json("?leaveOut=marked").await;
        let kinds =
            copy["leftOut"].as_array().expect("a list").iter().map(|one| one["kind"].clone());
        assert_eq!(
            kinds.collect::<Value>(),
            json!(["free_text", "letter", "other_people", "restricted"])
        );
        let page = council.page(OFFICER, "?leaveOut=marked").await;
        assert_in_order(
            &page,
            &[
                "What is not in this copy?",
                "you came into care",
                "The reasons were: [left out: free text]",
                "“Pinch”",
            ],
        );
        for text in [page, copy.to_string()] {
            assert_none(
                &text,
                &[
                    "challenge",
                    "aunt",
                    "Madeup",
                    "\"sam\"",
                    "and sam",
                    "Robin",
                    "Rowan",
                    "happy",
                    "swimming",
                    "test-",
                    "P-77",
                ],
            );
        }
        let wrong =
            format!("/v1/councils/derby/cases/{}/export?leaveOut=all", council.kept["case"]);
        let wrong =
            council.app.get(&wrong).token(&council.app.token("derby", OFFICER)).send().await;
        assert!(wrong.expect(400).text.contains("leaveOut"));
    }

    async fn a_duplicate_is_covered_until_its_merge_is_undone(database: &TestDatabase) {
        let mut council = Council::after_the_story(database).await;
        let head = Role::HeadOfService;
        let case = json!({ "reference": "4713", "givenName": "Wrenna", "sex": "F" });
        let id =
            found(&council.call(head, "POST /cases", &case).await.json(), "/id").expect("an id");
        council.kept.insert("duplicate".to_owned(), id);
        for (call, body) in [
            ("PATCH /cases/<duplicate>", json!({ "givenName": "Wrennie" })),
            (
                "POST /cases/<duplicate>/care-events",
                json!({ "kind": "planning_meeting", "startedOn": "2024-01-09", "details": { "note": "Likes owls." } }),
            ),
            ("PUT /cases/<duplicate>/facts/delayReason", json!({ "value": "Waits for the owls." })),
            (
                "POST /case-merges",
                json!({ "caseId": "<case>", "duplicateId": "<duplicate>", "reason": "Wrennie is Wren." }),
            ),
        ] {
            council.call(head, call, &body).await;
        }
        let page = council.page(OFFICER, "?leaveOut=restricted").await;
        assert_in_order(
            &page,
            &[
                "Likes owls.",
                "a second record about you",
                "Waits for the owls.",
                "from “Wrenna” to “Wrennie”",
            ],
        );
        assert_eq!(
            (for_programs(&page), page.matches("Waits for the owls.").count()),
            (vec![], 1),
            "{page}"
        );
        council
            .call(
                head,
                "POST /cases/<duplicate>/merge-undo",
                &json!({ "reason": "They are twins." }),
            )
            .await;
        for text in [council.page(OFFICER, "").await, council.json("").await.to_string()] {
            assert_none(&text, &["owls", "Wrenn", "\"4713\"", "-4713\"", " 4713", "female"]);
        }
    }

    async fn what_a_redaction_has_removed_does_not_appear(database: &TestDatabase) {
        let mut council = Council::after_the_story(database).await;
        for (scope, record) in [("record", "<meeting>"), ("earlier_versions", "<case>")] {
            let body = json!({ "caseId": "<case>", "scope": scope, "recordId": record, "reason": "wrong_child" });
            let asked = council.call(OFFICER, "POST /redactions", &body).await.json();
            council.kept.insert("redaction".to_owned(), found(&asked, "/id").expect("an id"));
            let approval = json!({ "status": "approved" });
            council
                .call(Role::HeadOfService, "POST /redactions/<redaction>/decision", &approval)
                .await;
        }
        let page = council.page(OFFICER, "").await;
        assert_in_order(&page, &["Your record: Wren Finch", "you came into care"]);
        assert_none(&page, &["there was a meeting", "wants to stay", "“Pinch”", "Removed"]);
        let whole = council.json("").await.to_string();
        assert_none(&whole, &[&council.kept["meeting"], "wants to stay", r#""removed""#]);
    }
);
