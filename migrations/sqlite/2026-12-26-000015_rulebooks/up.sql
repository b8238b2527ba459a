-- Every rulebook that a server has activated, by the digest that decisions store. `version` counts the activations of one
-- rulebook, `position` those of the council.
CREATE TABLE rulebooks (
  council TEXT NOT NULL,
  digest TEXT NOT NULL,
  id BLOB NOT NULL,
  plugin_id TEXT NOT NULL,
  plugin_version TEXT NOT NULL,
  version INTEGER NOT NULL,
  position INTEGER NOT NULL,
  document TEXT NOT NULL,
  PRIMARY KEY (council, digest)
) STRICT, WITHOUT ROWID;
INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES ('rulebooks', 'rulebooks', '100 10 1');
