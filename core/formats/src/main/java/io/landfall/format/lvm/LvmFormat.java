package io.landfall.format.lvm;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.text.TextCharset;
import io.landfall.format.text.TextLines;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** LabVIEW's measurement text: settings, then segments that each have a header and a line for each sample. */
public final class LvmFormat implements Format {
    private static final Pattern HEAD =
            Pattern.compile("LabVIEWMeasurement,*+(Writer_|Reader_|Separator|X_Columns|Descr|\\*).*");

    @Override
    public FileFormat id() {
        return FileFormat.LVM;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return HEAD.matcher(Format.printableFrom("L", head)).matches();
    }

    @Override
    public boolean hasEnd(Optional<Trailer> trailer) {
        return false;
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) {
        return Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return new LvmReader(lines(container, entry, syntax), contract);
    }

    /** The settings above the first segment, such as operator and date. */
    public static Map<String, String> parameters(Container container, int entry, Syntax syntax) throws IOException {
        try (LvmLines lines = lines(container, entry, syntax)) {
            return lines.settings();
        }
    }

    private static LvmLines lines(Container container, int entry, Syntax syntax) throws IOException {
        String charset = syntax.signs();
        if (charset.isEmpty()) {
            try (InputStream in = container.open(entry)) {
                charset = TextCharset.find(CsvDialect.FIND_CHARSET, in, List.of());
            }
        }
        return new LvmLines(new TextLines(container.open(entry), charset));
    }
}
