-- Most requests ask whether their caller covers for someone, and which restricted cases name them.
CREATE INDEX people_covered ON people (council, covered_until) WHERE covered_until IS NOT NULL;
-- With these columns, the database need not read the rows of the cases.
DROP INDEX cases_restricted;
CREATE INDEX cases_restricted ON cases (council, id, restricted, social_worker, people_key) WHERE restricted;
DELETE FROM sqlite_stat1 WHERE idx = 'cases_restricted';
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('people', 'people_covered', '50 50 2'),
  ('cases', 'cases_restricted', '100 100 1 1 1 1');
ANALYZE sqlite_schema;
