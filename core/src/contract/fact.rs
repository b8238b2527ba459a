//! The facts that the server supplies to the rules, in snake case. Their types and meanings are in the dictionary; the server
//! leaves out those that a council's dictionary does not define.

use std::fmt::Display;

use crate::option::PermanenceOption;

macro_rules! names {
    ($($(#[$doc:meta])* $group:ident: $($constant:ident = $name:literal,)*;)*) => {$(
        $(#[doc = concat!("`", $name, "`")] pub const $constant: &str = $name;)*
        $(#[$doc])*
        pub const $group: &[&str] = &[$($constant),*];
    )*};
}

/// Staff set this fact, and a warning of drift asks for it.
pub const REVOCATION_APPLICATION_ON: &str = "revocation_application_on";

/// The evaluator reads this fact for a repeating deadline.
pub const UNDATED_PLAN_SEEN_ON: &str = "undated_plan_seen_on";

names! {
    /// Facts about a child that the server derives from its records, or reads itself.
    OF_CHILD:
        DATE_OF_BIRTH = "date_of_birth",
        SERVICE = "service",
        LOOKED_AFTER = "looked_after",
        BECAME_LOOKED_AFTER_ON = "became_looked_after_on",
        SHORT_BREAKS_STARTED_ON = "short_breaks_started_on",
        PLACEMENT_STARTED_ON = "placement_started_on",
        LEGAL_STATUS = "legal_status",
        INTERIM_CARE_ORDER_ON = "interim_care_order_on",
        MATCHED = "matched",
        REVIEWS = "reviews",
        REVIEWS_KNOWN_FROM = "reviews_known_from",
        FIRST_STATUTORY_REVIEW_ON = "first_statutory_review_on",
        SECOND_STATUTORY_REVIEW_ON = "second_statutory_review_on",
        RECORDS_KNOWN_TO = "records_known_to",
        FACTS_KNOWN_TO = "facts_known_to",
        LOWER_BOUNDS = "lower_bounds",
        SHOBPA_DECISION_ON = "shobpa_decision_on",
        PLACEMENT_ORDER_ON = "placement_order_on",
        RETURNED_FROM_ADOPTERS_ON = "returned_from_adopters_on",
        MATCHED_ON = "matched_on",
        MATCH_REFUSED_ON = "match_refused_on",
        PLACED_FOR_ADOPTION_ON = "placed_for_adoption_on",
        ADOPTION_ORDER_ON = "adoption_order_on",
        SPECIAL_GUARDIANSHIP_ORDER_ON = "special_guardianship_order_on",
        CHILD_ARRANGEMENTS_ORDER_ON = "child_arrangements_order_on",
        HAS_PERMANENCE_PLAN = "has_permanence_plan",
        PERMANENCE_PLAN_ON = "permanence_plan_on",
        PERMANENCE_PLAN_UPDATED_ON = "permanence_plan_updated_on",
        OPTION = "option",
        LEGAL_ORDERS = "legal_orders",
        CONTINGENCY_PLAN_ON = "contingency_plan_on",
        FIRST_PLANNING_MEETING_ON = "first_planning_meeting_on",
        LAST_PLANNING_MEETING_ON = "last_planning_meeting_on",
        PLANNING_MEETING_ON = "planning_meeting_on",
        ASSESSMENT_COMPLETED_ON = "assessment_completed_on",
        SINGLE_ASSESSMENT_COMPLETED_ON = "single_assessment_completed_on",
        SIBLING_GROUP_ID = "sibling_group_id",
        PRESENTED_AT_PANEL_ON = "presented_at_panel_on",
        PANEL_HEARINGS = "panel_hearings",
        PANEL_DECISIONS = "panel_decisions",
    ;
    /// Further facts about a child, which the server works out only if a rule reads them.
    ON_DEMAND:
        AGE = "age",
        PLACEMENT_MOVES = "placement_moves",
        PLACEMENT_MOVES_KNOWN_FROM = "placement_moves_known_from",
        PLACEMENTS_KNOWN_FROM = "placements_known_from",
        PLANNING_MEETINGS = "planning_meetings",
        PERMANENCE_ACHIEVED = "permanence_achieved",
        RECOMMENDED_ON = "recommended_on",
    ;
    /// Facts that follow from the child's timeline, and from who keeps the records.
    OF_TIMELINE:
    OPTION_CHOSEN_ON = "option_chosen_on",
    FALLBACK_OPTIONS = "fallback_options",
    STEPS_UNKNOWN_UNTIL = "steps_unknown_until",
    PLANS_COMPLETE = "plans_complete",
    LEGAL_STATUS_STARTED_ON = "legal_status_started_on",
    LONG_TERM_SINCE = "long_term_since",
    MATCH_ENDED_ON = "match_ended_on",
    SPAN_CHANGES = "span_changes",
    SHORT_BREAK_PLACEMENT_TYPE = "short_break_placement_type",
    SHORT_BREAK_PLACED_ON = "short_break_placed_on",
    ;
    /// Facts of the case itself, for a council that declares them.
    OF_CASE:
        HAS_SOCIAL_WORKER = "has_social_worker",
        TRANSFERRED_FROM = "transferred_from",
        TRANSFERRED_ON = "transferred_on",
        CARER_CASE_OPENED_ON = "carer_case_opened_on",
    ;
    /// Facts of a sitting and its attendance.
    OF_SITTING:
        PANEL = "panel",
        PANEL_DATE = "panel_date",
        PANEL_DATES = "panel_dates",
        ANCHOR_DATE = "anchor_date",
        FROM = "from",
        TO = "to",
        STARTS_AT = "starts_at",
        SESSION = "session",
        CHAIR = "chair",
        PRESENT = "present",
        ATTENDED = "attended",
    ;
    /// Facts of a booking, with its papers and legal advice.
    OF_BOOKING:
        REQUEST_TYPE = "request_type",
        REQUESTED_BY = "requested_by",
        HEARING_ABOUT = "hearing_about",
        BOOKED_ON = "booked_on",
        SLOT_STARTS_AT = "slot_starts_at",
        SLOT_ENDS_AT = "slot_ends_at",
        TAKEN_SLOTS = "taken_slots",
        ITEM_STATUS = "item_status",
        MAINTAINED_BY_CHAIR = "maintained_by_chair",
        AGREED = "agreed",
        DEFERRED_ON = "deferred_on",
        FULL_SITTINGS = "full_sittings",
        DOCUMENTS = "documents",
        CONTENTS = "contents",
        SUBMITTED_AT = "submitted_at",
        LEGAL_ADVICE = "legal_advice",
        GIVEN_BY = "given_by",
        GIVEN_ON = "given_on",
        EXCEPTIONAL_REASON = "exceptional_reason",
        LEGAL_ADVICE_CONFIRMED_ON = "legal_advice_confirmed_on",
    ;
    /// Facts of a decision and its follow-ups.
    OF_DECISION:
        FORUM = "forum",
        OUTCOME = "outcome",
        DECIDED_ON = "decided_on",
        DECIDED_BY = "decided_by",
        DECIDED_BY_MEMBER = "decided_by_member",
        DECIDED_OUTSIDE_PANEL = "decided_outside_panel",
        REASON = "reason",
        RATIONALE = "rationale",
        CONDITIONS = "conditions",
        ACTION_PLAN_TIMESCALE = "action_plan_timescale",
        CONSENSUS = "consensus",
        CHAIR_DECISION = "chair_decision",
        MEMBER_VIEWS = "member_views",
        VIEWS_RECORDED = "views_recorded",
        DECISION_DATE = "decision_date",
        LETTER_REQUESTED = "letter_requested",
        APPROVED_BY_CHAIR_ON = "approved_by_chair_on",
        DISTRIBUTED_ON = "distributed_on",
        SENT_TO = "sent_to",
        LEGAL_ADVICE_TAKEN = "legal_advice_taken",
        CHAIR_CONSENT = "chair_consent",
        CHILD_NAME = "child_name",
        ADDRESSEE_NAMES = "addressee_names",
        PANEL_CHAIR_NAME = "panel_chair_name",
    ;
    /// Facts of tracker entries and exception reports.
    OF_DRIFT:
        SECTION = "section",
        TO_SECTION = "to_section",
        ADDED_BY = "added_by",
        TRACKER_MEETING = "tracker_meeting",
        TRACKER_MEETING_ID = "tracker_meeting_id",
        LAST_FEEDBACK_ON = "last_feedback_on",
        SIGNATURES = "signatures",
    ;
    /// Facts about posts: who reads privileged text, and who ratified a decision.
    OF_POSTS:
        READER_ROLE = "reader_role",
        OWN_CASE = "own_case",
        PRIVILEGED = "privileged",
        RATIFIED_BY = "ratified_by",
    ;
    /// Facts of reports.
    OF_REPORT:
        CHILDREN = "children",
        ADMISSIONS = "admissions",
        PLACEMENTS = "placements",
        REPORTS = "reports",
        UNDECIDED_REASON = "undecided_reason",
    ;
    /// Facts of the members of a panel.
    OF_MEMBERSHIP:
        APPOINTMENTS = "appointments",
        APPOINTED_ON = "appointed_on",
    ;
    /// Members of the entries of lists, where no fact has the same name.
    MEMBERS:
        ROLE = "role",
        NAME = "name",
        ATTENDANCE_TYPE = "attendance_type",
        SUBSTITUTE_FOR = "substitute_for",
        MODE = "mode",
        GRADE = "grade",
        MEMBER_GRADE = "member_grade",
        INDEPENDENT = "independent",
        QUALIFIED_ON = "qualified_on",
        YEARS_OF_EXPERIENCE = "years_of_experience",
        DOCUMENT = "document",
        RECEIVED_ON = "received_on",
        RECEIVED_AT = "received_at",
        APPROVED_BY = "approved_by",
        ENDS_AT = "ends_at",
        VIEW = "view",
        DISSENTS = "dissents",
        SIGNED_ON = "signed_on",
        SIGNED_AT = "signed_at",
        HEARD_ON = "heard_on",
        CHILD = "child",
        IN_LONG_TERM_CARE = "in_long_term_care",
        PERMANENCE_DECISION = "permanence_decision",
        PLACEMENT_TYPE = "placement_type",
        MOVED_ON = "moved_on",
        STARTED_ON = "started_on",
        ENDED_ON = "ended_on",
        REVIEW_ON = "review_on",
        REVIEW_NUMBER = "review_number",
        KNOWN_TO = "known_to",
        FACTS = "facts",
    ;
}

/// The member of `placement_moves` that says whether the previous placement broke down. The server sends it only to a rulebook
/// that reads it, because an older plugin refuses a member that it does not know.
pub const FOLLOWS_BREAKDOWN: &str = "follows_breakdown";

/// The member of `documents` with a paper's own date, for a rulebook that declares it.
pub const WRITTEN_ON: &str = "written_on";

/// Facts of other groups that the server also works out for a child if a rule reads them.
pub const ALSO_ON_DEMAND: [&str; 3] = [FIRST_STATUTORY_REVIEW_ON, PANEL_DECISIONS, PLACEMENTS];

/// Facts of a form that describe the occasion on which it was completed, not the child.
pub const OF_THE_OCCASION: &[&str] = &[
    ATTENDED,
    CHAIR,
    CHAIR_DECISION,
    CONDITIONS,
    CONSENSUS,
    DECIDED_BY,
    DECIDED_ON,
    DECISION_DATE,
    DOCUMENTS,
    EXCEPTIONAL_REASON,
    FROM,
    "meeting_date",
    "meeting_kind",
    "meeting_on",
    OUTCOME,
    PANEL,
    PANEL_DATE,
    PRESENT,
    RATIONALE,
    REASON,
    REQUEST_TYPE,
    REQUESTED_BY,
    "sent_to",
    SESSION,
    "signed",
    SIGNED_ON,
    TO,
];

/// The facts with the last day on which a panel heard a child.
pub fn heard_by(panel: impl Display) -> [String; 3] {
    [PRESENTED_AT_PANEL_ON.to_owned(), format!("{panel}_on"), format!("presented_to_{panel}_on")]
}

/// The facts with the day on which an assessment of this kind was completed.
pub fn assessed_on(kind: &str) -> Vec<String> {
    let mut names = vec![format!("{kind}_completed_on"), format!("{kind}_assessment_completed_on")];
    if PermanenceOption::new(kind) == PermanenceOption::SPECIAL_GUARDIANSHIP {
        names.push(ASSESSMENT_COMPLETED_ON.to_owned());
    }
    names
}

/// The fact with the outcome of an assessment of this kind.
pub fn outcome_of(kind: &str) -> String {
    format!("{kind}_outcome")
}

/// The facts with the day and the time at which a role signed an exception report.
pub fn signed_by(role: impl Display) -> [String; 2] {
    [format!("{role}_signed_on"), format!("{role}_signed_at")]
}

/// The fact that lists who is in office on a panel.
pub fn members_of(panel: impl Display) -> String {
    format!("{panel}_members")
}

/// The fact that lists all submissions of a form about the council.
pub fn submissions_of(form: impl Display) -> String {
    format!("{form}_forms")
}
