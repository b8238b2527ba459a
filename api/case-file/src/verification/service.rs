//! Verifies a council's audit log, for both the command line and the API: the checkpoints, the hash chain, and then the records.

use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::{Checkpoint, CheckpointMatch};
use permanence_service::audit::service::verify_chain_from;
use permanence_store::{Store, StoreError};

use super::record::Verified;
use super::records::compare;

/// What is verified beside the chain.
#[derive(Debug, Clone, Default)]
pub struct VerifyOptions {
    pub checkpoints: Vec<Checkpoint>,
    /// Leaves out the events before this checkpoint. If it is not in the chain, all are verified.
    pub from: Option<Checkpoint>,
    /// Whether to compare the records with their last events.
    /// This is skipped if the chain is broken, because its events then prove nothing.
    pub records: bool,
}

pub async fn verify(
    store: &Store,
    council: &CouncilCode,
    options: VerifyOptions,
) -> Result<Verified, StoreError> {
    let (mut unmet, mut continued_from) = (Vec::new(), None);
    let others = options.checkpoints.iter().filter(|it| options.from.as_ref() != Some(it));
    for checkpoint in others.chain(&options.from) {
        match checkpoint.find(store).await? {
            CheckpointMatch::Event(at) if options.from.as_ref() == Some(checkpoint) => {
                continued_from = Some(at);
            }
            CheckpointMatch::Event(_) => {}
            other => unmet.push((checkpoint.clone(), other)),
        }
    }
    let chain = verify_chain_from(store, council, continued_from.unwrap_or(1)).await?;
    let records = match options.records && chain.broken_at.is_none() {
        true => Some(compare(store, council).await?),
        false => None,
    };
    Ok(Verified { chain, continued_from, unmet, records })
}
