-- The reference of a child whose row was refused, if the child has no case.
ALTER TABLE import_issues ADD COLUMN reference TEXT;
