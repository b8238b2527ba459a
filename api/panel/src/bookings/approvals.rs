//! Finds the unconfirmed approvals of papers: those that a user recorded in the name of a post that they do not hold.

use permanence_core::Code;

use crate::papers::record::Paper;
use crate::posts::record::OnBehalf;
use crate::posts::record::notes_in;

/// Each unconfirmed approval, with the type of its paper.
/// An approval is confirmed once a holder of the post, or a user who records for others, submits the paper with it.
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
