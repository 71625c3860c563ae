-- The order in which Home lists the files that need attention. Without it, each visit sorts all of them.
create index landed_file_dataset_first_attention on landed_file (
    dataset,
    (case when in_stored and not unusual then nullif(rows_quarantined, 0) end) desc nulls first,
    listed_at desc,
    name desc
) where in_attention;
