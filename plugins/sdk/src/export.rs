//! Adapts a [`CouncilPlugin`] to the functions of the C interface.

use std::borrow::Cow;
use std::marker::PhantomData;
use std::sync::{Once, OnceLock};

use permanence_core::calendar::proclaimed;
use permanence_core::coded::{
    CodedBatch, CodedQuestion, CodedReplies, CodedReply, InstanceSettings, Refusal,
};
use permanence_core::facts::Facts;
use permanence_core::mechanism::Context;
use permanence_core::rulebook::{CouncilPolicy, Policy, PolicyDocument, Rule};
use permanence_core::{ClauseAnswer, Code};
use permanence_plugin_abi::guest::{Guest, HostLog, Reply};
use permanence_plugin_abi::{BATCH_LIMIT, operation, status};

use crate::council::{CodedError, CouncilPlugin};
use crate::forward::Forward;
use crate::guard::{guard, report_panics_to};
use crate::joined;

/// The data of a plugin that [`crate::export_plugin!`] fills in.
pub trait Exported: Send + Sync + 'static {
    /// The council.
    type Council: CouncilPlugin;
    /// The manifest, as JSON.
    const MANIFEST: &'static str;
    /// The rulebook, as JSON.
    const RULEBOOK: &'static str;
}

/// One instance of an exported plugin.
pub struct Instance<E: Exported> {
    council: E::Council,
    /// Parsed again for the first coded question, so that an unused council keeps no second copy beside that of the server.
    policy: OnceLock<Result<CouncilPolicy, String>>,
    exported: PhantomData<E>,
}

/// Exports a council's plugin. Every plugin library needs this one line.
///
/// ```text
/// permanence_plugin::export_plugin!(Anytown, rulebook = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json")));
/// ```
///
/// Every coded rule is sent the panel's sittings. With `sittings = declared` at the end, only a rule that lists `panel_dates` under
/// `reads` is, which makes the others faster.
#[macro_export]
macro_rules! export_plugin {
    ($council:ty, rulebook = $rulebook:expr) => {
        $crate::export_plugin!($council, rulebook = $rulebook, @accepts "");
    };
    ($council:ty, rulebook = $rulebook:expr, sittings = declared) => {
        $crate::export_plugin!($council, rulebook = $rulebook, @accepts ",\"declaredSittings\"");
    };
    ($council:ty, rulebook = $rulebook:expr, @accepts $more:literal) => {
        #[cfg(panic = "abort")]
        compile_error!(
            "a plugin must be built with panic = \"unwind\": with \"abort\", a panic in it would end the whole server"
        );

        const _: () = {
            struct Export;

            impl $crate::export::Exported for Export {
                type Council = $council;
                const MANIFEST: &'static str = concat!(
                    "{\"id\":\"",
                    env!("CARGO_PKG_NAME"),
                    "\",\"version\":\"",
                    env!("CARGO_PKG_VERSION"),
                    "\",\"wire\":1,\"operations\":{\"rulebook\":1,\"coded\":1},\"requires\":[],\"accepts\":[\"rulebook\"",
                    $more,
                    "],",
                    $crate::__versions!(),
                    "}"
                );
                const RULEBOOK: &'static str = $rulebook;
            }

            $crate::abi::export_guest!($crate::export::Instance<Export>);
        };
    };
}

impl<E: Exported> Guest for Instance<E> {
    const MANIFEST: &'static str = E::MANIFEST;

    fn create(host: HostLog, config: &[u8], reason: &mut Reply<'_>) -> Result<Self, i32> {
        report_panics_to(host);
        guard(|| forward_events_to(host));
        match guard(|| configure(config).and_then(Self::start)) {
            Some(Ok(instance)) => Ok(instance),
            Some(Err(message)) => {
                write_error(reason, "start_refused", &message);
                Err(status::INTERNAL)
            }
            None => {
                write_error(reason, "panicked", "see the log for where");
                Err(status::PANIC)
            }
        }
    }

    fn call(&self, operation: u32, request: &[u8], reply: &mut Reply<'_>) -> i32 {
        let answered = guard(|| match operation {
            operation::RULEBOOK => Ok(Cow::Borrowed(E::RULEBOOK.as_bytes())),
            operation::CODED => self.answer(request).map(Cow::Owned),
            _ => Err((
                status::UNSUPPORTED,
                "unsupported",
                "this plugin does not support this operation".to_owned(),
            )),
        });
        match answered {
            Some(Ok(bytes)) => match reply.write(&bytes) {
                Ok(()) => status::OK,
                Err(_) => status::OUTPUT_LIMIT,
            },
            Some(Err((status, code, message))) => {
                write_error(reply, code, &message);
                status
            }
            None => status::PANIC,
        }
    }

    fn destroy(self: Box<Self>) {
        guard(|| drop(self));
    }
}

