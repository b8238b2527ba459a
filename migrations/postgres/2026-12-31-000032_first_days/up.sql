-- The day of each council's first import of children. It has no import if this migration has set it.
CREATE TABLE first_days (
  council text NOT NULL,
  began_on date NOT NULL,
  import_id uuid,
  PRIMARY KEY (council)
);

-- If staff have booked a child, they already record their steps here. A later day would end open tasks and take children off the list.
INSERT INTO first_days (council, began_on)
SELECT council, CASE
  WHEN EXISTS (SELECT 1 FROM bookings WHERE bookings.council = importing.council)
  THEN (SELECT (min(created_at) AT TIME ZONE 'UTC')::date FROM cases WHERE cases.council = importing.council)
  ELSE (now() AT TIME ZONE 'UTC')::date
END FROM (
  SELECT council FROM care_events WHERE source IN ('ssda903', 'ssd', 'csc_api', 'annex_a') AND withdrawn_on IS NULL
  UNION SELECT council FROM source_facts WHERE facts <> '[]'
) AS importing;

-- The systems whose sync has sent a review.
CREATE TABLE review_senders (
  council text NOT NULL,
  system text NOT NULL,
  PRIMARY KEY (council, system)
);

INSERT INTO review_senders (council, system)
SELECT DISTINCT council, split_part(source_key, ':', 2)
FROM care_events WHERE kind = 'review' AND source_key LIKE 'sync:%';
