-- Whether a generation was stored although it differs a lot from the earlier files of its dataset.
alter table landed_file add column unusual boolean default false not null;
create index landed_file_unusual on landed_file (dataset) where unusual;
