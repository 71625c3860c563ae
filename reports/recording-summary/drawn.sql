-- The channels that have a chart.
SELECT channel_no, unit, name_and_unit FROM channels WHERE highest IS NOT NULL
