-- Done at each start; changes nothing that is up to date.
GRANT USAGE ON SCHEMA landfall TO landfall_reader, landfall_some;
GRANT SELECT ON ALL TABLES IN SCHEMA landfall TO landfall_reader;
ALTER DEFAULT PRIVILEGES IN SCHEMA landfall GRANT SELECT ON TABLES TO landfall_reader;
GRANT SELECT ON landfall.files, landfall.rejects, landfall.parameters, landfall.tables, landfall._versions, landfall._runs TO landfall_some;

DO $$ BEGIN
  IF NOT EXISTS (SELECT FROM pg_policies WHERE schemaname = 'landfall' AND tablename = 'parameters') THEN
    CREATE POLICY readers ON landfall.tables FOR SELECT USING (false);
    CREATE POLICY readers ON landfall.files FOR SELECT USING (
      dataset IN (SELECT dataset FROM landfall.tables)
      OR (SELECT pg_has_role(current_user, 'landfall_reader', 'USAGE')));
    CREATE POLICY readers ON landfall.rejects FOR SELECT USING (
      dataset IN (SELECT dataset FROM landfall.tables)
      OR (SELECT pg_has_role(current_user, 'landfall_reader', 'USAGE')));
    CREATE POLICY readers ON landfall.parameters FOR SELECT USING (_file IN (SELECT _file FROM landfall.files));
    ALTER TABLE landfall.tables ENABLE ROW LEVEL SECURITY;
    ALTER TABLE landfall.files ENABLE ROW LEVEL SECURITY;
    ALTER TABLE landfall.rejects ENABLE ROW LEVEL SECURITY;
    ALTER TABLE landfall.parameters ENABLE ROW LEVEL SECURITY;
  END IF;
  -- The role of a long name has a hash, so its grants decide. Releases up to 1.1 went by the name alone.
  IF EXISTS (SELECT FROM pg_policies WHERE schemaname = 'landfall' AND tablename = 'tables' AND policyname = 'readers'
      AND qual NOT LIKE '%has_table_privilege%') THEN
    ALTER POLICY readers ON landfall.tables USING (
      (SELECT pg_has_role(current_user, 'landfall_reader', 'USAGE'))
      OR CASE WHEN length(dataset) > 58 THEN has_table_privilege(to_regclass('landfall.' || quote_ident(name)), 'SELECT')
        ELSE pg_has_role(current_user, to_regrole('read_' || replace(dataset, '-', '_')), 'USAGE') END);
  END IF;
END $$;
