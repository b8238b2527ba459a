//! The code lists that the server itself defines under every policy, with their labels. `listCodes` returns them with
//! the council's own lists. A test finds codes that are missing here.

use std::collections::BTreeMap;

use permanence_core::care::{EndReason, EpisodeStart, LegalStatus, Placement, Provider};
use permanence_core::labels::{Label, Labels};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Stage;
use permanence_service::audit::kinds;
use permanence_service::codes::words;
use permanence_service::rights::Role;
use serde_json::json;

struct List {
    name: &'static str,
    /// Unused if a policy has a list of this name.
    title: &'static str,
    /// The codes, separated by white space.
    codes: &'static str,
}

/// The words of a code that a label spells differently.
const SPELLINGS: &[(&str, &str)] = &[
    ("Ad1", "AD1"),
    ("Annex a", "Annex A"),
    ("Api", "API"),
    ("Csc api", "Children's social care API"),
    ("Csc", "Children's social care API:"),
    ("Dns", "DNS"),
    ("Oc2", "OC2"),
    ("Oc3", "OC3"),
    // As in the return, this kind of care event is the decision, and not the placement.
    ("Placed for adoption", "Decision to place for adoption"),
    ("Ssda903", "SSDA903"),
    ("Ssd", "SSD"),
    ("Tls", "TLS"),
    ("Uasc", "UASC"),
];

/// The codes of the statutory return that rules read. One code can be in several of these lists, with another meaning in each.
const OF_RETURNS: [(ListName, &[(&str, &str)]); 6] = [
    (("ssda903_end", "Reasons for the end of an episode"), EndReason::MEANINGS),
    (("ssda903_legal_status", "Legal statuses"), LegalStatus::MEANINGS),
    (("ssda903_placement", "Placements"), Placement::MEANINGS),
    (("ssda903_placement_change", "Reasons for a change of placement"), PLACEMENT_CHANGES),
    (("ssda903_provider", "Providers of placements"), Provider::MEANINGS),
    (("ssda903_start", "Reasons for a new episode"), EpisodeStart::MEANINGS),
];

const PLACEMENT_CHANGES: &[(&str, &str)] = &[
    ("CARPL", "Planned move under the care plan"),
    ("CLOSE", "The home closed or the carer resigned"),
    ("ALLEG", "An allegation"),
    ("STAND", "Concern about the standard of care"),
    ("APPRR", "The carer's approval was removed"),
    ("CREQB", "The carer asked, because of the child's behaviour"),
    ("CREQO", "The carer asked, for another reason"),
    ("CHILD", "The child asked"),
    ("LAREQ", "The responsible or area authority asked"),
    ("PLACE", "The status of the placement changed"),
    ("CUSTOD", "Custody"),
    ("OTHER", "Another reason"),
];

const STAGES: ListName = ("stages", "How far a child has come towards a permanent home");

const SERVER: ListName =
    ("server", "Codes of the server's own fields, such as status, kind and certainty");

/// What follows `permanence.mail.` in the type of an email's delivery.
const MAIL: &str =
    "case_listed decision_made escalated invitation invitation_cancelled item_taken_off
    minutes_ready minutes_to_approve notice overdue papers_ready papers_reminder removed_from_list
    sitting_cancelled sitting_changed sitting_moved summary task_reminder";

/// The name and the title of a list.
type ListName = (&'static str, &'static str);

