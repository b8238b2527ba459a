//! Collects the contents of a sitting's pack for one reader.
//! Each part needs the same permission and scope as the operation that returns it alone.

use itertools::Itertools as _;
use permanence_cases::facts::child::{Child, child_to_show};
use permanence_core::Finding;
use permanence_core::rulebook::Policy;
use permanence_drift::findings::listing::exceptions;
use permanence_drift::findings::service::{FindingFilter, FindingQuestion};
use permanence_pages::Document;
use permanence_panel::bookings::agenda_page::agenda;
use permanence_panel::bookings::lists::{self, AgendaItem};
use permanence_panel::bookings::service::{self as bookings, AssessedItem};
use permanence_panel::decisions::record::{Decision, DecisionFilter};
use permanence_panel::decisions::service as decisions;
use permanence_panel::papers::kept::PaperCutoff;
use permanence_panel::papers::record::Paper;
use permanence_panel::people::names::Names;
use permanence_panel::sittings::page::{date_text, opened};
use permanence_panel::sittings::record::Sitting;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, SittingId};

use super::paper::{content, is_on_item, is_same};
use super::record::{Contents, PackItem, PackPaper, PackReader, SubstitutePage};
use super::summary::Summary;

/// Maximum number of findings of drift, and of decisions, for one child.
const MAX_ENTRIES: u16 = 200;

pub(super) async fn contents(reader: &PackReader, id: SittingId) -> Result<Contents, ServiceError> {
    let context = &reader.panel;
    let (sitting, entries) = lists::agenda(context, id).await?;
    let policy = context.policy(sitting.held_on)?;
    let (mut items, mut printed) = (Vec::new(), Vec::new());
    for entry in &entries {
        printed.retain(|it: &Paper| is_on_item(entry, it, &entries));
        let case = &entry.case;
        let judged = bookings::get(context, entry.listed.booking.id, None).await?;
        let mut findings = judged.judgement.findings.clone();
        findings.extend(drift(reader, case.id).await?);
        let decisions = earlier_decisions(context, &sitting, entry).await?;
        let (child, today) = (care(reader, case.id).await?, context.services.today());
        let sheet =
            child.as_ref().map(|child| child.sheet(context.policy(today)?.dictionary(), today));
        let summary = Summary { care: sheet.transpose()?, findings, decisions };
        let title = format!("{}. {} ({})", entry.number, case.full_name(), case.reference);
        items.push(PackItem {
            case_id: case.id,
            folder: folder(entry, &entries),
            summary: summary.page(policy, &title, entry),
            title,
            papers: papers(reader, policy, &judged, &entries, &mut printed).await?,
        });
    }
    Ok(Contents {
        name: format!("pack-{}", sitting.held_on),
        front: front(context, policy, &sitting).await?,
        agenda: agenda(context, &sitting, &entries, lists::is_complete(context, id).await?)?,
        items,
    })
}

fn folder(entry: &AgendaItem, entries: &[AgendaItem]) -> String {
    let together = entries.iter().filter(|it| it.number == entry.number).collect_vec();
    match together.iter().position(|it| it.listed.booking.id == entry.listed.booking.id) {
        Some(place) if together.len() > 1 => format!("{:02}-{}", entry.number, place + 1),
        _ => format!("{:02}", entry.number),
    }
}

async fn front(
    context: &CouncilContext,
    policy: &Policy,
    sitting: &Sitting,
) -> Result<Document, ServiceError> {
    let id = &context.caller.actor.id;
    let names = Names::load(context, [], [], [id.clone()]).await?;
    let name = names.by_reference(id).unwrap_or(id);
    let today = date_text(context.services.today());
    let mut front = opened(context, policy, sitting, "Pack");
    front.footer = format!("Confidential. Copy for {name}, {today}");
    front.paragraph(format!(
        "{}. This copy was made for {name} on {today}. It has only the children and papers that this reader may see.",
        context.council.policy().council.name
    ));
    Ok(front)
}

async fn care(reader: &PackReader, id: CaseId) -> Result<Option<Child>, ServiceError> {
    let Some(context) = &reader.cases else { return Ok(None) };
    match child_to_show(context, id).await {
        Err(ServiceError::NotFound) => Ok(None),
        child => child.map(Some),
    }
}

async fn drift(reader: &PackReader, id: CaseId) -> Result<Vec<Finding>, ServiceError> {
    let Some(CouncilContext { services, caller, council }) = &reader.drift else {
        return Ok(Vec::new());
    };
    let filter = FindingFilter { case_id: Some(id), ..FindingFilter::default() };
    let question = FindingQuestion::first(usize::from(MAX_ENTRIES), filter, services.today());
    let (found, _) = exceptions(services, council, caller, question).await?;
    Ok(found.into_iter().map(|one| one.finding).collect())
}

/// The decisions in force up to the day of the sitting, latest first, without those of the sitting itself.
async fn earlier_decisions(
    context: &CouncilContext,
    sitting: &Sitting,
    entry: &AgendaItem,
) -> Result<Vec<Decision>, ServiceError> {
    let (case_id, to) = (Some(entry.case.id), Some(sitting.held_on));
    let filter = DecisionFilter { case_id, to, ..DecisionFilter::default() };
    let (mut found, _) = decisions::list(context, filter, true, None, MAX_ENTRIES).await?;
    found.retain(|decision| decision.sitting_id != Some(sitting.id));
    Ok(found)
}

/// The papers of a booking in the order in which they were recorded, then the forms that go with them, and then the missing papers.
/// `printed` has the forms that siblings of the same agenda item have already included.
async fn papers(
    reader: &PackReader,
    policy: &Policy,
    judged: &AssessedItem,
    entries: &[AgendaItem],
    printed: &mut Vec<Paper>,
) -> Result<Vec<PackPaper>, ServiceError> {
    let mut beside =
        judged.item.records_beside_papers(&reader.panel, judged.judgement.as_of).await?;
    beside.retain(|record| !printed.iter().any(|it| is_same(it, record)));
    printed.extend(beside.iter().cloned());
    let mut papers = Vec::new();
    let received = judged.judgement.papers();
    let present = reader.panel_today.as_ref().map(|it| it.caller.scope.clone()).unwrap_or_default();
    let kept = PaperCutoff::of(&present, &judged.item);
    let all = received.iter().filter(|it| !it.is_approval_among(received)).chain(&beside);
    for paper in all.filter_map(|it| kept.paper(it.clone())) {
        let file = content(reader, policy, &judged.item, entries, &paper).await?;
        papers.push(PackPaper { title: label(policy, paper.document.as_str()), file });
    }
    for entry in &judged.judgement.checklist {
        if entry.required && entry.received_at.is_none() {
            let kinds = entry.document.as_str().split('|');
            let title = kinds.map(|code| label(policy, code)).join(" or ");
            papers.push(PackPaper { title, file: Err(SubstitutePage::missing()) });
        }
    }
    Ok(papers)
}
