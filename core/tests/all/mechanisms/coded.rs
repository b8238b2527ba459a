//! How the evaluator asks a council's code.

use std::cell::RefCell;

use permanence_core::evaluator::evaluate_batch;
use permanence_core::mechanism::Coded;
use permanence_core::{Capability, ClauseAnswer, CodedRules, EvaluationError, Facts, Question};
use serde_json::json;

use super::trial::policy_with_rules;

/// Answers with the day of the question under the name of the rule, and notes the rules of each call.
#[derive(Default)]
struct RecordingRules(RefCell<Vec<Vec<String>>>);

impl CodedRules for RecordingRules {
    fn answer(
        &self,
        rule: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        let answer = |question: &&Question| {
            let mut answer = ClauseAnswer::default();
            answer.set(&rule.returns[0], question.as_of.to_string());
            answer
        };
        Ok(questions.iter().map(answer).collect())
    }

    fn answer_all(
        &self,
        rules: &[&Coded],
        questions: &[&Question],
    ) -> Result<Vec<Vec<ClauseAnswer>>, EvaluationError> {
        self.0.borrow_mut().push(rules.iter().map(|rule| rule.name.to_string()).collect());
        rules.iter().map(|rule| self.answer(rule, questions)).collect()
    }
}

#[test]
fn all_coded_rules_are_asked_at_once_and_each_question_gets_its_own_answers() {
    let coded = |name: &str| json!({ "rule": { "coded": { "name": name, "reads": [], "returns": [name] } } });
    let mut never = coded("second");
    never["concerns"] = json!({ "fact": "matched", "is": true });
    let policy = policy_with_rules("booking", vec![coded("first"), never, coded("third")]);
    let days = ["2025-05-01", "2025-05-02"];
    let questions =
        days.map(|day| Question { as_of: day.parse().unwrap(), facts: Facts::default() });

    let code = RecordingRules::default();
    let answers = evaluate_batch(&policy, Capability::Booking, &questions, &code).unwrap();

    assert_eq!(code.0.into_inner(), [["first", "second", "third"]]);
    let results: Vec<_> = answers.into_iter().map(|answer| json!(answer.results)).collect();
    assert_eq!(results, days.map(|day| json!({ "first": day, "third": day })));
}