const LISTS: &[List] = &[
    List {
        name: "findings",
        title: "Findings",
        codes: "adoption_not_decided adoption_plan_without_order assignee_cannot_see_case awaits_panel care_denied_by_fact care_starts_in_future
            care_taken_back chair_not_present closed_while_in_care cover_without_effect decided_for_other_carers
            decided_outside_panel end_before_change end_does_not_fit episode_never_ended episode_out_of_date episodes_overlap
            booked_carers_left fact_not_accepted value_does_not_count
            access_in_doubt before_birth care_before_birth day_unusual entered_twice named_on_case no_review_that_day plan_in_future team_unknown
            outside_session request_booked_twice sibling_off_agenda siblings_not_linked sitting_far_ahead sitting_in_past times_overlap
            paper_damaged task_repeated unusual_due_date
            left_in_newer_source legal_status_unknown long_at_home_under_care_order long_in_proceedings
            long_under_section_20 long_wait_after_match long_wait_for_adopters long_wait_for_family
            long_wait_for_order long_wait_to_go_home long_with_same_carer long_without_permanent_home
            next_episode_missing not_in_office person_unknown
            already_attends has_left listed_twice no_panel_role roles_unknown sitting_moved term_omits_sitting unusual_term
            placement_order_without_plan placement_unknown
            plan_day_unknown plan_outside_care plan_past_its_date post_not_held postponed_request_overdue record_after_end_of_care
            reopened_without_care repeated_moves review_after_end_of_care review_outside_care reviews_within_a_week
            carers_not_named same_carers_unknown short_break_under_order signature_not_counted time_in_care transfer_not_due
            unknown_document unknown_outcome unlisted_placement_under_16 young_child_under_section_20",
    },
    List {
        name: SERVER.0,
        title: SERVER.1,
        codes: "action actions active ad1 address_not_allowed adoption adoption_order_on adoptive_placement
            after_dissent all allocations annex_a annex_a_list_1 annex_a_list_10 annex_a_list_11 annex_a_list_2
            annex_a_list_3 annex_a_list_4 annex_a_list_5 annex_a_list_6 annex_a_list_7 annex_a_list_8 annex_a_list_9
            api appears approved asked_again assessment asylum_status at_least attendance awaited
            awaiting_decision awaiting_panel awaiting_ratification carers earlier_decision minutes minutes_corrected
            awaiting_list awaiting_signatures awaits_ratification becomes_overdue beyond_end birth block body booking
            booking_moved calendar_feed cancelled cannot_be_known care_event carer case case_closed case_fact
            case_reopened case_system certain certificate chair changed changed_code changes checkpoints child
            child_id_ambiguous child_id_invalid child_id_shared child_not_used closed coded codes column_not_used
            comparison completed_late completed_on_time connected_person connected_placement connection
            consideration corrected council cover create_action created csc_adoptions csc_api csc_children
            csc_placements csc_workers data date_moves date_of_birth dates death debug decided decision
            decision_withdrawn decisions deferred degraded deleted delivered differs disabled distributed
            distribution dns draft earlier_versions early_permanence_placement edited edition emergency
            emergency_access entered_in_error entries episode episode_id_ambiguous episode_id_invalid
            episode_id_missing episodes error escalated exception_report exceptions fact facts failed female
            replaced sent_back taken_back
            file_not_used files flag follow_up follow_up_closed for_and_against form form_submission free_text
            glossary grant guidance header held held_back history history_edited hold import import_undone in_force
            information inserted kept_as_it_stands later_value_kept latest_date law legal_advice legal_obligation
            legal_status letter letter_dropped letter_template liberty_order liberty_orders listed loan log_entries_waiting
            log_failing log_lost long_term_placement lost_in_recovery male matches member minutes minutes_approval
            missing moves name national_measures no_longer_overdue no_quorum_rule no_response no_signature_rule
            not_quorate not_ratified not_reached not_recorded notice observer oc2 oc3 ok open operation other
            other_files other_people other_subject overdue own panel panel_activity paper paper_of_sibling papers
            paperwork parent_placement path pending permanence_plan person placed_for_adoption placement plan
            plan_and_placement plan_check planning_meeting policy post posts practice prepared_legal_status
            prepared_placement prepared_plan presenter previous_permanence proxy query queued quorate quorum
            ratified reached read reading reason received recommendation recommended record records
            records_withdrawn recovery redaction reference_invalid refused rejected removed_from_list report reports
            request_ended requests residential_placement restricted retention_ended retrying review reviews role
            routing row_not_used rule rulebook running scenario scheduled seat sender sibling sign_in signed_off
            sitting sittings skipped social_worker social_workers source_facts ssd ssd_cin_assessments ssd_cla_care_plan
            ssd_cla_episodes ssd_cla_placement ssd_cla_previous_permanence ssd_cla_reviews ssd_family ssd_involvements
            ssd_legal_status ssd_missing ssd_permanence ssd_person ssda903 staff stated stored_data_kept substitute
            succeeded superseded table_not_kept tables team text time_in_care timeout tls tracker tracker_entry
            tracker_feedback tracker_move tracking uasc unchanged unknown urgent urgent_decision value_not_used values
            vanishes warning webhook weekly_list withdrawn withheld write writing wrong_child",
    },
    List {
        name: SERVER.0,
        title: SERVER.1,
        codes: "adoption_match long_proceedings permanent_home plan_and_legal_status_disagree plan_and_placement_disagree same_carer
            stage unregistered_accommodation wait_for_adopters",
    },
    List {
        name: SERVER.0,
        title: SERVER.1,
        codes: "accept_delay as_the_rule_says ask_colleague book close_case complete_task confirm_records correct_case_system look_again
            record_decision record_event record_fact record_recommendation record_tracker_entry record_urgent_decision reopen_case
            reopen_task send_data sign_report submit_form update_case update_tracker_entry wait_for_panel write_report",
    },
    List {
        name: SERVER.0,
        title: SERVER.1,
        codes: "acceptance_ended accepted admitted breaches care_order due_soon duty_done duty_ended gravity home home_lost in_care
            interim_care_order left_care match_ended
            matched merged missing_data moved new new_question newly_overdue newly_waiting no_permanent_home not_in_care not_in_files
            not_known off_list placement_order questions resolved section_20 to_do turned_adult waiting_longest
            children days hidden known no_children percent",
    },
    List {
        name: SERVER.0,
        title: SERVER.1,
        codes: "before_first_day in_case_system not_in_records not_started",
    },
    List {
        name: "problems",
        title: "Problems and their field errors",
        codes: "already_decided already_exists already_pending already_used bad_cursor bad_name bad_query bad_request
            before_its_start before_start birth_differs booked_twice case_closed case_merged case_open chain_broken
            changed_since code conflict contradiction contradicts council_unavailable day_taken decided_since
            damaged_file unusual
            derived_fact disclosure_not_allowed draft_too_large draft_too_slow duplicate_member edition_changes
            empty_file excluded forbidden given_twice has_left has_password host_not_allowed import_running
            in_the_future in_the_past in_use internal invalid invalid_draft invalid_template invalid_value
            key_reused kind_differs later_change later_import later_merge later_record length malformed_body method_not_allowed
            missing missing_member missing_parameter no_change no_sitting_in_period no_such_finding not_a_name not_acceptable
            not_allowed not_base64 not_both not_corrected not_found not_https not_in_office not_merged not_movable
            not_of_a_caseload not_of_this_kind not_panel_business not_postponed not_quorate not_unique
            not_whole_months not_whole_quarters not_with_draft not_withdrawn not_yourself on_hold one_of_two other_council
            out_of_order out_of_range out_of_scope outside_the_sitting pattern payload_too_large plugin_failed
            post_not_held precondition_required preview_changed private_address privileged range rationale_missing
            opens_nothing unusual
            redacted repeated request_timeout request_type_not_panel_business required rule_refused same_case
            same_person set_by_policy sitting_full slot_taken slots_outside still_named still_retained still_running
            stored_fact_does_not_fit too_few too_long too_many too_many_requests unauthorized unavailable unchanged
            unknown_clause unknown_code unknown_council unknown_digest unknown_edition unknown_fact unknown_member
            unknown_outcome unknown_parameter unknown_part unknown_position unsupported_file_type
            unsupported_media_type version_conflict wrong_file_type wrong_subject wrong_type",
    },
    List {
        name: "import_issues",
        title: "Issues of imports and syncs",
        codes: "1004 1005 1006 1009 101 102 104 112 113 114 115 116 119 120 141 142 143 144 145 146 147 148 149 166 167
            178 203 302 352 353 354 355 356 380 381 385 388 501 522 551 553 563 564 567 631 632 635 SW04STG1
            SW05STG1 SW13STG1 action_finished allocation_ahead allocation_not_usable already_used
            archive_not_readable archive_too_large assessments_implausible before_care came_into_care care_breaks_off care_leaver
            care_start_moved case_ambiguous case_closed case_merged case_restricted case_similar case_unknown
            cases_cleared cases_restricted cases_waiting
            carer_is_child cell_error cell_merged child_ambiguous child_disposed child_missing child_not_a_reference
            child_not_in_care child_not_in_extract child_not_in_return child_not_linked child_not_usable
            child_other_birth child_repeated child_shortened code_not_that_year code_unknown column_empty
            column_missing column_required column_twice column_unknown complete_not_used contradiction copy_older
            correction_kept data_redacted date_after_year date_invalid date_of_birth_doubtful date_order_mixed
            date_order_not_known decision_recorded element_too_large episode_not_continued episode_not_linked
            episode_out_of_date extract_older extract_unchanged fact_unknown family_implausible
            file_compressed file_empty file_ignored file_is_document file_is_web_page
            file_not_readable file_not_recognised file_not_utf8 file_protected file_utf16_without_mark former_reference
            formula_without_value full_sync_needed history_begins_earlier id_of_other_child id_repeated
            import_too_large in_care_again in_the_future last_day_assumed last_day_earlier leavers_implausible
            left_care legacy_id_used legal_status_not_of_care legal_status_read
            liberty_order_end_invalid liberty_order_start_invalid
            list_adoption_decision_invalid list_adoption_reversal_invalid list_date_invalid list_end_in_future
            list_end_invalid list_end_without_reason list_legal_status_since_invalid list_legal_status_unknown
            list_older list_placed_invalid list_placement_unknown list_plan_unknown list_provider_unknown
            list_review_invalid list_row_older list_stale list_start_invalid lists_differ many_children_leave
            many_children_missing marked_for_removal missing_member name_not_usable names_not_in_files no_children
            owner_not_worker people_absent permanence_rows_missing
            permission_missing person_left person_other person_unknown placement_changed
            plan_assumed plan_is_none plans_absent plans_implausible plans_incomplete
            plans_not_declared quotation_mark_open record_not_in_extract record_withdrawn reference_assumed
            reference_changed removes_many_records required
            restrictions_stopped restrictions_unmatched restrictions_unreadable restricts_many
            review_booked review_cancelled_not_readable
            review_not_held reviews_implausible role_not_allocated_worker row_contradicted
            row_end_invalid row_repeated row_start_invalid row_too_large row_too_long row_too_short
            rows_not_recognised rows_older rows_without_value sheet_hidden sheet_not_imported
            sheet_not_recognised sheet_too_large
            sheet_with_records social_worker_ended_first sources_differ start_without_end_of_care table_empty
            table_not_kept table_not_refreshed table_not_used too_many_children too_many_issues
            too_many_rows_of_child too_many_tables value_invalid value_missing value_removed value_synced
            value_too_long value_without_effect workbook_not_readable workbook_too_large year_ambiguous
            year_name_differs year_not_known",
    },
];

