//! Checks and evaluates a draft rulebook that a caller sends, to compare it with the policy in service.
//!
//! A draft is treated as data only, and nothing of it is passed to the council's library. Facts that the library does not expect
//! could make a coded rule fail, and so take the council out of service.

use permanence_core::calendar::{Offset, Unit};
use permanence_core::evaluation::Question;
use permanence_core::evaluator::{Extent, evaluate_several};
use permanence_core::mechanism::Coded;
use permanence_core::rejection::Fault;
use permanence_core::rulebook::{CouncilPolicy, Policy, PolicyDocument, Rule};
use permanence_core::{Capability, ClauseAnswer, CodedRules, EvaluationError, Finding, statute};
use serde_json::Value;
use serde_path_to_error::Segment;
use tokio::sync::Mutex;

use super::coded::Code;
use super::council::Council;
use super::failure::EvaluateError;
use super::rulebook::MAX_RULEBOOK_DEPTH;

const MAX_VALUES: usize = 100_000;
const MAX_EDITIONS: usize = 100;
/// This limit and the next two apply to each edition.
const MAX_CLAUSES: usize = 2_000;
const MAX_RULES: usize = 1_000;
/// Limits the periods in a draft, because working days are counted one by one for each child.
const MAX_WORKING_DAYS: usize = 20_000;

const MAX_PROBLEMS: usize = 100;
const MAX_MESSAGE_CHARS: usize = 1_000;

/// Runs work on a draft outside the threads that serve requests. Only one draft is worked on at a time.
pub async fn in_turn<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, EvaluateError> {
    static TURN: Mutex<()> = Mutex::const_new(());
    let turn = TURN.lock().await;
    let done = tokio::task::spawn_blocking(move || {
        let _turn = turn;
        work()
    });
    done.await.map_err(|_| EvaluateError::ServerFault)
}

/// Checks a draft of a council's rulebook. The pointers of the faults are below `pointer`.
pub fn read(
    document: Value,
    council: &Council,
    pointer: &str,
) -> Result<CouncilPolicy, Vec<Fault>> {
    let fault = |below: &str, code: &str, message: &str| {
        let cut = |text: &str| text.chars().take(MAX_MESSAGE_CHARS).collect::<String>();
        Fault::new(cut(&format!("{pointer}{below}")), code, cut(message))
    };
    if let Some((limit, what)) = exceeded_limit(&document) {
        let message = format!("A draft can have at most {limit} {what}.");
        return Err(vec![fault("", "draft_too_large", &message)]);
    }
    let document: PolicyDocument = serde_path_to_error::deserialize(document).map_err(|error| {
        let step = |segment: &Segment| match segment {
            Segment::Seq { index } => format!("/{index}"),
            Segment::Map { key } | Segment::Enum { variant: key } => {
                format!("/{}", key.replace('~', "~0").replace('/', "~1"))
            }
            Segment::Unknown => String::new(),
        };
        let below: String = error.path().iter().map(step).collect();
        let message =
            format!("This is not what `permanence rulebook build` writes: {}", error.inner());
        vec![fault(&below, "invalid_draft", &message)]
    })?;
    if document.council.code != *council.code() {
        let message = "The draft is the rulebook of another council.";
        return Err(vec![fault("/council/code", "other_council", message)]);
    }
    CouncilPolicy::new(document).map_err(|problems| {
        let problems = problems.iter().take(MAX_PROBLEMS);
        problems.map(|problem| fault("", "invalid_draft", &problem.to_string())).collect()
    })
}

