DROP INDEX people_covered;
DROP INDEX cases_restricted;
CREATE INDEX cases_restricted ON cases (council, id) WHERE restricted;
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('cases', 'cases_restricted', '100 100 1');
ANALYZE sqlite_schema;
