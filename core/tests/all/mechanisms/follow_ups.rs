//! Tests which tasks an answer requires, and that a rulebook which does not state its tasks is refused.

use permanence_core::evaluation::{Effect, FollowUp, FollowUpKind};
use permanence_core::evaluator::{Extent, evaluate_several};
use permanence_core::rulebook::{CouncilPolicy, Policy, Problem};
use permanence_core::{Answer, Capability, Facts, NoCodedRules, PolicyDocument, Question};
use serde_json::{Value, json};

/// An edition with clauses of these topics, `ANY-RULE-01` and so on, all answered by questions on follow-up.
fn compile(topics: &[&str], rules: Value) -> Result<Policy, Vec<Problem>> {
    compile_for("follow_up", topics, rules)
}

/// Like `compile`, for questions of another capability.
fn compile_for(capability: &str, topics: &[&str], rules: Value) -> Result<Policy, Vec<Problem>> {
    let council = CouncilPolicy::new(document(capability, topics, rules))?;
    Ok(council.editions()[0].clone())
}

fn document(capability: &str, topics: &[&str], rules: Value) -> PolicyDocument {
    let clauses: Vec<Value> = topics
        .iter()
        .zip(1..)
        .map(|(topic, number)| {
            json!({ "id": format!("ANY-RULE-0{number}"), "at": "1", "topic": topic, "kind": "rule",
                "says": "A rule.", "capability": capability })
        })
        .collect();
    serde_json::from_value(json!({
        "council": { "code": "anytown", "name": "Anytown", "gss": "E06000099" },
        "editions": [{ "edition": { "id": "1", "title": "Policy of Anytown" }, "clauses": clauses, "rules": rules }]
    }))
    .unwrap()
}

fn ask(policy: &Policy, extent: Extent, facts: Value) -> Answer {
    let question = Question {
        as_of: "2025-05-20".parse().unwrap(),
        facts: Facts::read(facts.as_object().unwrap(), policy.dictionary()).unwrap(),
    };
    let wanted = [(Capability::FollowUp, extent)];
    let mut answers = evaluate_several(policy, wanted, &[question], &NoCodedRules).unwrap();
    let [answer] = answers.pop().unwrap();
    answer
}

fn follow_ups(policy: &Policy, facts: Value) -> Vec<FollowUp> {
    ask(policy, Extent::Whole, facts).follow_ups
}

/// A rule with a due date after the panel, under the name `minutes_due_on`.
fn due(clause: &str, creates: Value) -> Value {
    json!({ "clauses": [clause], "responsible": "panel_administrator", "creates": creates, "rule": { "due_date": {
        "from": [{ "fact": "panel_date", "offset": "3 working_days" }], "returns": { "due": "minutes_due_on" } } } })
}

/// A rule that gives these results when there is an outcome.
fn gives(clause: &str, results: Value, creates: Value) -> Value {
    json!({ "clauses": [clause], "when": { "fact": "outcome", "known": true }, "creates": creates,
        "rule": { "lookup": { "rows": [{ "gives": results }] } } })
}

#[test]
fn a_rule_states_its_follow_up_whatever_its_results_are_called() {
    let creates = json!({ "kind": "record", "code": "minutes", "due": "written_by" });
    let mut rule = due("ANY-RULE-01", creates);
    rule["rule"]["due_date"]["returns"]["due"] = json!("written_by");
    let policy = compile(&["guidance"], json!([rule])).unwrap();
    let all = follow_ups(&policy, json!({ "panelDate": "2025-05-20" }));
    assert_eq!(
        serde_json::to_value(all).unwrap(),
        json!([{ "kind": "record", "code": "minutes", "clauses": ["ANY-RULE-01"],
            "responsibleRole": "panel_administrator", "dueOn": "2025-05-23",
            "details": { "writtenBy": "2025-05-23" } }])
    );
}