/// Adds the server's codes, and the codes of the policy's forms, trackers and reports.
pub(super) fn add_to(lists: &mut BTreeMap<String, Labels>, policy: &Policy) {
    let mut add = |(name, title): ListName, code: &str, text: String| {
        let empty = || Labels { title: title.to_owned(), open: true, codes: BTreeMap::new() };
        let list = lists.entry(name.to_owned()).or_insert_with(empty);
        list.codes.entry(code.to_owned()).or_insert(Label { text, group: None, used: true });
    };
    for list in LISTS {
        list.codes
            .split_whitespace()
            .for_each(|code| add((list.name, list.title), code, label(code)));
    }
    for stage in Stage::ALL {
        add(STAGES, json!(stage).as_str().unwrap_or_default(), stage.label().to_owned());
    }
    Role::ALL.iter().for_each(|role| add(SERVER, role.as_str(), label(role.as_str())));
    for (kind, _) in kinds::in_feed() {
        for what in ["created", "changed", "removed"] {
            add(SERVER, &format!("permanence.{kind}.{what}"), format!("{} {what}", label(kind)));
        }
    }
    for code in MAIL.split_whitespace() {
        add(SERVER, &format!("permanence.mail.{code}"), label(code));
    }
    for (list, codes) in OF_RETURNS {
        for (code, meaning) in codes {
            add(list, code, meaning.trim().trim_end_matches('.').to_owned());
        }
    }
    let rulebook = &policy.rulebook;
    let forms = rulebook.forms.iter().map(|it| (&it.code, &it.title));
    let trackers = rulebook.trackers.iter().map(|it| (&it.code, &it.title));
    let reports = rulebook.reports.iter().map(|it| (&it.code, &it.title));
    let figures = rulebook.reports.iter().flat_map(|it| &it.labels);
    for (code, title) in forms.chain(trackers).chain(reports).chain(figures) {
        add(("other", "Other codes"), code.as_str(), title.clone());
    }
}

fn label(code: &str) -> String {
    if code.starts_with(|it: char| it.is_ascii_digit()) {
        return format!("Validation rule {code}");
    }
    let words = words(code);
    let spelt = |(start, spelling): &(&str, &str)| {
        Some(format!("{spelling}{}", words.strip_prefix(start)?))
    };
    SPELLINGS.iter().find_map(spelt).unwrap_or(words)
}
