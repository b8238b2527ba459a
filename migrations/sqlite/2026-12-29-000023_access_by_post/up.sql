-- The people of a restricted case get access with their post. An existing restriction may have left them out on purpose, so those
-- whom it names now still need a grant.
ALTER TABLE cases ADD COLUMN worker_left_out TEXT;
ALTER TABLE cases ADD COLUMN people_left_out TEXT;
UPDATE cases SET worker_left_out = social_worker, people_left_out = people_key WHERE restricted;
