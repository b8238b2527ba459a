ALTER TABLE form_submissions DROP COLUMN repeats_id;