#[test]
fn rules_that_state_the_same_follow_up_create_it_together() {
    let letter = json!({ "kind": "letter", "code": "decision_letter" });
    let rules = json!([
        gives("ANY-RULE-01", json!({ "wording": "Approve" }), letter.clone()),
        due(
            "ANY-RULE-02",
            json!({ "kind": "letter", "code": "decision_letter", "due": "minutes_due_on" })
        ),
    ]);
    let policy = compile(&["letter", "letter"], rules).unwrap();
    let all = follow_ups(&policy, json!({ "panelDate": "2025-05-20", "outcome": "approved" }));
    let [one] = all.as_slice() else { panic!("{all:?}") };
    assert_eq!(one.clauses.len(), 2);
    assert_eq!(one.due_on, "2025-05-23".parse().ok());
    assert_eq!(one.responsible_role.as_ref().unwrap().as_str(), "panel_administrator");
    assert_eq!(one.details["wording"], "Approve");
}

#[test]
fn nothing_is_created_unless_the_rule_applies_and_its_conditions_hold() {
    let outcome = json!({ "outcome": "approved" });
    let given = |results: Value, more: Value| {
        let mut creates = json!({ "kind": "distribution", "code": "minutes" });
        creates.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        compile(&["distribution"], json!([gives("ANY-RULE-01", results, creates)])).unwrap()
    };
    let policy = given(json!({ "missing": ["social_worker"] }), json!({}));
    assert_eq!(follow_ups(&policy, outcome.clone()).len(), 1);
    assert!(follow_ups(&policy, json!({})).is_empty());
    for (result, created) in [
        (json!(["social_worker"]), 1),
        (json!([]), 0),
        (json!(true), 1),
        (json!(false), 0),
        (Value::Null, 0),
    ] {
        let policy = given(json!({ "missing": result }), json!({ "if_given": "missing" }));
        assert_eq!(follow_ups(&policy, outcome.clone()).len(), created, "{result}");
    }
    let approved = json!({ "when": { "fact": "outcome", "is": "approved" } });
    let policy = given(json!({ "missing": [] }), approved);
    assert_eq!(follow_ups(&policy, outcome).len(), 1);
    assert!(follow_ups(&policy, json!({ "outcome": "deferred" })).is_empty());
}

#[test]
fn a_notice_names_its_receivers_and_may_take_the_case_off_the_list() {
    let results =
        json!({ "told": [{ "to": "team_manager", "by": "panel_administrator" }, "social_worker"] });
    let creates = json!({ "kind": "notice", "code": "removed_from_list", "to": "told", "removes_from_list": true });
    let policy = compile(&["removal"], json!([gives("ANY-RULE-01", results, creates)])).unwrap();
    let all = follow_ups(&policy, json!({ "outcome": "approved" }));
    let [one] = all.as_slice() else { panic!("{all:?}") };
    let to: Vec<&str> = one.to.iter().map(|role| role.as_str()).collect();
    assert_eq!(to, ["team_manager", "social_worker"]);
    assert!(one.removes_from_list && one.kind == FollowUpKind::Notice);
}

#[test]
fn an_action_among_the_findings_is_of_the_kind_that_its_rule_states() {
    let rule = |clause: &str, creates: Value| {
        json!({ "clauses": [clause], "creates": creates, "rule": { "create_actions": {
            "actions": [{ "action": "visit_child", "responsible": "social_worker", "due": { "on": "panel_date" } }] } } })
    };
    let rules =
        json!([rule("ANY-RULE-01", json!({ "kind": "record" })), rule("ANY-RULE-02", Value::Null)]);
    let policy = compile(&["action", "record"], rules).unwrap();
    let answer = ask(&policy, Extent::Whole, json!({ "panelDate": "2025-05-21" }));
    assert!(answer.findings.iter().all(|finding| finding.effect == Effect::CreateAction));
    let kinds: Vec<&str> = answer.follow_ups.iter().map(|one| one.kind.as_str()).collect();
    assert_eq!(kinds, ["record", "action"]);
    assert!(answer.follow_ups.iter().all(|one| one.due_on == "2025-05-21".parse().ok()));
}

