//! A [`Snapshot`] of the weekly list: the children and figures of one day, for comparison with a later list. A server
//! rebuilds it from the audit log; `permanence report` stores it in each report.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::weekly::{Assessment, Basis, Circumstances, Reason, WaitState};
use permanence_returns::LastRow;
use serde::{Deserialize, Serialize};

use super::tracked::Tracked;

/// The names of the figures of the first sheet.
pub const FIGURES: [&str; 6] = [
    "Children in care",
    "No permanent home",
    "Waiting too long",
    "With a breach of law",
    "With a question",
    "Delay accepted",
];

#[derive(Clone, Serialize, Deserialize)]
pub struct Snapshot {
    pub on: NaiveDate,
    /// The last day of its imported data.
    #[serde(default)]
    pub known_to: Option<NaiveDate>,
    /// The children who were in care or had a matter, by reference.
    pub children: BTreeMap<String, SnapshotChild>,
    /// Whether it has every child in care. One from a page, or from a workbook before version 1.2, has only the
    /// children with a matter.
    #[serde(skip)]
    pub has_all: bool,
    /// In the order of [`FIGURES`].
    #[serde(default)]
    pub figures: Option<[usize; 6]>,
}

/// One child of a snapshot.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SnapshotChild {
    pub has_home: bool,
    pub matters: Vec<Matter>,
    /// `None` for a child who was not in care, and before version 1.2.
    #[serde(default)]
    pub circumstances: Option<Circumstances>,
    /// The child's row of Annex A list 8, with the past that earlier lists have shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_row: Option<LastRow>,
    /// Whether the child counts in each figure.
    #[serde(skip)]
    pub(super) counts: [bool; 6],
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Matter {
    pub topic: Topic,
    /// `None` in a report of version 1.0, which shows only that the child had some matter of this topic.
    pub name: Option<Code>,
    pub is_accepted: bool,
    /// Whether it is late in law; `None` in a report of version 1.3 or earlier. Only a workbook has rows to accept.
    #[serde(skip)]
    pub is_of_law: Option<bool>,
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
    #[must_use]
    pub fn empty(on: NaiveDate) -> Self {
        Self { on, known_to: None, children: BTreeMap::new(), has_all: false, figures: None }
    }

    pub(super) fn of<'a>(
        on: NaiveDate,
        all: impl Iterator<Item = (&'a str, SnapshotChild)>,
    ) -> Self {
        let (mut snapshot, mut figures) = (Self::empty(on), [0; 6]);
        for (reference, child) in all {
            figures.iter_mut().zip(child.counts).for_each(|(sum, it)| *sum += usize::from(it));
            if child.circumstances.is_some() || !child.matters.is_empty() {
                snapshot.children.insert(reference.to_owned(), child);
            }
        }
        Self { figures: Some(figures), has_all: true, ..snapshot }
    }

    /// Which of these `matters` of a child were overdue under the law; `None` if the report does not say.
    #[must_use]
    pub fn of_law(&self, reference: &str, matters: &[Code]) -> Option<Vec<Code>> {
        let all = &self.children.get(reference)?.matters;
        let of_law = all.iter().filter(|it| it.is_of_law == Some(true));
        let own = of_law.filter_map(|it| it.name.clone()).filter(|it| matters.contains(it));
        all.iter().all(|it| it.is_of_law.is_some()).then(|| own.collect())
    }

    /// Whether it is from a report of version 1.0.
    #[must_use]
    pub fn lacks_matters(&self) -> bool {
        self.children.values().flat_map(|it| &it.matters).any(|it| it.name.is_none())
    }
}

/// Whether a child counts in each of the [`FIGURES`].
pub(super) fn counts_in(tracked: &Tracked, now: &Assessment) -> [bool; 6] {
    [
        tracked.progress.is_some(),
        tracked.state() == Some(WaitState::Waiting),
        !tracked.waiting.is_empty(),
        now.overdue.iter().any(|it| tracked.is_breach(it)),
        !tracked.questions.is_empty(),
        !(now.accepted.is_empty() && tracked.accepted.is_empty()),
    ]
}

impl SnapshotChild {
    pub(super) fn of(tracked: &Tracked, now: &Assessment) -> Self {
        let matter = |(topic, reason): (Topic, &Reason)| Matter {
            topic,
            name: Some(reason.matter.clone()),
            is_accepted: reason.accepted_until.is_some(),
            is_of_law: Some(reason.basis == Basis::Law),
        };
        Self {
            has_home: tracked.state() == Some(WaitState::HasHome),
            matters: tracked.matters(now).map(matter).collect(),
            circumstances: tracked.present().map(|it| it.circumstances.clone()),
            last_row: None,
            counts: counts_in(tracked, now),
        }
    }

    pub(super) fn was_overdue(&self) -> bool {
        self.matters.iter().any(|it| it.topic == Topic::Duty && !it.is_accepted)
    }

    /// Whether the child had a matter of this topic, accepted or not.
    pub(super) fn had(&self, topic: Topic) -> bool {
        self.matters.iter().any(|it| it.topic == topic)
    }
}

impl Matter {
    pub(super) fn is(&self, topic: Topic, reason: &Reason) -> bool {
        self.topic == topic && self.name.as_ref().is_none_or(|name| *name == reason.matter)
    }
}
