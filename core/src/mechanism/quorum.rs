//! The mechanism `quorum`: a quorum counted in people, with the roles and qualities that some of them must have.
//!
//! A count is a range from those who certainly meet a need to those who may. So an unrecorded quality matters only if the
//! quorum depends on it.

mod attendees;
mod need;
mod same_grade;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use attendees::{AttendanceFacts, Attendee, is_same_role};
use need::Tally;
pub use need::{QuorumNeed, Substitutes};
pub use same_grade::SameGrade;

use super::{Context, MechanismLogic, codes, give};
use crate::code::{Code, FactName, camel};
use crate::contract::code::PANEL_CHAIR;
use crate::contract::{Output, fact};
use crate::evaluation::{Certainty, ClauseAnswer, Effect, Finding};
use crate::facts::FactType;
use crate::lists::add_new;
use crate::rulebook::{Panel, Rule, Rulebook};

const NOT_QUORATE: &str = "not_quorate";
const MEMBERS_PRESENT: &str = "members_present";

/// Roles that serve a panel, unless the rulebook makes them members.
const SUPPORT: [&str; 3] = ["panel_administrator", "minute_taker", "adoption_panel_clerk"];

/// Who must be present for the panel to decide or recommend.
///
/// Each person counts once, and several may have the same role. Observers, presenters, support staff, people who sent
/// apologies and members who withdrew from the item never count. If the panel lists its members, neither do other roles.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct QuorumRule {
    /// What the panel needs, such as `[{ at_least: 3 }, { at_least: 1, of: [head_of_service] }]`. Each is tested by itself,
    /// so one person can meet several.
    pub needs: Vec<QuorumNeed>,
    /// Only reports an unmet need, with this flag, such as `core_member_missing`. The panel can still decide.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Name of a result that lists the roles under `each_of` that are missing, such as `missing_core_roles`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing: Option<FactName>,
    /// The facts that say who attends, if questions use more than `present`: `attended`, the list `substitutes`, the list
    /// `members` with their grades, and for one substitute `substitute`, `substitute_for`, `substitute_grade`, `member`,
    /// `member_grade` and `role`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub given: Vec<FactName>,
}

impl QuorumRule {
    /// Every role that its needs name.
    pub fn roles(&self) -> impl Iterator<Item = &Code> {
        self.needs
            .iter()
            .flat_map(|need| need.of.iter().chain(&need.each_of).chain(&need.unless_present))
    }

    /// How many members are present in one of these roles, or in any if there are none. `None` without an attendance list.
    pub fn members_present(context: &Context<'_>, roles: &[Code]) -> Option<usize> {
        let given = AttendanceFacts::new(context, &[]);
        let (people, _) = given.people(|role| Self::default().counts(context, role));
        let counted = people.iter().filter(|one| one.has_one_of(roles, Substitutes::Any));
        (!given.is_unknown()).then(|| counted.count())
    }

    /// Whether people in a role are members of the panel.
    fn counts(&self, context: &Context<'_>, role: &Code) -> bool {
        let panel = context.panel();
        let posts = || panel.into_iter().flat_map(|panel| &panel.members);
        let members = || panel.into_iter().flat_map(Panel::counted_roles);
        let chairs = members().chain(panel.into_iter().flat_map(Panel::chairs));
        if self.roles().chain(chairs).any(|own| is_same_role(own, role)) {
            return true;
        }
        members().next().is_none()
            && !SUPPORT.contains(&role.as_str())
            && posts().all(|post| post.role != *role)
    }

    /// The people who may be in the chair: those in the role that is recorded as chairing. If no role is recorded, or it may
    /// chair but its holder is away, those in the first role present that may chair.
    fn in_the_chair<'a>(
        &self,
        context: &Context<'_>,
        people: &'a [Attendee<'a>],
    ) -> Vec<&'a Attendee<'a>> {
        let of_needs = self.needs.iter().filter(|need| need.in_the_chair == Some(true));
        let general = Code::new(PANEL_CHAIR).ok();
        let mut roles: Vec<&Code> = of_needs.flat_map(|need| &need.of).collect();
        roles.extend(context.panel().into_iter().flat_map(Panel::chairs).chain(&general));
        if let Some(recorded) = context.code(fact::CHAIR) {
            if !roles.iter().any(|role| is_same_role(role, recorded)) {
                roles.clear();
            }
            roles.insert(0, recorded);
        }
        let holders = |role: &Code| -> Vec<&'a Attendee<'a>> {
            people.iter().filter(|one| one.has(role, Substitutes::Any)).collect()
        };
        roles.into_iter().map(holders).find(|found| !found.is_empty()).unwrap_or_default()
    }

    /// Says why a need is not met, or may not be.
    fn reason(
        &self,
        context: &Context<'_>,
        rule: &Rule,
        need: &QuorumNeed,
        tally: &Tally<'_>,
    ) -> Option<Finding> {
        let (code, effect, opening) = match &self.flag {
            Some(flag) => (flag.clone(), Effect::Flag, "The panel"),
            None => (Code::new(NOT_QUORATE).ok()?, Effect::Reason, "The panel is not quorate. It"),
        };
        let vocabulary = context.policy().dictionary().vocabulary();
        let mut finding = context.labelled(rule, &code, effect);
        let reason = if need.each_of.is_empty() {
            finding.evidence.insert("needed".into(), need.at_least.into());
            finding.evidence.insert("counted".into(), tally.counted.into());
            let has = match tally.counted {
                _ if tally.is_met.is_none() => String::new(),
                0 => " None is present.".to_owned(),
                1 => " Only 1 is present.".to_owned(),
                count => format!(" Only {count} are present."),
            };
            format!("{opening} needs {}.{has}", need.words(vocabulary))
        } else {
            finding.evidence.insert("missing".into(), codes(tally.lacking.iter().copied()));
            let labels: Vec<String> = tally.lacking.iter().map(|it| vocabulary.label(it)).collect();
            format!("{opening} lacks these members: {}.", labels.join(", "))
        };
        finding.message = match &rule.message {
            Some(own) => format!("{} {reason}", own.trim_end()),
            None => reason,
        };
        if tally.is_met.is_none() {
            doubt(&mut finding, tally.unknown.iter().copied());
        }
        Some(finding)
    }
}

