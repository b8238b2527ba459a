//! The kinds of record that belong to a case, and the permission that each needs wherever it appears.

use crate::rights::Right;

/// The kinds by their names in the audit log. The history of a case does not show the content of a kind that is missing here.
pub const OF_CASES: [(&str, Right); 19] = [
    ("case", Right::CasesRead),
    ("care_event", Right::CasesRead),
    ("case_fact", Right::CasesRead),
    ("source_facts", Right::CasesRead),
    ("case_access", Right::AccessManage),
    ("hold", Right::RetentionManage),
    ("booking", Right::PanelRead),
    ("paperwork", Right::PanelRead),
    ("attendance", Right::PanelRead),
    ("decision", Right::PanelRead),
    ("action", Right::PanelRead),
    ("letter", Right::PanelRead),
    ("record", Right::PanelRead),
    ("distribution", Right::PanelRead),
    ("notice", Right::PanelRead),
    ("legal_advice", Right::PrivilegedRead),
    ("form_submission", Right::FormsRead),
    ("exception_report", Right::ExceptionsRead),
    ("tracker_entry", Right::ExceptionsRead),
];
