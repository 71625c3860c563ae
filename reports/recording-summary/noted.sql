-- The date that came with the file, for a recording that has only times of day.
SELECT shown AS day FROM parameter_labels WHERE lower(label) IN ('date', 'flight date', 'дата', 'дата полёта', 'дата полета')
