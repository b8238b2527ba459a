//! Expands a panel in the short rulebook format. Each of its keys, such as `sits` or `quorum`, becomes a clause with its rules.
//! The files in `panel/` handle the individual keys.

mod decisions;
mod members;
mod paper;
mod papers;
mod sessions;
mod sits;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::calendar::Offset;
use permanence_core::mechanism::QuorumNeed;
use permanence_core::rulebook::Post;
use permanence_core::vocabulary::{CodeEntry, Vocabulary};
use permanence_core::{ClauseId, Code};
use schemars::JsonSchema;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::clause::{all_of, extend};
use super::example::ShortExample;
use super::forms::{Either, Many};
use super::texts::{listed, period};
use super::{Expansion, england};
use crate::build::yaml::{Node, suggestion};
use decisions::{Minutes, Recommends, Urgent};
use paper::Paper;
use papers::Papers;
use sessions::ShortSession;
use sits::Sits;

type PapersByRequest = BTreeMap<Code, Many<Either<Code, Paper>>>;

/// A panel. Every key is optional, and what a panel does not state is not enforced.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Panel")]
pub(super) struct ShortPanel {
    /// The start of its clauses' ids: `ANY-PANEL` gives `ANY-PANEL-QUORUM`. Default: its code in capitals.
    id: Option<String>,
    /// Its name. Default: made from its code.
    name: Option<String>,
    /// Its place in the policy document, such as `section 3`.
    at: Option<String>,
    /// `england.fostering_panel` or `england.adoption_panel`: the statutory quorum and decision maker. The panel can add
    /// requirements, but not remove one.
    extends: Option<String>,
    /// When it sits. Default: each sitting is called by hand.
    sits: Option<Sits>,
    /// The parts of a sitting, in their order. An item in the wrong one has a finding.
    sessions: BTreeMap<Code, ShortSession>,
    /// Its usual venue.
    venue: Option<String>,
    /// The roles that may chair, in order of precedence. Any other chair is a finding. To refuse decisions without them, name them under `quorum` too.
    chair: Many<Code>,
    /// The first of these roles must be independent. Otherwise the attendance has a finding, and the panel can still decide.
    independent_chair: bool,
    /// The roles of its other members; list a role twice if it has two seats. Only members count for the quorum. In the long form, an entry is a post with its `part`.
    members: Many<Either<Code, Post>>,
    /// Who must be present. Without them the panel can only postpone an item.
    quorum: Many<QuorumNeed>,
    /// Who should also be present. Without them the attendance has a finding, and the panel can still decide.
    should_attend: Many<QuorumNeed>,
    /// The types of request that it hears, as a list or each with its papers. It refuses others. Default: any type.
    hears: Many<Either<Code, PapersByRequest>>,
    /// When papers are due.
    papers: Papers,
    /// The only outcomes that it may record. Default: the usual ones.
    outcomes: Many<Code>,
    /// Decisions outside panel on its types of request. Default: they are accepted, and need no ratification.
    urgent: Option<Urgent>,
    /// Its minutes.
    minutes: Option<Minutes>,
    /// It only recommends, and another role decides.
    recommends: Option<Recommends>,
    /// Its first day, if that is later than the edition's.
    effective_from: Option<NaiveDate>,
    /// Its last day.
    effective_to: Option<NaiveDate>,
    /// The policy's own ids and words for the clauses that these entries become, by the last word of their ids.
    clauses: BTreeMap<PanelClause, Wording>,
    /// Long form: your own clauses on when it sits. Your clauses then also state and enforce its chair, its members, its types of
    /// request and its deadline for papers, so these entries become no clause.
    stated_in: Many<ClauseId>,
    /// Long form: further keys of the panel, such as `starts_before`.
    long: Map<String, Value>,
}

/// A clause of a panel. Its id ends in this word in capitals.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum PanelClause {
    /// From `sits`.
    Sits,
    /// From `sessions`.
    Sessions,
    /// From `chair`.
    Chaired,
    /// From `chair` and `members`.
    Members,
    /// From `independent_chair`.
    Chair,
    /// From `quorum`.
    Quorum,
    /// From `should_attend`.
    Attendance,
    /// From the types under `hears`.
    Hears,
    /// From the papers under `hears`.
    Papers,
    /// From `papers.before` or `papers.by`.
    Deadline,
    /// From `papers.to_members`.
    Distribution,
    /// From `outcomes`.
    Outcomes,
    /// From `urgent.decided_by`.
    Urgent,
    /// From `urgent.ratified`.
    Ratification,
    /// From `minutes`.
    Minutes,
    /// From `recommends.to`.
    Recommendation,
    /// From `recommends.within`.
    Decision,
    /// From `recommends.notice_orally` and `notice_in_writing`.
    Notice,
}

