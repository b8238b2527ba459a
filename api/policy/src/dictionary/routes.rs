//! A council's code lists and facts. Permission: `policy.read`.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api_macros::{dto, op};
use permanence_core::contract::fact::{OF_THE_OCCASION, UNDECIDED_REASON};
use permanence_core::contract::origin;
use permanence_core::contract::source::places;
use permanence_core::facts::{FactDefinition, FactType};
use permanence_core::labels::{self, Labels};
use permanence_core::rulebook::Policy;
use permanence_core::scope::Scoped;
use permanence_core::{Capability, FactName, statute};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Listing, Page, Query, Reply, Routes};
use serde_json::Value;

use super::{assessments, server_codes};
use crate::clauses::routes::policy_of;

pub fn configure(routes: &mut Routes) {
    routes.add(list_codes).add(list_facts);
}

/// Filters for code lists.
#[dto(query, paged)]
pub struct ListCodes {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
}

/// Filters for facts.
#[dto(query, paged)]
pub struct ListFacts {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
    /// Only facts that the rules of this capability read.
    pub capability: Option<Capability>,
}

/// A code list.
#[dto]
pub struct CodeListView {
    /// Name of the list.
    #[rule(len(1, 80))]
    #[schema(example = "outcomes")]
    pub name: String,
    /// Purpose of the list.
    #[rule(len(0, 500))]
    #[schema(example = "Outcomes of a panel")]
    pub title: String,
    /// Whether codes outside the list are accepted.
    pub open: bool,
    /// The codes.
    #[rule(items(0, 5000))]
    pub codes: Vec<CodeView>,
}

/// A code of a code list.
#[dto]
pub struct CodeView {
    /// The code.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub code: String,
    /// Display name.
    #[rule(len(1, 500))]
    #[schema(example = "Approved")]
    pub label: String,
    /// Group within the list, if the list has groups.
    #[rule(len(1, 80))]
    #[schema(example = "favourable")]
    pub group: Option<String>,
    /// Whether this council's policy mentions the code. Lists also contain the codes of other councils.
    pub used: bool,
}

/// A fact of a council's dictionary.
#[dto]
pub struct FactDescription {
    /// Name, as used in `facts`, in `missing` and by `putCaseFact`.
    #[rule(len(1, 80))]
    #[schema(example = "matchedOn")]
    pub name: String,
    /// Display name.
    #[rule(len(1, 500))]
    #[schema(example = "Matched on")]
    pub label: String,
    /// What it means.
    #[rule(len(0, 4000))]
    #[schema(example = "When the match with the adopters was approved.")]
    pub meaning: String,
    /// JSON Schema (2020-12) of its value, with the labels of codes. Null is accepted too: it says that there is none.
    #[schema(value_type = Object, example = json!({"type": "string", "format": "date"}))]
    pub schema: Value,
    /// Clauses of the policy and the law whose rules read it.
    #[rule(items(0, 1000))]
    #[schema(example = json!(["ANY-EXCEPTION-01"]))]
    pub clauses: Vec<String>,
    /// The records from which the server takes it: `case`, `care_event`, `form`, `sitting`, `booking`, `paper`,
    /// `legal_advice`, `recommendation`, `decision`, `minutes_approval`, `follow_up`, `tracker_entry`, `tracker_feedback`,
    /// `tracker_move` or `exception_report`. If the list is empty, set it with `putCaseFact`, or send it in `facts`.
    #[rule(items(0, 50))]
    #[schema(example = json!(["care_event"]))]
    pub recorded_in: Vec<String>,
    /// What a value that is set by name belongs to, and ends with: `child`, `time_in_care`, `plan`, `placement`,
    /// `plan_and_placement`, or a kind of placement such as `adoptive_placement`.
    #[rule(len(1, 80))]
    #[schema(example = "adoptive_placement")]
    pub scope: String,
    /// Whether to offer it for `putCaseFact`: a clause reads it, and no record, request or other fact gives it. It is false for
    /// the entry of a checklist, which a step names when it is needed, and for the time or meeting that a question is about.
    pub is_for_staff: bool,
}

