-- landed_file, file_count and asking_file are a cache of HDFS from now on.
-- basis: a hash of what the dataset's state said about the file, in the row of its newest generation.
alter table landed_file
    add column basis varchar(16),
    add column listed_at timestamp with time zone default clock_timestamp() not null;
update landed_file set listed_at = coalesce(finished_at, arrived_at, listed_at);
create index landed_file_listed_all on landed_file (listed_at) where in_all;
create index landed_file_listed_attention on landed_file (listed_at) where in_attention;
create index landed_file_listed_stored on landed_file (listed_at) where in_stored;
create index landed_file_dataset_listed_all on landed_file (dataset, listed_at) where in_all;
create index landed_file_dataset_listed_attention on landed_file (dataset, listed_at) where in_attention;
create index landed_file_dataset_listed_stored on landed_file (dataset, listed_at) where in_stored;
drop index landed_file_all, landed_file_attention, landed_file_stored, landed_file_dataset_all, landed_file_dataset_attention;

-- When rows of a known file last began or ceased to count.
alter table file_count add column revised_at timestamp with time zone;

-- Generations that a person took off the list of what needs attention, and why they were on it.
create table dismissal (
    file_key varchar(64) primary key,
    reason   varchar not null
);
insert into dismissal select file_key, dismissed_in from landed_file
    where dismissed_in is not null and body not like '%"reason":"refused"%';

-- Generations that an event has named, until it is known whether they are news for the chat.
create table unannounced_file (
    file_key varchar(64) primary key,
    seen_at  timestamp with time zone not null
);
