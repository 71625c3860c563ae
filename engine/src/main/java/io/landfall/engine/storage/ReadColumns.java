package io.landfall.engine.storage;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.engine.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.hadoop.ParquetReader;
import org.apache.parquet.hadoop.api.ReadSupport;
import org.apache.parquet.hadoop.example.GroupReadSupport;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/** Reads some columns of all stored rows of a file, without keeping them. */
public final class ReadColumns {
    private ReadColumns() {}

    /** Passes each row on as texts, in the order of the names. A column that the file lacks is empty. */
    public static void each(Hdfs hdfs, LedgerEntry entry, List<String> names, Consumer<List<Optional<String>>> taker)
            throws IOException {
        for (Part part : entry.parts(Part.Kind.CURATED).stream().distinct().toList()) {
            MessageType whole = PartFooter.read(hdfs, part.path()).schema();
            List<Type> fields = whole.getFields().stream()
                    .filter(field -> names.contains(field.getName())
                            || List.of(PartSchema.FILE_ID, PartSchema.GENERATION)
                                    .contains(field.getName()))
                    .toList();
            MessageType wanted = new MessageType(whole.getName(), fields);
            List<Function<Group, Optional<String>>> cells =
                    names.stream().map(name -> cell(wanted, name)).toList();
            Configuration configuration = new Configuration(hdfs.configuration());
            configuration.set(ReadSupport.PARQUET_READ_SCHEMA, wanted.toString());
            try (ParquetReader<Group> rows = ParquetReader.builder(new GroupReadSupport(), hdfs.path(part.path()))
                    .withConf(configuration)
                    .withFilter(ReadSample.rowsOf(entry.file()))
                    .build()) {
                for (Group next = rows.read(); next != null; next = rows.read()) {
                    Group row = next;
                    taker.accept(cells.stream().map(cell -> cell.apply(row)).toList());
                }
            }
        }
    }

    private static Function<Group, Optional<String>> cell(MessageType schema, String name) {
        return schema.containsField(name)
                ? SampleRows.textOf(schema.getType(name).asPrimitiveType(), schema.getFieldIndex(name))
                : row -> Optional.empty();
    }
}
