-- Done at each start, in one transaction. It is not in schema.sql, because a change of that file makes all tables anew.

DO $$ BEGIN
  IF to_regclass('landfall._versions') IS NULL THEN
    -- Several generations of a file can count together.
    ALTER TABLE landfall.files DROP CONSTRAINT IF EXISTS files_dataset_file_id_key;
    CREATE INDEX IF NOT EXISTS _files_by_id ON landfall.files (dataset, file_id);

    -- These are no columns of files, since programs know that table as it is.
    CREATE TABLE landfall._versions (
      _file integer PRIMARY KEY,
      version text,
      sender text,
      as_of timestamp,
      rows bigint,
      ended text,
      stamp text,
      complete boolean NOT NULL
    );
    CREATE POLICY readers ON landfall._versions FOR SELECT USING (_file IN (SELECT _file FROM landfall.files));
    ALTER TABLE landfall._versions ENABLE ROW LEVEL SECURITY;
  END IF;
  IF to_regclass('landfall._runs') IS NULL THEN
    CREATE TABLE landfall._runs (
      _file integer PRIMARY KEY,
      seconds float8 NOT NULL,
      usual_seconds float8,
      much_shorter boolean GENERATED ALWAYS AS (coalesce(2 * seconds < usual_seconds, false)) STORED
    );
    CREATE POLICY readers ON landfall._runs FOR SELECT USING (_file IN (SELECT _file FROM landfall.files));
    ALTER TABLE landfall._runs ENABLE ROW LEVEL SECURITY;
  END IF;
END $$;

-- Whether the tables of a dataset were rewritten after its last erasure.
CREATE TABLE IF NOT EXISTS landfall._erasures (
  dataset text PRIMARY KEY,
  digest text NOT NULL,
  purged boolean NOT NULL
);

-- Only releases up to 1.1 list units. If one of them ran in between, it may have moved rows.
UPDATE landfall._versions SET ended = NULL, stamp = NULL
WHERE _file IN (SELECT _file FROM landfall.files WHERE dataset IN (SELECT dataset FROM landfall.published));
DELETE FROM landfall._versions AS listed WHERE NOT EXISTS (SELECT FROM landfall.files WHERE _file = listed._file);
DELETE FROM landfall._runs AS listed WHERE NOT EXISTS (SELECT FROM landfall._versions WHERE _file = listed._file);
DELETE FROM landfall.published;
