-- The periods in which this database wrote to the destruction log. They tell its own lines from those of its copies.
CREATE TABLE log_periods (
  council TEXT NOT NULL,
  number INTEGER NOT NULL,
  id BLOB NOT NULL,
  address TEXT NOT NULL,
  place TEXT NOT NULL,
  position INTEGER NOT NULL,
  PRIMARY KEY (council, number)
) STRICT, WITHOUT ROWID;

-- The entries of that log which the database lacked, and which were applied or rejected.
CREATE TABLE log_decisions (
  council TEXT NOT NULL,
  entry TEXT NOT NULL,
  applied INTEGER NOT NULL,
  decided_at INTEGER NOT NULL,
  PRIMARY KEY (council, entry)
) STRICT, WITHOUT ROWID;

-- The protections of cases that a restore has lost, by the digest of a reference, until the child is entered again.
CREATE TABLE lost_protections (
  council TEXT NOT NULL,
  digest TEXT NOT NULL,
  position INTEGER NOT NULL,
  protections TEXT NOT NULL,
  PRIMARY KEY (council, digest, position)
) STRICT, WITHOUT ROWID;

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('log_periods', 'log_periods', '1000 100 1'),
  ('log_decisions', 'log_decisions', '1000 100 1'),
  ('lost_protections', 'lost_protections', '1000 100 1 1');
