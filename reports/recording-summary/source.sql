-- Names of the files, without folder and ending.
SELECT regexp_replace(file, '^.*/|[.][^.]*$', '') AS name FROM files WHERE status = 'sealed'
