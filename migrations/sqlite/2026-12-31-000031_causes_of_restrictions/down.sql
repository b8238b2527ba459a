ALTER TABLE cases DROP COLUMN restrictions;
