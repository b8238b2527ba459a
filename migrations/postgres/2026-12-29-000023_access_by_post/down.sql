ALTER TABLE cases DROP COLUMN worker_left_out;
