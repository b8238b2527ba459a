//! The diesel schema of the tables about retention: redactions, holds and the destruction log.

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    redactions (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Uid,
        target -> JsonDoc,
        text -> Nullable<Text>,
        fingerprint -> Nullable<Text>,
        reason -> Text,
        status -> Text,
        requested_by -> Text,
        decided_by -> Nullable<Text>,
        decided_at -> Nullable<Stamp>,
        removed -> JsonDoc,
        overwritten_at -> Nullable<Stamp>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    holds (council, id) {
        council -> Text,
        id -> Uid,
        case_id -> Nullable<Uid>,
        reason -> Text,
        until_on -> Nullable<Date>,
        placed_by -> Text,
        released_by -> Nullable<Text>,
        released_at -> Nullable<Stamp>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    log_periods (council, number) {
        council -> Text,
        number -> BigInt,
        id -> Uid,
        address -> Text,
        place -> Text,
        position -> BigInt,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Stamp;

    log_decisions (council, entry) {
        council -> Text,
        entry -> Text,
        applied -> Bool,
        decided_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::JsonDoc;

    lost_protections (council, digest, position) {
        council -> Text,
        digest -> Text,
        position -> BigInt,
        protections -> JsonDoc,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::JsonDoc;

    log_openings (council, entry) {
        council -> Text,
        entry -> Text,
        is_of_copy -> Bool,
        position -> BigInt,
        lines -> JsonDoc,
    }
}
