DROP INDEX audit_events_sittings;
