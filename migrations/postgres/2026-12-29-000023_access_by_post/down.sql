ALTER TABLE cases DROP COLUMN worker_left_out;
ALTER TABLE cases DROP COLUMN people_left_out;
