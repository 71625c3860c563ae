-- Its first column ties the items to their month. Rows without a date come last.
SELECT DISTINCT month,
       CASE WHEN month IS NULL THEN if(language = 'ru', 'Без даты', 'No date')
            WHEN language = 'ru' THEN elt(month(month), 'Январь', 'Февраль', 'Март', 'Апрель', 'Май', 'Июнь', 'Июль', 'Август',
                                          'Сентябрь', 'Октябрь', 'Ноябрь', 'Декабрь') || ' ' || year(month)
            ELSE date_format(month, 'MMMM yyyy') END AS name
FROM items CROSS JOIN report ORDER BY month NULLS LAST
