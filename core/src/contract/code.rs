//! The codes of a rulebook that the server acts on or supplies.

use crate::code::Code;
use crate::facts::Dictionary;
use crate::vocabulary::Vocabulary;

/// The action that brings a decision made outside panel back to the panel.
pub const RATIFY: &str = "ratify_urgent_decision";
/// An action that a user or an import created on its own. Its description says what is to be done.
pub const OTHER_ACTION: &str = "other_action";
/// The code of the tasks that are completed by approving and distributing minutes.
pub const MINUTES: &str = "minutes";
/// The role that confirms a decision which turns out to have lacked a quorum.
pub const PANEL_CHAIR: &str = "panel_chair";
/// The decision maker if the panel decides as a whole.
pub const PANEL: &str = "panel";
/// The refusal of a decision that the panel has to recommend first.
pub const RECOMMENDATION_MISSING: &str = "recommendation_missing";
/// The role that sends notices, and has the tasks that no other user has.
pub const PANEL_ADMINISTRATOR: &str = "panel_administrator";
/// The role of the person who is responsible for a case.
pub const SOCIAL_WORKER: &str = "social_worker";
/// The role that gives a case to a social worker.
pub const TEAM_MANAGER: &str = "team_manager";
/// The status of a booking on the list of its sitting.
pub const LISTED: &str = "listed";
/// The status of a booking that was removed from that list, and the notice about it.
pub const REMOVED_FROM_LIST: &str = "removed_from_list";
/// The outcome of a move to another section of a tracker.
pub const TRANSFERRED: &str = "transferred";
/// The outcome of a move off a tracker.
pub const ARCHIVED: &str = "archived";

/// The finding that a postponed request has missed the sitting that should have heard it.
pub const REQUEST_OVERDUE: &str = "postponed_request_overdue";

/// The tasks that the server creates under every policy.
pub mod task {
    /// A sitting is over, and an item on its list has no decision.
    pub const NOT_REACHED: &str = "move_item_not_reached";
    /// An item was deferred, adjourned or removed from the list, and has no new sitting.
    pub const FIND_SITTING: &str = "find_new_sitting";
    /// The panel postponed a case, and it has no new booking.
    pub const BOOK_AGAIN: &str = "book_case_again";
    /// The decision maker has not received a recommendation with the approved minutes.
    pub const SEND_RECOMMENDATION: &str = "send_recommendation";
    /// A recommendation has no decision.
    pub const OBTAIN_DECISION: &str = "obtain_decision";
    /// A booking lacks required papers. Reports do not count it.
    pub const SUBMIT_PAPERS: &str = "submit_missing_papers";
    /// A paper awaits the approval of a post. Reports do not count it.
    pub const APPROVE_PAPER: &str = "approve_paper";
    /// An exception report awaits the signature of a post. Reports do not count it.
    pub const SIGN_REPORT: &str = "sign_exception_report";
    /// A request on an agenda has been decided outside panel.
    pub const WITHDRAW_DECIDED: &str = "withdraw_decided_item";
    /// The child has left the carers whom a booking may be about. Reports do not count it.
    pub const CHECK_BOOKING: &str = "check_booking_after_move";
    /// A letter was issued without the copies that the policy requires.
    pub const SEND_COPIES: &str = "send_letter_copies";
    /// A post has to attend for an item, and the records do not show whom to invite.
    pub const INVITE_POST: &str = "invite_post";
    /// A booking needs legal advice. Reports do not count it.
    pub const GIVE_ADVICE: &str = "record_legal_advice";
    /// A panel sits, and has no appointed chair. Reports do not count it.
    pub const APPOINT_CHAIR: &str = "appoint_chair";
    /// A member has sent their apologies for a sitting. Reports do not count it.
    pub const AGREE_APOLOGIES: &str = "agree_apologies";
    /// A member has taken back apologies that the attendance had. Reports do not count it.
    pub const CHECK_ATTENDANCE: &str = "check_attendance";
    /// A case still names the staff of carers whom the child has left. Reports do not count it.
    pub const CHECK_CARERS_STAFF: &str = "check_carers_staff";
    /// A booking lacks papers that another post than the social worker's provides.
    pub const PROVIDE_PAPERS: &str = "provide_papers";
    /// The tasks that pass from one post to the next. Each post gets a separate task.
    pub const FOR_EACH_POST: &[&str] = &[APPROVE_PAPER, PROVIDE_PAPERS, SIGN_REPORT];
    /// The chair has a draft of the minutes. Reports do not count it.
    pub const APPROVE_MINUTES: &str = "approve_minutes";
    /// The child's social worker has left, or a task waits for one.
    pub const ALLOCATE_WORKER: &str = "allocate_social_worker";
    /// The case system names two social workers for a child.
    pub const SETTLE_WORKER: &str = "settle_social_worker";
    /// A child has a new social worker, and no record gives their team.
    pub const ALLOCATE_TEAM: &str = "allocate_team";
    /// A child was adopted, and their case is not restricted.
    pub const SEAL_CASE: &str = "seal_adopted_case";
    /// A child or one of their tasks is hidden from everyone who is responsible. Reports do not count it.
    pub const GIVE_ACCESS: &str = "give_case_access";
    /// A decision was withdrawn after its letter or another document was sent.
    pub const TELL_OF_WITHDRAWAL: &str = "tell_of_withdrawn_decision";
    /// A request was decided without a form that its hearing needs.
    pub const FILL_IN_FORM: &str = "fill_in_item_form";
    /// A correction has changed the words of a letter that was sent.
    pub const CHECK_SENT_LETTER: &str = "check_sent_letter";
    /// A decision was withdrawn after some of its actions were carried out.
    pub const REVIEW_ACTIONS: &str = "review_completed_actions";
    /// A decision was withdrawn after its minutes were approved.
    pub const CORRECT_MINUTES: &str = "correct_minutes";
    /// The notice that a sitting was cancelled, to those who had been told of it.
    pub const SITTING_CANCELLED: &str = "sitting_cancelled";
    /// The notice that an item left its sitting, to those who had been told of it.
    pub const ITEM_TAKEN_OFF: &str = "item_taken_off";
    /// The notice that an item is heard earlier, and its papers stay due on the day that was given.
    pub const DEADLINE_KEPT: &str = "papers_deadline_kept";
    /// A case was removed from the list of a coming sitting, and its manager can still ask for it to be kept.
    pub const OFF_AGENDA: &str = "check_case_off_agenda";
    /// The actions that only chase a next step. Reports do not count them.
    pub const CHASING: [&str; 10] = [
        OFF_AGENDA,
        NOT_REACHED,
        FIND_SITTING,
        BOOK_AGAIN,
        SEND_RECOMMENDATION,
        OBTAIN_DECISION,
        ALLOCATE_WORKER,
        SETTLE_WORKER,
        ALLOCATE_TEAM,
        SEAL_CASE,
    ];
}

