-- The day of each council's first import of children. It has no import if this migration has set it.
CREATE TABLE first_days (
  council TEXT NOT NULL,
  began_on TEXT NOT NULL,
  import_id BLOB,
  PRIMARY KEY (council)
) STRICT, WITHOUT ROWID;

-- If staff have booked a child, they already record their steps here. A later day would end open tasks and take children off the list.
INSERT INTO first_days (council, began_on)
SELECT council, CASE
  WHEN EXISTS (SELECT 1 FROM bookings WHERE bookings.council = importing.council)
  THEN (SELECT date(min(created_at) / 1000000, 'unixepoch') FROM cases WHERE cases.council = importing.council)
  ELSE date('now')
END FROM (
  SELECT council FROM care_events WHERE source IN ('ssda903', 'ssd', 'csc_api', 'annex_a') AND withdrawn_on IS NULL
  UNION SELECT council FROM source_facts WHERE facts <> '[]'
) AS importing;

-- The systems whose sync has sent a review.
CREATE TABLE review_senders (
  council TEXT NOT NULL,
  system TEXT NOT NULL,
  PRIMARY KEY (council, system)
) STRICT, WITHOUT ROWID;

INSERT INTO review_senders (council, system)
SELECT DISTINCT council, substr(source_key, 6, instr(substr(source_key, 6), ':') - 1)
FROM care_events WHERE kind = 'review' AND source_key LIKE 'sync:%';

INSERT INTO sqlite_stat1 (tbl, idx, stat) VALUES
  ('first_days', 'first_days', '100 1'),
  ('review_senders', 'review_senders', '200 2 1');
