DROP FUNCTION collect_statistics();
DROP FUNCTION claim_recovery();
DROP TABLE __continuity;
