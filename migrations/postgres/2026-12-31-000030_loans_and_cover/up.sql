-- Earlier grants are no loans, so those on unrestricted cases stay without effect.
ALTER TABLE case_access ADD COLUMN loan text;

ALTER TABLE people ADD COLUMN covered_by text;
ALTER TABLE people ADD COLUMN covered_until date;

-- No one is asked about the carers' staff after a move that is older than this.
ALTER TABLE cases ADD COLUMN upgraded_at timestamptz;
UPDATE cases SET upgraded_at = (
  SELECT occurred_at FROM audit_events WHERE audit_events.council = cases.council ORDER BY seq DESC LIMIT 1
) WHERE people_key IS NOT NULL;

-- These decisions could not say which plan or carers they were about, so their day decides.
ALTER TABLE decisions ADD COLUMN upgraded boolean NOT NULL DEFAULT false;
UPDATE decisions SET upgraded = true;

-- The entries of the destruction log whose protecting part is applied, and whose opening part waits for an operator.
CREATE TABLE log_openings (
  council text NOT NULL,
  entry text NOT NULL,
  is_of_copy boolean NOT NULL,
  position bigint NOT NULL,
  lines jsonb NOT NULL,
  PRIMARY KEY (council, entry)
);
