-- One row, with the pattern of all times. Times without a date count from 1970-01-01.
SELECT number, undated,
       CASE WHEN undated THEN '' WHEN language = 'ru' THEN 'dd.MM.yyyy ' ELSE 'yyyy-MM-dd ' END
       || 'HH:mm:ss' || if(decimals > 0, if(language = 'ru', ',', '.') || repeat('S', decimals), '') AS pattern
FROM (SELECT max(all_recordings) AS number, max(decimals) AS decimals, CAST(max(begins) AS DATE) = DATE '1970-01-01' AS undated
      FROM recordings)
CROSS JOIN report
