-- Without the column an exclusion would give access.
DELETE FROM case_access WHERE excluded;
ALTER TABLE case_access DROP COLUMN excluded;
