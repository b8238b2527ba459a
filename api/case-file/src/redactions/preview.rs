//! The preview of a redaction: the data that it would remove, and the data that would remain.

use std::collections::{BTreeMap, BTreeSet};

use permanence_cases::disposed::text::has;
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::gather::GatheredPieces;
use super::piece::{About, Piece, PieceLocation, State};
use super::plan::Texts;
use super::record::{RedactedRecord, RedactionEffect, RemainingText};

impl GatheredPieces {
    /// The records that the plan changes.
    pub(super) fn affected(&self) -> Vec<RedactedRecord> {
        let mut effects = BTreeMap::new();
        for piece in self.changed() {
            let effect = match (piece.location, piece.state) {
                (PieceLocation::Response(_), _) => continue,
                (PieceLocation::Record(_), State::Removed) => RedactionEffect::Deleted,
                (PieceLocation::Record(_), _) => RedactionEffect::Edited,
                _ if is_of_other_child(piece) => continue,
                _ => RedactionEffect::HistoryEdited,
            };
            let known = effects.entry((piece.kind.clone(), Uuid::from(piece.id))).or_insert(effect);
            if piece.is_record() {
                *known = effect;
            }
        }
        effects
            .into_iter()
            .map(|((kind, id), effect)| RedactedRecord { kind, id, effect })
            .collect()
    }

    /// The fields that still have one of the texts, in upper or lower case. Those of hidden cases are left out.
    pub(super) fn remaining(&mut self, texts: &Texts, hidden: &[CaseId]) -> Vec<RemainingText> {
        let texts: Vec<String> = texts.iter().map(|text| text.to_lowercase()).collect();
        let mut found = BTreeSet::new();
        let is_left = |piece: &&mut Piece| {
            let is_listed =
                piece.is_record() || piece.about == About::Child || piece.kind != "attendance";
            is_listed
                && piece.state != State::Removed
                && !matches!(piece.location, PieceLocation::Response(_))
        };
        for piece in self.pieces.iter_mut().filter(is_left) {
            let (kind, id) = (piece.kind.clone(), Uuid::from(piece.id));
            piece.visit(&self.own, |leaf| {
                let case_id = match leaf.about {
                    About::Other(Some(case)) if hidden.contains(&case) => return false,
                    About::Other(None) if !hidden.is_empty() => return false,
                    About::Other(case) => case.map(Uuid::from),
                    About::Child | About::Sitting => None,
                };
                let lower = leaf.text.to_lowercase();
                if texts.iter().any(|text| has(&lower, text)) {
                    let (kind, member) = (kind.clone(), leaf.path.join("."));
                    found.insert(RemainingText { kind, id, case_id, member });
                }
                false
            });
        }
        found.into_iter().collect()
    }
}

/// Whether a piece is in the audit log of another child, who may be hidden from the caller.
fn is_of_other_child(piece: &Piece) -> bool {
    matches!(piece.about, About::Other(_))
        || (piece.about == About::Sitting && piece.kind == "attendance" && !piece.is_record())
}
