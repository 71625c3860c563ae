-- Each limit with what was measured of it.
SELECT *, worst_digits AS digits, 100 * measured_share AS measured FROM run_limits
