-- Finds the last change of any sitting, which shows whether a server's copy of the calendar is current.
CREATE INDEX audit_events_sittings ON audit_events (council, seq) WHERE subject_kind = 'sitting';
