-- The periods in which this database wrote to the destruction log. They tell its own lines from those of its copies.
CREATE TABLE log_periods (
  council text NOT NULL,
  number bigint NOT NULL,
  id uuid NOT NULL,
  address text NOT NULL,
  place text NOT NULL,
  position bigint NOT NULL,
  PRIMARY KEY (council, number)
);

-- The entries of that log which the database lacked, and which were applied or rejected.
CREATE TABLE log_decisions (
  council text NOT NULL,
  entry text NOT NULL,
  applied boolean NOT NULL,
  decided_at timestamptz NOT NULL,
  PRIMARY KEY (council, entry)
);

-- The protections of cases that a restore has lost, by the digest of a reference, until the child is entered again.
CREATE TABLE lost_protections (
  council text NOT NULL,
  digest text NOT NULL,
  position bigint NOT NULL,
  protections jsonb NOT NULL,
  PRIMARY KEY (council, digest, position)
);
