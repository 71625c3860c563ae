-- Groups that have become supergroups. The settings may still have the old id.
create table moved_chat (
    old_id bigint primary key,
    new_id bigint not null
);

-- The topic of a forum that gets its notifications, and the topic of an answer. 0 is the general one.
create table chat_topic (
    chat_id bigint primary key,
    topic   int not null
);
alter table outgoing_message add column topic int;
