//! [`PreparedChild`]: a child's records with today's facts, so that the weekly list, the tasks and the trackers derive them only once.

use std::borrow::Cow;

use chrono::NaiveDate;
use permanence_core::Facts;
use permanence_core::care::Timeline;
use permanence_core::facts::Dictionary;
use permanence_service::ServiceError;

use super::child::Child;

/// What [`Child::open_work`] gives the rules, without the sheet's references to the records.
#[derive(Debug, Clone)]
pub struct OpenWork {
    pub facts: Facts,
    pub timeline: Timeline,
}

/// A child whose facts may have been derived already.
#[derive(Debug)]
pub struct PreparedChild {
    pub child: Child,
    /// For today, and under today's edition of the policy.
    pub work: Option<OpenWork>,
}

impl OpenWork {
    /// # Errors
    /// As [`Child::open_work`].
    pub fn of(
        child: &Child,
        dictionary: &Dictionary,
        today: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let sheet = child.open_work(dictionary, today)?;
        Ok(Self { facts: sheet.facts(), timeline: sheet.timeline })
    }
}

impl From<Child> for PreparedChild {
    fn from(child: Child) -> Self {
        Self { child, work: None }
    }
}

impl PreparedChild {
    /// Today's facts and timeline, which are derived now unless they are prepared.
    ///
    /// # Errors
    /// As [`Child::open_work`].
    pub fn open_work(
        &self,
        dictionary: &Dictionary,
        today: NaiveDate,
    ) -> Result<Cow<'_, OpenWork>, ServiceError> {
        match &self.work {
            Some(work) => Ok(Cow::Borrowed(work)),
            None => OpenWork::of(&self.child, dictionary, today).map(Cow::Owned),
        }
    }

    /// The result of [`Child::facts`] for today. It differs from the open work only after an end of care.
    ///
    /// # Errors
    /// As [`Child::facts`].
    pub fn facts(&self, dictionary: &Dictionary, today: NaiveDate) -> Result<Facts, ServiceError> {
        match self.work.as_ref().filter(|it| it.timeline.in_care().is_some()) {
            Some(work) => Ok(work.facts.clone()),
            None => self.child.facts(dictionary, today),
        }
    }
}
