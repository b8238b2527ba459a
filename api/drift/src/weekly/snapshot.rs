//! What the lists said on one day, as far as a later comparison needs it. A server rebuilds it, and a report carries it.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::weekly::{Assessment, Reason, WaitState};
use serde::{Deserialize, Serialize};

use super::tracked::Tracked;

#[derive(Clone, Serialize, Deserialize)]
pub struct Snapshot {
    pub on: NaiveDate,
    /// The children who had a matter, by reference.
    pub children: BTreeMap<String, Listed>,
}

/// One child of a snapshot.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Listed {
    pub has_home: bool,
    pub matters: Vec<Matter>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Matter {
    pub topic: Topic,
    /// `None` in a report of version 1.0, which shows only that the child had some matter of this topic.
    pub name: Option<Code>,
    pub is_accepted: bool,
}

#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    strum::IntoStaticStr,
    strum::EnumString,
)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    /// An overdue duty of the law or the policy.
    Duty,
    /// A warning of drift.
    Wait,
    Question,
}

impl Snapshot {
    /// Whether it is from a report of version 1.0.
    #[must_use]
    pub fn lacks_matters(&self) -> bool {
        self.children.values().flat_map(|it| &it.matters).any(|it| it.name.is_none())
    }
}

impl Listed {
    pub(super) fn of(tracked: &Tracked, now: &Assessment) -> Self {
        let matter = |(topic, reason): (Topic, &Reason)| Matter {
            topic,
            name: Some(reason.matter.clone()),
            is_accepted: reason.accepted_until.is_some(),
        };
        Self {
            has_home: tracked.state() == Some(WaitState::HasHome),
            matters: tracked.matters(now).map(matter).collect(),
        }
    }
}

impl Matter {
    pub(super) fn is(&self, topic: Topic, reason: &Reason) -> bool {
        self.topic == topic && self.name.as_ref().is_none_or(|name| *name == reason.matter)
    }
}
