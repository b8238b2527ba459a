-- Earlier grants are no loans, so those on unrestricted cases stay without effect.
ALTER TABLE case_access ADD COLUMN loan TEXT;

ALTER TABLE people ADD COLUMN covered_by TEXT;
ALTER TABLE people ADD COLUMN covered_until TEXT;

-- No one is asked about the carers' staff after a move that is older than this.
ALTER TABLE cases ADD COLUMN upgraded_at INTEGER;
UPDATE cases SET upgraded_at = (
  SELECT occurred_at FROM audit_events WHERE audit_events.council = cases.council ORDER BY seq DESC LIMIT 1
) WHERE people_key IS NOT NULL;

-- These decisions could not say which plan or carers they were about, so their day decides.
ALTER TABLE decisions ADD COLUMN upgraded INTEGER NOT NULL DEFAULT 0;
UPDATE decisions SET upgraded = 1;

-- The entries of the destruction log whose protecting part is applied, and whose opening part waits for an operator.
CREATE TABLE log_openings (
  council TEXT NOT NULL,
  entry TEXT NOT NULL,
  is_of_copy INTEGER NOT NULL,
  position INTEGER NOT NULL,
  lines TEXT NOT NULL,
  PRIMARY KEY (council, entry)
) STRICT, WITHOUT ROWID;

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('log_openings', 'log_openings', '1000 100 1');
