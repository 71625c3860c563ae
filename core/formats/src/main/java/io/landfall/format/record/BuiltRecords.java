package io.landfall.format.record;

import java.util.List;

/** A reader whose records come from a {@link RecordBuilder}. Its format has no schema, so no field is missing. */
public interface BuiltRecords extends RecordReader {
    RecordBuilder record();

    @Override
    default List<String> fields() {
        return record().paths().names();
    }

    @Override
    default List<String> unexpected() {
        return record().unexpected();
    }

    @Override
    default List<String> missing() {
        return List.of();
    }
}
