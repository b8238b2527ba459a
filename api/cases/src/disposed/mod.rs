//! Recognises a child whose case was destroyed at the end of its retention period, so that an import does not bring
//! the child back. Each disposal keeps a fingerprint: keyed digests of the child's references.

pub mod redacted;
mod store;
pub mod text;

use std::collections::HashMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::{CouncilCode, identifier};
use permanence_returns::reference_key;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::{Conn, Store, StoreError};
use sha2::{Digest as _, Sha256};

use self::store::redaction_fingerprints;
use crate::imported::details_of;
use crate::last_sent::Sender;
use crate::record::Case;

/// The most spaces around a reference that are tried when looking for a digest from an earlier release.
const MAX_PADDING: usize = 50;

/// The disposed children of a council.
#[derive(Debug, Clone, Default)]
pub struct Disposed {
    key: Vec<u8>,
    /// Short digests of the dates of birth, by the digest of the reference.
    births: HashMap<String, Vec<String>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Likeness {
    SameChild,
    /// The dates of birth differ.
    SameReference,
}

impl Disposed {
    pub async fn load(store: &Store, council: &CouncilCode) -> Result<Self, StoreError> {
        let read = async |conn: &mut Conn| redaction_fingerprints(conn, council).await;
        let (fingerprints, mut all) = (store.read(read).await?, Self::default());
        let words = fingerprints.iter().flat_map(|it| it.split(' '));
        for (reference, birth) in words.filter_map(|word| word.split_once('/')) {
            all.births.entry(reference.to_owned()).or_default().push(birth.to_owned());
        }
        if !all.births.is_empty() {
            all.key = store.read(async |conn: &mut Conn| key(conn, council).await).await?;
        }
        Ok(all)
    }

    #[must_use]
    pub fn likeness(&self, reference: &str, born_on: Option<NaiveDate>) -> Option<Likeness> {
        if self.births.is_empty() {
            return None;
        }
        let agreements = spellings(reference).filter_map(|spelling| {
            let (reference, birth) = digests(&self.key, &spelling, born_on);
            let agrees = |known: &String| known.is_empty() || birth.is_empty() || *known == birth;
            Some(self.births.get(&reference)?.iter().any(agrees))
        });
        let is_same = agreements.max()?;
        Some(if is_same { Likeness::SameChild } else { Likeness::SameReference })
    }
}

/// The fingerprint for the disposal of a case. Its former references include those of its duplicates.
pub async fn fingerprint(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
) -> Result<String, StoreError> {
    let key = key(conn, council).await?;
    let all = references(case)?
        .into_iter()
        .map(|it| digests(&key, &reference_key(&it), case.date_of_birth));
    Ok(all.map(|(reference, birth)| format!("{reference}/{birth}")).join(" "))
}

/// The digests of a case's references, and of its ids in other systems.
pub(crate) fn digests_of(key: &[u8], case: &Case) -> Result<Vec<String>, StoreError> {
    Ok(names(case)?.iter().map(|it| digests(key, &reference_key(it), None).0).collect())
}

/// The digests of [`digests_of`], plus those of the spellings that an earlier release may have stored.
pub(crate) fn digests_to_find(key: &[u8], case: &Case) -> Result<Vec<String>, StoreError> {
    Ok(names(case)?
        .iter()
        .flat_map(|it| spellings(it))
        .map(|it| digests(key, &it, None).0)
        .collect())
}

/// The spellings under which the digest of a reference may be stored. Earlier releases included the padding, and a
/// digest cannot be trimmed, so each padding is tried.
fn spellings(reference: &str) -> impl Iterator<Item = String> + use<> {
    let read = identifier::reference(reference).to_ascii_uppercase();
    let usual = [reference_key(reference), reference.to_ascii_uppercase(), format!("{read}.0")];
    let padded = (1..=MAX_PADDING).flat_map(move |count| {
        let spaces = " ".repeat(count);
        [format!("{read}{spaces}"), format!("{spaces}{read}")]
    });
    usual.into_iter().dedup().chain(padded)
}

fn names(case: &Case) -> Result<Vec<String>, StoreError> {
    let ids = case.external_refs();
    let ids = ids.iter().map(|it| format!("{} {}", it.system, identifier::id(&it.id)));
    Ok(references(case)?.into_iter().chain(ids).collect())
}

fn references(case: &Case) -> Result<Vec<String>, StoreError> {
    let imported = details_of(case)?.imported;
    let others = imported.former_references.iter().chain(&imported.other_reference);
    let synced = imported
        .synced
        .keys()
        .filter_map(|it| imported.last_sent.get(Sender::System(it), "reference")?);
    let references = others.chain(synced.filter(|it| **it != case.reference));
    Ok(references.chain([&case.reference]).cloned().collect())
}

/// The key of the digests, taken from the council's first audit event. Every backup has it, and the destruction log
/// does not.
pub(crate) async fn key(conn: &mut Conn, council: &CouncilCode) -> Result<Vec<u8>, StoreError> {
    let first = audit_list(conn, council, &AuditFilter::default(), None, false, 1).await?.pop();
    Ok(first
        .map(|it| [it.id.as_uuid().as_bytes().as_slice(), &it.hash].concat())
        .unwrap_or_default())
}

/// The digests of a reference and of a date of birth. The second is cut to one byte: enough to tell children apart,
/// and too little to find the date.
fn digests(key: &[u8], spelling: &str, born_on: Option<NaiveDate>) -> (String, String) {
    let digest = Sha256::new().chain_update(key).chain_update(spelling);
    let birth =
        born_on.map(|day| hex::encode(digest.clone().chain_update(day.to_string()).finalize()));
    (hex::encode(digest.finalize()), birth.unwrap_or_default().chars().take(2).collect())
}
