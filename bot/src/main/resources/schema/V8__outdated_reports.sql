-- basis: what the report was made of, in JSON; null until its record was read, empty if that names no files.
-- time_column: by which rows belong to its days, for a report of several files.
-- figures: the numbers of its tables, in JSON. withdrawal_at: when a file was withdrawn that they may come from.
alter table report
    add column dataset varchar(64), add column basis varchar, add column time_column varchar,
    add column figures varchar, add column withdrawal_at timestamp with time zone;
update report set dataset = substring(body from '"dataset":"([^"]*)"');
create index report_unread on report (made_at) where basis is null;
create index report_with_figures on report (made_at) where figures is not null;
create index report_of_days on report (dataset, made_at) where time_column is not null;

-- The first and last day of a generation's rows; null if no row has one.
create table file_days (
    file_key    varchar(64) primary key,
    time_column varchar not null,
    first_day   date,
    last_day    date
);
