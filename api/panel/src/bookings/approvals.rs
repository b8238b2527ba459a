//! Approvals on papers that a user recorded without holding the post.

use permanence_core::Code;

use crate::papers::record::Paper;
use crate::posts::record::OnBehalf;
use crate::posts::record::notes_in;

/// Each such approval with its paper. It is settled once a holder, or a user who records for others, hands the paper in
/// with the same approval.
pub(crate) fn unconfirmed(papers: &[Paper]) -> Vec<(Code, OnBehalf)> {
    let mut open: Vec<(Code, OnBehalf)> = Vec::new();
    for paper in papers {
        for note in doubtful(paper) {
            let one = (paper.document.clone(), note);
            if !is_confirmed(papers, &one.0, &one.1.post) && !open.contains(&one) {
                open.push(one);
            }
        }
    }
    open
}

/// Whether a holder of the post, or a user who records for others, has given its approval to a paper of this type.
pub(crate) fn is_confirmed(papers: &[Paper], document: &Code, post: &Code) -> bool {
    papers.iter().any(|paper| {
        paper.document == *document
            && paper.approvals.contains(post)
            && doubtful(paper).iter().all(|note| note.post != *post)
    })
}

fn doubtful(paper: &Paper) -> Vec<OnBehalf> {
    notes_in(&paper.details).into_iter().filter(|note| !note.permitted).collect()
}
