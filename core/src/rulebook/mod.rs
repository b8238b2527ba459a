//! A council's policy as data: the council, its clauses, its panels and its rules.
//!
//! The types here are what an officer writes in the rulebook files; [`Policy`] is one edition, checked and indexed.

mod applies;
mod check;
mod creates;
mod duty;
mod filing;
mod held;
mod letter;
mod limits;
mod matters;
mod mentioned;
mod mistakes;
mod panel;
mod policy;
mod reads;
mod recorded;
mod recorded_in;
mod records;
mod rule_id;
mod tracker_conditions;
mod unheard;
mod unmet;
mod unstated;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use crate::derived::{Derived, ForEach};
pub use applies::IfUnknown;
pub use check::Problem;
pub use creates::Creates;
pub use duty::Duty;
pub use filing::{FiledDocument, FiledOn, Filing};
pub use letter::Letter;
pub(crate) use limits::Limit;
pub use limits::ProcessStep;
pub use mistakes::{Mistake, mistakes, periods_in};
pub use panel::{Panel, PapersDue, Session};
pub(crate) use policy::OLDER_NAMES_OF_DUE_ON;
pub use policy::{CouncilPolicy, Policy};
pub use recorded::{Hearings, Recorded, Take, current_facts};
pub use recorded_in::RecordedIn;
pub use records::{About, Form, Held, Post, PostKind, Recommends, Report, Tracker, TrackerSection};
pub use rule_id::RuleId;
pub use tracker_conditions::FittingSection;
pub use unmet::Unmet;

pub(crate) use policy::SURROUNDINGS;

use crate::code::{ClauseId, Code, CouncilCode, FactName};
use crate::condition::Condition;
use crate::derived::Plan;
use crate::evaluation::{Capability, Request, Severity};
use crate::facts::{FactDefinition, OlderForms};
use crate::mechanism::Mechanism;
use crate::story::Stories;
use crate::vocabulary::CodeList;

/// All editions of a council's policy, as a plugin provides them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct PolicyDocument {
    /// The council whose policy it is.
    pub council: Council,
    /// Its editions, oldest first.
    pub editions: Vec<Rulebook>,
    /// The stories that prove its clauses.
    #[serde(default, skip_serializing_if = "Stories::is_empty")]
    pub stories: Stories,
}

impl PolicyDocument {
    /// Reads the JSON that a plugin provides. Unlike `serde_json::from_str`, this does not compile the large reader again in the
    /// crate that calls it.
    pub fn from_json(text: &str) -> serde_json::Result<Self> {
        serde_json::from_str(text)
    }
}

/// A council.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Council {
    /// Its code, used in URLs.
    pub code: CouncilCode,
    /// Its name.
    pub name: String,
    /// Its GSS code, such as `E06000001`.
    pub gss: String,
    /// Number of children looked after by it on a usual day, as last published: the size of an invented return.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub usual_children: Option<u32>,
}

/// One edition of a policy.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Rulebook {
    /// Title, version and dates.
    pub edition: Edition,
    /// Topics on which the policy says nothing.
    #[serde(default)]
    pub silent: Vec<Silence>,
    /// Every clause.
    #[serde(default)]
    pub clauses: Vec<Clause>,
    /// The panels.
    #[serde(default)]
    pub panels: Vec<Panel>,
    /// The rules that enforce or compute the clauses of kind `rule`.
    #[serde(default)]
    pub rules: Vec<Rule>,
    /// The forms that it requires.
    #[serde(default)]
    pub forms: Vec<Form>,
    /// The wording of the letters that it prescribes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub letters: Vec<Letter>,
    /// The documents that go on the file of the child or the carers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub filing: Vec<Filing>,
    /// The trackers that it requires.
    #[serde(default)]
    pub trackers: Vec<Tracker>,
    /// The reports that it requires.
    #[serde(default)]
    pub reports: Vec<Report>,
    /// What the council has to do again and again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub duties: Vec<Duty>,
    /// Which record gives which fact, and completes which task.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub recorded: Vec<Recorded>,
    /// For each post, the API roles and other posts whose holders also count as holding it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub holders: BTreeMap<Code, Vec<Code>>,
    /// Facts that only this council's clauses use.
    #[serde(default)]
    pub facts: BTreeMap<FactName, FactDefinition>,
    /// Facts that are worked out from other facts, such as a count or the first entry of a list.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub derived: BTreeMap<FactName, Derived>,
    /// Older forms in which these facts are also accepted.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub older_forms: BTreeMap<FactName, OlderForms>,
    /// Codes that only this council's clauses use.
    #[serde(default)]
    pub codes: BTreeMap<Code, CodeList>,
    /// For each clause with worked cases, a request that returns a result or a finding.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub examples: BTreeMap<ClauseId, Request>,
}

