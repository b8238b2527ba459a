//! The diesel schema of the tables about children: cases, care events and facts.

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    cases (council, id) {
        council -> Text,
        id -> Uid,
        reference -> Text,
        given_name -> Nullable<Text>,
        family_name -> Nullable<Text>,
        family_name_key -> Text,
        date_of_birth -> Nullable<Date>,
        sex -> Nullable<Text>,
        social_worker -> Nullable<Text>,
        team -> Nullable<Text>,
        service -> Nullable<Text>,
        status -> Text,
        closed_on -> Nullable<Date>,
        closed_reason -> Nullable<Text>,
        source -> Text,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        restricted -> Bool,
        people_key -> Nullable<Text>,
        worker_left_out -> Nullable<Text>,
        people_left_out -> Nullable<Text>,
        upgraded_at -> Nullable<Stamp>,
        restrictions -> JsonDoc,
        kind -> Nullable<Text>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    care_events (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        kind -> Text,
        started_on -> Nullable<Date>,
        ended_on -> Nullable<Date>,
        details -> JsonDoc,
        source -> Text,
        source_key -> Nullable<Text>,
        withdrawn_on -> Nullable<Date>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    case_facts (council, case_id, name) {
        council -> Text,
        case_id -> Uid,
        name -> Text,
        value -> JsonDoc,
        dated_on -> Nullable<Date>,
        source -> Text,
        note -> Nullable<Text>,
        recorded_at -> Stamp,
        version -> BigInt,
        withdrawn_on -> Nullable<Date>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    source_facts (council, case_id, source, list) {
        council -> Text,
        case_id -> Uid,
        source -> Text,
        list -> Text,
        known_on -> Date,
        facts -> JsonDoc,
        file -> Text,
        line -> BigInt,
        version -> BigInt,
        recorded_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    form_submissions (council, id) {
        council -> Text,
        id -> Uid,
        form -> Text,
        case_id -> Nullable<Uid>,
        booking_id -> Nullable<Uid>,
        content -> JsonDoc,
        submitted_by -> Text,
        edition -> Text,
        plugin_id -> Text,
        plugin_version -> Text,
        plugin_digest -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        repeats_id -> Nullable<Uid>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    tracker_entries (council, id) {
        council -> Text,
        id -> Uid,
        tracker -> Text,
        section -> Nullable<Text>,
        lead -> Nullable<Text>,
        case_id -> Uid,
        joined_on -> Date,
        added_by -> Nullable<Text>,
        left_on -> Nullable<Date>,
        content -> JsonDoc,
        feedback -> JsonDoc,
        moves -> JsonDoc,
        edition -> Text,
        plugin_id -> Text,
        plugin_version -> Text,
        plugin_digest -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    exception_reports (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        code -> Text,
        clauses -> JsonDoc,
        finding -> JsonDoc,
        as_of -> Date,
        reasons -> Text,
        plan -> Text,
        status -> Text,
        signatures -> JsonDoc,
        sign_off -> JsonDoc,
        edition -> Text,
        plugin_id -> Text,
        plugin_version -> Text,
        plugin_digest -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        accepted_until -> Nullable<Date>,
        withdrawal -> Nullable<JsonDoc>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    case_access (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        person -> Text,
        reason -> Text,
        emergency -> Bool,
        granted_by -> Text,
        until_at -> Nullable<Stamp>,
        revoked_at -> Nullable<Stamp>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        excluded -> Bool,
        loan -> Nullable<Text>,
    }
}
