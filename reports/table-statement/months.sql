-- Its first column ties the items to their month. Rows without a date come last.
SELECT month, currency_no,
       CASE WHEN month IS NULL THEN if(language = 'ru', 'Без даты', 'No date')
            WHEN language = 'ru' THEN elt(month(month), 'Январь', 'Февраль', 'Март', 'Апрель', 'Май', 'Июнь', 'Июль', 'Август',
                                          'Сентябрь', 'Октябрь', 'Ноябрь', 'Декабрь') || ' ' || year(month)
            ELSE date_format(month, 'MMMM yyyy') END || coalesce(', ' || currency, '') AS name,
       if(count(DISTINCT unit_no) = 1, sum(quantity), NULL) AS quantity
FROM items CROSS JOIN report GROUP BY month, currency_no, currency, language ORDER BY currency_no, month NULLS LAST
