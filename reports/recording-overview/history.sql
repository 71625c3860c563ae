SELECT _file_id, channel_no, (channel_no - 1) DIV 6 AS figure, l.label_and_unit AS name, time, reading
FROM readings JOIN column_labels l USING (channel_no)
