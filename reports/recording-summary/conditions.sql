-- What came with the files, beside the fields of the form.
SELECT label AS name, shown AS value FROM parameter_labels WHERE field IS NULL
