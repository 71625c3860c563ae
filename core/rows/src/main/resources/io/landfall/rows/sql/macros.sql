-- Steps that many tables need. Those that look at other rows need _row to know their order.
CREATE MACRO parameter(key) AS getvariable('parameters')[key];
CREATE MACRO rolling(x, n, _row) AS avg(x) OVER (ORDER BY _row ROWS BETWEEN n - 1 PRECEDING AND CURRENT ROW);
CREATE MACRO smooth(x, n, _row) AS avg(x) OVER (ORDER BY _row ROWS BETWEEN n // 2 PRECEDING AND n // 2 FOLLOWING);
CREATE MACRO near
  (x, _row) AS median(x) OVER (ORDER BY _row ROWS BETWEEN 5 PRECEDING AND 5 FOLLOWING),
  (x, n, _row) AS median(x) OVER (ORDER BY _row ROWS BETWEEN n // 2 PRECEDING AND n // 2 FOLLOWING);
CREATE MACRO despike
  (x, jump, _row) AS CASE WHEN abs(x - near(x, _row)) > jump THEN near(x, _row) ELSE x END,
  (x, jump, n, _row) AS CASE WHEN abs(x - near(x, n, _row)) > jump THEN near(x, n, _row) ELSE x END;
CREATE MACRO section(x, _row) AS row_number() OVER (ORDER BY _row) - row_number() OVER (PARTITION BY x ORDER BY _row);
CREATE MACRO is_first(key, _row) AS row_number() OVER (PARTITION BY key ORDER BY _row) = 1;
-- Windows can't be nested, so midnights can't be counted in one term: a clock is placed in the 24 hours that begin a minute
-- before the first one. The minute allows for rows that are slightly out of order.
CREATE MACRO _landfall_after(day, clock, begun) AS CAST(day AS DATE) + CAST(clock AS TIME)
  - to_days(CAST(floor((epoch(CAST(clock AS TIME)) - epoch(CAST(begun AS TIME)) + 60) / 86400) AS INTEGER));
CREATE MACRO _landfall_moment(day, clock, previous, begun) AS CASE
  WHEN _landfall_after(day, clock, begun) < _landfall_after(day, previous, begun) - INTERVAL 1 HOUR
  THEN error('moment: ' || clock || ' follows ' || previous || ', so the rows are out of order or cover more than 24 hours')
  ELSE _landfall_after(day, clock, begun) END;
CREATE MACRO moment
  (day, clock) AS CAST(day AS DATE) + CAST(clock AS TIME),
  (day, clock, _row) AS _landfall_moment(day, clock,
    lag(clock IGNORE NULLS) OVER (PARTITION BY day ORDER BY _row),
    first_value(clock IGNORE NULLS) OVER (PARTITION BY day ORDER BY _row));
CREATE MACRO mask(x, n) AS repeat('*', greatest(length(x::VARCHAR) - n, 0)) || right(x::VARCHAR, n);
