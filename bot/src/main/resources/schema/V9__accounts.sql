-- People who log in with a password. Their ids are above all of Telegram's; their roles are in person.
create sequence account_id start 100000000000000000;
create table account (
    user_id       bigint primary key,
    name_key      varchar not null unique,
    password_hash varchar not null
);

-- Links with which one chooses a password. Invitations have no user_id. The code itself is not kept.
create table account_link (
    code_sha256 varchar(64) primary key,
    user_id     bigint,
    role        varchar(16) not null,
    datasets    varchar not null,
    ends_at     timestamp with time zone not null,
    made_by     bigint not null
);

alter table web_login add column browser varchar default '' not null;