/// The policy's own id and words for a clause of a panel.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
struct Wording {
    /// Its id.
    id: Option<ClauseId>,
    /// Its place in the policy document.
    at: Option<String>,
    /// What it says. Default: a sentence that is made from the entry.
    says: Option<String>,
    /// How an unclear point is interpreted.
    reading: Option<String>,
    /// Questions with their expected answers.
    #[schemars(with = "Vec<ShortExample>")]
    examples: Vec<IgnoredAny>,
}

/// Writes the clauses and rules of one panel.
struct Writer<'a, 'b> {
    to: &'a mut Expansion<'b>,
    panel: &'a ShortPanel,
    node: &'a Node,
    code: Code,
    /// The panel's name at the start of a sentence, such as "The permanence panel".
    the_panel: String,
    vocabulary: Vocabulary,
    /// The panel in the long form.
    long: Value,
    written: Vec<PanelClause>,
}

impl Expansion<'_> {
    pub(super) fn panel(&mut self, key: &Node, own: &Node) {
        let mut node = Node { at: key.at.clone(), ..own.clone() };
        let errors = self.draft.report.count;
        let template = own.get("extends").and_then(|name| self.template(name));
        template.iter().for_each(|template| england::merge(&mut node, template));
        let Some(code) = self.draft.report.read::<Code>(key) else { return };
        let panel: ShortPanel = self.draft.report.read(&node).unwrap_or_default();
        if let Some(base) = template.and_then(|template| template.typed::<ShortPanel>().ok()) {
            for (key, text) in panel.laxer_than(&base) {
                self.draft.report.error(node.line_of(Some(key)), text);
            }
        }
        let shared = Vocabulary::shared();
        let label = panel.name.clone().unwrap_or_else(|| shared.label(&code));
        let is_stated = !panel.stated_in.is_empty();
        if !is_stated && let Some(panels) = self.own_codes("panels_and_meetings") {
            panels.entry(code.clone()).or_insert(CodeEntry { label: label.clone(), group: None });
        }
        // The facts on hearings are defined even after the panel has ended, because a child's hearings still count.
        self.hearings_of(&code, !is_stated, key);
        if !self.is_in_force(panel.effective_from, panel.effective_to, &node.at) {
            return;
        }
        let mut writer = Writer {
            vocabulary: shared.with_lists(&self.draft.rulebook.codes),
            the_panel: format!("The {}", panel.name.as_ref().unwrap_or(&label.to_lowercase())),
            long: json!({ "code": code, "venue": panel.venue }),
            to: self,
            panel: &panel,
            node: &node,
            code,
            written: Vec::new(),
        };
        writer.sits();
        writer.sessions();
        writer.members();
        writer.chaired();
        writer.chair();
        writer.quorum();
        writer.attendance();
        writer.hears();
        writer.papers();
        writer.outcomes();
        writer.urgent();
        writer.recommends();
        writer.minutes();
        let Writer { mut long, written, .. } = writer;
        extend(&mut long, Value::Object(panel.long.clone()));
        self.push("panels", long, &node);
        let is_whole = errors == self.draft.report.count;
        for part in panel.clauses.keys().filter(|part| is_whole && !written.contains(part)) {
            let text = format!("the panel has no entry that becomes the clause {}.", part.word());
            let source = node.get("clauses").unwrap_or(&node);
            self.draft.report.error(source.line_of(Some(&part.word())), text);
        }
    }

    fn template(&mut self, name: &Node) -> Option<Node> {
        let word = name.word()?;
        england::template(word, &name.at).or_else(|| {
            let hint = suggestion(word, &england::template_names());
            self.refuse(name, &format!("{word} is not a template.{hint}"))
        })
    }
}

impl PanelClause {
    fn word(self) -> String {
        json!(self).as_str().unwrap_or_default().to_owned()
    }
}

