//! The records that a policy requires: forms, trackers, reports and the members of a panel.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::calendar::Offset;
use crate::code::{ClauseId, Code, FactName};
use crate::condition::Condition;

/// A form: submissions are validated against its schema and returned with the same member names.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Form {
    /// Its code.
    pub code: Code,
    /// Its title.
    pub title: String,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// What it is about.
    #[serde(default)]
    pub about: About,
    /// The types of request whose hearing needs it. It is then part of the item, and its answers are in the child's minute.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requests: Vec<Code>,
    /// JSON Schema (2020-12) of an object: what may be submitted. Its members are named in camel case.
    pub schema: Map<String, Value>,
}

/// What a form is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum About {
    /// A child's case.
    #[default]
    Case,
    /// The council or its panel as a whole.
    Council,
}

impl Form {
    /// The schemas of its members by name, in camel case.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &Value)> {
        properties(&self.schema)
    }
}

/// The members that an object schema names.
fn properties(schema: &Map<String, Value>) -> impl Iterator<Item = (&str, &Value)> {
    schema
        .get("properties")
        .and_then(Value::as_object)
        .into_iter()
        .flatten()
        .map(|(name, schema)| (name.as_str(), schema))
}

/// A post on a panel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Post {
    /// The role.
    pub role: Code,
    /// What it is on the panel.
    #[serde(default)]
    pub part: PostKind,
    /// Clauses that define it.
    pub clauses: Vec<ClauseId>,
}

/// The kind of a post on a panel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Part")]
pub enum PostKind {
    /// A member.
    #[default]
    Core,
    /// May attend.
    Optional,
    /// Is invited for individual items.
    Invited,
    /// Supports the panel: administrator, minute taker, adviser.
    Support,
}

/// The decision maker of a panel that only recommends. They receive a recommendation on the day on which the approved minutes
/// are sent to them, and then have the task to decide.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recommends {
    /// The roles that decide, such as `[fostering_agency_decision_maker]`. The first has the task.
    pub to: Vec<Code>,
    /// The time for the decision from that day, such as `7 working_days`. Default: the task is due after a week.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub within: Option<Offset>,
    /// Clauses that say so.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub clauses: Vec<ClauseId>,
}

impl Recommends {
    /// What is wrong with it.
    pub(super) fn problem(&self) -> Option<&'static str> {
        if self.to.is_empty() {
            return Some("recommends: to names the role that decides");
        }
        let is_before = self.within.is_some_and(|within| within.amount < 0);
        is_before.then_some("recommends: within is a time after the recommendation arrives")
    }
}

/// A tracker: an entry for each child in it, in one of its sections.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Tracker {
    /// Its code.
    pub code: Code,
    /// Its title.
    pub title: String,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// Its sections; a tracker without sections has one list.
    #[serde(default)]
    pub sections: Vec<TrackerSection>,
    /// Whether the server puts each child with a decision on it, and shows their decisions there. It must have no sections.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub follows_decisions: bool,
    /// The server puts each child who meets this condition on the tracker. It must have no sections.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// JSON Schema (2020-12) of an object: what an entry holds. Its members are named in camel case.
    pub schema: Map<String, Value>,
}

impl Tracker {
    /// The schemas of an entry's members by name, in camel case.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &Value)> {
        properties(&self.schema)
    }

    /// A section.
    pub fn section(&self, code: &Code) -> Option<&TrackerSection> {
        self.sections.iter().find(|section| section.code == *code)
    }
}

/// A section of a tracker.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct TrackerSection {
    /// Its code.
    pub code: Code,
    /// Its title.
    pub title: String,
    /// Other names that the policy's rules use for it, such as its letter.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub called: Vec<String>,
    /// Roles that lead it.
    #[serde(default)]
    pub lead: Vec<Code>,
    /// Clauses that describe it.
    #[serde(default)]
    pub clauses: Vec<ClauseId>,
    /// A child who is not on the tracker joins the first section whose condition they meet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
}

/// A report that the policy requires.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Report {
    /// Its code.
    pub code: Code,
    /// Its title.
    pub title: String,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// How often, such as `3 calendar_months`; absent if the policy does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub every: Option<Offset>,
    /// Its indicators, each with its meaning.
    #[serde(default)]
    pub indicators: BTreeMap<Code, String>,
    /// The labels of results that are not indicators, and of the members of results.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<Code, String>,
    /// Whether it is a list of children, so that its page names those whom the reader may see.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub names_children: bool,
    /// Roles that write it.
    #[serde(default)]
    pub written_by: Vec<Code>,
    /// Who receives it.
    #[serde(default)]
    pub recipients: Vec<Code>,
}

/// Where the content of a clause of kind `data` is recorded and read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Held {
    /// Fields of a form: `submitForm`, `getForm`.
    Form {
        /// The form.
        form: Code,
        /// Its fields, in camel case.
        fields: Vec<String>,
    },
    /// A fact of a case, typed by the dictionary: `putCaseFact`, `listCaseFacts`.
    Fact {
        /// The fact.
        fact: FactName,
        /// Codes that it must accept, if the clause names any.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        codes: Vec<Code>,
    },
    /// Codes of a list that the service returns with their labels: `listCodes`.
    Codes {
        /// The list.
        list: Code,
        /// The codes that the clause names.
        codes: Vec<Code>,
    },
    /// Posts on a panel: `appointMember`, `listMembers`.
    Posts {
        /// The panel.
        panel: Code,
        /// The roles.
        roles: Vec<Code>,
    },
    /// Kinds of request that a panel accepts: `createBooking`, `getCouncil`.
    Requests {
        /// The panel.
        panel: Code,
        /// The kinds.
        types: Vec<Code>,
    },
    /// Entries that a rule returns: papers of a checklist, actions of a follow-up table, recipients, steps.
    Entries {
        /// A clause of kind `rule`.
        clause: ClauseId,
        /// The entries.
        entries: Vec<Code>,
    },
    /// Sections or fields of a tracker: `recordTrackerEntry`, `listTrackerEntries`.
    Tracker {
        /// The tracker.
        tracker: Code,
        /// Its sections.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        sections: Vec<Code>,
        /// Fields of an entry, in camel case.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        fields: Vec<String>,
    },
    /// A report and indicators of it: `listReports`.
    Report {
        /// The report.
        report: Code,
        /// Its indicators.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        indicators: Vec<Code>,
    },
    /// A member of an operation's request, such as `chairRole` of `recordAttendance`.
    Operation {
        /// The operation's id.
        operation: String,
        /// The member of its request, as a JSON pointer into the body.
        member: String,
    },
    /// The edition itself, its title and dates: `getCouncil`.
    Edition,
    /// A constant of the policy about which nothing is recorded for a child: `getClause` returns it under `values`.
    Values {
        /// Names of the clause's values.
        names: Vec<FactName>,
    },
}
