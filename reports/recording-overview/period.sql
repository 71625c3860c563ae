-- One day, or the first and the last. The heading has none if they are only the days of processing.
SELECT array_join(array_distinct(ends), ' – ') AS days,
       CASE WHEN NOT EXISTS (SELECT * FROM undated) THEN array_join(ends, if(language = 'ru', ' – ', ' to '))
            WHEN language = 'ru' THEN 'без даты' ELSE 'no date' END AS heading
FROM (SELECT language, transform(array(from_day, to_day), day -> date_format(day, if(language = 'ru', 'dd.MM.yyyy', 'yyyy-MM-dd'))) AS ends
      FROM report)
