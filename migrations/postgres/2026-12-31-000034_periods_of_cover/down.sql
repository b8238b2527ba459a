ALTER TABLE cases ADD COLUMN given_name_key text COLLATE "C" NOT NULL DEFAULT '';
UPDATE cases SET given_name_key = lower(trim(coalesce(given_name, '')));

-- Without its first day, a cover would begin at once.
UPDATE people SET covered_by = NULL, covered_until = NULL WHERE covered_from IS NOT NULL;
ALTER TABLE people DROP COLUMN earlier_covers;
ALTER TABLE people DROP COLUMN covered_from;
