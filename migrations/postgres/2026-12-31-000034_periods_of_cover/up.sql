-- The first day of a person's last cover, and the covers that end before it. Each is null if there is none.
ALTER TABLE people ADD COLUMN covered_from date;
ALTER TABLE people ADD COLUMN earlier_covers jsonb;

-- A search reads the names themselves.
ALTER TABLE cases DROP COLUMN given_name_key;
