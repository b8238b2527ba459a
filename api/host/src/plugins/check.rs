//! Checks of a plugin library: the start-up check of every library, and those of `permanence plugin check`.
//!
//! Each check runs in a separate child process, so that a crash does not affect the others.

use std::fmt::Display;
use std::time::{Duration, Instant};

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::coded::{CodedBatch, CodedQuestion, CodedReplies, CodedReply};
use permanence_core::rulebook::{CouncilPolicy, Mistake, Policy, Rule, mistakes};
use permanence_core::{Capability, ClauseId, Code};
use permanence_os::files::Descriptor;
use permanence_os::library::Platform;
use permanence_plugin_abi::{BATCH_LIMIT, operation, status};
use serde_json::{Map, Value};

use super::digest::Digest;
use super::failure::ErrorBody;
use super::library::{CallFailure, Instance, Library};
use super::load::{InspectedLibrary, inspect};
use super::problem::{LoadCode, LoadProblem};
use super::rulebook;

const MAX_BATCH_DURATION: Duration = Duration::from_secs(2);

const MAX_WARNINGS: usize = 200;

/// A requirement of the plugin interface that a child process can verify.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[value(rename_all = "snake_case")]
pub enum Check {
    /// The library loads, starts and provides a consistent rulebook.
    Loads,
    /// The library provides the same rulebook every time.
    SameRulebook,
    /// The library reports an unknown operation as unsupported.
    UnknownOperation,
    /// The library reports a request that is truncated or not text as invalid.
    BrokenQuestion,
    /// The library notices when the server rejects its response as too large.
    FullSink,
    /// The library's coded rules answer questions without facts, and cite only their own clauses.
    CodedRules,
    /// The library ignores unknown JSON members, which a newer server can add to a question.
    UnknownMember,
    /// The library returns the same answer when called from many threads at once.
    ManyThreads,
    /// The library answers a batch exactly like the individual questions.
    BatchAsSingles,
    /// The library answers a batch of the maximum size in time.
    FullBatch,
    /// The library's answers do not depend on the time zone, the language or the working folder.
    Elsewhere,
    /// A rulebook file is consistent. This is the only check of such a file, and it is not run for a library.
    Rulebook,
    /// Lists the mistakes in the rulebook that do not prevent its use. They are only warnings.
    Warnings,
}

struct Coded<'a> {
    policy: &'a Policy,
    capability: Capability,
    rule: &'a Rule,
    name: &'a Code,
}

type Outcome = Result<Option<String>, Vec<LoadProblem>>;

impl Check {
    /// All checks of a library, in the order in which they run.
    pub const ALL: [Self; 11] = [
        Self::Loads,
        Self::SameRulebook,
        Self::UnknownOperation,
        Self::BrokenQuestion,
        Self::FullSink,
        Self::CodedRules,
        Self::UnknownMember,
        Self::ManyThreads,
        Self::BatchAsSingles,
        Self::FullBatch,
        Self::Elsewhere,
    ];

    /// The stable name of the check in reports and on the command line of the child process.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The requirement that the check verifies.
    pub fn sentence(self) -> &'static str {
        match self {
            Self::Loads => "it loads, starts and provides a consistent rulebook",
            Self::SameRulebook => "it provides the same rulebook every time",
            Self::UnknownOperation => "it reports an unknown operation as unsupported",
            Self::BrokenQuestion => "it reports a request that is truncated or not text as invalid",
            Self::FullSink => "it detects that its response was not accepted",
            Self::CodedRules => {
                "its coded rules answer questions without facts, and cite only their own clauses"
            }
            Self::UnknownMember => "it ignores unknown fields of a question",
            Self::ManyThreads => "it returns the same answer when called from many threads at once",
            Self::BatchAsSingles => "it answers a batch exactly like the individual questions",
            Self::FullBatch => "it answers a thousand questions in time",
            Self::Elsewhere => {
                "its answers do not depend on the time zone, the language or the folder"
            }
            Self::Rulebook => "it is a consistent rulebook",
            Self::Warnings => "its rulebook has no mistakes",
        }
    }

    /// Runs the check in this process. The returned text depends on the check: the council's code for [`Check::Loads`], one line
    /// for each warning for [`Check::Warnings`], and a fingerprint of the answers if they are compared later.
    pub(super) fn perform(
        self,
        file: Descriptor,
        name: &str,
        also: fn(&Policy) -> Vec<String>,
    ) -> Outcome {
        if self == Self::Rulebook {
            let policy = rulebook::policy_of_file(&rulebook::text_of(file)?)?;
            return rulebook::check_contents(&policy, also).map(|()| None);
        }
        let library = Library::map(Platform::NATIVE, file, name)?;
        let InspectedLibrary { instance, policy, manifest, .. } = inspect(library)?;
        rulebook::check_contents(&policy, also)?;
        let by_code = manifest.answers_by_code();
        match self {
            Self::Loads | Self::Rulebook => Ok(Some(policy.council.code.to_string())),
            Self::Warnings => Ok(Some(warnings(&policy))),
            Self::SameRulebook => same_rulebook(library, &instance),
            Self::UnknownOperation => {
                expect_status(&instance, u32::MAX, b"{}", &[status::UNSUPPORTED])
            }
            Self::BrokenQuestion => broken_question(&instance, by_code),
            Self::FullSink => full_sink(&instance),
            Self::CodedRules | Self::Elsewhere => coded_rules(&instance, &policy),
            Self::UnknownMember => unknown_member(&instance, &policy),
            Self::ManyThreads => many_threads(library, &instance, &policy),
            Self::BatchAsSingles => batch_as_singles(&instance, &policy),
            Self::FullBatch => full_batch(&instance, &policy),
        }
    }
}

