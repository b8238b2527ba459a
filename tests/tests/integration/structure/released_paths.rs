//! The public paths of the server and of `core` in version 0.2.0. The tests do not compile if one of them is lost.
//!
//! `.ci/public-api` reads the server's paths from this file, and compares the shapes of their items.
#![allow(unused_imports)]

use permanence_api::app::{AppState as _, StartError as _, State as _, build_server as _};
use permanence_api::audit::read_journal::{CaseRead as _, ReadJournal as _};
use permanence_api::audit::record::{
    Actor as _, AuditEvent as _, AuditFilter as _, AuditHead as _, CaseChanges as _,
    CaseEvent as _, ChangedRecord as _, CheckedStretch as _, Event as _,
};
use permanence_api::audit::service::{
    ChainCheck as _, changes as _, is_shown as _, list as _, verify as _, verify_chain as _,
};
use permanence_api::audit::store::{
    AuditFilter as _, CheckedStretch as _, audit_check as _, audit_councils as _, audit_head as _,
    audit_list as _, audit_record_changes_in_txn as _, audit_record_in_txn as _,
    audit_state_as_of as _, audit_state_before as _,
};
use permanence_api::audit::store_imports::{
    audit_cases_changed_after as _, audit_cases_of_import as _, audit_changes_of_cases as _,
};
use permanence_api::auth::{
    Allowance as _, Authenticator as _, Authz as _, DEVELOPMENT_ISSUER as _, DevelopmentKey as _,
    Minted as _, Permitted as _, Principal as _, Reach as _, Right as _, Rights as _, Role as _,
    Scope as _, install_crypto as _, reach as _, scope as _, unreachable as _,
};
use permanence_api::batch::{Child as _, Judged as _, Settings as _, Totals as _, judge as _};
use permanence_api::cases::access::record::{AccessFilter as _, CaseAccess as _};
use permanence_api::cases::access::service::{
    NewAccess as _, Restriction as _, get as _, grant as _, list as _, revoke as _, set as _,
    take as _,
};
use permanence_api::cases::access::store::{
    case_access_create_in_txn as _, case_access_get as _, case_access_list as _,
    case_access_update_in_txn as _, hidden_case_ids as _,
};
use permanence_api::cases::care_events::history::{
    ADOPTION as _, ASYLUM_STATUS as _, EPISODE as _, EventDraft as _, KINDS as _,
    LIBERTY_ORDER as _, MISSING as _, PLACED_FOR_ADOPTION as _, PREVIOUS_PERMANENCE as _,
    REVIEW as _, SOCIAL_WORKER as _, drafts as _, history as _,
};
use permanence_api::cases::care_events::kinds::{CareEventKind as _, faults as _};
use permanence_api::cases::care_events::record::CareEvent as _;
use permanence_api::cases::care_events::service::{
    CareEventChange as _, Edit as _, NewCareEvent as _, add_event as _, get_event as _,
    list_events as _, update_event as _,
};
use permanence_api::cases::care_events::store::{
    care_event_create_in_txn as _, care_event_get as _, care_event_list as _,
    care_event_list_for_cases as _, care_event_list_of_source as _,
    care_event_update_all_in_txn as _, care_event_update_in_txn as _,
};
use permanence_api::cases::child::{Child as _, child_load as _, children_load as _};
use permanence_api::cases::closure::{close as _, reopen as _};
use permanence_api::cases::datasets::steps::{Steps as _, list as _};
use permanence_api::cases::export::service::{
    CaseExport as _, ExportedRecord as _, Readers as _, export as _,
};
use permanence_api::cases::external::{get as _, put as _};
use permanence_api::cases::facts::known::{
    KnownFact as _, OtherValue as _, changed_fact as _, get_fact as _, list_facts as _,
};
use permanence_api::cases::facts::record::{CaseFact as _, ListedFacts as _};
use permanence_api::cases::facts::service::{NewFact as _, put_fact as _, withdraw_fact as _};
use permanence_api::cases::facts::stated::{Completed as _, Heard as _, Outcome as _, Stated as _};
use permanence_api::cases::facts::store::{
    case_fact_get as _, case_fact_list as _, case_fact_list_for_cases as _,
    case_fact_put_in_txn as _,
};
use permanence_api::cases::facts::store_sources::{
    source_facts_list_for_cases as _, source_facts_replace_in_txn as _,
};
use permanence_api::cases::facts::store_stated::stated_list_for_cases as _;
use permanence_api::cases::history::record::{TimelineEntry as _, TimelineKind as _};
use permanence_api::cases::history::service::{
    CaseChange as _, Difference as _, StandingRecord as _, as_of as _, changes as _,
    changes_of_record as _, timeline as _,
};
use permanence_api::cases::history::store::case_timeline as _;
use permanence_api::cases::record::{
    Case as _, CaseCursor as _, CaseFilter as _, CasePage as _, CaseScope as _, CaseSort as _,
    CaseStatus as _,
};
use permanence_api::cases::service::{
    Admits as _, CaseChanges as _, CaseQuestion as _, NewCase as _, create as _, get as _,
    list as _, update as _, visible as _,
};
use permanence_api::cases::store::{
    CaseCursor as _, CaseFilter as _, CasePage as _, CaseSort as _, case_create_all_in_txn as _,
    case_create_in_txn as _, case_find_by_reference as _, case_get as _, case_is_visible as _,
    case_list as _, case_list_by_index_keys as _, case_lock_in_txn as _,
    case_update_all_in_txn as _, case_update_in_txn as _, index_key as _,
};
use permanence_api::causes::with_causes as _;
use permanence_api::cli::backup::{
    BackupOptions as _, RestoreOptions as _, back_up as _, restore as _, verify as _,
};
use permanence_api::cli::config::{Options as _, run as _};
use permanence_api::cli::coverage::{Options as _, run as _};
use permanence_api::cli::demo::{Options as _, run as _};
use permanence_api::cli::evaluate::{Options as _, run as _};
use permanence_api::cli::import::{Incomplete as _, Options as _, run as _};
use permanence_api::cli::invent::{Options as _, run as _};
use permanence_api::cli::main as _;
use permanence_api::cli::migrate::run as _;
use permanence_api::cli::openapi::{Options as _, run as _, text as _};
use permanence_api::cli::plugin::{Options as _, run as _};
use permanence_api::cli::serve::run as _;
use permanence_api::cli::token::{Options as _, run as _};
use permanence_api::clock::Clock as _;
use permanence_api::config::{
    Auth as _, Calendar as _, CallerLimit as _, ClockConfig as _, Config as _, ConfigError as _,
    Cors as _, DEFAULTS as _, Database as _, ImportFolder as _, Imports as _, Issuer as _,
    Jobs as _, Limits as _, Log as _, LogFormat as _, Mode as _, Server as _,
    SigningAlgorithm as _, Webhooks as _,
};
use permanence_api::drift::exception_reports::record::{
    ExceptionReport as _, ExceptionReportStatus as _, ReportFilter as _, SignOff as _,
    Signature as _,
};
use permanence_api::drift::exception_reports::service::{
    NewReport as _, create as _, get as _, list as _,
};
use permanence_api::drift::exception_reports::sign_off::{NewSignature as _, sign as _};
use permanence_api::drift::exception_reports::store::{
    exception_report_create_in_txn as _, exception_report_get as _, exception_report_list as _,
    exception_report_update_in_txn as _,
};
use permanence_api::drift::exceptions::board::{Board as _, Changed as _, Judged as _, Mark as _};
use permanence_api::drift::exceptions::listing::exceptions as _;
use permanence_api::drift::exceptions::service::{
    DriftException as _, ExceptionCounts as _, ExceptionCursor as _, ExceptionFilter as _,
    ExceptionQuestion as _, ExceptionSort as _, caseload as _, checkpoints as _,
    count_exceptions as _,
};
use permanence_api::drift::trackers::lists::{SectionCount as _, list as _, sections as _};
use permanence_api::drift::trackers::moves::{Destination as _, Transfer as _, transfer as _};
use permanence_api::drift::trackers::record::{
    EntryFilter as _, Feedback as _, Move as _, TrackerEntry as _,
};
use permanence_api::drift::trackers::service::{
    NewEntry as _, feed_back as _, get as _, record as _, update as _,
};
use permanence_api::drift::trackers::store::{
    tracker_entry_counts as _, tracker_entry_create_in_txn as _, tracker_entry_get as _,
    tracker_entry_list as _, tracker_entry_update_in_txn as _,
};
use permanence_api::events::webhooks::record::{
    Delivery as _, DeliveryStatus as _, Secret as _, Webhook as _, WebhookState as _,
    WebhookStatus as _,
};
use permanence_api::events::webhooks::service::{
    NewWebhook as _, WebhookChanges as _, create as _, deliveries as _, get as _, list as _,
    redeliver as _, remove as _, rotate as _, update as _,
};
use permanence_api::events::webhooks::store::{
    webhook_claim_in_txn as _, webhook_create_in_txn as _, webhook_get as _, webhook_list as _,
    webhook_list_active as _, webhook_remove_in_txn as _, webhook_state_in_txn as _,
    webhook_state_update_in_txn as _, webhook_update_in_txn as _,
};
use permanence_api::events::webhooks::store_deliveries::{
    delivery_forget_in_txn as _, delivery_get as _, delivery_list as _, delivery_next_due as _,
    delivery_put_in_txn as _,
};
use permanence_api::external::record::{
    ExternalRef as _, ReferredKind as _, distinct as _, refs_in as _, set_refs as _, with_ref as _,
};
use permanence_api::external::store::{
    external_ref_create_in_txn as _, external_ref_find as _, external_ref_release_all_in_txn as _,
    external_ref_release_in_txn as _,
};
use permanence_api::http::edge::edge as _;
use permanence_api::http::server::build_server as _;
use permanence_api::http::written::{Written as _, option as _, patch as _, value as _};
use permanence_api::http::{
    Accepted as _, BodyLimit as _, Configure as _, Created as _, Deprecated as _, ETag as _,
    Endpoint as _, Form as _, FormLimit as _, FormParts as _, FromObject as _, Idempotency as _,
    IfMatch as _, Json as _, JsonOrForm as _, Listing as _, MERGE_PATCH_JSON as _, Matched as _,
    MaybeMatch as _, MergePatch as _, NoContent as _, Operations as _, Page as _, PageRequest as _,
    Part as _, Patch as _, Path as _, Printed as _, Query as _, Reply as _, RequestId as _,
    Routes as _, Spreadsheet as _, StoredAnswer as _, Tagged as _, Upload as _, UploadLimit as _,
    UploadRoom as _, accepts as _, check_entry as _, default_limit as _, field_errors as _,
    given as _, is_limit as _,
};
use permanence_api::imports::folders::{ACTOR as _, Watcher as _};
use permanence_api::imports::record::{
    Import as _, ImportFile as _, ImportIssue as _, ImportStatus as _, ImportTask as _,
    IssueFilter as _,
};
use permanence_api::imports::service::{
    Arriving as _, Followed as _, ImportResult as _, NewFile as _, NewImport as _, Progress as _,
    Queue as _, SSDA903 as _, Stage as _, UndoProgress as _, UndoResult as _, Worker as _,
    create as _, create_of as _, get as _, list as _, list_issues as _, release_all as _,
    undo as _,
};
use permanence_api::imports::store::{
    import_coverage as _, import_create_in_txn as _, import_get as _, import_latest as _,
    import_list as _, import_update_in_txn as _,
};
use permanence_api::imports::store_chunks::{
    CHUNK as _, import_chunk_add_in_txn as _, import_chunk_get as _, import_chunks_left as _,
    import_chunks_remove_in_txn as _,
};
use permanence_api::imports::store_issues::{
    import_issue_list as _, import_issues_add_in_txn as _, import_issues_remove_in_txn as _,
};
use permanence_api::imports::store_work::{import_next as _, import_touch_in_txn as _};
use permanence_api::imports::undo::record::ImportUndo as _;
use permanence_api::imports::undo::store::{
    import_undo_create_in_txn as _, import_undo_get as _, import_undo_list as _,
    import_undo_update_in_txn as _,
};
use permanence_api::jobs::record::JobRun as _;
use permanence_api::jobs::{ACTOR as _, Report as _, run as _};
use permanence_api::json_schema::{Schema as _, SchemaFault as _};
use permanence_api::metrics::{LastSuccess as _, Metrics as _};
use permanence_api::openapi::older::{v2_0 as _, v3_0 as _};
use permanence_api::openapi::postman::collection as _;
use permanence_api::openapi::{
    Answers as _, CouncilExamples as _, LiveExamples as _, Sketch as _, Takes as _, document as _,
};
use permanence_api::panel::attendance::quorum::{ItemQuorum as _, quorum_facts as _};
use permanence_api::panel::attendance::record::{
    Apology as _, Attendance as _, Capacity as _, Interest as _,
};
use permanence_api::panel::attendance::service::{
    AttendanceList as _, Attended as _, Present as _, of_sitting as _, record as _,
};
use permanence_api::panel::attendance::store::{
    attendance_list_of_sitting as _, attendance_replace_in_txn as _,
};
use permanence_api::panel::bookings::adjournment::{
    Adjournment as _, adjourn as _, adjournments as _,
};
use permanence_api::panel::bookings::external::{get_by as _, put as _};
use permanence_api::panel::bookings::item::{
    Item as _, chaired_by as _, item_load as _, present as _,
};
use permanence_api::panel::bookings::judgement::{ChecklistEntry as _, Judgement as _};
use permanence_api::panel::bookings::lists::{
    AgendaItem as _, Listed as _, agenda as _, decisions_of as _, list as _,
};
use permanence_api::panel::bookings::moves::{
    Target as _, defer as _, move_to as _, withdraw as _,
};
use permanence_api::panel::bookings::record::{
    Booking as _, BookingFilter as _, BookingStatus as _,
};
use permanence_api::panel::bookings::service::{
    Judged as _, NewBooking as _, create as _, get as _,
};
use permanence_api::panel::bookings::store::{
    Placed as _, booking_create_in_txn as _, booking_get as _, booking_list as _,
    booking_list_of_sitting as _, booking_list_placed as _, booking_update_in_txn as _,
};
use permanence_api::panel::calendars::record::{CalendarFeed as _, CalendarOf as _};
use permanence_api::panel::calendars::service::{
    NewFeed as _, WithKey as _, create as _, list as _, read as _, revoke as _,
};
use permanence_api::panel::calendars::store::{
    calendar_feed_create_in_txn as _, calendar_feed_find as _, calendar_feed_get as _,
    calendar_feed_list as _, calendar_feed_update_in_txn as _,
};
use permanence_api::panel::days::{NamedDay as _, is_late as _, named_days as _, papers_due as _};
use permanence_api::panel::decisions::ratification::{
    RATIFY as _, Ratification as _, RatificationState as _, ratify as _,
};
use permanence_api::panel::decisions::recommendation::{recommend as _, recommendation_of as _};
use permanence_api::panel::decisions::record::{
    Decision as _, DecisionCursor as _, DecisionFilter as _, DecisionKind as _, DecisionPage as _,
    DecisionStatus as _, MemberView as _,
};
use permanence_api::panel::decisions::recorder::{Recorder as _, on_behalf_of as _};
use permanence_api::panel::decisions::service::{
    Decided as _, NewAction as _, NewDecision as _, get as _, list as _, record_decision as _,
};
use permanence_api::panel::decisions::store::{
    decision_create_in_txn as _, decision_get as _, decision_update_in_txn as _,
};
use permanence_api::panel::decisions::store_list::{
    decision_ids_of_bookings as _, decision_list as _,
};
use permanence_api::panel::decisions::urgent::{NewUrgentDecision as _, record as _};
use permanence_api::panel::decisions::withdrawal::{
    Withdrawal as _, correct as _, corrects as _, withdraw as _,
};
use permanence_api::panel::follow_ups::approval::approve as _;
use permanence_api::panel::follow_ups::completion::{
    Completion as _, complete_action as _, complete_distribution as _, complete_notice as _,
    complete_record as _,
};
use permanence_api::panel::follow_ups::creation::arising as _;
use permanence_api::panel::follow_ups::letters::{LetterDraft as _, draft as _, issue as _};
use permanence_api::panel::follow_ups::management::{
    FollowUpChanges as _, cancel as _, escalate as _, update as _,
};
use permanence_api::panel::follow_ups::record::{
    FollowUp as _, FollowUpFilter as _, FollowUpKind as _, FollowUpStanding as _,
    FollowUpState as _, Whose as _,
};
use permanence_api::panel::follow_ups::reopening::reopen as _;
use permanence_api::panel::follow_ups::service::{
    Draft as _, Origin as _, list as _, notice as _, standing as _,
};
use permanence_api::panel::follow_ups::store::{
    NO_DAY as _, follow_up_create_in_txn as _, follow_up_get as _, follow_up_list as _,
    follow_up_list_of_booking as _, follow_up_list_of_decision as _, follow_up_list_to_remind as _,
    follow_up_update_in_txn as _,
};
use permanence_api::panel::legal_advice::record::{LegalAdvice as _, LegalAdviceDetails as _};
use permanence_api::panel::legal_advice::service::{NewAdvice as _, list as _, record as _};
use permanence_api::panel::legal_advice::store::{
    legal_advice_create_in_txn as _, legal_advice_list_of_booking as _,
    legal_advice_list_of_case as _, legal_advice_page_of_booking as _,
};
use permanence_api::panel::letters::record::{IssuedLetter as _, LetterTemplate as _};
use permanence_api::panel::letters::service::{
    example as _, get as _, list as _, page as _, put as _,
};
use permanence_api::panel::letters::store::{
    issued_letter_create_in_txn as _, issued_letter_get_last as _, letter_template_get as _,
    letter_template_list as _, letter_template_put_in_txn as _,
};
use permanence_api::panel::members::record::{MemberFilter as _, PanelMember as _};
use permanence_api::panel::members::service::{
    Appointment as _, MemberChange as _, appoint as _, get as _, list as _, update as _,
};
use permanence_api::panel::members::store::{
    panel_member_create_in_txn as _, panel_member_get as _, panel_member_list as _,
    panel_member_update_in_txn as _,
};
use permanence_api::panel::minutes::record::{
    Minutes as _, MinutesAction as _, MinutesContent as _, MinutesDecision as _,
    MinutesDetails as _, MinutesItem as _, MinutesPerson as _, MinutesStatus as _,
};
use permanence_api::panel::minutes::service::{
    ItemChanges as _, MinutesChanges as _, Shown as _, draft as _, get as _, list as _, update as _,
};
use permanence_api::panel::minutes::sign_off::{approve as _, distribute as _};
use permanence_api::panel::minutes::store::{
    minutes_create_in_txn as _, minutes_get as _, minutes_list_of_sitting as _,
    minutes_update_in_txn as _,
};
use permanence_api::panel::papers::external::{get_by as _, put as _};
use permanence_api::panel::papers::record::Paper as _;
use permanence_api::panel::papers::service::{
    Keeping as _, NewPaper as _, keep_on_list as _, submit as _,
};
use permanence_api::panel::papers::store::{
    paper_create_in_txn as _, paper_get as _, paper_list_for_bookings as _,
    paper_list_of_booking as _, paper_update_in_txn as _,
};
use permanence_api::panel::papers::withdrawal::withdraw as _;
use permanence_api::panel::people::external::{get as _, put as _};
use permanence_api::panel::people::names::Names as _;
use permanence_api::panel::people::record::{
    Person as _, PersonCursor as _, PersonFilter as _, PersonKind as _,
};
use permanence_api::panel::people::service::{
    Named as _, NewPerson as _, PersonChanges as _, create as _, get as _, list as _, update as _,
};
use permanence_api::panel::people::store::{
    person_create_in_txn as _, person_get as _, person_list as _, person_list_known as _,
    person_update_in_txn as _,
};
use permanence_api::panel::sittings::changes::{SittingChanges as _, update as _};
use permanence_api::panel::sittings::creation::{
    Days as _, NewSittings as _, SittingsMade as _, create as _,
};
use permanence_api::panel::sittings::free::{FreeSitting as _, Wanted as _, next_free as _};
use permanence_api::panel::sittings::page::{day_text as _, hours_text as _};
use permanence_api::panel::sittings::places::Place as _;
use permanence_api::panel::sittings::record::{
    Sitting as _, SittingFilter as _, SittingPage as _, SittingSession as _, SittingStatus as _,
    apologies as _,
};
use permanence_api::panel::sittings::reinstatement::reinstate as _;
use permanence_api::panel::sittings::service::{Admits as _, days_after as _, get as _, list as _};
use permanence_api::panel::sittings::store::{
    sitting_create_in_txn as _, sitting_get as _, sitting_list as _, sitting_lock_in_txn as _,
    sitting_update_in_txn as _,
};
use permanence_api::panel::sittings::store_days::{
    sitting_day_add_in_txn as _, sitting_day_list as _, sitting_days_lock_in_txn as _,
};
use permanence_api::panel::sittings::waiting::{WAITING as _, is_waiting as _};
use permanence_api::panel::tasks::service::{Task as _, TaskCursor as _, list as _};
use permanence_api::plugins::check::Check as _;
use permanence_api::plugins::digest::{Digest as _, DigestError as _};
use permanence_api::plugins::export::{LIST as _, NO_COUNCILS as _, write as _};
use permanence_api::plugins::file::{CheckedFile as _, LIBRARY_LIMIT as _, Trust as _, open as _};
use permanence_api::plugins::probe::{Probe as _, answer as _};
use permanence_api::plugins::problem::{
    LoadCode as _, LoadError as _, LoadProblem as _, RefusedLibrary as _,
};
use permanence_api::plugins::template::write as _;
use permanence_api::plugins::{
    Asked as _, BreakerLimits as _, CheckResult as _, Council as _, Councils as _, Digest as _,
    EvaluateError as _, Examination as _, LibraryConfig as _, LoadError as _, LoadSettings as _,
    Loaded as _, PinnedLibrary as _, PluginHealth as _, PluginIdentity as _, PluginsConfig as _,
    PluginsConfigError as _, PoolLimits as _, QuestionError as _, RefusedLibrary as _,
    Schemas as _, Source as _, What as _, examine as _, load as _, name_of as _,
    return_free_memory as _,
};
use permanence_api::policy::ask::{
    CouncilContext as _, fault as _, refuse_blocked as _, refuse_blocked_at as _,
};
use permanence_api::policy::codes::{
    given_code as _, group_of as _, known_code as _, label as _, listed_codes as _, postpones as _,
    postpones_in as _, words as _,
};
use permanence_api::policy::comparisons::service::{
    CaseCompared as _, CaseloadCompared as _, DayDiffers as _, FactsCompared as _, Side as _,
    Two as _, Unread as _, cases as _, facts as _,
};
use permanence_api::policy::evaluations::service::{
    council as _, edition as _, evaluate as _, evaluate_clause as _, law as _, put as _,
};
use permanence_api::policy::fact_sheet::{
    FactSheet as _, code_list as _, local as _, local_day as _, read_sent as _, record as _,
};
use permanence_api::policy::forms::check::FormCheck as _;
use permanence_api::policy::forms::record::{
    FormFilter as _, FormSubmission as _, FormsAbout as _,
};
use permanence_api::policy::forms::service::{
    CheckedForm as _, FormChange as _, NewForm as _, get as _, list as _, submit as _, update as _,
};
use permanence_api::policy::forms::store::{
    form_submission_create_in_txn as _, form_submission_get as _, form_submission_list as _,
    form_submission_update_in_txn as _,
};
use permanence_api::policy::guidance::service::{Shape as _, names as _, shape as _};
use permanence_api::policy::judged_by::JudgedBy as _;
use permanence_api::policy::reports::activity::{ACTIVITY as _, TITLE as _, groups as _};
use permanence_api::policy::reports::by_policy::groups as _;
use permanence_api::policy::reports::calculation::{calculate as _, code_of as _};
use permanence_api::policy::reports::figures::{
    Calculated as _, Figure as _, Group as _, shown as _,
};
use permanence_api::policy::reports::records::{
    Placement as _, Records as _, load as _, placements as _,
};
use permanence_api::policy::reports::service::{Defined as _, definitions as _};
use permanence_api::policy::reports::store::{
    BookedCase as _, DueAction as _, report_action_list as _, report_booking_list as _,
};
use permanence_api::policy::schema_check::fits as _;
use permanence_api::problem::{
    FieldError as _, PROBLEM_JSON as _, Place as _, Problem as _, ProblemBody as _,
};
use permanence_api::routes::configure as _;
use permanence_api::service::cursor_keys::{CursorKey as _, CursorKeys as _, cursor_key as _};
use permanence_api::service::error::{Fault as _, ServiceError as _};
use permanence_api::service::merge_patch::merged as _;
use permanence_api::service::{
    Audited as _, Caller as _, Creation as _, CursorKeys as _, Fault as _, Idempotent as _,
    ServiceError as _, Services as _, Subject as _,
};
use permanence_api::store::conn::{Conn as _, Tx as _, on as _};
use permanence_api::store::copies::{check as _, copy as _, put_back as _};
use permanence_api::store::error::StoreError as _;
use permanence_api::store::idempotency::{
    Claim as _, Claimed as _, FirstAnswer as _, KEPT_FOR as _, idempotency_answer_in_txn as _,
    idempotency_claim_in_txn as _, idempotency_forget_in_txn as _,
};
use permanence_api::store::ids::Id as _;
use permanence_api::store::keyset::{RowCompare as _, after as _, before as _};
use permanence_api::store::migrations::{known as _, known_names as _, revert_all as _, run as _};
use permanence_api::store::types::{
    Document as _, JsonDoc as _, Moment as _, Stamp as _, Uid as _,
};
use permanence_api::store::{
    Conn as _, Document as _, Moment as _, Store as _, StoreError as _, Tx as _,
};
use permanence_api::{demo as _, returns as _};
use permanence_core::calendar::bank_holidays::{
    easter_sunday as _, in_year as _, is_bank_holiday as _,
};
use permanence_core::calendar::cut_off::CutOff as _;
use permanence_core::calendar::london::{at as _, local as _, moment as _, parse as _, text as _};
use permanence_core::calendar::offset::{Offset as _, OffsetError as _, Unit as _};
use permanence_core::calendar::pattern::{
    Dates as _, OnBankHoliday as _, Pattern as _, Weekday as _,
};
use permanence_core::calendar::period::Period as _;
use permanence_core::calendar::proclaimed::{
    AlreadySet as _, Changes as _, current as _, set as _,
};
use permanence_core::calendar::working_days::{is_working_day as _, previous as _, shift as _};
use permanence_core::calendar::{
    CutOff as _, Offset as _, OnBankHoliday as _, Pattern as _, Period as _, Unit as _,
    Weekday as _,
};
use permanence_core::care::{
    Account as _, Adoption as _, AdoptionDecision as _, CareFact as _, CareFacts as _,
    CareHistory as _, CareValue as _, CodedValue as _, CollectionYear as _, Coverage as _,
    EndReason as _, Episode as _, EpisodeStart as _, GROUPS as _, LegalStatus as _,
    NoCollectionYear as _, PartialDate as _, Placement as _, PlacementGroup as _,
    PreviousPermanence as _, Provider as _, Review as _, ReviewOn as _, Run as _, Settled as _,
    Source as _, Stretch as _, Teller as _, Told as _, UnknownCareCode as _, facts as _,
    members as _, provider_type as _, settle as _,
};
use permanence_core::code::{NameError as _, camel as _, snake as _};
use permanence_core::coded::{
    CodedBatch as _, CodedQuestion as _, CodedReplies as _, CodedReply as _, Refusal as _,
    Startup as _,
};
use permanence_core::compare::{
    Change as _, Comparison as _, Difference as _, findings as _, identity as _,
};
use permanence_core::condition::{
    Condition as _, Literal as _, Moved as _, Number as _, Spec as _, Test as _, When as _,
};
use permanence_core::coverage::{By as _, Link as _, Met as _, coverage as _, of as _};
use permanence_core::evaluation::{
    Answer as _, Capability as _, Certainty as _, ClauseAnswer as _, Effect as _, Finding as _,
    FollowUp as _, FollowUpKind as _, Question as _, Request as _, Severity as _,
};
use permanence_core::evaluator::{
    CodedRules as _, EvaluationError as _, Extent as _, NoCodedRules as _, evaluate as _,
    evaluate_batch as _, evaluate_clause as _, evaluate_several as _,
};
use permanence_core::facts::dictionary::{Dictionary as _, FactDefinition as _, FactType as _};
use permanence_core::facts::{
    Dictionary as _, FactDefinition as _, FactError as _, FactType as _, FactValue as _,
    Facts as _, OlderForms as _,
};
use permanence_core::life_cycle::{
    BookingMove as _, BookingState as _, DecisionMove as _, DecisionState as _,
    ExceptionReportMove as _, ExceptionReportState as _, FollowUpMove as _, FollowUpState as _,
    LifeCycle as _, MinutesMove as _, MinutesState as _, PaperMove as _, PaperState as _, Row as _,
    drawn as _,
};
use permanence_core::mechanism::{
    ActionSpec as _, AgeBand as _, Anchor as _, Approval as _, Candidate as _, Candidates as _,
    Checklist as _, ClosedList as _, Coded as _, Comparison as _, Context as _, Count as _,
    CreateActions as _, CutOffRule as _, DetailedItem as _, Due as _, DueDate as _, Earliest as _,
    EveryMonth as _, Item as _, LatePapers as _, Lookup as _, Mechanism as _, MustBeRecorded as _,
    Needs as _, Recipients as _, Requirement as _, Requirements as _, Row as _, Seat as _,
    Seats as _, SessionOf as _, SittingCalendar as _, Slots as _, Step as _, Steps as _,
    TargetSitting as _, Threshold as _, age_on as _,
};
use permanence_core::rulebook::{
    About as _, Clause as _, ClauseKind as _, Council as _, CouncilPolicy as _, Creates as _,
    Edition as _, Form as _, Held as _, Panel as _, PapersDue as _, Part as _, Policy as _,
    PolicyDocument as _, Post as _, Problem as _, Report as _, Rule as _, Rulebook as _,
    Session as _, Silence as _, Tracker as _, TrackerSection as _, Unmet as _,
};
use permanence_core::statute::{beside as _, on as _};
use permanence_core::unused::{by_capability as _, by_clause as _};
use permanence_core::vocabulary::{CodeEntry as _, CodeList as _, Vocabulary as _};
use permanence_core::{
    Answer as _, Capability as _, Certainty as _, ClauseAnswer as _, ClauseId as _, Code as _,
    CodedRules as _, CouncilCode as _, Effect as _, EvaluationError as _, FactError as _,
    FactName as _, FactValue as _, Facts as _, Finding as _, NoCodedRules as _,
    PolicyDocument as _, Question as _, Request as _, Rulebook as _, evaluate as _,
    evaluate_clause as _,
};
