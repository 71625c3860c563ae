package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BinaryWorkbookTest {
    private static final int BOLD = 1;
    private static final int DATE = 2;

    private final ByteArrayOutputStream part = new ByteArrayOutputStream();

    /** Writes a record of integers, doubles, texts and bytes. */
    private void record(int type, Object... fields) {
        byte[] bytes = new byte[127];
        ByteBuffer data = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (Object field : fields) {
            switch (field) {
                case Integer number -> data.putInt(number);
                case Double number -> data.putDouble(number);
                case String text -> data.putInt(text.length()).put(text.getBytes(StandardCharsets.UTF_16LE));
                default -> data.put((byte[]) field);
            }
        }
        part.writeBytes(new byte[] {(byte) (type | 0x80), (byte) (type >> 7), (byte) data.position()});
        part.write(bytes, 0, data.position());
    }

    @BeforeEach
    void writeSheetsStylesAndHeader() {
        record(156, 0, 1, "worksheet", "Stock");
        record(156, 1, 2, "worksheet", "Hidden");
        record(144);
        record(19, new byte[1], "Item");
        record(43, 0, 400);
        record(43, 0, 700);
        record(617);
        record(47, 0, 0, 0);
        record(47, 0, 1, 0);
        record(47, 14 << 16, 0, 0);
        record(618);
        record(0, 0, 0, 0);
        record(7, 0, BOLD, 0);
        record(6, 1, BOLD, "Weight");
        record(17, BOLD, "Day");
    }

    private void item(int row, int outline, String name, double weight) {
        record(0, row, 0, outline << 24);
        record(6, 0, 0, name);
        record(5, 1, 0, weight);
    }

    /** One part serves as all, since their records differ. */
    private Reading read() throws IOException {
        byte[] relations = Reading.utf8(Stream.of("officeDocument", "worksheet", "sharedStrings", "styles")
                .map(type -> "<Relationship Id='" + type + "' Type='/" + type + "' Target='a.bin'/>")
                .collect(Collectors.joining("", "<r>", "</r>")));
        byte[] file = Reading.zip(Map.of(
                "[Content_Types].xml",
                new byte[0],
                "_rels/.rels",
                relations,
                "_rels/a.bin.rels",
                relations,
                "a.bin",
                part.toByteArray()));
        return Reading.of(Reading.draft(Reading.file("a.xlsb", file)).contract(), file, Map.of());
    }

    @Test
    void keepsARaisedDigitOutOfItsNumber() throws IOException {
        record(43, 0, 400 + (1 << 16));
        record(19, new byte[] {1}, "571", 1, 2 + (2 << 16));
        item(1, 0, "Tea", 15);
        record(0, 2, 0, 0);
        record(6, 0, 0, "Rice");
        record(7, 1, 0, 1);
        record(0, 3, 0, 0);
        record(6, 0, 0, "Oats");
        record(62, 1, 0, new byte[] {1}, "342", 1, 2 + (2 << 16));
        record(146);
        assertThat(read().rows()).containsExactly("Tea|15|", "Rice|57|", "Oats|34|");
    }

    @Test
    void readsDatesAndMergesAndLeavesOutASumAndAHiddenSheet() throws IOException {
        item(1, 0, "Чай", 1.5);
        record(2, 2, DATE, 45_658 * 4 + 2);
        item(2, 0, "Rice", 2.5);
        record(0, 3, 0, 0);
        record(6, 0, 0, "Both");
        record(9, 1, 0, 4.0, new byte[2], 17, new byte[] {0x25}, 1, 2, 0xC001C001, 0x1019);
        record(146);
        record(176, 1, 2, 2, 2);
        assertThat(read().rows()).containsExactly("Чай|1.5|2025-01-01", "Rice|2.5|2025-01-01");
    }

    @Test
    void makesAColumnOfTheOutline() throws IOException {
        item(1, 0, "Drinks", 136.75);
        item(2, 1, "Tea", 111.5);
        item(3, 1, "Milk", 25.25);
        item(4, 0, "Grain", 389.75);
        item(5, 1, "Rice", 341.25);
        item(6, 1, "Oats", 48.5);
        record(146);
        assertThat(read().rows())
                .containsExactly("Tea|111.5||Drinks", "Milk|25.25||Drinks", "Rice|341.25||Grain", "Oats|48.5||Grain");
    }

    @Test
    void refusesASheetWithoutItsEnd() {
        item(1, 0, "Tea", 1.5);
        assertThatThrownBy(this::read)
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("save it again");
    }
}
