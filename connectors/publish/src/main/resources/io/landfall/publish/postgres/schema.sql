-- Done at each start; changes nothing that is there.
CREATE SCHEMA IF NOT EXISTS landfall;

CREATE SEQUENCE IF NOT EXISTS landfall.file_numbers AS integer;

-- One row for each file whose rows count, or that was withdrawn.
CREATE TABLE IF NOT EXISTS landfall.files (
  _file integer PRIMARY KEY,
  dataset text NOT NULL,
  name text NOT NULL,
  file_id text NOT NULL,
  generation integer NOT NULL,
  status text NOT NULL,
  rows bigint NOT NULL,
  rejected bigint NOT NULL,
  arrived_at timestamptz,
  sealed_at timestamptz NOT NULL,
  contract text NOT NULL,
  modified_at timestamptz NOT NULL,
  UNIQUE (dataset, file_id)
);

CREATE TABLE IF NOT EXISTS landfall.rejects (
  dataset text NOT NULL,
  _file integer NOT NULL,
  _row bigint NOT NULL,
  line bigint,
  column_name text,
  rule text,
  value text,
  reason text,
  record text
);
CREATE INDEX IF NOT EXISTS rejects_file ON landfall.rejects USING brin (_file) WITH (pages_per_range = 16);

CREATE TABLE IF NOT EXISTS landfall.parameters (
  _file integer NOT NULL,
  name text NOT NULL,
  value text NOT NULL,
  PRIMARY KEY (_file, name)
);

-- What was taken from the ledger, so that nothing is done twice.
CREATE TABLE IF NOT EXISTS landfall.published (
  dataset text NOT NULL,
  unit text NOT NULL,
  PRIMARY KEY (dataset, unit)
);

-- Which tables hold rows of a dataset.
CREATE TABLE IF NOT EXISTS landfall.tables (
  name text PRIMARY KEY,
  dataset text NOT NULL
);

-- By which rules of its contract a dataset was published.
CREATE TABLE IF NOT EXISTS landfall.datasets (
  dataset text PRIMARY KEY,
  rules text NOT NULL
);
