DROP TABLE lost_protections;
DROP TABLE log_decisions;
DROP TABLE log_periods;
