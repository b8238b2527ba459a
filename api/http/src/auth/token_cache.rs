//! Cache of recently verified tokens, because verification takes longer than most requests.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use sha2::{Digest, Sha256};

use super::Principal;

/// How long a verified token stays in the cache, in seconds. It never stays beyond its expiry.
const MAX_AGE_SECONDS: i64 = 60;

/// Maximum number of tokens in each of the two generations.
const GENERATION: usize = 4096;

type Key = [u8; 32];

#[derive(Debug, Clone)]
struct VerifiedToken {
    principal: Arc<Principal>,
    until: i64,
}

#[derive(Debug, Default)]
struct Generations {
    young: HashMap<Key, VerifiedToken>,
    old: HashMap<Key, VerifiedToken>,
    clearings: u64,
}

/// The tokens verified in the last minute, by their hash; the tokens themselves are not stored.
///
/// There are two generations instead of a list in order of use. When the young one is full it replaces the old one, and tokens
/// that are used again move back.
/// The cache never has more than twice [`GENERATION`] entries.
#[derive(Debug, Default)]
pub(super) struct TokenCache(Mutex<Generations>);

impl TokenCache {
    pub(super) fn key(token: &str) -> Key {
        Sha256::digest(token.as_bytes()).into()
    }

    /// The caller of a token, if it was verified recently.
    pub(super) fn get(&self, key: &Key, now: i64) -> Option<Arc<Principal>> {
        let mut generations = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(checked) = generations.young.get(key) {
            return (now < checked.until).then(|| Arc::clone(&checked.principal));
        }
        let checked = generations.old.remove(key).filter(|checked| now < checked.until)?;
        let principal = Arc::clone(&checked.principal);
        generations.insert(*key, checked);
        Some(principal)
    }

    /// How often the cache has been cleared. Read this before verifying a token, and pass it to [`Self::put`].
    pub(super) fn clearings(&self) -> u64 {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clearings
    }

    /// Adds a verified token with its expiry, unless the cache was cleared since: the token's key may have been withdrawn.
    pub(super) fn put(
        &self,
        key: Key,
        principal: &Arc<Principal>,
        now: i64,
        expires: i64,
        clearings: u64,
    ) {
        let until = expires.min(now.saturating_add(MAX_AGE_SECONDS));
        let checked = VerifiedToken { principal: Arc::clone(principal), until };
        let mut generations = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if generations.clearings == clearings {
            generations.insert(key, checked);
        }
    }

    /// Clears the cache after a change of an issuer's keys.
    pub(super) fn clear(&self) {
        let mut generations = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let clearings = generations.clearings.wrapping_add(1);
        *generations = Generations { clearings, ..Generations::default() };
    }
}

impl Generations {
    fn insert(&mut self, key: Key, checked: VerifiedToken) {
        if self.young.len() >= GENERATION {
            self.old = std::mem::take(&mut self.young);
        }
        self.young.insert(key, checked);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn somebody() -> Arc<Principal> {
        Arc::new(Principal {
            issuer: "i".to_owned(),
            subject: "s".to_owned(),
            councils: BTreeSet::new(),
            roles: BTreeSet::new(),
            roles_claim: "roles".to_owned(),
            teams: BTreeSet::new(),
        })
    }

    #[test]
    fn a_token_is_cached_for_a_minute_and_never_past_its_expiry() {
        let cache = TokenCache::default();
        let (long, short) = (TokenCache::key("long"), TokenCache::key("short"));
        cache.put(long, &somebody(), 1000, 9000, 0);
        cache.put(short, &somebody(), 1000, 1010, 0);
        assert!(cache.get(&long, 1059).is_some() && cache.get(&long, 1060).is_none());
        assert!(cache.get(&short, 1009).is_some() && cache.get(&short, 1010).is_none());
        cache.clear();
        assert!(cache.get(&long, 1001).is_none());
    }

    #[test]
    fn a_token_that_was_verified_with_older_keys_is_not_cached() {
        let cache = TokenCache::default();
        let (key, before) = (TokenCache::key("token"), cache.clearings());
        cache.clear();
        cache.put(key, &somebody(), 1000, 9000, before);
        assert!(cache.get(&key, 1001).is_none());
        cache.put(key, &somebody(), 1000, 9000, cache.clearings());
        assert!(cache.get(&key, 1001).is_some());
    }

    #[test]
    fn the_cache_is_bounded_and_keeps_tokens_in_use() {
        let cache = TokenCache::default();
        let used = TokenCache::key("used");
        cache.put(used, &somebody(), 0, 100, 0);
        for number in 0..3 * GENERATION {
            cache.put(TokenCache::key(&number.to_string()), &somebody(), 0, 100, 0);
            if number % 1000 == 0 {
                assert!(cache.get(&used, 1).is_some());
            }
        }
        let generations = cache.0.lock().expect("the mutex is not poisoned");
        assert!(generations.young.len() + generations.old.len() <= 2 * GENERATION);
    }
}