/// One line for each mistake in a policy that can be used.
pub(super) fn warnings(policy: &CouncilPolicy) -> String {
    let mut lines = Vec::new();
    for Policy { rulebook, .. } in policy.editions() {
        let rules = (1..).zip(&rulebook.rules);
        let clauses: Vec<_> =
            rules.map(|(at, it)| (format!("rule {at}"), it.clauses.first())).collect();
        for Mistake { place, text, .. } in mistakes(rulebook) {
            let clause = clauses.iter().find(|(rule, _)| *rule == place).and_then(|(_, id)| *id);
            let clause = clause.map(|id| format!(" ({id})")).unwrap_or_default();
            let line = format!("edition {}, {place}{clause}: {text}", rulebook.edition.id);
            lines.push(line.replace(char::is_control, " "));
        }
    }
    if let Some(more) = lines.len().checked_sub(MAX_WARNINGS).filter(|more| *more > 0) {
        lines.truncate(MAX_WARNINGS);
        lines.push(format!("and {more} more"));
    }
    lines.join("\n")
}

fn same_rulebook(library: &'static Library, first: &Instance) -> Outcome {
    let second = library.create(None)?;
    let rulebook = |instance: &Instance| {
        instance.call(operation::RULEBOOK, &[]).map_err(|failure| fault("rulebook", &failure))
    };
    if rulebook(first)? != rulebook(first)? || rulebook(first)? != rulebook(&second)? {
        return Err(misbehaves("it provided two different rulebooks"));
    }
    Ok(None)
}

fn broken_question(instance: &Instance, by_code: bool) -> Outcome {
    let allowed: &[i32] =
        if by_code { &[status::BAD_REQUEST] } else { &[status::BAD_REQUEST, status::UNSUPPORTED] };
    let deep = [b"[".repeat(100_000), b"]".repeat(100_000)].concat();
    for request in [b"".as_slice(), b"{\"questions\":[", b"\xff\xfe", b"{}", b"null", &deep] {
        expect_status(instance, operation::CODED, request, allowed)?;
    }
    Ok(None)
}

fn full_sink(instance: &Instance) -> Outcome {
    match instance.call_into(operation::RULEBOOK, &[], 16) {
        (status::OK, _) => {
            Err(misbehaves("it reported success although its response was not accepted"))
        }
        _ => Ok(None),
    }
}

pub(super) fn coded_rules(instance: &Instance, policy: &CouncilPolicy) -> Outcome {
    let mut answers = String::new();
    for coded in coded(policy) {
        for reply in ask(instance, &coded, &days(3))? {
            coded.check_citations(&reply)?;
            answers.push_str(&serde_json::to_string(&reply).unwrap_or_default());
        }
    }
    Ok(Some(Digest::of(answers.as_bytes()).to_string()))
}

fn unknown_member(instance: &Instance, policy: &CouncilPolicy) -> Outcome {
    for coded in coded(policy) {
        let batch = coded.batch(&days(1));
        let mut document = serde_json::to_value(&batch).unwrap_or_default();
        if let Some(members) = document.as_object_mut() {
            members.insert("addedLater".into(), Value::Bool(true));
        }
        let plain = call(instance, &coded, &serde_json::to_vec(&batch).unwrap_or_default())?;
        let extended = call(instance, &coded, &serde_json::to_vec(&document).unwrap_or_default())?;
        if plain != extended {
            return Err(misbehaves(format!(
                "an unknown field changed the answer of the rule {}",
                coded.name
            )));
        }
    }
    Ok(None)
}

fn many_threads(library: &Library, instance: &Instance, policy: &CouncilPolicy) -> Outcome {
    if library.is_serial() {
        return Ok(None);
    }
    for coded in coded(policy) {
        let days = days(20);
        let expected = ask(instance, &coded, &days)?;
        let all_agree = std::thread::scope(|scope| {
            let threads: Vec<_> =
                (0..8).map(|_| scope.spawn(|| ask(instance, &coded, &days))).collect();
            threads
                .into_iter()
                .all(|thread| matches!(thread.join(), Ok(Ok(answer)) if answer == expected))
        });
        if !all_agree {
            return Err(coded.misbehaves("returned different answers from several threads"));
        }
    }
    Ok(None)
}

