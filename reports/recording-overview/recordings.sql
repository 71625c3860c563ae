-- One row for each recording. Its first column ties charts to it.
SELECT r._file_id, f.file, min(time) AS begins, max(time) - min(time) AS lasted, count(*) AS number,
       max(speed) AS top_speed, max(height) AS top_height, count(*) OVER () AS all_recordings,
       max(CASE WHEN micros % 1000000 = 0 THEN 0 WHEN micros % 100000 = 0 THEN 1 WHEN micros % 10000 = 0 THEN 2
                  WHEN micros % 1000 = 0 THEN 3 ELSE 6 END) AS decimals
FROM (SELECT _file_id, time, speed, height, unix_micros(CAST(time AS TIMESTAMP)) AS micros FROM rows) r
JOIN files f ON f._file_id = r._file_id AND f.status = 'sealed'
GROUP BY r._file_id, f.file ORDER BY begins, f.file LIMIT 200
