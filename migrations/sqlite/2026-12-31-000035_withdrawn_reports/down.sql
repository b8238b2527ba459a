-- An earlier version would take a withdrawn acceptance for one in force.
UPDATE exception_reports SET accepted_until = NULL WHERE withdrawal IS NOT NULL;
ALTER TABLE exception_reports DROP COLUMN withdrawal;
