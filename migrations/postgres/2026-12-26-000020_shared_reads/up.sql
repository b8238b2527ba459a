-- The cases of a request that read several. `seq` is that of its row in `audit_events`.
CREATE TABLE audit_reads (
  council text NOT NULL,
  seq bigint NOT NULL,
  cases uuid[] NOT NULL,
  PRIMARY KEY (council, seq)
);
-- Ids do not compress. Without statistics, which are slow to collect for arrays, a search always uses the index.
ALTER TABLE audit_reads ALTER COLUMN cases SET STORAGE EXTERNAL, ALTER COLUMN cases SET STATISTICS 0;
-- Each search reads the list of pending entries, and writers wait while it is merged.
CREATE INDEX audit_reads_cases ON audit_reads USING gin (cases) WITH (gin_pending_list_limit = 1024);
CREATE TRIGGER audit_reads_no_change BEFORE UPDATE OR DELETE OR TRUNCATE ON audit_reads
  FOR EACH STATEMENT EXECUTE FUNCTION audit_events_refuse_change();

-- The filters of the audit list. The expression is the number of the day in UTC.
CREATE INDEX audit_events_refused ON audit_events (council, seq) WHERE subject_kind = 'refused_attempt';
CREATE INDEX audit_events_operation ON audit_events (council, operation, seq);
CREATE INDEX audit_events_day ON audit_events (council, ((occurred_at AT TIME ZONE 'UTC')::date - DATE '1970-01-01'), seq);

-- Queries of changes do not pass over reads.
-- Until it has statistics, PostgreSQL chooses the latest index that a query can use. So the narrowest come last.
CREATE INDEX audit_events_changes ON audit_events (council, seq) WHERE document IS NOT NULL;
CREATE INDEX audit_events_case_changes ON audit_events (council, case_id, seq) WHERE document IS NOT NULL AND case_id IS NOT NULL;
DROP INDEX audit_events_subject;
CREATE INDEX audit_events_subject ON audit_events (council, subject_kind, subject_id, seq)
  WHERE document IS NOT NULL AND subject_id IS NOT NULL;

-- No query finds an event by its id.
DROP INDEX audit_events_id;
