SELECT remark FROM mixed_units JOIN column_labels USING (column_name) WHERE channel_no IS NOT NULL ORDER BY channel_no