/// Title, version and dates of a policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Edition {
    /// Short id, such as `6.0`; answers and decisions name it.
    pub id: String,
    /// Title of the policy document.
    pub title: String,
    /// First day; absent for the first edition, which also applies to all earlier days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub effective_from: Option<NaiveDate>,
    /// Last day; absent while it is in force.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub effective_to: Option<NaiveDate>,
    /// When the council published it, as far as known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub published: Option<String>,
}

/// A topic on which the policy is silent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Silence {
    /// The topic.
    pub topic: String,
    /// Capabilities whose answers mention it; all if empty.
    #[serde(default)]
    pub capabilities: Vec<Capability>,
}

/// How the software meets a clause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ClauseKind {
    /// Computed, enforced or flagged.
    Rule,
    /// Can be recorded and is returned.
    Data,
    /// Shown as guidance.
    Text,
}

/// A clause of the policy.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Clause {
    /// Its id, which never changes.
    pub id: ClauseId,
    /// Its place in the policy document.
    pub at: String,
    /// Its subject.
    pub topic: Code,
    /// How it is met.
    pub kind: ClauseKind,
    /// What it says, in the project's own words.
    pub says: String,
    /// How the software interprets an unclear point.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reading: Option<String>,
    /// The capability it belongs to, if that is not the one of its topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub capability: Option<Capability>,
    /// Where the content of a clause of kind `data` is recorded and read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub held_in: Vec<Held>,
    /// For a clause of kind `rule` that no stored record can trigger: why it only answers a question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub only_answers: Option<String>,
    /// Numbers, names and codes of the clause.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub values: BTreeMap<FactName, Value>,
}

impl Clause {
    /// The capability that the clause belongs to.
    pub fn capability(&self) -> Option<Capability> {
        self.capability.or_else(|| Capability::of_topic(self.topic.as_str()))
    }
}

/// A rule: the clauses it implements, when it applies, and how it works.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// The clauses it implements; answers cite them.
    pub clauses: Vec<ClauseId>,
    /// Further capabilities whose questions it answers, beside those of its clauses.
    #[serde(default)]
    pub also: Vec<Capability>,
    /// When it applies; always if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// When it takes part in questions to the whole capability, such as facts of the form that it checks; always if
    /// absent. It always takes part in a question to the clause itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concerns: Option<Condition>,
    /// With `report`, a missing fact neither silences the rule nor makes a finding certain. If it could change `when`, the
    /// rule runs as if it applied, but creates no action. If it could change `when`, `met_by`, `met_in`, `met_when` or
    /// `requires`, the finding is `cannot_be_known` and names it, and the status is `not_known`. A missing anchor, or a
    /// missing fact under `ends_when` or `concerns`, raises no doubt: most children have no order. Default: `ignore`.
    #[serde(default, skip_serializing_if = "IfUnknown::is_default")]
    pub if_unknown: IfUnknown,
    /// Runs it once for each entry of a list, such as `{ of: agenda, named_by: child }`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub for_each: Option<ForEach>,
    /// How it works.
    pub rule: Mechanism,
    /// The role that must act on its findings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub responsible: Option<Code>,
    /// Severity of its flags.
    #[serde(default)]
    pub severity: Severity,
    /// The message of its findings, for a social worker; a general sentence if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// What its findings are about, such as `permanence_plan`. The weekly list shows a child's findings of one matter as
    /// one reason. Default: the code of the finding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matter: Option<Code>,
    /// What the responsible role does about a finding, in one imperative sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_step: Option<String>,
    /// If the next step is to bring the case to a panel: the types of request to choose from.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub book_as: Vec<Code>,
    /// Marks a step of the council's own process, which the setting `steps_tracked_from` applies to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub step: Option<ProcessStep>,
    /// When its findings are no longer drift, such as after a late plan. Only `exceptions` then leaves them out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drift_ends_when: Option<Condition>,
    /// Facts without which a raised flag cannot be certain, such as an application date that a return does not hold.
    #[serde(default)]
    pub settled_by: Vec<FactName>,
    /// Condition that makes a raised flag certain although such a fact is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certain_when: Option<Condition>,
    /// Fixed results, returned whenever the rule applies. The entry `recorded_in` is not a result: it says where staff record the
    /// next step, such as `{ form: care_plan }`.
    #[serde(default)]
    pub states: BTreeMap<FactName, Value>,
    /// Results that repeat a fact, usually a derived one, whenever the rule applies, such as
    /// `{ missing_recipients: people_not_informed }`. The result is null if the fact is unknown.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub repeats: BTreeMap<FactName, FactName>,
    /// Results returned when the rule does not apply.
    #[serde(default)]
    pub otherwise: BTreeMap<FactName, Value>,
    /// Results that say whether something is complete. If several rules return such a result, it is true only if all of
    /// them return true. The mechanisms `checklist` and `steps` do this for their own `complete`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub complete: Vec<FactName>,
    /// Findings about its own results, such as an approval that a paper lacks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unmet: Vec<Unmet>,
    /// The follow-up that it creates when it applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub creates: Option<Creates>,
    /// The derived facts that it reads.
    #[serde(skip)]
    pub plan: Plan,
}
