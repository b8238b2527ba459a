//! Withdrawing and correcting decisions. Permission: `panel.decide`, within the caller's scope. An administrator can put
//! right what they recorded themselves.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, Role, Scope};
use permanence_http::outcome::admits;
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::values::Reason;
use permanence_http::{Created, Idempotency, IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_service::access::chairs::means_the_chair;
use permanence_store::ids::DecisionId;

use super::record::Decision;
use super::routes::{DecisionPath, DecisionRecord, record_and_respond};
use super::service::get;
use super::views::DecisionView;
use super::{correction, withdrawal};
use crate::offers::decisions::DecisionOrigin;
use permanence_service::access::chairs::not_in_the_chair;

pub fn configure(routes: &mut Routes) {
    routes.add(withdraw_decision).add(correct_decision);
}

/// The permission to correct decisions. A panel administrator does not need it for a decision that they recorded themselves.
struct CorrectsDecisions;

impl Scope for CorrectsDecisions {
    const RIGHT: Right = Right::PanelDecide;
    const OR_ROLE: Option<Role> = Some(Role::PanelAdministrator);
}

/// The correction of a decision.
#[dto(input)]
pub struct DecisionCorrection {
    /// Reason, recorded in the history and with the withdrawn decision.
    #[rule(len(1, 2000))]
    #[schema(example = "The outcome was recorded wrongly.")]
    pub reason: String,
    /// The decision that the panel made.
    #[rule(nested)]
    pub decision: DecisionRecord,
}

/// Withdraw a decision
///
/// For a decision that was recorded by mistake. It stays on record with the reason. Its booking is on the agenda again, its open
/// tasks are cancelled, and an urgent decision that it ratified or refused awaits ratification again. Tasks that are already
/// completed stay completed.
///
/// You must have recorded the decision, have chaired its booking, hold the post that decided or be the head of
/// service. Otherwise the response is 422 with `post_not_held`. The panel administrator who recorded the decision needs no
/// permission, until its minutes are approved or a letter is issued.
///
/// Approved minutes and sent letters keep their text, and get a dated note.
#[op(post "/v1/councils/{council}/decisions/{decisionId}/withdrawal", tag = "Panel", also(409))]
async fn withdraw_decision(
    who: Authz<CorrectsDecisions>,
    path: Path<DecisionPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<DecisionView>> {
    let context = who.context()?;
    let id = path.decision_id.into();
    permitted(&who, id).await?;
    let readable = who.scope_of(Right::CasesRead);
    let decided =
        withdrawal::withdraw(&context, &readable, id, admits(version), body.0.reason).await?;
    let view = DecisionView::checked(&context, &readable, &decided).await?;
    Ok(Tagged::computed(view, decided.decision.version))
}

/// Correct a decision
///
/// Replaces a decision by another one on the same booking. The council's policy checks it like any other decision; if it forbids
/// the correction, nothing changes. `getHearing` has its form, with what was recorded.
/// A recommendation is corrected in the same way, until it is decided. So is a decision outside panel, until the panel has
/// ratified or refused it. It keeps its request and its reason, and the date, post and facts that you do not send.
///
/// With the same outcome and carers, nothing is undone: the tasks, drafts and sent letters pass to the new decision, and only
/// those of a changed action, day or fact change. If the words of a sent letter change, its writer gets the task
/// `check_sent_letter`. With another outcome or other carers, the earlier decision is withdrawn, and the new one has its own tasks.
///
/// The panel's actions are replaced by `actions`. Send a changed one with `continuesId` to keep what has been done on it.
///
/// If the decision was imported as `history`, its correction is history too, and is not checked. The correction keeps the date,
/// the panel and the type of request, unless you send `decidedOn`, `facts.panel` or `facts.requestType`.
///
/// You must have recorded the decision, have chaired its booking, hold the post that decided or be the head of
/// service. Otherwise the response is 422 with `post_not_held`. The panel administrator who recorded the decision needs no
/// permission, until its minutes are approved or a letter is issued.
///
/// If you recorded the decision and have `panel.decide`, you can correct or withdraw it for six weeks, even if you can no longer
/// open the case. After that, you must be able to open the case.
///
/// If the panel only recommended and another post decided, the chair can correct that decision only if they hold that post too.
#[op(post "/v1/councils/{council}/decisions/{decisionId}/correction", tag = "Panel", also(409, 503))]
async fn correct_decision(
    who: Authz<CorrectsDecisions>,
    path: Path<DecisionPath>,
    version: IfMatch,
    key: Idempotency,
    body: Json<DecisionCorrection>,
) -> Reply<Created<DecisionView>> {
    let context = who.context()?;
    let (id, DecisionCorrection { reason, decision }) = (path.decision_id.into(), body.0);
    let continued = decision.actions.iter().map(|it| it.continues_id.map(Into::into)).collect();
    let new = decision.read()?;
    let old = permitted(&who, id).await?;
    let takes_chair = new
        .decided_by
        .as_ref()
        .is_some_and(|it| means_the_chair(it.as_str()) && *it != *old.decided_by);
    if takes_chair
        && old.sitting_id.is_none()
        && who.chairing().is_some_and(|it| !it.is_in_office())
    {
        return Err(not_in_the_chair("/decision/decidedBy").into());
    }
    let origin = DecisionOrigin::Sitting(old.sitting_id);
    let readable = who.scope_of(Right::CasesRead);
    let new = correction::NewCorrection { reason, decision: new, continued };
    let record = |once| correction::correct(&context, &readable, id, admits(version), new, once);
    record_and_respond(&context, &key, origin, record).await
}

async fn permitted(who: &Authz<CorrectsDecisions>, id: DecisionId) -> Reply<Decision> {
    let context = who.context()?;
    let decided = get(&context, id).await?;
    if !context.caller.rights.has(Right::PanelDecide)
        && !withdrawal::is_own_slip(&context, &decided).await?
    {
        let detail = "Without the permission panel.decide you can change only a decision that you recorded, until its minutes are approved or a letter is issued. Ask the chair.";
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    Ok(decided.decision)
}
