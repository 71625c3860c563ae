package io.landfall.bot.page.formula;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.json.Json;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fills in small forms one after the other, as the page does: only the list of changes lasts from one to the next. */
final class ItemEditsTest {
    private static final byte[] PUMP = """
            apiVersion: v3.1.0
            kind: DataContract
            version: 1.0.0
            status: active
            id: pump
            schema:
              - name: rows
                properties:
                  - {name: flow, physicalName: Flow, logicalType: number}
                  - {name: head, physicalName: "Head [m]", logicalType: number}
            """.getBytes(StandardCharsets.UTF_8);

    private String changes = "[]";
    private Texts texts = Texts.in("en");

    @BeforeEach
    void makesItARecording() {
        send("kind=time&recording=true&rate=50");
        send("kind=channels&channel=flow");
    }

    @Test
    void ticksNewComputedAndLimitedChannelsButNoTexts() {
        send("kind=formula&title=Power&formula=[Flow] * [Head]&inferred=number");
        send("kind=formula&title=State&formula='on'&inferred=string");
        send("kind=limit&column=head&atMost=40");

        assertThat(Recording.of(contract()).orElseThrow().plots()).containsExactly("flow", "power", "head");
    }

    @Test
    void addsUpAComputedAmountOfATableButNoPrice() {
        changes = Json.text(List.of(Edit.of("", Attribute.SUMS, List.of("flow"))));
        send("kind=formula&title=Price&formula=[Head] / 10&inferred=number");
        send("kind=formula&title=Amount&formula=[Flow] * [Price]&inferred=number");
        assertThat(contract().overview().sums()).containsExactly("amount", "flow");

        send("kind=formula&key=amount&remove=true");
        assertThat(contract().overview().sums()).containsExactly("flow");
    }

    @Test
    void aLimitFollowsItsFigureAndKeepsIt() {
        send("kind=figure&figure=Peak&formula=MAX([Flow])");
        send("kind=limit&formula=[Peak]&atLeast=1,5&atMost=0.3 * [Rated flow]");
        send("kind=figure&key=0&figure=Top&formula=MAX([Flow])");

        ShownItems items = new ShownItems(unsaved().now(), texts);
        ShownItems.Item limit = items.of(ItemKind.LIMIT).get(0);
        assertThat(limit.title()).isEqualTo("Top (at least 1.5, at most 0.3 * [Rated flow])");
        assertThat(limit.fields()).containsEntry("formula", "[Top]").containsEntry("atMost", "0.3 * [Rated flow]");
        assertThat(items.formOf(ItemKind.LIMIT, limit)).isEqualTo("figure-limit");
        assertThatThrownBy(() -> send("kind=figure&key=0&remove=true"))
                .hasMessageContaining("A limit uses this figure");
    }

    @Test
    void formulasAndLimitsFollowWhatIsRenamedBeforeItIsSaved() {
        send("kind=formula&title=Power&formula=[Flow] * 2");
        send("kind=phases&title=Mode&was=&phase=idle&when=[Power] < 1&was=&phase=busy&when=");
        send("kind=limit&column=power&atMost=9&phase=busy");
        send("kind=formula&key=power&title=Output&formula=[Flow] * 2");
        send("kind=phases&key=mode&title=Mode&was=idle&phase=idle&when=[Output] < 1&was=busy&phase=load&when=");

        assertThat(contract().evaluation().withInputs("mode")).containsExactly("mode", "power", "flow");
        assertThat(contract().evaluation().limits().get(0).phase()).contains("load");
        assertThat(Recording.of(contract()).orElseThrow().phase()).contains("mode");
        assertThatThrownBy(() -> send("kind=phases&key=mode&remove=true")).hasMessageContaining("“load”");
    }

    @Test
    void whatIsRemovedAgainLeavesNoChange() {
        send("kind=formula&title=Power&formula=[Flow] * 2");
        send("kind=phases&title=Mode&was=&phase=idle&when=[Power] < 1");
        send("kind=spikes&column=flow&jump=5&rows=7");
        send("kind=spikes&key=flow&column=head&jump=5&rows=7");
        send("kind=bounds&column=flow&atLeast=0");
        send("kind=limit&column=power&atMost=9");
        send("kind=rule&formula=[Flow] > 0&broken=warn");
        Stream.of(
                        "rule&key=0",
                        "limit&key=0",
                        "bounds&key=flow",
                        "spikes&key=head",
                        "phases&key=mode",
                        "formula&key=power")
                .forEach(item -> send("remove=true&kind=" + item));
        send("kind=time");

        assertThat(changes).isEqualTo("[]");
    }

    @Test
    void onlyBoundsRejectRows() {
        texts = Texts.in("ru");
        send("kind=limit&column=flow&atMost=2,5");
        send("kind=bounds&column=head&atMost=1 200");

        assertThat(contract().evaluation().limits())
                .extracting(Limit::atMost)
                .containsExactly(Optional.of(new BigDecimal("2.5")));
        assertThat(contract().columns().get(0).maximum()).isEmpty();
        assertThat(contract().columns().get(1).maximum().orElseThrow()).isEqualByComparingTo("1200");
    }

