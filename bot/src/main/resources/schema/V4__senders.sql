-- dismissed_in: the stage in which a person took the file off the list of what needs attention.
alter table landed_file add column sender varchar, add column dismissed_in varchar(32);
create index landed_file_without_sender on landed_file (dataset, seq) where in_stored and sender is null;

-- Periods, by their first days, for which a file is no longer expected. An empty sender stands for all.
create table excuse (
    dataset varchar(64) not null,
    sender  varchar not null,
    period  date not null,
    primary key (dataset, sender, period)
);
