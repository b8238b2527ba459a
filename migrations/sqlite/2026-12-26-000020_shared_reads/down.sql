DROP INDEX audit_events_day;
DROP INDEX audit_events_operation;
DROP INDEX audit_events_refused;
DROP INDEX audit_events_subject;
DROP INDEX audit_events_case_changes;
DROP INDEX audit_events_changes;

-- Each read gets a row again, at its position. An earlier program hashes reads in another way, so it reports the chain as broken
-- at the first of them. To keep a valid chain, restore a backup instead.
CREATE TEMPORARY TABLE audit_events_apart AS
SELECT council, seq - length(cases) / 16 + 1 + listed.key AS seq, randomblob(16) AS id, occurred_at, actor, actor_role, operation,
  subject_kind, substr(cases, listed.key * 16 + 1, 16) AS subject_id, substr(cases, listed.key * 16 + 1, 16) AS case_id,
  request_id, prev_hash, hash
FROM audit_reads JOIN audit_events USING (council, seq),
  json_each('[0' || replace(hex(zeroblob(length(cases) / 16 - 1)), '00', ',0') || ']') AS listed;
DROP TRIGGER audit_events_no_delete;
DELETE FROM audit_events WHERE document IS NULL AND marks IS NOT NULL;
CREATE TRIGGER audit_events_no_delete BEFORE DELETE ON audit_events
BEGIN
  SELECT RAISE(ABORT, 'audit_events is append-only');
END;
INSERT INTO audit_events (council, seq, id, occurred_at, actor, actor_role, operation, subject_kind, subject_id, case_id,
  request_id, prev_hash, hash)
SELECT * FROM audit_events_apart;
DROP TABLE audit_events_apart;
DROP TABLE audit_read_cases;
DROP TABLE audit_reads;

CREATE UNIQUE INDEX audit_events_id ON audit_events (council, id);
CREATE INDEX audit_events_subject ON audit_events (council, subject_kind, subject_id, seq);
DELETE FROM sqlite_stat1 WHERE idx = 'audit_events_changed';
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('audit_events', 'audit_events_changed', '100000 100000 10'),
  ('audit_events', 'audit_events_id', '100000 100000 1'),
  ('audit_events', 'audit_events_subject', '100000 100000 12500 1 1');
