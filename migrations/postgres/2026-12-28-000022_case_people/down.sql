DROP INDEX bookings_moved;
DROP INDEX cases_with_people;
ALTER TABLE cases DROP COLUMN people_key;
