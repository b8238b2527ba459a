-- Every rulebook that a server has activated, by the digest that decisions store. `version` counts the activations of one
-- rulebook, `position` those of the council.
CREATE TABLE rulebooks (
  council text NOT NULL,
  digest text NOT NULL,
  id uuid NOT NULL,
  plugin_id text NOT NULL,
  plugin_version text NOT NULL,
  version bigint NOT NULL,
  position bigint NOT NULL,
  document text NOT NULL,
  PRIMARY KEY (council, digest)
);
