-- The English text of a row as a code with values, in JSON. It is null in rows of release 1.0.
alter table mount add column coded varchar;
alter table service add column coded varchar;
alter table command_record add column coded varchar;