/// Marks a finding as uncertain because these facts are missing.
fn doubt<'a>(finding: &mut Finding, facts: impl IntoIterator<Item = &'a str>) {
    finding.certainty = Certainty::CannotBeKnown;
    add_new(&mut finding.missing, facts.into_iter().map(camel));
}

impl MechanismLogic for QuorumRule {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let given = AttendanceFacts::new(context, &self.given);
        let (people, not_counted) = given.people(|role| self.counts(context, role));
        let chairs = self.in_the_chair(context, &people);
        let on = context.date(fact::PANEL_DATE).unwrap_or(context.as_of());
        let mut verdicts: Vec<Option<bool>> = Vec::new();
        let mut lacking: Vec<&Code> = Vec::new();
        for need in &self.needs {
            let mut tally = need.tally(&people, &chairs, on);
            if given.is_unknown() && tally.is_met != Some(true) {
                (tally.is_met, tally.unknown) = (None, BTreeSet::from([fact::PRESENT]));
            }
            verdicts.push(tally.is_met);
            if tally.is_met == Some(true) {
                continue;
            }
            lacking.extend(&tally.lacking);
            let Some(mut finding) = self.reason(context, rule, need, &tally) else { continue };
            if !not_counted.is_empty() && need.each_of.is_empty() {
                finding.evidence.insert("notCounted".into(), codes(not_counted.iter().copied()));
            }
            answer.findings.push(finding);
        }
        give(answer, &self.missing, codes(lacking));
        if self.flag.is_none() {
            let quorate = match verdicts.contains(&Some(false)) {
                true => Some(false),
                false => (!verdicts.contains(&None)).then_some(true),
            };
            let present = (!given.is_unknown()).then_some(people.len());
            answer.results.insert(Output::Quorate.name().into(), Value::from(quorate));
            answer.results.insert(camel(MEMBERS_PRESENT), Value::from(present));
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        AttendanceFacts::facts(&self.given, into);
        if self.needs.iter().any(|need| need.in_the_chair.is_some()) {
            into.extend(FactName::new(fact::CHAIR).ok());
        }
        if self.needs.iter().any(|need| need.years_of_experience.is_some()) {
            into.extend(FactName::new(fact::PANEL_DATE).ok());
        }
    }

    fn of_attendees(&self) -> Vec<(&'static str, FactType)> {
        let asks = |need: &QuorumNeed| need.independent.or(need.years_of_experience.map(|_| true));
        let mut members = Vec::new();
        if self.needs.iter().any(|need| asks(need).is_some()) {
            members.extend([
                (fact::INDEPENDENT, FactType::Boolean),
                (fact::QUALIFIED_ON, FactType::Date),
                (fact::YEARS_OF_EXPERIENCE, FactType::Integer),
            ]);
        }
        if self.needs.iter().any(|need| need.substitutes == Substitutes::SameGrade) {
            members.extend(same_grade::members());
        }
        members
    }

    fn returns(&self) -> Vec<FactName> {
        let own = FactName::all([Output::Quorate.name(), MEMBERS_PRESENT]);
        own.filter(|_| self.flag.is_none()).chain(self.missing.clone()).collect()
    }

    fn problems(&self, _: &Rulebook) -> Vec<String> {
        let mut problems = AttendanceFacts::problems(&self.given);
        if self.needs.is_empty() {
            problems.push("a quorum has at least one need, such as { at_least: 3 }".into());
        }
        for (index, need) in self.needs.iter().enumerate() {
            let number = index + 1;
            problems.extend(need.problem().map(|it| format!("need {number} of the quorum: {it}")));
        }
        problems
    }
}
