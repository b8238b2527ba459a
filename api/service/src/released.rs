//! What the server no longer uses, and keeps for the Rust paths of a release.

use std::sync::Arc;

use chrono::{DateTime, Utc};
use permanence_core::{Answer, Code};
use permanence_store::Tx;
use permanence_store::idempotency::{idempotency_answer_in_txn, idempotency_keep_in_txn};
use serde_json::Value;

use crate::idempotent::Answering;
use crate::{Creation, Idempotent, ServiceError};

impl<Released: 'static> Idempotent<Released> {
    /// The same key, for a use case that creates the live form of a released record.
    #[must_use]
    pub fn into_live<Live: Clone + Into<Released> + 'static>(self) -> Idempotent<Live> {
        let keyed = self.keyed.map(|(claim, scope, answer)| {
            let answer: Answering<Live> = Arc::new(move |live| answer(&live.clone().into()));
            (claim, scope, answer)
        });
        Idempotent { keyed, secrets: self.secrets }
    }
}

impl<T> Idempotent<T> {
    /// Runs `work` and stores its response, unless it was already done with this key. The server uses [`Work::create`](crate::Work::create).
    ///
    /// # Errors
    ///
    /// Those of `work`, [`ServiceError::KeyReused`], and [`ServiceError::StillRunning`]. [`ServiceError::NotFound`] if the
    /// caller has lost access to a case in the stored response.
    pub async fn run_in_txn(
        self,
        tx: &mut Tx,
        now: DateTime<Utc>,
        work: impl AsyncFnOnce(&mut Tx) -> Result<T, ServiceError>,
    ) -> Result<Creation<T>, ServiceError> {
        if let Some((claim, ..)) = &self.keyed
            && !idempotency_keep_in_txn(tx, claim, None, now).await?
        {
            let first = self.first_response(tx, now).await?;
            return first.map(Creation::Again).ok_or(ServiceError::StillRunning);
        }
        let made = work(tx).await?;
        if let Some((claim, stored)) = self.to_store(&made)? {
            idempotency_answer_in_txn(tx, claim, &stored).await?;
        }
        Ok(Creation::New(made))
    }
}

impl<Live> Creation<Live> {
    /// Converts a new record to its released form.
    pub fn into_released<Released: From<Live>>(self) -> Creation<Released> {
        match self {
            Self::New(live) => Creation::New(live.into()),
            Self::Again(first) => Creation::Again(first),
        }
    }
}

/// The list of codes under a name in an answer's results; `None` if the answer has no such result.
#[must_use]
pub fn listed_codes(answer: &Answer, name: &str) -> Option<Vec<Code>> {
    let list = answer.results.get(name)?.as_array()?;
    Some(list.iter().filter_map(Value::as_str).filter_map(|text| Code::new(text).ok()).collect())
}

/// The code under a name in an answer's results.
#[must_use]
pub fn given_code(answer: &Answer, name: &str) -> Option<Code> {
    answer.results.get(name).and_then(Value::as_str).and_then(|text| Code::new(text).ok())
}
