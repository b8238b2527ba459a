//! The record of a person.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::contract::code::TEAM_MANAGER;
use permanence_service::access::cover::{Cover, CoverPeriod};
use permanence_service::external::record::ExternalRef;
use permanence_store::ids::PersonId;
use serde::{Deserialize, Serialize};

/// Kind of person.
#[dto(code)]
pub enum PersonKind {
    /// Works for the council.
    Staff,
    /// Cares for a child.
    Carer,
    /// Anyone else, such as a professional of another service.
    Other,
}

/// A person whom records refer to. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Person {
    pub id: PersonId,
    /// Id of the person in the council's own systems; for a user, the `sub` claim of their tokens.
    pub reference: Option<String>,
    pub name: String,
    pub kind: PersonKind,
    /// Roles, as codes of the council.
    pub roles: Vec<Code>,
    pub team: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub note: Option<String>,
    /// Last day in the role; `None` while the person is active.
    pub left_on: Option<NaiveDate>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default)]
    pub external_refs: Vec<ExternalRef>,
    /// Whether the person gets one summary email a day instead of separate messages.
    #[serde(default)]
    pub daily_summary: bool,
    /// The user id of the colleague in their last cover, which can be in the future.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_by: Option<String>,
    /// The last day of that cover.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_until: Option<NaiveDate>,
    /// The first day of that cover, unless it began when it was arranged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub covered_from: Option<NaiveDate>,
    /// The covers before the last one, in order.
    /// It is never an empty list, so that a query can find the few people who have any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earlier_covers: Option<Vec<CoverPeriod>>,
}

impl Person {
    /// The periods of cover for their leave in order, also those that have ended.
    pub(crate) fn cover_periods(&self) -> Vec<CoverPeriod> {
        let last = self.covered_by.clone().zip(self.covered_until);
        let last = last.map(|(by, until)| CoverPeriod { by, from: self.covered_from, until });
        self.earlier_covers.iter().flatten().cloned().chain(last).collect()
    }

    pub(super) fn set_cover_periods(&mut self, mut all: Vec<CoverPeriod>) {
        all.sort_by_key(|it| it.until);
        let last = all.pop();
        self.covered_from = last.as_ref().and_then(|it| it.from);
        (self.covered_by, self.covered_until) = last.map(|it| (it.by, it.until)).unzip();
        self.earlier_covers = (!all.is_empty()).then_some(all);
    }

    /// The last cover that has begun by a day, also if it has ended.
    pub(super) fn begun_cover(&self, day: NaiveDate) -> Option<CoverPeriod> {
        self.cover_periods().into_iter().rfind(|it| it.from <= Some(day))
    }

    pub(crate) fn covers(&self) -> Vec<Cover> {
        let Some(absent) = &self.reference else { return Vec::new() };
        let is_manager = self.roles.iter().any(|it| *it == *TEAM_MANAGER);
        let team = self.team.clone().filter(|_| is_manager);
        let cover = |period| Cover { absent: absent.clone(), period, team: team.clone() };
        self.cover_periods().into_iter().map(cover).collect()
    }

    /// Whether the person's last day is over.
    #[must_use]
    pub fn has_left(&self, today: NaiveDate) -> bool {
        self.left_on.is_some_and(|last| last < today)
    }
}

/// Filter for a list of people; an empty field does not restrict the list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PersonFilter {
    pub reference: Option<String>,
    pub kind: Vec<PersonKind>,
    pub team: Vec<String>,
    /// People who have not left before this day.
    pub active_on: Option<NaiveDate>,
}

/// Position of the last person of a page, in the order of names.
pub type PersonCursor = (String, PersonId);
