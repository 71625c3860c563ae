-- What the person who signs must know about the total.
SELECT remark FROM omitted_rows WHERE reason <> 'waiting' -- the warnings list these
UNION ALL SELECT remark FROM excused
UNION ALL SELECT remark FROM warnings
UNION ALL SELECT if(language = 'ru', 'Суммы не подсчитаны: укажите столбец amount в свойстве landfall.report контракта.',
                    'No amounts are added: name the column amount under landfall.report in the contract.')
FROM heads CROSS JOIN report WHERE amount IS NULL
