//! Pages of findings, in the order of cases or of time limits.

use std::sync::Arc;

use chrono::{Datelike as _, NaiveDate};
use permanence_core::Finding;
use permanence_host::plugins::Council;
use permanence_panel::due_work::{About, Extent, catch_up};
use permanence_panel::people::names::Names;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::ids::CaseId;

use super::judged::{JudgedCase, judged_cases};
use super::service::{
    DriftException, ExceptionCursor, ExceptionQuestion, ExceptionSort, all_cases, next_cases,
    reports_of,
};

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 200;
/// Maximum number of cases searched for one page. The page is then returned as it is, even if short or empty, with a
/// cursor.
const MAX_SEARCHED: usize = 2_000;

/// Lists findings of drift. Also returns the cursor of the next page, if there is one.
///
/// # Errors
/// Any error of the store or of the council's plugin. An incomplete list is never returned instead.
pub async fn exceptions(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    question: ExceptionQuestion,
) -> Result<(Vec<DriftException>, Option<ExceptionCursor>), ServiceError> {
    let about = question.filter.case_id.map_or(About::Council, About::Case);
    let context = services.context(caller.clone())?;
    catch_up(&context, about, Extent::Status).await?;
    let (mut page, next) = match question.sort {
        ExceptionSort::Created => by_case(services, council, caller, &question).await?,
        _ => by_time_limit(services, council, caller, &question).await?,
    };
    let workers: Vec<String> = page.iter().filter_map(|it| it.case.social_worker.clone()).collect();
    let names = Names::load(&context, [], [], workers).await?;
    let policy = context.policy(question.as_of)?;
    for row in &mut page {
        let worker = row.case.social_worker.as_deref();
        row.worker_name = worker.and_then(|it| names.by_reference(it)).map(str::to_owned);
        let (clauses, matter) = (&row.finding.clauses, row.finding.matter.as_ref());
        row.request_types = policy.requests_to_book(clauses, matter).to_vec();
    }
    Ok((page, next))
}

type FoundPage = (Vec<DriftException>, Option<ExceptionCursor>);

async fn by_case(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    question: &ExceptionQuestion,
) -> Result<FoundPage, ServiceError> {
    let mut found: Vec<DriftException> = Vec::new();
    let mut after = match question.after {
        Some(ExceptionCursor::OfCase(id, named)) => Some((id, named)),
        _ => None,
    };
    let mut searched = 0;
    loop {
        let (filter, position) = (question.filter.clone(), after);
        let read = async move |conn: &mut Conn, caller: &Caller| {
            next_cases(conn, caller, &filter, position, BATCH_SIZE).await
        };
        let judged = judged_cases(services, council, caller, question.as_of, read).await?;
        let full = i64::try_from(judged.len()).is_ok_and(|count| count >= BATCH_SIZE);
        searched += judged.len();
        for (case, admitted) in admitted(services, caller, question, judged).await? {
            let skip = after.filter(|(id, _)| *id == case).map_or(0, |(_, named)| named);
            for (index, exception) in admitted.into_iter().enumerate().skip(skip) {
                if found.len() == question.limit {
                    let next = found.last().map(|last| {
                        let is_same = last.case.id == exception.case.id;
                        let named = if is_same { index } else { usize::MAX };
                        ExceptionCursor::OfCase(last.case.id, named)
                    });
                    return Ok((found, next));
                }
                found.push(exception);
            }
            after = Some((case, usize::MAX));
        }
        if !full {
            return Ok((found, None));
        }
        if searched >= MAX_SEARCHED {
            let next = after.map(|(id, named)| ExceptionCursor::OfCase(id, named));
            return Ok((found, next));
        }
    }
}

async fn by_time_limit(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    question: &ExceptionQuestion,
) -> Result<FoundPage, ServiceError> {
    let latest_first = question.sort == ExceptionSort::LatestOverdue;
    let judged = all_cases(services, council, caller, question.as_of, &question.filter).await?;
    let mut all = Vec::new();
    for (case, admitted) in admitted(services, caller, question, judged).await? {
        let entries = admitted.into_iter().enumerate();
        all.extend(entries.map(|(place, it)| ((it.finding.ran_out_on, case, place), it)));
    }
    let order = |(day, case, place): &(Option<NaiveDate>, CaseId, usize)| {
        let days = day.map(|day| i64::from(day.num_days_from_ce()));
        let days = days.map(|days| if latest_first { -days } else { days });
        (days.is_none(), days, *case, *place)
    };
    all.sort_by_key(|(key, _)| order(key));
    let begin = match question.after {
        Some(ExceptionCursor::RanOut(day, case, place)) => {
            let last = order(&(day, case, place));
            all.partition_point(|(key, _)| order(key) <= last)
        }
        _ => 0,
    };
    let mut rest = all.into_iter().skip(begin);
    let page: Vec<_> = rest.by_ref().take(question.limit).collect();
    let last = page.last().filter(|_| rest.next().is_some());
    let next = last.map(|((day, case, place), _)| ExceptionCursor::RanOut(*day, *case, *place));
    Ok((page.into_iter().map(|(_, exception)| exception).collect(), next))
}

/// Whether `other` is a further limit in the matter of `finding` that began with its report or later, such as the next report.
fn succeeds(other: &Finding, finding: &Finding, reported_on: NaiveDate) -> bool {
    other.code != finding.code
        && other.matter.is_some()
        && other.matter == finding.matter
        && other.ran_out_on.is_some()
        && other.since.is_some_and(|since| since >= reported_on)
}

/// The findings on each case that the filter admits, with the reports on them.
async fn admitted(
    services: &Services,
    caller: &Caller,
    question: &ExceptionQuestion,
    judged: Vec<JudgedCase>,
) -> Result<Vec<(CaseId, Vec<DriftException>)>, ServiceError> {
    let filter = &question.filter;
    let found = |(_, judged): &&JudgedCase| judged.findings.iter().any(|it| filter.admits(it));
    let with_findings: Vec<CaseId> = judged.iter().filter(found).map(|(case, _)| case.id).collect();
    let reports = reports_of(services, caller, with_findings).await?;
    let of_case = |(case, judged): JudgedCase| {
        let findings = judged.findings.iter().filter(|finding| filter.admits(finding));
        let with_report = findings.map(|finding| {
            let mut of_case = reports.get(&case.id).into_iter().flatten();
            let report = of_case.find(|report| report.code == finding.code).filter(|report| {
                let is_due = report.dates.accepted_until.is_some_and(|day| day <= question.as_of);
                report.dates.covers(finding)
                    && !is_due
                    && !judged
                        .findings
                        .iter()
                        .any(|other| succeeds(other, finding, report.dates.on))
            });
            DriftException {
                case: case.clone(),
                edition: Arc::clone(&judged.edition),
                finding: finding.clone(),
                report_id: report.map(|report| report.id),
                worker_name: None,
                request_types: Vec::new(),
            }
        });
        let wanted = with_report
            .filter(|it| filter.reported.is_none_or(|wanted| wanted == it.report_id.is_some()));
        (case.id, wanted.collect())
    };
    Ok(judged.into_iter().map(of_case).collect())
}
