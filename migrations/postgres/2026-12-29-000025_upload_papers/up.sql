-- The paper for which a file is being stored. An upload whose paper does not exist is removed.
ALTER TABLE file_uploads ADD COLUMN paper_id uuid;
