-- Finds the cases that name a person. The people themselves are in `details`.
ALTER TABLE cases ADD COLUMN people_key TEXT;
CREATE INDEX cases_with_people ON cases (council, people_key) WHERE people_key IS NOT NULL;

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('cases', 'cases_with_people', '500 500 1');

-- Finds the siblings who have left an item, and still share its papers.
CREATE INDEX bookings_moved ON bookings (council, moved_from, id) WHERE moved_from IS NOT NULL;

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('bookings', 'bookings_moved', '200 200 2 1');
