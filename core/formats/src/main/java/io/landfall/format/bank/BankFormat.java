package io.landfall.format.bank;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.BuiltRecords;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;

/** The text {@code 1CClientBankExchange}, versions 1.01 to 1.03. Each document is a record. */
public final class BankFormat implements Format {
    /** A field that is added to each document: its amount, which is negative for a payment. */
    public static final String SIGNED = "СуммаСоЗнаком";

    static final String AMOUNT = "Сумма";

    private static final int EDGE = 512;

    /** Whether a field is an amount. Digits in any other are a code, and have letters or points in the next statement. */
    public static boolean isAmount(String field) {
        return field.contains(AMOUNT);
    }

    /** Whether a field is a date, although a statement may have none in it. */
    public static boolean isDate(String field) {
        return field.startsWith("Дата");
    }

    @Override
    public FileFormat id() {
        return FileFormat.BANK_EXCHANGE;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return Format.printableFrom("1", head).startsWith(BankSections.START);
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        byte[] head = upload.bytes().first(EDGE);
        Charset charset = Charset.forName(BankSections.charsetOf(head));
        return new String(head, charset).contains(BankSections.START)
                        && !new String(upload.bytes().last(EDGE), charset).contains(BankSections.END)
                ? Optional.of(Message.of("sections.incomplete").with("mark", BankSections.END))
                : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        return new Documents(
                BankStatement.ofAccounts(container, entry),
                new BankSections(container, entry),
                new RecordBuilder(contract, true));
    }

    private record Documents(BankStatement statement, BankSections sections, RecordBuilder record)
            implements BuiltRecords {
        @Override
        public boolean read(RecordSink sink) throws IOException {
            while (!sink.isFull()) {
                Optional<BankSections.Section> next = sections.next();
                if (next.isEmpty()) {
                    return false;
                }
                next.filter(BankSections.Section::isDocument).ifPresent(document -> emit(document, sink));
            }
            return true;
        }

        private void emit(BankSections.Section document, RecordSink sink) {
            document.fields().put(SIGNED, statement.signed(document));
            record.begin();
            record.startObject();
            document.fields().forEach((name, value) -> {
                record.name(name);
                if (value.isEmpty()) {
                    record.missing();
                } else {
                    record.text(value);
                }
            });
            record.endObject();
            record.finish(document.line(), sink);
        }

        @Override
        public void close() throws IOException {
            sections.close();
        }
    }
}
