package io.landfall.rows.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.Companion.Parameter;
import io.landfall.format.source.UnreadableFileException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterFileTest {
    private static final Companion RUN = new Companion(
            "run",
            ".yaml",
            true,
            List.of(
                    parameter("vehicle.id", true, "", "", "[A-Z]\\d+", List.of()),
                    parameter("limit", true, "0", "300.5", "", List.of()),
                    parameter("mode", false, "", "", "", List.of("road", "bench"))));

    @Test
    void givesEveryScalarByItsPath() throws Exception {
        assertThat(read("vehicle: {id: K17, tags: [a, b]}\nlimit: 120\nmode: road\nnone: null\n"))
                .isEqualTo(Map.of(
                        "run.vehicle.id", "K17",
                        "run.vehicle.tags.0", "a",
                        "run.vehicle.tags.1", "b",
                        "run.limit", "120",
                        "run.mode", "road"));
    }

    @Test
    void givesValuesAsTheyAreWritten() throws Exception {
        assertThat(read("vehicle: {id: K17, serial: 0012, release: 1.10, heated: yes}\nlimit: 1.2e2\n"))
                .containsEntry("run.vehicle.serial", "0012")
                .containsEntry("run.vehicle.release", "1.10")
                .containsEntry("run.vehicle.heated", "yes")
                .containsEntry("run.limit", "1.2e2");
        assertThatThrownBy(() -> read("vehicle: {id: K17}\nlimit: 1e3")).hasMessageContaining("1e3, more than 300.5");
        assertThatThrownBy(() -> read("vehicle: {id: K17}\nlimit: 1e999999999")).hasMessageContaining("not a number");
    }

    @Test
    void reportsEverythingThatIsWrongAtOnce() {
        assertThatThrownBy(() -> read("vehicle: {id: k17}\nlimit: 301\nmode: air\n"))
                .hasMessageContaining("a.yaml")
                .hasMessageContaining("'vehicle.id' is 'k17', which does not match [A-Z]\\d+")
                .hasMessageContaining("'limit' is 301, more than 300.5")
                .hasMessageContaining("'mode' is 'air', none of road, bench");
        assertThatThrownBy(() -> read("mode: road"))
                .hasMessageContaining("'vehicle.id' is missing")
                .hasMessageContaining("'limit' is missing");
        assertThatThrownBy(() -> read("vehicle: {id: K1}\nlimit: fast")).hasMessageContaining("not a number");
    }

    @Test
    void judgesALongValueUnderARepeatedGroup() throws Exception {
        Companion companion = new Companion(
                "run", ".yaml", true, List.of(parameter("parts", true, "", "", "K\\d+(;K\\d+)*", List.of())));
        byte[] longValue = ("parts: K1" + ";K123".repeat(20_000)).getBytes(StandardCharsets.UTF_8);
        assertThat(ParameterFile.read(companion, "a.yaml", longValue, "UTF-8")).containsOnlyKeys("run.parts");
    }

    @Test
    void refusesMoreThanManifestsAndLedgerShallKeep() throws Exception {
        String good = "vehicle: {id: K17}\nlimit: 120\n";
        String longest = "k".repeat(1_000 - "run.".length());
        assertThat(read(good + "? " + longest + "\n: 1\n")).containsEntry("run." + longest, "1");
        assertThatThrownBy(() -> read(good + "? " + longest + "k\n: 1\n"))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("a.yaml has a key of more than 1000 characters")
                .hasMessageContaining("run.kkk");
        assertThatThrownBy(() -> read(good + "? " + "k".repeat(500_000) + "\n: [" + "1,".repeat(200_000) + "1]\n"))
                .isInstanceOf(UnreadableFileException.class)
                .satisfies(refused -> assertThat(refused.getMessage()).hasSizeLessThan(300));

        String list = "list: [" + "1,".repeat(9_997) + "1]\n";
        assertThat(read(good + list)).hasSize(10_000);
        assertThatThrownBy(() -> read(good + list + "more: 1\n"))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("a.yaml holds more than 10000 values");
    }

    @Test
    void refusesWhatIsNoYamlAndWhatAttacksItsReader() {
        assertThatThrownBy(() -> read("a: [1, 2\nb: }"))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("no YAML in line");
        StringBuilder laughs = new StringBuilder("a0: &a0 [x,x,x,x,x,x,x,x,x]\n");
        for (int i = 1; i < 30; i++) {
            laughs.append("a%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ",").repeat(9) + "y"));
        }
        assertThatThrownBy(() -> read(laughs.toString())).isInstanceOf(UnreadableFileException.class);
        assertThatThrownBy(() -> read("[".repeat(5000))).isInstanceOf(UnreadableFileException.class);
        assertThatThrownBy(() -> ParameterFile.read(RUN, "a.yaml", new byte[] {'a', ':', (byte) 0xff}, "UTF-8"))
                .hasMessageContaining("UTF-8");
        assertThatThrownBy(() -> ParameterFile.read(RUN, "a.yaml", new byte[ParameterFile.MAX_BYTES + 1], "UTF-8"))
                .hasMessageContaining("longer than 1 MB");
    }

    @ParameterizedTest
    @CsvSource({
        "Полигон, windows-1251, UTF-8",
        "Омск, windows-1251, UTF-16LE",
        "Я, windows-1251, windows-1251",
        "Полигон, KOI8-R, KOI8-R",
        "Полигон, UTF-8, windows-1251",
        "Полигон, UTF-16, windows-1251",
        "Полигон, x-UTF-16LE-BOM, UTF-8",
        "Nürburgring, windows-1252, UTF-8"
    })
    void findsTheCharset(String place, String charset, String charsetOfFile) throws Exception {
        Companion plan = new Companion("plan", ".yaml", true, List.of());
        byte[] content = ("place: " + place + "\r\n").getBytes(Charset.forName(charset));

        assertThat(ParameterFile.read(plan, "a.yaml", content, charsetOfFile)).isEqualTo(Map.of("plan.place", place));
    }

    private static Map<String, String> read(String yaml) throws UnreadableFileException {
        return ParameterFile.read(RUN, "a.yaml", yaml.getBytes(StandardCharsets.UTF_8), "UTF-8");
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static Parameter parameter(
            String key, boolean required, String minimum, String maximum, String pattern, List<String> allowed) {
        return new Parameter(
                key,
                required,
                given(minimum).map(BigDecimal::new),
                given(maximum).map(BigDecimal::new),
                given(pattern),
                allowed);
    }
}
