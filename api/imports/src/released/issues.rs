//! The issue of an import as it was released, with the functions that take or return it.

use permanence_core::CouncilCode;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::{Conn, StoreError, Tx};

use crate::record::{self, IssueFilter};
use crate::{service, store_issues};

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportIssue {
    pub seq: i64,
    pub file: Option<String>,
    pub line: Option<i64>,
    pub field: Option<String>,
    pub rule: String,
    pub severity: String,
    pub action: String,
    pub message: String,
    pub case_id: Option<CaseId>,
}

impl From<record::ImportIssue> for ImportIssue {
    fn from(issue: record::ImportIssue) -> Self {
        let record::ImportIssue {
            seq,
            file,
            line,
            field,
            rule,
            severity,
            action,
            message,
            case_id,
            ..
        } = issue;
        Self { seq, file, line, field, rule, severity, action, message, case_id }
    }
}

impl From<ImportIssue> for record::ImportIssue {
    fn from(issue: ImportIssue) -> Self {
        let ImportIssue { seq, file, line, field, rule, severity, action, message, case_id } =
            issue;
        Self { seq, file, line, field, rule, severity, action, message, case_id, reference: None }
    }
}

pub async fn list_issues(
    services: &Services,
    caller: &Caller,
    id: ImportId,
    filter: IssueFilter,
    after: Option<i64>,
    limit: u16,
) -> Result<(Vec<ImportIssue>, Option<i64>), ServiceError> {
    let (issues, next) = service::list_issues(services, caller, id, filter, after, limit).await?;
    Ok((issues.into_iter().map(Into::into).collect(), next))
}

pub async fn import_issues_add_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import_id: ImportId,
    issues: Vec<ImportIssue>,
) -> Result<(), StoreError> {
    let issues = issues.into_iter().map(Into::into).collect();
    store_issues::import_issues_add_in_txn(tx, council, import_id, issues).await
}

pub async fn import_issue_list(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    filter: &IssueFilter,
    after: Option<i64>,
    limit: i64,
) -> Result<Vec<ImportIssue>, StoreError> {
    let issues = store_issues::import_issue_list(conn, council, import_id, filter, after, limit);
    Ok(issues.await?.into_iter().map(Into::into).collect())
}
