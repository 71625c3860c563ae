-- One day, or the first and the last.
SELECT array_join(transform(array_distinct(array(from_day, to_day)),
                            day -> date_format(day, if(language = 'ru', 'dd.MM.yyyy', 'yyyy-MM-dd'))), ' – ') AS days
FROM report
