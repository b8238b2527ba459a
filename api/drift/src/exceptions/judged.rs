//! Evaluates open cases, or takes their findings from memory.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::child::{Child, children_load};
use permanence_cases::record::Case;
use permanence_core::{Capability, Finding};
use permanence_host::plugins::{Asked, Council};
use permanence_service::board::{Board, Judged};
use permanence_service::store::changes_since;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;

use super::store::APART;

/// Number of cases evaluated at a time.
pub(crate) const BATCH_SIZE: usize = 200;

pub(super) type JudgedCase = (Case, Arc<Judged>);

/// Reads cases and returns each with its findings, in the same order.
pub(super) async fn judged_cases(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    as_of: NaiveDate,
    read: impl AsyncFnOnce(&mut Conn, &Caller) -> Result<Vec<Case>, ServiceError> + Send + 'static,
) -> Result<Vec<JudgedCase>, ServiceError> {
    let judge = async |children: Vec<Child>| {
        let asked = ask(council, children, as_of)?;
        let answers = council.findings_of_batch(Capability::Exceptions, asked).await?;
        let judged = |(edition, findings): (String, Vec<Finding>)| {
            Arc::new(Judged { edition: edition.into(), findings })
        };
        Ok(answers.into_iter().map(judged).collect())
    };
    computed_cases(services, caller, Some(&services.drift), as_of, read, judge).await
}

/// Reads cases and returns each with a value that follows from its records, in the same order. Only the values that the
/// board lacks are computed.
pub(crate) async fn computed_cases<T: Clone>(
    services: &Services,
    caller: &Caller,
    board: Option<&Board<T>>,
    as_of: NaiveDate,
    read: impl AsyncFnOnce(&mut Conn, &Caller) -> Result<Vec<Case>, ServiceError> + Send + 'static,
    compute: impl AsyncFn(Vec<Child>) -> Result<Vec<T>, ServiceError>,
) -> Result<Vec<(Case, T)>, ServiceError> {
    // Only the values of today are asked for again and again.
    let board = board.filter(|_| as_of == services.today());
    let since = board.map(|board| board.seq(&caller.council, as_of));
    let work = services.work(caller);
    let (cases, mark) = work
        .list(async move |conn, caller| {
            let mark = match since {
                Some(since) => Some(changes_since(conn, &caller.council, since, &APART).await?),
                None => None,
            };
            Ok::<_, ServiceError>((read(conn, caller).await?, mark))
        })
        .await?;
    let kept = board.zip(mark);
    let mut found = match &kept {
        Some((board, mark)) => {
            board.find(&caller.council, as_of, mark, cases.iter().map(|case| case.id))
        }
        None => vec![None; cases.len()],
    };
    let mut gaps: Vec<_> = cases.iter().zip(&mut found).filter(|(_, it)| it.is_none()).collect();
    for some in gaps.chunks_mut(BATCH_SIZE) {
        let wanted: Vec<Case> = some.iter().map(|(case, _)| Case::clone(case)).collect();
        let work = services.work(caller);
        let load =
            work.list(async move |conn, caller| children_load(conn, &caller.council, wanted).await);
        let fresh = compute(load.await?).await?;
        if let Some((board, mark)) = &kept {
            let by_case = some.iter().map(|(case, _)| case.id).zip(fresh.iter().cloned());
            board.keep(&caller.council, as_of, mark, by_case);
        }
        for ((_, gap), value) in some.iter_mut().zip(fresh) {
            **gap = Some(value);
        }
    }
    Ok(cases.into_iter().zip(found).filter_map(|(case, known)| Some((case, known?))).collect())
}

/// Builds the policy question for each child.
pub(super) fn ask(
    council: &Council,
    children: Vec<Child>,
    as_of: NaiveDate,
) -> Result<Vec<Asked>, ServiceError> {
    let Some(policy) = council.policy().on(as_of) else {
        return Ok(Vec::new());
    };
    let question = |child: Child| Ok(council.ask(as_of, child.facts(policy.dictionary(), as_of)?));
    children.into_iter().map(question).collect()
}