/// The first limit that a document exceeds, and what it counts.
fn exceeded_limit(document: &Value) -> Option<(usize, &'static str)> {
    fn list<'a>(value: &'a Value, name: &str) -> &'a [Value] {
        value.get(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
    }
    let (whole, editions) = (Size::of(document), list(document, "editions"));
    let most = |count: fn(&Value) -> usize| editions.iter().map(count).max().unwrap_or(0);
    let limits = [
        (whole.values, MAX_VALUES, "values"),
        (whole.depth, MAX_RULEBOOK_DEPTH, "levels"),
        (editions.len(), MAX_EDITIONS, "editions"),
        (most(|it| list(it, "clauses").len()), MAX_CLAUSES, "clauses in an edition"),
        (most(|it| list(it, "rules").len()), MAX_RULES, "rules in an edition"),
        (
            most(|it| Size::of(it).working_days),
            MAX_WORKING_DAYS,
            "working days in all periods of an edition together",
        ),
    ];
    limits.into_iter().find(|(size, limit, _)| size > limit).map(|(_, limit, what)| (limit, what))
}

#[derive(Default)]
struct Size {
    values: usize,
    depth: usize,
    working_days: usize,
}

impl Size {
    fn of(value: &Value) -> Self {
        let (mut size, mut open) = (Self::default(), vec![(value, 0)]);
        while let Some((value, depth)) = open.pop() {
            size.values += 1;
            size.depth = size.depth.max(depth);
            match value {
                Value::Array(items) => open.extend(items.iter().map(|it| (it, depth + 1))),
                Value::Object(members) => open.extend(members.values().map(|it| (it, depth + 1))),
                Value::String(text) => {
                    if let Ok(Offset { amount, unit: Unit::WorkingDays }) = text.parse() {
                        size.working_days += usize::try_from(amount.abs()).unwrap_or_default();
                    }
                }
                _ => {}
            }
        }
        size
    }
}

/// An edition, with the questions to it.
#[derive(Clone, Copy)]
pub struct Questions<'a> {
    pub policy: &'a Policy,
    pub questions: &'a [&'a Question],
}

/// Evaluates a draft and the law as the weekly list would, and returns the findings for each question. It blocks on coded rules.
///
/// The library is only asked about the active policy: a coded rule of the draft reuses the answer of the active rule with the
/// same name. So a draft cannot make the library fail. If no active rule has that name, the rule gives no answer.
pub fn findings(
    council: &Council,
    active: Questions<'_>,
    draft: Questions<'_>,
) -> Result<Vec<Vec<Finding>>, EvaluateError> {
    let wanted = [(Capability::Exceptions, Extent::Findings)];
    let capabilities = &[Capability::Exceptions];
    let code = Code { council, policy: active.policy, capabilities, one_clause: false };
    let answers = code.outcome(|library| {
        let coded = AsActive { library, active, draft: draft.policy };
        evaluate_several(draft.policy, wanted, draft.questions, &coded)
    })?;
    let findings = draft.questions.iter().zip(answers).map(|(question, mut answers)| {
        statute::beside(wanted, question, &mut answers);
        let [answer] = answers;
        answer.findings
    });
    Ok(findings.collect())
}

struct AsActive<'a> {
    library: &'a dyn CodedRules,
    active: Questions<'a>,
    draft: &'a Policy,
}

impl CodedRules for AsActive<'_> {
    fn answer(
        &self,
        coded: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        let Questions { policy, questions: asked } = self.active;
        let mut rules = policy.rules(Capability::Exceptions);
        let Some((rule, active)) = rules
            .find_map(|rule| Some((rule, rule.rule.coded().filter(|it| it.name == coded.name)?)))
        else {
            return Ok(vec![ClauseAnswer::default(); questions.len()]);
        };
        let derived: Vec<_> = asked.iter().map(|it| policy.with_derived([rule], it)).collect();
        let derived: Vec<&Question> = derived.iter().map(AsRef::as_ref).collect();
        let mut answers = self.library.answer(active, &derived)?;
        // The draft may attach the rule to other clauses than the active policy does.
        let is_this = |rule: &&Rule| rule.rule.coded().is_some_and(|it| std::ptr::eq(it, coded));
        let rule = self.draft.rulebook.rules.iter().find(is_this);
        for finding in answers.iter_mut().flat_map(|answer| &mut answer.findings) {
            finding.clauses.retain(|id| rule.is_some_and(|rule| rule.clauses.contains(id)));
        }
        Ok(answers)
    }
}
