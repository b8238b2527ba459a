ALTER TABLE import_issues DROP COLUMN reference;