impl ShortPanel {
    /// The keys in which the panel requires less than its template.
    fn laxer_than(&self, base: &Self) -> Vec<(&'static str, String)> {
        let name = self.extends.as_deref().unwrap_or_default();
        let mut laxer = Vec::new();
        if base.independent_chair && !self.independent_chair {
            laxer.push(("independent_chair", format!("under {name} the chair is independent.")));
        }
        if let Some((own, base)) = self.papers.to_members.zip(base.papers.to_members)
            && is_longer(base, own)
        {
            let text = format!("to_members: {name} needs at least {}.", period(base));
            laxer.push(("to_members", text));
        }
        let Some((own, base)) = self.recommends.as_ref().zip(base.recommends.as_ref()) else {
            return laxer;
        };
        if own.to != base.to {
            let text = format!("recommends: under {name} the decision is that of the {}.", base.to);
            laxer.push(("recommends", text));
        }
        for ((key, own), (_, base)) in own.periods().into_iter().zip(base.periods()) {
            if let Some((_, base)) = own.zip(base).filter(|(own, base)| is_longer(*own, *base)) {
                let text = format!("{key}: {name} allows at most {}.", period(base));
                laxer.push(("recommends", text));
            }
        }
        laxer
    }
}

impl<'a> Writer<'a, '_> {
    fn source(&self, key: &str) -> &'a Node {
        self.node.get(key).unwrap_or(self.node)
    }

    /// Whether the rulebook's own clauses state the entries that make up the panel in the long form.
    fn is_stated(&self) -> bool {
        !self.panel.stated_in.is_empty()
    }

    /// Labels in running text, joined by "and" or "or".
    fn words<'c>(&self, codes: impl IntoIterator<Item = &'c Code>, last: &str) -> String {
        listed(codes.into_iter().map(|code| in_a_sentence(&self.vocabulary.label(code))), last)
    }

    /// Adds a clause of kind `rule`, and returns its id.
    fn clause(&mut self, part: PanelClause, topic: &str, says: String) -> String {
        self.clause_with(part, json!({ "topic": topic, "kind": "rule", "says": says }))
    }

    fn clause_with(&mut self, part: PanelClause, mut long: Value) -> String {
        let none = Wording::default();
        let own = self.panel.clauses.get(&part).unwrap_or(&none);
        let id = match (&own.id, &self.panel.id) {
            (Some(id), _) => id.to_string(),
            (None, Some(start)) => format!("{start}-{}", part.word().to_uppercase()),
            (None, None) => {
                format!("{}-{}", self.code.as_str().replace('_', "-"), part.word()).to_uppercase()
            }
        };
        let title = &self.to.draft.rulebook.edition.title;
        let at = own.at.as_ref().or(self.panel.at.as_ref()).unwrap_or(title);
        extend(&mut long, json!({ "id": id, "at": at, "reading": own.reading }));
        own.says.iter().for_each(|says| extend(&mut long, json!({ "says": says })));
        self.written.push(part);
        let Ok(checked) = ClauseId::new(&*id) else {
            let text = "id: write capitals, digits and hyphens, such as ANY-PANEL.";
            self.to.draft.report.error(&self.source("id").at, text);
            let stand_in = format!("PANEL-{}", self.to.draft.rulebook.clauses.len());
            extend(&mut long, json!({ "id": stand_in }));
            self.to.push("clauses", long, self.node);
            return stand_in;
        };
        let wording = self.node.get("clauses").and_then(|clauses| clauses.get(&part.word()));
        let is_shared = (own.id.is_some() || part == PanelClause::Chaired)
            && !self.to.of_panels.insert((checked.clone(), part.word()));
        let first = self.to.draft.rulebook.clauses.iter_mut().find(|it| it.id == checked);
        match (first.filter(|_| is_shared), long.get("says").and_then(Value::as_str)) {
            (None, _) => self.to.push("clauses", long, self.node),
            (Some(first), Some(says)) if !first.says.contains(says) => {
                first.says = format!("{} {says}", first.says);
            }
            _ => {}
        }
        wording.into_iter().for_each(|it| self.to.examples(it, &checked, Some(&self.code)));
        id
    }

    /// Adds a rule for this panel alone. `rule` may have further conditions as a list under `when`.
    fn rule(&mut self, key: &str, clause: &str, mut rule: Value) {
        let mut when = vec![json!({ "fact": "panel", "is": self.code })];
        when.extend(rule.get("when").and_then(Value::as_array).into_iter().flatten().cloned());
        let when = all_of(when);
        extend(&mut rule, json!({ "clauses": [clause], "concerns": when, "when": when }));
        self.to.push("rules", rule, self.source(key));
    }
}

fn is_longer(one: Offset, other: Offset) -> bool {
    let day = NaiveDate::from_ymd_opt(2026, 6, 1).unwrap_or_default();
    one.from(day) > other.from(day)
}

/// A label with a small first letter, unless it begins with an abbreviation.
fn in_a_sentence(label: &str) -> String {
    let mut letters = label.chars();
    match letters.next() {
        Some(first) if !letters.clone().any(char::is_uppercase) => {
            first.to_lowercase().chain(letters).collect()
        }
        _ => label.to_owned(),
    }
}
