//! Extends a redaction to the earlier versions of a paper that was first filed under the wrong child.

use chrono::NaiveDate;
use permanence_cases::retention::is_on_hold;
use permanence_core::CouncilCode;
use permanence_panel::papers::record::remove_content;
use permanence_panel::papers::store::paper_get;
use permanence_service::ServiceError;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use super::gather::GatheredPieces;
use super::piece::{About, Ids, PieceLocation, State};
use crate::moved_papers::PaperMove;
use crate::moved_papers::store::paper_moves;

impl GatheredPieces {
    /// Loads the moves of papers, and returns the other cases from or to which a paper of this child has moved.
    /// Those papers can share a file.
    pub(super) async fn load_moves(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
    ) -> Result<Vec<CaseId>, StoreError> {
        self.moves = paper_moves(conn, council).await?;
        let (mut papers, mut cases) = (self.own.clone(), Vec::new());
        let back = self.moves.iter().rev().map(|it| (it.right.0, it.wrong));
        for (from, (id, case)) in back.chain(self.moves.iter().map(|it| (it.wrong.0, it.right))) {
            if papers.contains(&from) && papers.insert(id) {
                let now = paper_get(conn, council, (*id.as_uuid()).into()).await?;
                cases.extend(now.into_iter().flat_map(|paper| [case, paper.case_id]));
            }
        }
        Ok(cases)
    }

    /// Empties the wrongly filed papers from which the changed papers came, and removes the reasons for the moves, which often name the child.
    pub(super) fn empty_wrong_papers(&mut self) {
        let moves = self.moves_to_changed();
        self.remove_responses(&moves.iter().map(|it| it.wrong.0).collect());
        for piece in &mut self.pieces {
            if !moves.iter().any(|it| it.covers(piece.id, piece.version)) {
                continue;
            }
            if matches!(piece.location, PieceLocation::Reason(_)) {
                piece.state = State::Removed;
            } else if piece.document.get_mut("details").is_some_and(remove_content) {
                piece.note_edit();
            }
        }
    }

    /// Fails if a changed paper came from a case that is on hold. A hold covers all that was ever recorded for its case.
    pub(super) async fn refuse_held_papers(
        &self,
        conn: &mut Conn,
        council: &CouncilCode,
        today: NaiveDate,
    ) -> Result<(), ServiceError> {
        for PaperMove { wrong, right, .. } in self.moves_to_changed() {
            if is_on_hold(conn, council, wrong.1, today).await? {
                let message =
                    format!("The paper {} came from another case, which is on hold.", right.0);
                return Err(ServiceError::conflict_at("", "on_hold", message));
            }
        }
        Ok(())
    }

    /// The moves that brought the papers which the plan changes to this child, including chains through several children.
    pub(super) fn moves_to_changed(&self) -> Vec<PaperMove> {
        let changed = self.changed().filter(|it| it.about == About::Child);
        let mut papers: Ids = changed.map(|it| it.id).collect();
        let leads_here = |it: &PaperMove| papers.contains(&it.right.0) && papers.insert(it.wrong.0);
        self.moves.iter().rev().copied().filter(leads_here).collect()
    }
}
