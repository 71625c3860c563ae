-- No row if the table has no dates. Times without a date count from 1970-01-01.
SELECT * FROM (SELECT CAST(min(time) AS DATE) AS first_day, CAST(max(time) AS DATE) AS last_day FROM rows)
WHERE first_day <> DATE '1970-01-01' OR last_day > DATE '1970-01-02'
