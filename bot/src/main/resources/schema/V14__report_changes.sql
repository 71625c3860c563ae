-- checked_change: the last change that a report of several files was compared with; null if the report names no change.
-- causes: the files by which these changes outdate it, in JSON.
-- time_column and file_days are no longer used. They stay for a rollback to 1.1.
alter table report add column checked_change bigint, add column causes varchar not null default '[]';
create index report_checked on report (dataset, checked_change) where checked_change is not null;