#[test]
fn only_a_whole_answer_lists_follow_ups() {
    let creates = json!({ "kind": "record", "code": "minutes", "due": "minutes_due_on" });
    let policy = compile(&["minutes"], json!([due("ANY-RULE-01", creates)])).unwrap();
    let facts = json!({ "panelDate": "2025-05-20" });
    assert_eq!(ask(&policy, Extent::Whole, facts.clone()).follow_ups.len(), 1);
    for extent in [Extent::Judgement, Extent::Findings] {
        assert!(ask(&policy, extent, facts.clone()).follow_ups.is_empty());
    }
}

#[test]
fn a_follow_up_that_depends_on_a_result_of_another_rule_is_refused() {
    for (creates, problem) in [
        (
            json!({ "kind": "letter", "code": "decision_letter", "due": "letter_due_on" }),
            "letter_due_on is not a result of this rule. Name it under returns, or did you mean minutes_due_on?",
        ),
        (
            json!({ "kind": "letter", "code": "decision_letter", "if_given": "accepted" }),
            "accepted is not a result of this rule. Name it under returns, or choose from minutes_due_on.",
        ),
        (json!({ "kind": "notice", "code": "reminder" }), "creates: a notice needs a due date"),
        (
            json!({ "kind": "record", "due": "minutes_due_on" }),
            "creates: without a code only the kind can be stated",
        ),
    ] {
        let problems = compile(&["letter"], json!([due("ANY-RULE-01", creates)])).unwrap_err();
        let [one] = problems.as_slice() else { panic!("{problems:?}") };
        assert_eq!(one.place, "edition 1, rule 1 (ANY-RULE-01)");
        assert_eq!(one.text, problem);
    }
}

/// The keys that the errors of a rulebook ask for, in the order of its rules.
fn asked_for(compiled: Result<Policy, Vec<Problem>>) -> Vec<String> {
    let keys =
        |it: Problem| it.text.split_once("{ ").unwrap().1.split_once(" }").unwrap().0.to_owned();
    compiled.err().into_iter().flatten().map(keys).collect()
}

#[test]
fn a_rulebook_that_leaves_its_tasks_to_topics_and_names_is_refused_but_can_be_read_from_an_archive()
{
    let rules = json!([
        gives("ANY-RULE-01", json!({ "wording": "Approve" }), Value::Null),
        gives("ANY-RULE-02", json!({ "to": ["foster_carer"] }), Value::Null),
        due("ANY-RULE-03", Value::Null),
        due("ANY-RULE-04", Value::Null),
        gives("ANY-RULE-05", json!({ "summary_due_on": "2025-05-21" }), Value::Null),
        gives(
            "ANY-RULE-06",
            json!({ "reminder_on": "2025-05-06", "sent_to": ["social_worker"] }),
            Value::Null
        ),
        gives("ANY-RULE-07", json!({ "status": "open" }), Value::Null),
    ]);
    let topics =
        ["letter", "distribution", "minutes", "distribution", "record", "booking", "record"];
    assert_eq!(
        asked_for(compile(&topics, rules.clone())),
        [
            "kind: letter, code: decision_letter",
            "kind: letter, code: decision_letter",
            "kind: record, code: minutes, due: minutes_due_on",
            "kind: distribution, code: minutes, due: minutes_due_on",
            "kind: record, code: summary, due: summary_due_on",
            "kind: notice, code: reminder, due: reminder_on, if_given: reminder_on, to: sent_to",
        ]
    );
    let archived = CouncilPolicy::archived(document("follow_up", &topics, rules)).unwrap();
    assert_eq!(archived.editions()[0].rulebook.rules.len(), 7);
}

