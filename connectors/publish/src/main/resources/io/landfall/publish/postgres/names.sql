-- Done once, in one transaction. It is not in schema.sql, because a change of that file makes all tables anew.

-- The name that a table would have if PostgreSQL allowed it.
ALTER TABLE landfall.tables ADD COLUMN full_name text;

-- Which column of a dataset each column of a table holds. No dataset's name begins with _.
CREATE TABLE landfall._columns (
  table_name text NOT NULL REFERENCES landfall.tables ON DELETE CASCADE,
  name text NOT NULL,
  full_name text NOT NULL,
  PRIMARY KEY (table_name, name)
);

-- Release 1.0 wrote the rows of two tables into one if their names were equal. The table stays with the dataset that made it,
-- and each dataset that may have written other rows into it is published again.
DO $$ DECLARE shared record; removed bigint; BEGIN
  FOR shared IN
    SELECT tables.name, tables.dataset AS owner, other.dataset
    FROM landfall.tables, (SELECT DISTINCT dataset FROM landfall.files) AS other
    WHERE starts_with(tables.name || '_', left(replace(other.dataset, '-', '_') || '_', 63))
      AND (other.dataset <> tables.dataset OR length(tables.name) >= 63)
      AND to_regclass(format('landfall.%I', tables.name)) IS NOT NULL
  LOOP
    EXECUTE format(
      'DELETE FROM landfall.%I AS stored WHERE NOT EXISTS (SELECT FROM landfall.files'
      ' WHERE files._file = stored._file AND (files.dataset = %L OR files.dataset <> %L))',
      shared.name, shared.owner, shared.dataset);
    GET DIAGNOSTICS removed = ROW_COUNT;
    IF removed > 0 OR shared.dataset = shared.owner THEN
      INSERT INTO landfall.datasets VALUES (shared.dataset, 'again') ON CONFLICT (dataset) DO UPDATE SET rules = 'again';
    END IF;
  END LOOP;
END $$;
