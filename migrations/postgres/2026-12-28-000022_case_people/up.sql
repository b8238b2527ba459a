-- Finds the cases that name a person. The people themselves are in `details`.
ALTER TABLE cases ADD COLUMN people_key text;
CREATE INDEX cases_with_people ON cases (council, people_key) WHERE people_key IS NOT NULL;

-- Finds the siblings who have left an item, and still share its papers.
CREATE INDEX bookings_moved ON bookings (council, moved_from, id) WHERE moved_from IS NOT NULL;
