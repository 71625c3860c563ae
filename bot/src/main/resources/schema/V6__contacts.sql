-- How a sender of a dataset is reached. An empty email or language was not given.
create table contact (
    dataset           varchar(64) not null,
    sender            varchar not null,
    email             varchar(320) default '' not null,
    language          varchar(8) default '' not null,
    -- Null while receipts are off. Earlier files get none.
    receipts_since    timestamp with time zone,
    reminders         boolean default false not null,
    telegram          bigint,
    telegram_name     varchar(200) default '' not null,
    invitation_sha256 varchar(64) unique,
    invited_at        timestamp with time zone,
    primary key (dataset, sender),
    unique (telegram, dataset)
);

-- The sender whose chat brought the file.
alter table sent_file add column sender varchar;

-- The receipts of a file, over all its generations.
create table receipt (
    file_id    varchar(16) primary key,
    -- When to look at the file next; null if nothing is left to send.
    due_at     timestamp with time zone,
    -- The outcome that its sender knows of.
    reported   varchar not null,
    -- The command that writes its rejected rows as a workbook, and whether it did; null until its result.
    command_id varchar(200) unique,
    asked_at   timestamp with time zone,
    written    boolean
);
create index receipt_due on receipt (due_at) where due_at is not null;

-- Reminders that were queued. The key allows one before and one after each deadline.
create table reminder (
    dataset varchar(64) not null,
    sender  varchar not null,
    period  date not null,
    overdue boolean not null,
    sent_at timestamp with time zone not null,
    primary key (dataset, sender, period, overdue)
);

-- Why the last mail to an address was not sent. The empty address stands for all mail.
create table mail_failure (
    address varchar(320) primary key,
    reason  varchar not null
);
