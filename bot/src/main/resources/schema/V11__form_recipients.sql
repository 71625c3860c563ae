-- Who gets the scheduled reports of a saved form, in JSON. The form's version on HDFS is the original.
create table form_recipients (
    dataset text not null,
    form text not null,
    recipients text not null,
    primary key (dataset, form)
);
