DROP TRIGGER audit_events_no_update ON audit_events;
DROP TRIGGER audit_events_no_change ON audit_events;
CREATE TRIGGER audit_events_no_change BEFORE UPDATE OR DELETE ON audit_events
  FOR EACH ROW EXECUTE FUNCTION audit_events_refuse_change();
DROP FUNCTION audit_events_only_redact();
ALTER TABLE audit_events DROP COLUMN redacted_by;
DROP TABLE holds;
DROP TABLE redactions;
