//! The diesel schema of the tables about panels: sittings, bookings, decisions and what follows from them.

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    sittings (council, id) {
        council -> Text,
        id -> Uid,
        panel -> Text,
        held_on -> Date,
        starts_at -> Nullable<Text>,
        ends_at -> Nullable<Text>,
        sessions -> JsonDoc,
        chair_role -> Nullable<Text>,
        location -> Nullable<Text>,
        status -> Text,
        off_pattern -> Bool,
        off_pattern_reason -> Nullable<Text>,
        moved_from -> Nullable<Date>,
        deadlines -> JsonDoc,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        capacity -> Nullable<BigInt>,
        slot_minutes -> Nullable<BigInt>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    sitting_days (council, panel, held_on, sitting_id) {
        council -> Text,
        panel -> Text,
        held_on -> Date,
        sitting_id -> Uid,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    bookings (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        sitting_id -> Uid,
        session -> Nullable<Text>,
        slot_starts_at -> Nullable<Text>,
        slot_ends_at -> Nullable<Text>,
        request_type -> Text,
        status -> Text,
        status_reason -> Nullable<Text>,
        maintained_by_chair -> Bool,
        booked_by -> Text,
        booked_on -> Date,
        moved_from -> Nullable<Uid>,
        facts -> JsonDoc,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        item_id -> Nullable<Uid>,
        continues_id -> Nullable<Uid>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    paperwork (council, id) {
        council -> Text,
        id -> Uid,
        booking_id -> Uid,
        case_id -> Uid,
        document -> Text,
        received_at -> Stamp,
        submitted_by -> Nullable<Text>,
        approvals -> JsonDoc,
        contents -> JsonDoc,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        withdrawn_on -> Nullable<Date>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    attendance (council, id) {
        council -> Text,
        id -> Uid,
        sitting_id -> Uid,
        booking_id -> Nullable<Uid>,
        role -> Text,
        mode -> Nullable<Text>,
        capacity -> Text,
        person_ref -> Nullable<Text>,
        substitute_for -> Nullable<Text>,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    legal_advice (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        booking_id -> Nullable<Uid>,
        given_by -> Text,
        given_on -> Date,
        advice -> Nullable<Text>,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    decisions (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        booking_id -> Nullable<Uid>,
        sitting_id -> Nullable<Uid>,
        kind -> Text,
        outcome -> Text,
        rationale -> Text,
        conditions -> JsonDoc,
        timescale -> Nullable<Text>,
        dissent -> JsonDoc,
        consensus -> Nullable<Bool>,
        decided_by -> Text,
        decided_on -> Date,
        ratified_on -> Nullable<Date>,
        ratified_by -> Nullable<Text>,
        facts -> JsonDoc,
        findings -> JsonDoc,
        quorum -> JsonDoc,
        details -> JsonDoc,
        edition -> Text,
        plugin_id -> Text,
        plugin_version -> Text,
        plugin_digest -> Text,
        operation -> Text,
        request_hash -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        withdrawn_on -> Nullable<Date>,
        recommends -> Bool,
        upgraded -> Bool,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    follow_ups (council, id) {
        council -> Text,
        id -> Uid,
        kind -> Text,
        code -> Text,
        case_id -> Nullable<Uid>,
        booking_id -> Nullable<Uid>,
        sitting_id -> Nullable<Uid>,
        decision_id -> Nullable<Uid>,
        responsible_role -> Nullable<Text>,
        due_on -> Nullable<Date>,
        due_key -> Date,
        completed_on -> Nullable<Date>,
        completed_by -> Nullable<Text>,
        status -> Text,
        clauses -> JsonDoc,
        details -> JsonDoc,
        note -> Nullable<Text>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        assignee_id -> Nullable<Uid>,
        remind_on -> Nullable<Date>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    panel_members (council, id) {
        council -> Text,
        id -> Uid,
        panel -> Text,
        role -> Text,
        name -> Text,
        person_ref -> Nullable<Text>,
        substitute_for -> Nullable<Text>,
        from_on -> Date,
        to_on -> Nullable<Date>,
        note -> Nullable<Text>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        independent -> Nullable<Bool>,
        qualified_on -> Nullable<Date>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    people (council, id) {
        council -> Text,
        id -> Uid,
        reference -> Nullable<Text>,
        name -> Text,
        name_key -> Text,
        kind -> Text,
        roles -> JsonDoc,
        team -> Nullable<Text>,
        email -> Nullable<Text>,
        phone -> Nullable<Text>,
        note -> Nullable<Text>,
        left_on -> Nullable<Date>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        external_refs -> JsonDoc,
        daily_summary -> Bool,
        covered_by -> Nullable<Text>,
        covered_until -> Nullable<Date>,
        covered_from -> Nullable<Date>,
        earlier_covers -> Nullable<JsonDoc>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    minutes (council, id) {
        council -> Text,
        id -> Uid,
        sitting_id -> Uid,
        revision -> BigInt,
        status -> Text,
        content -> JsonDoc,
        approved_on -> Nullable<Date>,
        approved_by -> Nullable<Text>,
        distributed_on -> Nullable<Date>,
        details -> JsonDoc,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    letter_templates (council, code) {
        council -> Text,
        code -> Text,
        id -> Uid,
        text -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    issued_letters (council, id) {
        council -> Text,
        id -> Uid,
        follow_up_id -> Uid,
        content -> Text,
        issued_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    file_chunks (council, file_id, seq) {
        council -> Text,
        file_id -> Uid,
        seq -> BigInt,
        content -> Binary,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    file_uploads (council, file_id) {
        council -> Text,
        file_id -> Uid,
        paper_id -> Nullable<Uid>,
    }
}
