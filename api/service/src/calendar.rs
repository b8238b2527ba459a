//! Provides the dates of a council's sittings as facts for rules, such as a due date that depends on the next sitting.
//!
//! The stored sittings are used, and after the last of them the dates from the panel's regular pattern. The pattern alone would
//! count a moved sitting on its old day. As a result, adding, moving or cancelling a sitting re-evaluates all cases.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::{Months, NaiveDate};
use futures_util::future::LocalBoxFuture;
use itertools::Itertools as _;
use permanence_core::calendar::{Pattern, Period};
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::mechanism::Context;
use permanence_core::rulebook::{Panel, Policy};
use permanence_core::{Capability, Code, Facts};

use crate::fact_sheet::FactSheet;
use crate::kept::Lock;
use crate::store::{PlannedDay, calendar_version, planned_days};
use crate::{CouncilContext, ServiceError};

/// How far a rule looks for a sitting, in both directions.
const REACH: Months = Months::new(24);

/// The sittings of a council's panels, as facts.
#[derive(Debug, Clone, Default)]
pub struct Calendar(Arc<BTreeMap<Code, Facts>>);

/// The cached calendar for today, with the inputs from which it was built. Nearly every question needs it, and sittings rarely
/// change.
struct CachedCalendar {
    version: Option<Vec<u8>>,
    as_of: NaiveDate,
    panels: Vec<Panel>,
    calendar: Calendar,
}

impl Calendar {
    /// Loads the calendar; it is empty unless a rule of these capabilities reads sittings.
    pub fn of<'a>(
        context: &'a CouncilContext,
        policy: &'a Policy,
        capabilities: &'a [Capability],
        as_of: NaiveDate,
    ) -> LocalBoxFuture<'a, Result<Self, ServiceError>> {
        Box::pin(async move {
            // Questions about sittings and reports already contain the dates that they are about.
            let brings_own_dates =
                |it: &Capability| matches!(it, Capability::Sittings | Capability::Reports);
            if capabilities.iter().any(brings_own_dates)
                || !capabilities.iter().any(|it| policy.reads_sittings(*it))
            {
                return Ok(Self::default());
            }
            // The version is read before the sittings, so a change in between only makes the next request load them again.
            let version = context.read(calendar_version).await?;
            let kept =
                context.services.kept.of::<Lock<Option<CachedCalendar>>>(&context.caller.council);
            let panels = &policy.rulebook.panels;
            if let Some(built) = &*kept.lock().await
                && (&built.version, built.as_of, &built.panels) == (&version, as_of, panels)
            {
                return Ok(built.calendar.clone());
            }
            let calendar = Self::read(context, panels, as_of).await?;
            if as_of == context.services.today() {
                let (panels, calendar) = (panels.clone(), calendar.clone());
                *kept.lock().await = Some(CachedCalendar { version, as_of, panels, calendar });
            }
            Ok(calendar)
        })
    }

    async fn read(
        context: &CouncilContext,
        panels: &[Panel],
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let from = as_of.checked_sub_months(REACH).unwrap_or(as_of);
        let read = context.work();
        let days = read.list(async move |conn, it| planned_days(conn, &it.council, from).await);
        let days = days.await?;
        let of_panel = |panel: &Panel| {
            let own: Vec<&PlannedDay> = days.iter().filter(|it| panel.code == *it.panel).collect();
            (panel.code.clone(), facts_of(panel, &own, from, as_of))
        };
        Ok(Self(Arc::new(panels.iter().map(of_panel).collect())))
    }

    /// Adds the sittings of the panel that a question is about, unless the question states a calendar of its own.
    pub fn add_to(&self, policy: &Policy, facts: &mut Facts) {
        let brings_own_dates =
            !facts.is_absent(fact::PANEL_DATES) || !facts.is_absent(fact::ANCHOR_DATE);
        let panel =
            policy.panel(facts.code(fact::PANEL).map(Code::as_str)).filter(|_| !brings_own_dates);
        let own = panel.and_then(|panel| self.0.get(&panel.code));
        for (name, value) in own.into_iter().flat_map(Facts::iter) {
            facts.insert(name.clone(), value.clone());
        }
    }
}

/// The days on which the panels sit, for work that waits for a sitting.
#[derive(Debug, Default)]
pub struct SittingDays(BTreeMap<Code, PanelDays>);

#[derive(Debug)]
struct PanelDays {
    /// The days of the sittings, in order.
    held: Vec<NaiveDate>,
    /// For each day on which a sitting was originally planned, its current day; `None` if it is cancelled.
    planned: BTreeMap<NaiveDate, Option<NaiveDate>>,
}

impl SittingDays {
    /// Loads the days of the sittings from a day on.
    pub async fn since(context: &CouncilContext, from: NaiveDate) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let read =
            context.work().list(async move |conn, it| planned_days(conn, &it.council, from).await);
        let days = read.await?;
        let of_panel = |panel: &Panel| {
            let own: Vec<&PlannedDay> = days.iter().filter(|it| panel.code == *it.panel).collect();
            let held = facts_of(panel, &own, from, today)
                .list(fact::PANEL_DATES)
                .iter()
                .filter_map(FactValue::as_date)
                .collect();
            let planned = own.iter().map(|it| (it.planned_on, it.held_on)).collect();
            (panel.code.clone(), PanelDays { held, planned })
        };
        Ok(Self(context.policy(today)?.rulebook.panels.iter().map(of_panel).collect()))
    }

    /// The first sitting on or after a day.
    #[must_use]
    pub fn first_from(&self, panel: &str, day: NaiveDate) -> Option<NaiveDate> {
        self.0.get(panel)?.held.iter().copied().find(|it| *it >= day)
    }

    /// The day of the sitting that replaces one which was planned for this day and then moved or cancelled.
    #[must_use]
    pub fn in_place_of(&self, panel: &str, day: NaiveDate) -> Option<NaiveDate> {
        let own = self.0.get(panel).filter(|it| !it.held.contains(&day))?;
        own.planned.get(&day)?.or_else(|| self.first_from(panel, day))
    }
}

fn facts_of(panel: &Panel, days: &[&PlannedDay], from: NaiveDate, as_of: NaiveDate) -> Facts {
    let mut dates: Vec<NaiveDate> = days.iter().filter_map(|it| it.held_on).collect();
    // The pattern continues only after the last planned day, even if that sitting was moved or cancelled.
    if let Some(last) = days.iter().map(|it| it.planned_on).max() {
        let regular = days.iter().rev().filter(|it| !it.off_pattern).filter_map(|it| it.held_on);
        let mut fitting = regular.chain(days.iter().map(|it| it.planned_on));
        let anchor = panel.anchor.or_else(|| fitting.find(|day| panel.sits.takes_anchor(*day)));
        let beyond = last.succ_opt().zip(last.max(as_of).checked_add_months(REACH));
        if let Some(period) = beyond.and_then(|(from, to)| Period::new(from, to)) {
            dates.extend(panel.sits.dates(period, anchor, panel.on_bank_holiday).sittings);
        }
    } else if panel.sits != Pattern::AsCalled {
        return Facts::default();
    }
    let dates = dates.into_iter().sorted().dedup().map(FactValue::Date).collect();
    let began_on = days.iter().map(|it| it.entered_on.min(it.planned_on)).min();
    let mut sheet = FactSheet::default();
    sheet
        .set(fact::PANEL_DATES, Some(FactValue::List(dates)))
        .day(Context::SITTINGS_KNOWN_FROM, began_on.map(|day| day.max(from)));
    sheet.into_facts()
}
