-- Workbooks of rejected rows that the worker has yet to write. id: the command_id of a chat_command or a receipt.
create table workbook_order (
    id       varchar(200) primary key,
    request  varchar not null,
    due_at   timestamp with time zone not null,
    attempts integer default 0 not null
);

-- Its path on HDFS, once it is written. Those that the job was asked for are ordered again.
alter table receipt add column workbook varchar;
update receipt set command_id = null;
