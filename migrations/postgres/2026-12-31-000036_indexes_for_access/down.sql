DROP INDEX people_covered;
