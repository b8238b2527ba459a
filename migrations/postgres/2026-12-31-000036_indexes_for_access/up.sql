-- Most requests ask whether their caller covers for someone.
CREATE INDEX people_covered ON people (council, covered_until) WHERE covered_until IS NOT NULL;
