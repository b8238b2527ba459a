//! The diesel schema of the server's own tables: imports, jobs, the audit log and idempotency keys.

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    imports (council, id) {
        council -> Text,
        id -> Uid,
        kind -> Text,
        status -> Text,
        dry_run -> Bool,
        content_hash -> Text,
        files -> JsonDoc,
        progress -> JsonDoc,
        result -> JsonDoc,
        problem -> Nullable<Text>,
        created_by -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        finished_at -> Nullable<Stamp>,
        system -> Nullable<Text>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    import_issues (council, import_id, seq) {
        council -> Text,
        import_id -> Uid,
        seq -> BigInt,
        file -> Nullable<Text>,
        line -> Nullable<BigInt>,
        field -> Nullable<Text>,
        rule -> Text,
        severity -> Text,
        action -> Text,
        message -> Text,
        case_id -> Nullable<Uid>,
        reference -> Nullable<Text>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    import_chunks (council, import_id, file, seq) {
        council -> Text,
        import_id -> Uid,
        file -> BigInt,
        seq -> BigInt,
        content -> Binary,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    import_undos (council, import_id) {
        council -> Text,
        import_id -> Uid,
        status -> Text,
        reason -> Text,
        progress -> JsonDoc,
        result -> JsonDoc,
        problem -> Nullable<Text>,
        created_by -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
        finished_at -> Nullable<Stamp>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    job_runs (council, id) {
        council -> Text,
        id -> Uid,
        job -> Text,
        subject -> Text,
        due_on -> Date,
        as_of -> Date,
        ran_at -> Stamp,
        outcome -> Text,
        details -> JsonDoc,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    audit_heads (council) {
        council -> Text,
        seq -> BigInt,
        hash -> Binary,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    audit_events (council, seq) {
        council -> Text,
        seq -> BigInt,
        id -> Uid,
        occurred_at -> Stamp,
        actor -> Text,
        actor_role -> Nullable<Text>,
        operation -> Text,
        subject_kind -> Text,
        subject_id -> Nullable<Uid>,
        subject_version -> Nullable<BigInt>,
        case_id -> Nullable<Uid>,
        document -> Nullable<Text>,
        why -> Nullable<Text>,
        request_id -> Nullable<Text>,
        prev_hash -> Binary,
        hash -> Binary,
        marks -> Nullable<Binary>,
        import_id -> Nullable<Uid>,
        redacted_by -> Nullable<BigInt>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    read_journals (council, journal) {
        council -> Text,
        journal -> Uid,
        position -> BigInt,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    idempotency_keys (council, caller, operation, key) {
        council -> Text,
        caller -> Text,
        operation -> Text,
        key -> Text,
        request_hash -> Binary,
        status -> Nullable<Integer>,
        body -> Nullable<Text>,
        location -> Nullable<Text>,
        etag -> Nullable<Text>,
        created_at -> Stamp,
        expires_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    first_days (council) {
        council -> Text,
        began_on -> Date,
        import_id -> Nullable<Uid>,
    }
}

diesel::table! {
    use diesel::sql_types::*;

    review_senders (council, system) {
        council -> Text,
        system -> Text,
    }
}

diesel::table! {
    use diesel::sql_types::*;

    cursor_keys (council) {
        council -> Text,
        key -> Binary,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{JsonDoc, Stamp, Uid};

    webhooks (council, id) {
        council -> Text,
        id -> Uid,
        url -> Text,
        description -> Nullable<Text>,
        record_kinds -> JsonDoc,
        status -> Text,
        status_reason -> Nullable<Text>,
        secret -> Text,
        former_secret -> Nullable<Text>,
        former_until -> Nullable<Stamp>,
        created_by -> Text,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    webhook_states (council, webhook_id) {
        council -> Text,
        webhook_id -> Uid,
        position -> BigInt,
        failures -> BigInt,
        paused_until -> Nullable<Stamp>,
        claimed_by -> Nullable<Uid>,
        claimed_until -> Nullable<Stamp>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    webhook_deliveries (council, id) {
        council -> Text,
        id -> Uid,
        webhook_id -> Uid,
        event_seq -> BigInt,
        event_id -> Uid,
        event_type -> Text,
        status -> Text,
        attempts -> BigInt,
        response_status -> Nullable<BigInt>,
        problem -> Nullable<Text>,
        next_at -> Nullable<Stamp>,
        created_at -> Stamp,
        updated_at -> Stamp,
        person_id -> Nullable<Uid>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::{Stamp, Uid};

    calendar_feeds (council, id) {
        council -> Text,
        id -> Uid,
        key_hash -> Binary,
        panel -> Nullable<Text>,
        person_id -> Nullable<Uid>,
        description -> Nullable<Text>,
        created_by -> Text,
        revoked_at -> Nullable<Stamp>,
        version -> BigInt,
        created_at -> Stamp,
        updated_at -> Stamp,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    external_refs (council, kind, system, external_id) {
        council -> Text,
        kind -> Text,
        system -> Text,
        external_id -> Text,
        record_id -> Uid,
        synced_on -> Nullable<Date>,
    }
}

diesel::table! {
    use diesel::sql_types::*;
    use crate::types::Uid;

    rulebooks (council, digest) {
        council -> Text,
        digest -> Text,
        id -> Uid,
        plugin_id -> Text,
        plugin_version -> Text,
        version -> BigInt,
        position -> BigInt,
        document -> Text,
    }
}