type Failure = (i32, &'static str, String);

/// The coded rules of a council. The functions that take them do not know its type, so they are compiled once for all councils.
type CodedRules<'a> = &'a dyn Fn(&Code, &Context<'_>, &Rule) -> Result<ClauseAnswer, CodedError>;

impl<E: Exported> Instance<E> {
    /// `file` is the rulebook that the server has in place of the library's own.
    fn start(file: Option<String>) -> Result<Self, String> {
        let policy = read_policy(file.as_deref().unwrap_or(E::RULEBOOK))?;
        let council = E::Council::new(&policy).map_err(|error| error.to_string())?;
        let policy = file.map(|_| OnceLock::from(Ok(policy))).unwrap_or_default();
        Ok(Self { council, policy, exported: PhantomData })
    }

    fn answer(&self, request: &[u8]) -> Result<Vec<u8>, Failure> {
        let policy = self.policy.get_or_init(|| read_policy(E::RULEBOOK)).as_ref();
        let policy = policy.map_err(|why| (status::INTERNAL, "rule_failed", why.clone()))?;
        answer(policy, &|name, context, rule| self.council.coded(name, context, rule), request)
    }
}

fn read_policy(rulebook: &str) -> Result<CouncilPolicy, String> {
    // `PolicyDocument::from_json` is optimised for speed, which makes a plugin larger.
    let document = PolicyDocument::from_json(rulebook)
        .map_err(|error| format!("its rulebook cannot be read: {error}"))?;
    CouncilPolicy::new(document)
        .map_err(|problems| format!("its rulebook contradicts itself: {}", joined(&problems, "; ")))
}

fn answer(
    editions: &CouncilPolicy,
    coded: CodedRules<'_>,
    request: &[u8],
) -> Result<Vec<u8>, Failure> {
    let batch: CodedBatch =
        serde_json::from_slice(request).map_err(|error| bad_request(error.to_string()))?;
    if batch.questions.len() > BATCH_LIMIT {
        return Err(bad_request(format!("a batch has at most {BATCH_LIMIT} questions")));
    }
    let policy = editions
        .edition(&batch.edition)
        .ok_or_else(|| bad_request("the rulebook has no edition with this id"))?;
    let rule = policy
        .rules(batch.capability)
        .find(|rule| rule.rule.coded().is_some_and(|coded| coded.name == batch.rule))
        .ok_or_else(|| {
            bad_request("the rulebook has no coded rule with this name for this capability")
        })?;
    let replies = batch
        .questions
        .iter()
        .map(|question| answer_one(coded, policy, rule, &batch.rule, question))
        .collect::<Result<_, _>>()?;
    serde_json::to_vec(&CodedReplies { replies })
        .map_err(|error| (status::INTERNAL, "not_written", error.to_string()))
}

fn answer_one(
    coded: CodedRules<'_>,
    policy: &Policy,
    rule: &Rule,
    name: &Code,
    question: &CodedQuestion,
) -> Result<CodedReply, Failure> {
    let facts = Facts::read(&question.facts, policy.dictionary())
        .map_err(|errors| bad_request(format!("{} facts cannot be read", errors.len())))?;
    let question = permanence_core::Question { as_of: question.as_of, facts };
    let question = policy.with_derived([rule], &question);
    let context = Context::new(policy, question.as_of, &question.facts);
    match coded(name, &context, rule) {
        Ok(answer) => Ok(CodedReply::Answer(answer)),
        Err(CodedError::Refused { code, message, clause }) => {
            Ok(CodedReply::Refusal(Refusal { code, message, clause }))
        }
        Err(CodedError::NotAnswered) => Err((
            status::UNSUPPORTED,
            "not_answered",
            format!("this plugin has no code for the rule {name}"),
        )),
        Err(CodedError::Failed(message)) => Err((status::INTERNAL, "rule_failed", message)),
    }
}

/// Applies the server's configuration, and returns its rulebook if it has one. A library has its own copy of the calendar, which
/// must have the server's bank holidays.
fn configure(config: &[u8]) -> Result<Option<String>, String> {
    if config.is_empty() {
        return Ok(None);
    }
    let InstanceSettings { bank_holidays, rulebook } = serde_json::from_slice(config)
        .map_err(|error| format!("the server's configuration cannot be read: {error}"))?;
    if !bank_holidays.is_empty() {
        proclaimed::set(bank_holidays).map_err(|error| error.to_string())?;
    }
    Ok(rulebook)
}

fn forward_events_to(host: HostLog) {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        // In tests, a plugin is linked into the program and shares its `tracing`, which may already have a subscriber.
        let _ = tracing::subscriber::set_global_default(Forward { log: host });
    });
}

fn bad_request(message: impl Into<String>) -> Failure {
    (status::BAD_REQUEST, "bad_request", message.into())
}

/// Writes an error body. If it does not fit, the server only gets the status.
fn write_error(reply: &mut Reply<'_>, code: &str, message: &str) {
    let body = serde_json::json!({ "code": code, "message": message });
    let _ = reply.write(body.to_string().as_bytes());
}