    @Test
    void aLimitTakesItsGapAndADecimalCommaInEnglishToo() {
        send("kind=limit&column=flow&atMost=10,0&gap=0,250");

        Limit limit = contract().evaluation().limits().get(0);
        assertThat(limit.atMost().orElseThrow()).isEqualByComparingTo("10");
        assertThat(limit.gap().orElseThrow()).isEqualByComparingTo("0.25");
    }

    @Test
    void figuresFollowNewNamesAndKeepWhatTheyUse() {
        send("kind=formula&title=Power&formula=[Flow] * [Head]&inferred=number");
        send("kind=figure&figure=Peak&formula=MAX([Power])");
        send("kind=figure&figure=Reserve&formula=90 - [Peak]");
        send("kind=figure&key=0&figure=Top&formula=MAX([Power])");

        assertThat(contract().overview().summaries().figures())
                .containsExactly(new NamedFigure("Top", "MAX([Power])"), new NamedFigure("Reserve", "90 - [Top]"));
        assertThatThrownBy(() -> send("kind=figure&key=0&remove=true")).hasMessageContaining("“Reserve” uses this one");
        assertThatThrownBy(() -> send("kind=formula&key=power&remove=true")).hasMessageContaining("Top");
    }

    @Test
    void repeatsAFormulaSpikesAndALimitForFurtherChannels() {
        send(
                "kind=formula&column=flow&also=flow&also=head&title=Flow zeroed&formula=[flow] - MIN([Flow])&inferred=integer");
        send("kind=spikes&column=flow&also=head&jump=5&rows=7");
        send("kind=limit&column=head&atMost=3");
        send("kind=limit&column=flow&also=head&atMost=9");
        send("kind=limit&key=1&column=flow&also=head&atMost=9");

        assertThat(contract().evaluation().formulaOf("head_m_zeroed")).contains("[Head [m]]] - MIN([Head [m]]])");
        assertThat(unsaved().now().of("head_m_zeroed", Attribute.TYPE).text()).isEqualTo("number");
        assertThat(contract().evaluation().spikesOf("head").orElseThrow().rows())
                .isEqualTo(7);
        assertThat(unsaved().now().of(Attribute.LIMITS).to().valueStream())
                .extracting(limit -> limit.get("column").asText() + " " + limit.get("atMost"))
                .containsExactly("head 3", "flow 9", "head 9");
    }

    @Test
    void channelsKeepTheirUnitsWhenZeroedAndShareNoFactorOrBoundAcrossUnits() {
        send("kind=formula&title=Left&unit=bar&formula=[Flow]");
        send("kind=formula&title=Right&unit=MPa&formula=[Flow]");
        send("kind=formula&column=left&also=right&title=Left 0&unit=bar&formula=[Left] - 1");

        assertThat(unsaved().now().of("right_0", Attribute.UNIT).text()).isEqualTo("MPa");
        for (String form : List.of(
                "kind=formula&column=left&also=right&from=4.1&title=Left in kPa&unit=kPa&formula=[Left] * 100",
                "kind=limit&column=flow&also=left&also=right&atMost=2")) {
            assertThatThrownBy(() -> send(form)).hasMessageContaining("different units");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind=limit&column=flow&atMost=1,500 | is not a number
            kind=limit&column=flow&atLeast=3&atMost=2 | is above
            kind=limit&column=flow&atMost=2&seconds=-1 | above 0
            kind=bounds&column=flow | or both
            kind=spikes&column=flow&jump=1&rows=10 | odd number
            kind=formula&title=flow&formula=1 | Choose another name
            kind=formula&key=flow&remove=true | Load the page again
            kind=rule&key=3&remove=true | Load the page again
            kind=phases&title=Mode&was=&phase=a&when=&was=&phase=b&when= | needs a condition
            kind=limit&column=flow&atMost=2&gap=0 | above 0
            kind=formula&title=Level&formula=LOG([Flow]*2,5) | LOG([Flow]*2.5)
            kind=figure&figure=flow&formula=MAX([Flow]) | Choose another name
            kind=limit&column=flow&atMost=2 * [Head] | reads a column
            kind=formula&column=flow&also=head&title=Q&formula=[Flow] | must contain “Flow”
            kind=formula&column=flow&also=head&title=Flow 2&formula=[Head] | must use “Flow”
            kind=limit&column=flow&also=gone&atMost=2 | Load the page again
            kind=channels | at least one
            """)
    void refusesAWrongFieldWithItsRemedy(String fields, String reason) {
        assertThatThrownBy(() -> send(fields))
                .isInstanceOf(InvalidEditException.class)
                .hasMessageContaining(reason);
    }

    private void send(String query) {
        Map<String, List<String>> fields = Stream.of(query.split("&", -1))
                .map(field -> field.split("=", 2))
                .collect(Collectors.groupingBy(
                        field -> field[0], Collectors.mapping(field -> field[1], Collectors.toList())));
        UnsavedContract contract = unsaved();
        contract.apply(ItemEdits.of(new ItemForm(fields, texts), contract.now(), List.of())
                .edits());
        contract.apply(FurtherChannels.of(new ItemForm(fields, texts), contract.now()));
        changes = contract.changes();
    }

    private UnsavedContract unsaved() {
        UnsavedContract contract = new UnsavedContract(PUMP);
        contract.apply(Edit.parse(changes));
        return contract;
    }

    private DatasetContract contract() {
        return unsaved().now().contract();
    }
}
