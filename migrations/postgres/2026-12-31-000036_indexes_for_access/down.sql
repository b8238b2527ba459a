DROP INDEX people_covered;
DROP INDEX cases_restricted;
CREATE INDEX cases_restricted ON cases (council, id) WHERE restricted;
