-- A row if phases does not list all.
SELECT all_phases AS number FROM phases WHERE phase_no = 1 AND all_phases > 200
