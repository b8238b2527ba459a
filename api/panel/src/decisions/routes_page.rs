//! The case note of a decision as a page to file. Permission: `panel.read`, within the caller's scope.

use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::{About, Path, Printed, Reply, Routes};
use permanence_pages::Document;

use super::routes::DecisionPath;
use super::service::get_settled;
use super::views_note::CaseNoteView;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(get_decision_page);
}

/// Get a decision as a page
///
/// Returns the `caseNote` of `getDecision` as a page for the child's file. The name of the file has the day of the decision and the
/// child's reference.
#[op(get "/v1/councils/{council}/decisions/{decisionId}/page", tag = "Panel")]
async fn get_decision_page(
    who: Authz<scope::PanelRead>,
    path: Path<DecisionPath>,
) -> Reply<About<Printed>> {
    let context = who.context()?;
    let decided = get_settled(&context, path.decision_id.into()).await?;
    let (note, case) = (CaseNoteView::load(&context, &decided).await?, &decided.case);
    let footer = format!("Confidential. {}", context.council.policy().council.name);
    let mut document = Document { title: note.title.clone(), footer, blocks: Vec::new() };
    document.heading(1, note.title.clone());
    document.paragraph(format!("{} ({})", case.full_name(), case.reference));
    for part in note.text.strip_prefix(&note.title).unwrap_or(&note.text).trim().split("\n\n") {
        document.paragraph(part.to_owned());
    }
    let decision = &decided.decision;
    let is_reworded = decision.details.withdrawal.as_ref().is_some_and(|it| it.keeps_outcome);
    let version = match (decision.withdrawn_on, decision.details.corrects) {
        _ if is_reworded => "-earlier-version",
        (Some(_), _) => "-withdrawn",
        (None, Some(_)) => "-corrected",
        (None, None) => "",
    };
    let name = format!("decision-{}-{}{version}", decision.decided_on, case.reference);
    Ok(About::cases([case.id], Printed::new(name, document)))
}