fn batch_as_singles(instance: &Instance, policy: &CouncilPolicy) -> Outcome {
    for coded in coded(policy) {
        let days = days(50);
        let batch = ask(instance, &coded, &days)?;
        let mut singles = Vec::with_capacity(days.len());
        for day in &days {
            singles.extend(ask(instance, &coded, std::slice::from_ref(day))?);
        }
        if batch != singles {
            return Err(
                coded.misbehaves("answers a batch differently from the individual questions")
            );
        }
    }
    Ok(None)
}

fn full_batch(instance: &Instance, policy: &CouncilPolicy) -> Outcome {
    for coded in coded(policy) {
        let started = Instant::now();
        ask(instance, &coded, &days(BATCH_LIMIT))?;
        let taken = started.elapsed();
        if taken > MAX_BATCH_DURATION {
            let (taken, limit) = (taken.as_millis(), MAX_BATCH_DURATION.as_millis());
            let how = format!("took {taken} ms for a full batch; the limit is {limit} ms");
            return Err(coded.misbehaves(how));
        }
    }
    Ok(None)
}

fn coded(policy: &CouncilPolicy) -> Vec<Coded<'_>> {
    let mut found = Vec::new();
    for policy in policy.editions() {
        for capability in Capability::ALL {
            found.extend(policy.rules(capability).filter_map(|rule| {
                rule.rule.coded().map(|coded| Coded { policy, capability, rule, name: &coded.name })
            }));
        }
    }
    found
}

impl Coded<'_> {
    fn misbehaves(&self, how: impl Display) -> Vec<LoadProblem> {
        misbehaves(format!("the rule {} {how}", self.name))
    }

    fn batch(&self, days: &[NaiveDate]) -> CodedBatch {
        let question = |as_of: &NaiveDate| CodedQuestion { as_of: *as_of, facts: Map::new() };
        CodedBatch {
            capability: self.capability,
            edition: self.policy.rulebook.edition.id.clone(),
            rule: self.name.clone(),
            questions: days.iter().map(question).collect(),
        }
    }

    fn check_citations(&self, reply: &CodedReply) -> Result<(), Vec<LoadProblem>> {
        let cited: Vec<&ClauseId> = match reply {
            CodedReply::Answer(answer) => answer
                .clauses
                .iter()
                .chain(answer.findings.iter().flat_map(|finding| &finding.clauses))
                .collect(),
            CodedReply::Refusal(refusal) => vec![&refusal.clause],
        };
        match cited.into_iter().find(|id| !self.rule.clauses.contains(id)) {
            Some(id) => {
                Err(self.misbehaves(format!("cites {id}, which is not one of its clauses")))
            }
            None => Ok(()),
        }
    }
}

fn ask(
    instance: &Instance,
    coded: &Coded<'_>,
    days: &[NaiveDate],
) -> Result<Vec<CodedReply>, Vec<LoadProblem>> {
    let request =
        serde_json::to_vec(&coded.batch(days)).map_err(|error| misbehaves(error.to_string()))?;
    let replies: CodedReplies =
        serde_json::from_slice(&call(instance, coded, &request)?).map_err(|error| {
            misbehaves(format!("the response of the rule {} cannot be read: {error}", coded.name))
        })?;
    if replies.replies.len() != days.len() {
        let (asked, given) = (days.len(), replies.replies.len());
        return Err(coded.misbehaves(format!("returned {given} answers to {asked} questions")));
    }
    Ok(replies.replies)
}

fn call(
    instance: &Instance,
    coded: &Coded<'_>,
    request: &[u8],
) -> Result<Vec<u8>, Vec<LoadProblem>> {
    instance
        .call(operation::CODED, request)
        .map_err(|failure| fault(format!("the rule {}", coded.name), &failure))
}

fn expect_status(instance: &Instance, operation: u32, request: &[u8], allowed: &[i32]) -> Outcome {
    match instance.call_into(operation, request, permanence_plugin_abi::BODY_LIMIT) {
        (given, _) if allowed.contains(&given) => Ok(None),
        (given, _) => {
            let allowed = allowed.iter().join(" or ");
            Err(misbehaves(format!("it returned status {given} instead of {allowed}")))
        }
    }
}

/// Consecutive days, starting on a Monday.
fn days(count: usize) -> Vec<NaiveDate> {
    let first = NaiveDate::default() + Days::new(20_241);
    first.iter_days().take(count).collect()
}

fn fault(what: impl Display, failure: &CallFailure) -> Vec<LoadProblem> {
    misbehaves(match failure {
        CallFailure::Status(status::PANIC, _) => format!("{what}: it panicked"),
        CallFailure::Status(status, body) => {
            let why =
                serde_json::from_slice::<ErrorBody>(body).map(|it| format!(": {}", it.message));
            format!("{what}: it returned no answer (status {status}){}", why.unwrap_or_default())
        }
        CallFailure::Reply(_) => format!("{what}: its response violates the plugin interface"),
    })
}

fn misbehaves(message: impl Into<String>) -> Vec<LoadProblem> {
    LoadProblem::new(LoadCode::Misbehaves, message).into()
}
