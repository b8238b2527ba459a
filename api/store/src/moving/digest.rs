//! A digest of all rows of a table, which does not depend on their order or on how a database writes JSON.

use itertools::Itertools as _;
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use super::MoveError;
use super::tables::Table;
use crate::StoreError;

#[derive(Default)]
pub(super) struct Digest {
    pub sum: Sum,
    /// The size of the longest row.
    pub longest: usize,
}

#[derive(Default, PartialEq, Eq)]
pub(super) struct Sum {
    pub rows: u64,
    of_hashes: u128,
}

impl Digest {
    /// Takes a row as a JSON array.
    pub(super) fn add(&mut self, table: &Table, json: &str) -> Result<(), MoveError> {
        let damaged = |fault| StoreError::from(fault).in_row(&table.name, self.sum.rows + 1);
        let values: Vec<Value> = serde_json::from_str(json).map_err(damaged)?;
        let mut hash = Sha256::new();
        for ((name, kind), value) in table.columns.iter().zip(&values) {
            let text = value.as_str().filter(|_| kind.is_document());
            let document: Option<Value> =
                text.map(serde_json::from_str).transpose().map_err(damaged)?;
            hash.update([u8::from(document.is_some())]);
            if !write(&mut hash, document.as_ref().unwrap_or(value)) {
                let id = table.columns.iter().zip(&values).find(|(it, _)| it.0 == "id");
                let id =
                    id.map(|(_, id)| format!(" of the row with the id {id}")).unwrap_or_default();
                return Err(MoveError::Nul(format!("{}.{name}{id}", table.name)));
            }
        }
        let first = hash.finalize().first_chunk().copied().unwrap_or_default();
        self.sum.of_hashes = self.sum.of_hashes.wrapping_add(u128::from_be_bytes(first));
        self.sum.rows += 1;
        self.longest = self.longest.max(json.len());
        Ok(())
    }
}

/// Returns false if a text has the character NUL.
fn write(hash: &mut Sha256, value: &Value) -> bool {
    let begin =
        |hash: &mut Sha256, sign: char, length: usize| hash.update(format!("{sign}{length}:"));
    let text = |hash: &mut Sha256, text: &str| {
        begin(hash, '"', text.len());
        hash.update(text);
        !text.contains('\0')
    };
    match value {
        Value::String(own) => text(hash, own),
        Value::Array(all) => {
            begin(hash, '[', all.len());
            all.iter().all(|it| write(hash, it))
        }
        Value::Object(members) => {
            begin(hash, '{', members.len());
            let mut members = members.iter().sorted_by_key(|it| it.0);
            members.all(|(name, it)| text(hash, name) && write(hash, it))
        }
        // PostgreSQL writes 1e16 with all its digits, and has no negative zero.
        _ => {
            let fraction = value.as_f64().filter(|_| value.is_f64());
            hash.update(
                fraction.map_or_else(|| format!("{value},"), |it| format!("{},", it + 0.0)),
            );
            true
        }
    }
}
