-- Shows whether this is still the database that received the last write. Its one row holds the ids of the table and of the
-- transaction that wrote the row.
-- The table is unlogged, so it is empty on a promoted replica, in a physical backup and after a crash.
-- A dump has the row, but restoring it changes the ids.
CREATE UNLOGGED TABLE __continuity (mark text NOT NULL);

-- Returns true once after each of these, to the transaction that has to record it.
CREATE FUNCTION claim_recovery() RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  -- A standby cannot read the table, and refuses the lock as it refuses any write.
  IF NOT pg_is_in_recovery() THEN
    IF EXISTS (SELECT FROM __continuity WHERE mark = concat(tableoid, '/', xmin)) THEN
      RETURN false;
    END IF;
  END IF;
  LOCK TABLE __continuity IN EXCLUSIVE MODE;
  IF EXISTS (SELECT FROM __continuity WHERE mark = concat(tableoid, '/', xmin)) THEN
    RETURN false;
  END IF;
  DELETE FROM __continuity;
  INSERT INTO __continuity VALUES ('');
  UPDATE __continuity SET mark = concat(tableoid, '/', xmin);
  RETURN true;
END
$$;
SELECT claim_recovery();

-- Only the owner of a table may collect its statistics, so this runs with the owner's rights. It names the schema, because a
-- caller must not be able to put other tables in the place of these.
DO $$
BEGIN
  EXECUTE format(
    'CREATE FUNCTION collect_statistics() RETURNS void LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS %L',
    format('ANALYZE (SKIP_LOCKED) %1$I.cases, %1$I.care_events, %1$I.audit_events', current_schema())
  );
END
$$;
GRANT EXECUTE ON FUNCTION claim_recovery(), collect_statistics() TO PUBLIC;