#[test]
fn an_unstated_ratification_or_removal_is_refused() {
    let asked = |capability: &str, topic: &str, results: Value| {
        let rules = json!([gives("ANY-RULE-01", results, Value::Null)]);
        asked_for(compile_for(capability, &[topic], rules))
    };
    let back = json!({ "target_panel_on": "2025-06-03" });
    assert_eq!(
        asked("urgent_decision", "retrospective", back.clone()),
        ["kind: action, code: ratify_urgent_decision, due: target_panel_on"]
    );
    assert!(asked("urgent_decision", "decision", back).is_empty());

    let status =
        |it: &str| json!({ "item_status": it, "notifications": [{ "to": "team_manager" }] });
    let all = asked("paperwork", "removal", status("removed_from_list"));
    let [keys] = all.as_slice() else { panic!("{all:?}") };
    assert!(keys.starts_with(
        "kind: notice, code: removed_from_list, removes_from_list: true, to: notifications"
    ));
    assert!(asked("paperwork", "removal", status("listed")).is_empty());
}

#[test]
fn actions_need_no_creates_unless_their_topic_gave_them_another_kind() {
    let rules = json!([{ "clauses": ["ANY-RULE-01"], "rule": { "create_actions": {
        "actions": [{ "action": "visit_child", "responsible": "social_worker" }] } } }]);
    assert_eq!(asked_for(compile(&["record"], rules.clone())), ["kind: record"]);
    let all = follow_ups(&compile(&["action"], rules).unwrap(), json!({}));
    let [one] = all.as_slice() else { panic!("{all:?}") };
    assert_eq!((one.kind, one.code.as_str()), (FollowUpKind::Action, "visit_child"));
}

#[test]
fn results_that_were_combined_by_their_name_must_say_so() {
    let rule = gives("ANY-RULE-01", json!({ "paperwork_complete": true }), Value::Null);
    let mut rules = json!([rule, rule]);
    let problems = compile_for("paperwork", &["paperwork"], rules.clone()).unwrap_err();
    let [one] = problems.as_slice() else { panic!("{problems:?}") };
    assert_eq!(one.place, "edition 1, rule 2 (ANY-RULE-01)");
    assert!(one.text.contains("Add complete: [paperwork_complete]"), "{one}");
    rules[1]["complete"] = json!(["paperwork_complete"]);
    compile_for("paperwork", &["paperwork"], rules).unwrap();
}

/// The combined results of two rules that answer yes and no under the same name.
fn together(rule: impl Fn(&str) -> Value) -> Value {
    let creates = json!({ "kind": "record", "code": "minutes" });
    let mut rules = vec![rule("social_worker"), rule("team_manager")];
    for rule in &mut rules {
        rule["clauses"] = json!(["ANY-RULE-01"]);
        rule["creates"] = creates.clone();
    }
    let policy = compile(&["minutes"], json!(rules)).unwrap();
    let answer = ask(&policy, Extent::Whole, json!({ "sentTo": ["social_worker"] }));
    Value::Object(answer.results)
}

#[test]
fn several_checklists_are_complete_together_or_not_at_all() {
    let checklist = |returns: Value| move |role: &str| json!({ "rule": { "checklist": { "given": ["sent_to"], "required": [role], "returns": returns } } });
    let stated = checklist(json!({ "complete": "all_there", "incomplete": "incomplete" }));
    assert_eq!(together(&stated), json!({ "allThere": false, "incomplete": true }));
}

#[test]
fn a_rule_may_state_which_results_every_rule_must_agree_on() {
    let lookup = |name: &'static str, complete: Value| {
        move |role: &str| {
            json!({ "complete": complete, "rule": { "lookup": {
                "rows": [{ "when": { "fact": "sent_to", "contains": role }, "gives": { name: true } }],
                "otherwise": { name: false } } } })
        }
    };
    assert_eq!(together(lookup("all_there", json!(["all_there"]))), json!({ "allThere": false }));
    // If the rulebook does not say how to combine them, the two answers conflict and the result is left out.
    assert_eq!(together(lookup("all_there", json!([]))), json!({}));
    assert_eq!(together(lookup("paperwork_complete", json!([]))), json!({}));
}
