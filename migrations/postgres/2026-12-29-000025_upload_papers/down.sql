ALTER TABLE file_uploads DROP COLUMN paper_id;
