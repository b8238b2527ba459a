-- The people of a restricted case get access with their post. An existing restriction may have left out its social worker on
-- purpose, so that person still needs a grant.
ALTER TABLE cases ADD COLUMN worker_left_out text;
UPDATE cases SET worker_left_out = social_worker WHERE restricted;
