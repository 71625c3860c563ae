-- Rules of a dataset's SQL keep the names that their author gave them.
WITH russian (rule, words) AS (
  VALUES ('required', 'нет значения'), ('type', 'тип значения'), ('pattern', 'образец'), ('minimum', 'минимум'),
         ('maximum', 'максимум'), ('enum', 'список значений'), ('encoding', 'кодировка'), ('columns', 'число полей'),
         ('quote', 'кавычки'), ('unique', 'повтор'), ('sameKey', 'повтор ключа')
), counted AS (
  SELECT column_name, max(column_title) AS column_title, rule, count(*) AS number, min_by(explanation, line) AS example
  FROM rejects GROUP BY column_name, rule
)
SELECT coalesce(label, column_title) AS column_name, if(language = 'ru', coalesce(words, rule), rule) AS rule, number, example
FROM counted LEFT JOIN column_labels USING (column_name) LEFT JOIN russian USING (rule) CROSS JOIN report
ORDER BY number DESC, 1, 2 LIMIT 100
