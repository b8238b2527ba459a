-- Why and since when the report no longer counts. It is null while it does.
ALTER TABLE exception_reports ADD COLUMN withdrawal TEXT;
