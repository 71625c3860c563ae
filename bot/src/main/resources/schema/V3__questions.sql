-- The files that wait for an answer. Those with the same question have the same question_key.
create table asking_file (
    file_key     varchar(64) primary key,
    seq          bigint generated always as identity,
    question_key varchar(16) not null,
    -- The file with which the question came up; it names the question's message as long as any file waits.
    asked_with   varchar(64) not null
);
create index asking_file_question on asking_file (question_key, seq);