/// Whether an outcome only postpones the item, so that it still needs a decision.
pub fn postpones(dictionary: &Dictionary, outcome: &Code) -> bool {
    is_in_group(dictionary, outcome, "postponed")
}

/// Whether an outcome grants the request.
pub fn is_favourable(dictionary: &Dictionary, outcome: &Code) -> bool {
    is_in_group(dictionary, outcome, "favourable")
}

/// Whether an outcome refuses the request.
pub fn is_unfavourable(dictionary: &Dictionary, outcome: &Code) -> bool {
    is_in_group(dictionary, outcome, "unfavourable")
}

/// The outcome that counts for a request. If a decision postpones the item but has a linked outcome that decides it, the linked
/// outcome counts.
pub(super) fn with_linked<'a>(
    dictionary: &Dictionary,
    outcome: &'a Code,
    linked: impl Iterator<Item = &'a Code>,
) -> &'a Code {
    linked
        .filter(|it| postpones(dictionary, outcome) && !postpones(dictionary, it))
        .max_by_key(|it| is_favourable(dictionary, it))
        .unwrap_or(outcome)
}

/// Whether a role, a paper, a form or a task is in the group `carers`. Siblings with the same carers share these.
pub fn is_about_carers(vocabulary: &Vocabulary, code: &str) -> bool {
    is_in_carers_group(vocabulary, code, |_| true)
}

/// Whether an action is in the group `signatures`, so that only the holder of its post completes it.
pub fn is_signed(vocabulary: &Vocabulary, action: &Code) -> bool {
    let entry = vocabulary.entry("actions", action);
    entry.and_then(|it| it.group.as_ref()).is_some_and(|group| group == "signatures")
}

/// Whether a type of request is in the group `carers`. The group of a paper with the same code, such as
/// `sgo_financial_assessment`, is ignored.
pub fn is_request_about_carers(vocabulary: &Vocabulary, code: &str) -> bool {
    is_in_carers_group(vocabulary, code, |list| list == "request_types")
}

fn is_in_carers_group(vocabulary: &Vocabulary, code: &str, is_searched: fn(&Code) -> bool) -> bool {
    // A rulebook that only gives a shared code another label does not take it out of its group.
    [vocabulary, &Vocabulary::shared()]
        .iter()
        .flat_map(|it| it.lists())
        .filter(|(name, _)| is_searched(name))
        .filter_map(|(_, list)| list.codes.get(code)?.group.as_ref())
        .any(|group| group == "carers")
}

fn is_in_group(dictionary: &Dictionary, outcome: &Code, group: &str) -> bool {
    let entry = dictionary.vocabulary().entry("outcomes", outcome);
    entry.and_then(|it| it.group.as_ref()).is_some_and(|own| own == group)
}

/// Whether a report shows the median of a figure that each child has, such as `daysToPlan`. Other figures are added up.
pub fn is_median(figure: &str) -> bool {
    figure.starts_with("days")
}
