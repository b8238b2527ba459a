-- Requests to remove data. The approved ones are the destruction log, so a row outlives its case.
CREATE TABLE redactions (
  council text NOT NULL,
  id uuid NOT NULL,
  case_id uuid NOT NULL,
  target jsonb NOT NULL,
  -- The text to remove, until the request is decided.
  text text,
  -- What finds that text again in a restored database.
  fingerprint text,
  reason text NOT NULL,
  status text NOT NULL,
  requested_by text NOT NULL,
  decided_by text,
  decided_at timestamptz,
  removed jsonb NOT NULL,
  overwritten_at timestamptz,
  version bigint NOT NULL,
  created_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (council, id)
);
CREATE INDEX redactions_case ON redactions (council, case_id, id);

-- A hold without a case applies to the whole council.
CREATE TABLE holds (
  council text NOT NULL,
  id uuid NOT NULL,
  case_id uuid,
  reason text NOT NULL,
  until_on date,
  placed_by text NOT NULL,
  released_by text,
  released_at timestamptz,
  version bigint NOT NULL,
  created_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL,
  PRIMARY KEY (council, id),
  FOREIGN KEY (council, case_id) REFERENCES cases (council, id)
);
CREATE INDEX holds_case ON holds (council, case_id, id);

-- The position of the last redaction that changed the row.
ALTER TABLE audit_events ADD COLUMN redacted_by bigint;

-- Only `document` and `why` can change, and only once for each later redaction.
CREATE FUNCTION audit_events_only_redact() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF to_jsonb(NEW) - '{document,why,redacted_by}'::text[] = to_jsonb(OLD) - '{document,why,redacted_by}'::text[]
    AND (NEW.document IS NULL) = (OLD.document IS NULL)
    AND OLD.subject_kind <> 'redaction'
    AND NEW.redacted_by > coalesce(OLD.redacted_by, OLD.seq)
    AND EXISTS (SELECT FROM audit_events WHERE council = OLD.council AND seq = NEW.redacted_by AND subject_kind = 'redaction')
  THEN
    RETURN NEW;
  END IF;
  RAISE EXCEPTION 'audit_events is append-only';
END
$$;
DROP TRIGGER audit_events_no_change ON audit_events;
CREATE TRIGGER audit_events_no_change BEFORE DELETE ON audit_events
  FOR EACH ROW EXECUTE FUNCTION audit_events_refuse_change();
CREATE TRIGGER audit_events_no_update BEFORE UPDATE ON audit_events
  FOR EACH ROW EXECUTE FUNCTION audit_events_only_redact();
