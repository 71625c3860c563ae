-- The admin who made an invitation; null for those of earlier releases.
alter table invitation add column made_by bigint;
