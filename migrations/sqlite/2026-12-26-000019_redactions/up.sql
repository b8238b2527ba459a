-- Requests to remove data. The approved ones are the destruction log, so a row outlives its case.
CREATE TABLE redactions (
  council TEXT NOT NULL,
  id BLOB NOT NULL,
  case_id BLOB NOT NULL,
  target TEXT NOT NULL,
  -- The text to remove, until the request is decided.
  text TEXT,
  -- What finds that text again in a restored database.
  fingerprint TEXT,
  reason TEXT NOT NULL,
  status TEXT NOT NULL,
  requested_by TEXT NOT NULL,
  decided_by TEXT,
  decided_at INTEGER,
  removed TEXT NOT NULL,
  overwritten_at INTEGER,
  version INTEGER NOT NULL,
  created_at INTEGER NOT NULL,
  updated_at INTEGER NOT NULL,
  PRIMARY KEY (council, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX redactions_case ON redactions (council, case_id, id);

-- A hold without a case applies to the whole council.
CREATE TABLE holds (
  council TEXT NOT NULL,
  id BLOB NOT NULL,
  case_id BLOB,
  reason TEXT NOT NULL,
  until_on TEXT,
  placed_by TEXT NOT NULL,
  released_by TEXT,
  released_at INTEGER,
  version INTEGER NOT NULL,
  created_at INTEGER NOT NULL,
  updated_at INTEGER NOT NULL,
  PRIMARY KEY (council, id),
  FOREIGN KEY (council, case_id) REFERENCES cases (council, id)
) STRICT, WITHOUT ROWID;
CREATE INDEX holds_case ON holds (council, case_id, id);

-- The position of the last redaction that changed the row.
ALTER TABLE audit_events ADD COLUMN redacted_by INTEGER;

-- Only `document` and `why` can change, and only once for each later redaction.
DROP TRIGGER audit_events_no_update;
CREATE TRIGGER audit_events_no_update
BEFORE UPDATE OF council, seq, id, occurred_at, actor, actor_role, operation, subject_kind, subject_id, subject_version, case_id,
  request_id, prev_hash, hash, marks, import_id ON audit_events
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;
CREATE TRIGGER audit_events_only_redact BEFORE UPDATE ON audit_events
WHEN NOT coalesce(
  (NEW.document IS NULL) = (OLD.document IS NULL)
  AND OLD.subject_kind <> 'redaction'
  AND NEW.redacted_by > coalesce(OLD.redacted_by, OLD.seq)
  AND EXISTS (SELECT 1 FROM audit_events WHERE council = OLD.council AND seq = NEW.redacted_by AND subject_kind = 'redaction'),
  0)
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('redactions', 'redactions', '1000 1000 1'),
  ('redactions', 'redactions_case', '1000 1000 2 1'),
  ('holds', 'holds', '1000 1000 1'),
  ('holds', 'holds_case', '1000 1000 2 1');
