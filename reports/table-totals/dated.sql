-- A row if the table has dates.
SELECT has_dates FROM sums_about WHERE has_dates
