DROP INDEX audit_events_day;
DROP INDEX audit_events_operation;
DROP INDEX audit_events_refused;
DROP INDEX audit_events_subject;
DROP INDEX audit_events_case_changes;
DROP INDEX audit_events_changes;

-- Each read gets a row again, at its position. An earlier program hashes reads in another way, so it reports the chain as broken
-- at the first of them. To keep a valid chain, restore a backup instead.
ALTER TABLE audit_events DISABLE TRIGGER USER;
WITH shared AS (DELETE FROM audit_events WHERE document IS NULL AND marks IS NOT NULL RETURNING *)
INSERT INTO audit_events (council, seq, id, occurred_at, actor, actor_role, operation, subject_kind, subject_id, case_id,
  request_id, prev_hash, hash)
SELECT council, seq - cardinality(cases) + place, gen_random_uuid(), occurred_at, actor, actor_role, operation, subject_kind,
  one, one, request_id, prev_hash, hash
FROM shared JOIN audit_reads USING (council, seq), unnest(cases) WITH ORDINALITY AS listed (one, place);
ALTER TABLE audit_events ENABLE TRIGGER USER;
DROP TABLE audit_reads;

CREATE UNIQUE INDEX audit_events_id ON audit_events (council, id);
CREATE INDEX audit_events_subject ON audit_events (council, subject_kind, subject_id, seq);
