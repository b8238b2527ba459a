//! Decides which children a report counts for a caller, and how exact its numbers may be.
//! All reports use these rules, so that a caller cannot subtract one report from another to learn about a child whom they may not see.

use std::collections::HashSet;

use permanence_cases::protections::causes::{RestrictionCause, hidden_only_by};
use permanence_cases::record::{Case, CaseFilter};
use permanence_drift::findings::store::cases_after;
use permanence_service::access::is_in_scope;
use permanence_service::rights::Right;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, StoreError};

/// Number of cases read at a time.
const PAGE: i64 = 100;

/// The periods that a reader may ask for, and how exact the numbers are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Precision {
    /// Any period, with exact numbers.
    Days,
    /// Whole months. Only a single month has exact numbers, because two such periods cannot overlap.
    /// A longer period is rounded and has no mean or median, because the difference between two overlapping periods could be one child.
    Months,
    /// Whole quarters, with rounded numbers and no means.
    Quarters,
}

/// The children whom a report counts, and what its reader may learn about them.
#[derive(Debug, Clone)]
pub struct Audience {
    /// `None` for the whole council.
    pub team: Option<String>,
    pub precision: Precision,
    /// The cases that the reader may see.
    readable: CaseScope,
    /// The cases that are hidden only by the automatic seal after an adoption, if the reader's roles cover all cases.
    sealed: HashSet<CaseId>,
}

impl Audience {
    /// `reading` is the caller with `cases.read`, if they have it. Returns `None` if they see no case of the team, and does not
    /// say whether the team exists.
    pub async fn of(
        context: &CouncilContext,
        reading: Option<&Caller>,
        team: Option<&str>,
    ) -> Result<Option<Self>, ServiceError> {
        let mut audience = Self {
            team: team.map(str::to_owned),
            precision: Precision::Days,
            readable: reading.map(|it| it.scope.clone()).unwrap_or_default(),
            sealed: HashSet::new(),
        };
        match reading {
            _ if team.is_some() => {
                return Ok(audience.has_case(context).await?.then_some(audience));
            }
            Some(caller) if caller.scope.all => {
                let now = context.services.now();
                let work = context.services.work(caller);
                let sealed = work.list(async move |conn, caller| {
                    hidden_only_by(conn, caller, &[RestrictionCause::Adoption], now).await
                });
                audience.sealed.extend(sealed.await?);
            }
            // Exact months are only for a caller who can read no case.
            // One who reads some could subtract them from the council's numbers.
            None if context.caller.rights.has(Right::ReportsMonthly) => {
                audience.precision = Precision::Months;
            }
            _ => audience.precision = Precision::Quarters,
        }
        Ok(Some(audience))
    }

    /// The cases to load from [`CaseScope::all`]. Of these, keep those that [`counts`](Self::counts) accepts.
    #[must_use]
    pub fn filter(&self) -> CaseFilter {
        CaseFilter { team: self.team.iter().cloned().collect(), ..CaseFilter::default() }
    }

    /// Whether the report counts a case.
    /// A team's report omits a restricted case even if its reader may open it, because reports are passed on.
    #[must_use]
    pub fn counts(&self, case: &Case) -> bool {
        self.team.is_none()
            || (case.team == self.team && !case.restricted && is_in_scope(&self.readable, case))
    }

    /// Whether the reader may see a number from 1 to 4 that includes this child.
    /// An adoption seal alone does not prevent that if their roles cover all cases.
    #[must_use]
    pub fn may_single_out(&self, case: &Case) -> bool {
        is_in_scope(&self.readable, case) || self.is_only_sealed(case.id)
    }

    /// Whether a case is hidden only by the automatic seal after an adoption, from a reader whose roles cover all cases.
    #[must_use]
    pub fn is_only_sealed(&self, id: CaseId) -> bool {
        self.sealed.contains(&id)
    }

    /// Whether no counted child is hidden from the reader, apart from sealed ones for which `is_in_report` is false.
    pub fn sees_all(&self, is_in_report: impl Fn(CaseId) -> bool) -> bool {
        let is_no_loss = |id: &CaseId| self.sealed.contains(id) && !is_in_report(*id);
        self.team.is_some() || (self.readable.all && self.readable.hidden.iter().all(is_no_loss))
    }

    /// Whether the report can count adoptions.
    /// A team's report cannot, because it omits sealed cases and an adoption order seals the case.
    #[must_use]
    pub fn knows_adoptions(&self) -> bool {
        self.team.is_none()
    }

    /// Says whom the report leaves out, if it leaves out anyone.
    #[must_use]
    pub fn omission(&self) -> Option<String> {
        self.team.as_ref().map(|team| {
            format!(
                "This counts the children who are allocated to the team {team} today, and whose cases you may read. It omits sealed and restricted cases, such as those of adopted children, so the measures of adoption are not known."
            )
        })
    }

    async fn has_case(&self, context: &CouncilContext) -> Result<bool, ServiceError> {
        let audience = self.clone();
        let work = context.work();
        let found = work.list(async move |conn, caller| {
            let (council, filter, mut after) = (&caller.council, audience.filter(), None);
            loop {
                let cases =
                    cases_after(conn, council, &audience.readable, &filter, after, PAGE).await?;
                let is_found = cases.iter().any(|case| audience.counts(case));
                after = cases.last().map(|case| case.id);
                if is_found || after.is_none() {
                    return Ok::<_, StoreError>(is_found);
                }
            }
        });
        found.await
    }
}
