//! Encrypts the cursors of paged lists with a key for each council. A cursor can contain a child's name, and proxies log URLs.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use permanence_core::CouncilCode;
use permanence_store::cursor_keys::{cursor_key_create_in_txn, cursor_key_get};
use permanence_store::{Conn, StoreError, Tx};

use crate::{ServiceError, Services};

/// Time after which a key is read again, because a failover can lose it, and another server then creates a new one.
const READ_AGAIN_AFTER: Duration = Duration::from_secs(2);

/// The key for the cursors of one council.
#[derive(Debug)]
pub struct CursorKey(RandomizedNonceKey);

#[derive(Debug, Default)]
pub struct CursorKeys {
    stored: Mutex<HashMap<CouncilCode, (Arc<CursorKey>, Instant)>>,
    /// A key in memory, for use while the database cannot store a new one. Its cursors are valid only in this process.
    temporary: OnceLock<Arc<CursorKey>>,
}

impl CursorKey {
    /// A key of 32 bytes.
    pub fn new(bytes: &[u8]) -> Result<Self, StoreError> {
        RandomizedNonceKey::new(&AES_256_GCM, bytes)
            .map(Self)
            .map_err(|_| StoreError::Corrupt("the key for cursors has the wrong length"))
    }

    fn random() -> Result<Vec<u8>, StoreError> {
        let mut fresh = vec![0; AES_256_GCM.key_len()];
        aws_lc_rs::rand::fill(&mut fresh)
            .map_err(|_| StoreError::unavailable("the system has no random numbers"))?;
        Ok(fresh)
    }

    /// Encrypts a position; it can be decrypted with the same `context` only.
    pub fn seal(&self, context: &str, mut position: Vec<u8>) -> Option<Vec<u8>> {
        let aad = Aad::from(context.as_bytes());
        let nonce = self.0.seal_in_place_append_tag(aad, &mut position).ok()?;
        let mut sealed = nonce.as_ref().to_vec();
        sealed.append(&mut position);
        Some(sealed)
    }

    /// Decrypts a position; `None` if it was not encrypted with this key and context.
    pub fn open(&self, context: &str, sealed: &[u8]) -> Option<Vec<u8>> {
        let (nonce, position) = sealed.split_at_checked(NONCE_LEN)?;
        let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
        let mut position = position.to_vec();
        let aad = Aad::from(context.as_bytes());
        Some(self.0.open_in_place(nonce, aad, &mut position).ok()?.to_vec())
    }
}

/// The cursor key of a council. It is created when the council's first list is requested.
pub async fn cursor_key(
    services: &Services,
    council: &CouncilCode,
) -> Result<Arc<CursorKey>, ServiceError> {
    let keys = &services.cursor_keys.stored;
    let known = keys.lock().unwrap_or_else(PoisonError::into_inner).get(council).cloned();
    if let Some((key, _)) = known.filter(|(_, read_at)| read_at.elapsed() < READ_AGAIN_AFTER) {
        return Ok(key);
    }
    let get = async |conn: &mut Conn| cursor_key_get(conn, council).await;
    let stored = match services.store.read::<_, StoreError, _>(get).await? {
        Some(stored) => stored,
        None => match create(services, council.clone()).await {
            // A standby database, or one on a full disk, cannot store a key but must still serve lists.
            Err(StoreError::Unavailable(_) | StoreError::Busy(_)) => return temporary(services),
            created => created?,
        },
    };
    let key = Arc::new(CursorKey::new(&stored)?);
    let entry = (Arc::clone(&key), Instant::now());
    keys.lock().unwrap_or_else(PoisonError::into_inner).insert(council.clone(), entry);
    Ok(key)
}

fn temporary(services: &Services) -> Result<Arc<CursorKey>, ServiceError> {
    let slot = &services.cursor_keys.temporary;
    let fresh = Arc::new(CursorKey::new(&CursorKey::random()?)?);
    Ok(Arc::clone(slot.get_or_init(|| fresh)))
}

/// Creates a key, or reads the one that another server has created in the meantime.
async fn create(services: &Services, council: CouncilCode) -> Result<Vec<u8>, StoreError> {
    let fresh = CursorKey::random()?;
    services
        .store
        .write(async move |tx: &mut Tx| {
            cursor_key_create_in_txn(tx, &council, &fresh).await?;
            cursor_key_get(tx, &council)
                .await?
                .ok_or(StoreError::Corrupt("the key for cursors is missing"))
        })
        .await
}
