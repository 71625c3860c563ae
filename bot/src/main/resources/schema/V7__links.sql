create table sender_link (
    code_sha256 varchar(64) primary key,
    dataset     varchar(64) not null,
    sender      varchar not null,
    made_at     timestamp with time zone not null,
    unique (dataset, sender)
);

-- Recent uploads of senders: for their rate, and to show a file before the job has taken it.
create table sender_upload (
    dataset     varchar(64) not null,
    sender      varchar not null,
    path        varchar not null,
    file_id     varchar(16) not null,
    is_data     boolean not null,
    generations bigint not null, -- how many the file had before
    sent_at     timestamp with time zone not null
);
create index sender_upload_sender on sender_upload (dataset, sender, sent_at);
create index sender_upload_file on sender_upload (file_id);

create index landed_file_sender on landed_file (dataset, sender) where sender is not null;
create index landed_file_folder on landed_file (dataset, split_part(name, '/', 1));
