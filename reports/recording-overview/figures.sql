-- A figure has six channels at most.
SELECT DISTINCT (channel_no - 1) DIV 6 AS figure FROM channels ORDER BY figure
