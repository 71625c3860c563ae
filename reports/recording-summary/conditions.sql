-- What came with the files, beside aim and conclusion. Names lose the prefixes that Landfall gave them.
SELECT CASE WHEN (SELECT count(DISTINCT file) FROM parameters) > 1 THEN file || ': ' ELSE '' END
       || CASE WHEN name RLIKE '^title[.][0-9]+$' THEN if(r.language = 'ru', 'Заголовок', 'Heading')
               ELSE regexp_replace(name, '^(parameters|title)[.]', '') END AS name, value
FROM parameters CROSS JOIN report r WHERE NOT name LIKE '%.aim' AND NOT name LIKE '%.conclusion' ORDER BY position LIMIT 1000
