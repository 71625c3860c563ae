-- A digest is the backlog of one dataset. busy: some of its files may still be on their way.
alter table digest
    add column dataset varchar,
    add column last_seen_at timestamp with time zone,
    add column busy boolean default false not null;
update digest set last_seen_at = began_at, dataset = (
    select min(dataset) from first_seen join landed_file using (file_key) where digest_key = digest.digest_key);
create index digest_of_dataset on digest (dataset, began_at);
create index digest_busy on digest (began_at) where busy;
