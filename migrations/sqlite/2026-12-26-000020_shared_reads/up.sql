-- The cases of a request that read several, in 16 bytes each. `seq` is that of its row in `audit_events`.
-- In a table without rowid, a row with 50 cases would take an overflow page of its own.
CREATE TABLE audit_reads (
  council TEXT NOT NULL,
  seq INTEGER NOT NULL,
  cases BLOB NOT NULL,
  PRIMARY KEY (council, seq)
) STRICT;

-- Finds these rows by case. Ids are unique among all councils, and the code of the council would add a fifth or more.
CREATE TABLE audit_read_cases (
  case_id BLOB NOT NULL,
  seq INTEGER NOT NULL,
  PRIMARY KEY (case_id, seq)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER audit_reads_no_update BEFORE UPDATE ON audit_reads
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;
CREATE TRIGGER audit_reads_no_delete BEFORE DELETE ON audit_reads
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;
CREATE TRIGGER audit_read_cases_no_update BEFORE UPDATE ON audit_read_cases
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;
CREATE TRIGGER audit_read_cases_no_delete BEFORE DELETE ON audit_read_cases
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;

-- The filters of the audit list. The expression is the number of the day in UTC.
CREATE INDEX audit_events_refused ON audit_events (council, seq) WHERE subject_kind = 'refused_attempt';
CREATE INDEX audit_events_operation ON audit_events (council, operation, seq);
CREATE INDEX audit_events_day ON audit_events (council, (occurred_at / 86400000000), seq);

-- Queries of changes do not pass over reads.
CREATE INDEX audit_events_changes ON audit_events (council, seq) WHERE document IS NOT NULL;
CREATE INDEX audit_events_case_changes ON audit_events (council, case_id, seq) WHERE document IS NOT NULL AND case_id IS NOT NULL;
DROP INDEX audit_events_subject;
CREATE INDEX audit_events_subject ON audit_events (council, subject_kind, subject_id, seq)
  WHERE document IS NOT NULL AND subject_id IS NOT NULL;

-- No query finds an event by its id.
DROP INDEX audit_events_id;

DELETE FROM sqlite_stat1 WHERE idx = 'audit_events_changed';
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('audit_events', 'audit_events_case_changes', '10000 10000 2 1'),
  ('audit_events', 'audit_events_changed', '10000 10000 10'),
  ('audit_events', 'audit_events_changes', '10000 10000 1'),
  ('audit_events', 'audit_events_day', '100000 100000 100 1'),
  ('audit_events', 'audit_events_operation', '100000 100000 2000 1'),
  ('audit_events', 'audit_events_refused', '100 100 1'),
  ('audit_events', 'audit_events_subject', '10000 10000 600 1 1'),
  ('audit_read_cases', 'audit_read_cases', '100000 100 1'),
  ('audit_reads', 'sqlite_autoindex_audit_reads_1', '100000 100000 1');