/// List code lists
///
/// Returns the label of every code that responses of this council contain. Beside lists such as `roles`, `outcomes`,
/// `documents` and `actions`, `findings` has the codes of all findings, `facts` the names in `missing`, `results` the names in
/// `results` and `dates`, and `other` the remaining codes of the rules. The server's own codes follow, in `stages`, `problems`,
/// `import_issues` and `server`, which has statuses and kinds. `assessments` has the kinds of assessment that rules wait for.
/// The lists `ssda903_*` have the codes of an episode, such as
/// `U6`. A code that is only stored as it was sent, such as a category of need, has no label. New codes can be added at any time.
///
/// In a menu, offer only the codes marked `used`. In the API description, a field's `x-code-list` names its list. If that list
/// lacks a code, or the field names none, use the first list that has the code.
#[op(get "/v1/councils/{council}/codes", tag = "Councils")]
async fn list_codes(
    who: Authz<scope::PolicyRead>,
    query: Query<ListCodes>,
    listing: Listing,
) -> Reply<Page<CodeListView>> {
    let after: Option<String> = listing.after(&query.0)?;
    let policy = policy_of(&who, query.edition.as_deref())?;
    let mut lists = labels::lists(policy, statute::on(who.services().today()));
    let of_policy: BTreeSet<String> = lists.keys().cloned().collect();
    server_codes::add_to(&mut lists, policy);
    assessments::add_to(&mut lists, policy);
    // The policy's lists come first, so that a client which reads only one page has them.
    let key =
        |name: &String| if of_policy.contains(name) { name.clone() } else { format!("~{name}") };
    let mut lists: Vec<_> = lists.into_iter().filter(|(name, _)| Some(key(name)) > after).collect();
    lists.sort_by_cached_key(|(name, _)| key(name));
    let views = lists.into_iter().map(|(name, list)| CodeListView::of(name, list));
    listing.keyed(views, query.limit, |view| key(&view.name))
}

/// List facts
///
/// Returns the council's fact dictionary, sorted by name: each fact with its meaning and type, the clauses that read it and the
/// records that give it. `listCaseFacts` returns the values for one child.
///
/// Let users enter a fact directly only if it has `isForStaff`, because the other facts come from records such as care events,
/// or are computed.
#[op(get "/v1/councils/{council}/facts", tag = "Councils")]
async fn list_facts(
    who: Authz<scope::PolicyRead>,
    query: Query<ListFacts>,
    listing: Listing,
) -> Reply<Page<FactDescription>> {
    let after: Option<String> = listing.after(&query.0)?;
    let policy = policy_of(&who, query.edition.as_deref())?;
    let law = statute::on(who.services().today());
    let mut readers: BTreeMap<FactName, Vec<String>> = BTreeMap::new();
    for source in std::iter::once(policy).chain(law) {
        for clause in &source.rulebook.clauses {
            for name in source.facts_of(&clause.id) {
                readers.entry(name).or_default().push(clause.id.to_string());
            }
        }
    }
    let is_wanted = |name: &FactName| {
        let is_read = |capability| {
            std::iter::once(policy).chain(law).any(|it| it.capability_reads(capability, name))
        };
        query.capability.is_none_or(is_read) && Some(name.camel()) > after
    };
    let mut facts: Vec<(&FactName, &FactDefinition)> =
        policy.dictionary().iter().filter(|(name, _)| is_wanted(name)).collect();
    facts.sort_by_cached_key(|(name, _)| name.camel());
    let views = facts.into_iter().map(|(name, fact)| {
        FactDescription::of(policy, name, fact, readers.remove(name).unwrap_or_default())
    });
    listing.keyed(views, query.limit, |view| view.name.clone())
}

impl CodeListView {
    fn of(name: String, list: Labels) -> Self {
        let codes = list.codes.into_iter().map(|(code, label)| CodeView {
            code,
            label: label.text,
            group: label.group.map(String::from),
            used: label.used,
        });
        Self { name, title: list.title, open: list.open, codes: codes.collect() }
    }
}

impl FactDescription {
    fn of(policy: &Policy, name: &FactName, fact: &FactDefinition, clauses: Vec<String>) -> Self {
        let dictionary = policy.dictionary();
        Self {
            // Reports pass this reason to their rules as a member of each child.
            is_for_staff: name.as_str() == UNDECIDED_REASON
                || (!clauses.is_empty()
                    && origin(policy, name).is_by_hand()
                    && is_about_child(policy, name, fact)),
            name: name.camel(),
            label: dictionary.label(name),
            meaning: fact.means.clone(),
            schema: dictionary.labelled_schema(&fact.kind),
            clauses,
            recorded_in: places(policy, name),
            scope: dictionary.scope(Scoped::Facts, name.as_str()).unwrap_or_default().code(),
        }
    }
}

/// Whether a fact says something about the child that staff can answer by itself.
fn is_about_child(policy: &Policy, name: &FactName, fact: &FactDefinition) -> bool {
    use Capability::{Quorum, Reports, Sittings};
    const OF_THE_QUESTION: [&str; 6] = ["asked_at", "by", "month", "period", "review_on", "year"];
    let is_read = |by: &Capability| policy.capability_reads(*by, name);
    let (of_panel, of_child): (Vec<Capability>, Vec<Capability>) = Capability::ALL
        .into_iter()
        .filter(is_read)
        .partition(|it| matches!(it, Quorum | Reports | Sittings));
    (of_panel.is_empty() || !of_child.is_empty())
        && fact.kind != FactType::Answer
        && !OF_THE_OCCASION.iter().chain(&OF_THE_QUESTION).any(|it| name == it)
}
