//! The reset and the clock of a running sandbox.

use actix_web::web::Data;
use chrono::{DateTime, SubsecRound as _, TimeDelta, Utc};
use permanence_http::app::LatestState;
use permanence_service::ServiceError;
use tokio::sync::Mutex;

use super::instance::{Instance, Setup, Snapshot};
use super::screens::Screens;
use crate::Failure;

/// The longest move of the clock, because the caller waits for the work of each day.
const MAX_DAYS: i64 = 366;

pub(super) struct Sandbox {
    pub setup: Setup,
    pub url: String,
    pub screens: Option<Screens>,
    pub state: Data<LatestState>,
    snapshot: Snapshot,
    /// The lock lets one reset or move of the clock finish before the next begins.
    instance: Mutex<Instance>,
}

pub(super) enum Move {
    To(DateTime<Utc>),
    Days(i32),
}

impl Sandbox {
    pub async fn open(
        setup: Setup,
        snapshot: Snapshot,
        url: String,
        screens: Option<Screens>,
    ) -> Result<Self, Failure> {
        let instance = Instance::start(&setup, Some(&snapshot)).await?;
        let state = Data::new(LatestState::new(Data::new(instance.state.clone())));
        Ok(Self { setup, url, screens, state, snapshot, instance: Mutex::new(instance) })
    }

    /// Restores the records and the time of the start, and returns that time.
    pub async fn reset(&self) -> Result<DateTime<Utc>, Failure> {
        let mut instance = self.instance.lock().await;
        let fresh = Instance::start(&self.setup, Some(&self.snapshot)).await?;
        self.setup.set_clock(self.setup.settings.start);
        self.state.replace(Data::new(fresh.state.clone()));
        *instance = fresh;
        Ok(self.setup.clock().now())
    }

    /// Moves day by day, so that records get the dates that a running server would give them. Returns the new time.
    pub async fn move_clock(&self, movement: Move) -> Result<DateTime<Utc>, ServiceError> {
        let instance = self.instance.lock().await;
        let services = &instance.state.services;
        let mut now = services.now();
        let (pointer, distance) = match movement {
            Move::To(time) => ("/to", time.trunc_subsecs(0) - now),
            Move::Days(days) => ("/days", TimeDelta::days(days.into())),
        };
        if !(TimeDelta::zero()..=TimeDelta::days(MAX_DAYS)).contains(&distance) {
            let message = format!(
                "The clock is at {now}, and moves forward by at most {MAX_DAYS} days at a time. A reset takes it back."
            );
            return Err(ServiceError::invalid(pointer, "range", message));
        }
        let end = now + distance;
        loop {
            now = end.min(now + TimeDelta::days(1));
            self.setup.set_clock(now);
            (self.setup.program.run_jobs)(services).await?;
            if now == end {
                return Ok(now);
            }
        }
    }
}
