-- For ./landfall bench --case big --sql testing/bench/rules.sql: two derived columns, and three rules across columns.
CREATE VIEW result AS
SELECT *, temperature * 1.8 + 32 AS fahrenheit, humidity / 100 * exp(temperature / 16) AS moisture FROM input;

CREATE VIEW rejected AS
SELECT _row, 'order' AS rule, 'numbers and times run apart' AS message FROM result
WHERE (id - 10000000) // 4 < epoch(taken_at) - epoch(TIMESTAMP '2026-01-01') - 1
UNION ALL
SELECT _row, 'steam', site || ' would boil' FROM result WHERE temperature > 100 AND humidity > 99
UNION ALL
SELECT _row, 'idle', sensor || ' is idle and hot' FROM result WHERE status = 'idle' AND fahrenheit > 200;
