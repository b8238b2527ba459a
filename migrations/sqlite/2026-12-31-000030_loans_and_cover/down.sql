DROP TABLE log_openings;
ALTER TABLE decisions DROP COLUMN upgraded;
ALTER TABLE cases DROP COLUMN upgraded_at;
ALTER TABLE people DROP COLUMN covered_until;
ALTER TABLE people DROP COLUMN covered_by;
ALTER TABLE case_access DROP COLUMN loan;
