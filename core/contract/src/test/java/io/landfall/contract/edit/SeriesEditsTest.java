package io.landfall.contract.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.preset.SeriesDefaults;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.KeyScope;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The series and the ids of senders, as they are declared and edited. */
class SeriesEditsTest {
    private static ContractEditor shop(String... properties) {
        return new ContractEditor(("""
                apiVersion: v3.1.0
                kind: DataContract
                id: shop
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: receipt, logicalType: string}
                      - {name: day, logicalType: date}
                customProperties:
                  - {property: landfall.after, value: keep}
                """
                        + Stream.of(properties)
                                .map(each -> "  - {property: landfall." + each.replaceFirst(": ", ", value: ") + "}\n")
                                .collect(Collectors.joining()))
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Also requires that a command which comes twice changes nothing more. */
    private static DatasetContract edit(ContractEditor editor, String edits) {
        List<Edit> parsed = Edit.parse("[" + edits.replace('\'', '"') + "]");
        Edits.apply(parsed, editor);
        ContractEditor again = new ContractEditor(editor.document());
        Edits.apply(parsed, again);
        assertThat(again.document())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(new String(editor.document(), StandardCharsets.UTF_8));
        return editor.contract();
    }

    @Test
    void hasDefaultsByItsKind() {
        assertThat(shop().contract().series()).isEmpty();
        assertThat(shop("series: additions").contract().series())
                .contains(new SeriesRules(
                        Kind.ADDITIONS,
                        false,
                        KeyScope.DATASET,
                        DateSource.MODIFIED,
                        Optional.empty(),
                        Optional.empty()));
        assertThat(shop("series: {kind: snapshots, date: file, dateColumn: day}")
                        .contract()
                        .series())
                .contains(new SeriesRules(
                        Kind.SNAPSHOTS,
                        false,
                        KeyScope.SNAPSHOT,
                        DateSource.FILE,
                        Optional.of("day"),
                        Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            series: snapshot | must be one of additions, overlapping
            series: {date: file} | kind: is missing
            series: {kind: additions, keyscope: year} | did you mean keyScope
            series: overlapping | overlapping needs a key
            series: {kind: additions, complete: true} | for kind: overlapping only
            series: {kind: overlapping, complete: true, dateColumn: day} | dates the rows
            series: {kind: cumulative, dateColumn: day} | use kind: snapshots
            series: {kind: additions, dateColumn: receipt} | logicalType date or timestamp
            series: {kind: additions, date: rows, dateColumn: day} | is of no use
            series: {kind: additions, date: title} | needs landfall.reading: ask
            series: additions;delivery: [day] | contradicts landfall.series
            series: additions;duplicates: store | contradicts landfall.series
            senders: [{name: Nord, id: North}, {name: North}] | another sender's name
            """)
    void refusesWhatCannotHold(String properties, String problem) {
        assertThatThrownBy(shop(properties.split(";", -1))::contract).hasMessageContaining(problem);
    }

    @Test
    void seriesAndOlderPropertiesRemoveEachOther() {
        ContractEditor editor = shop("series: additions");
        DatasetContract older = edit(
                editor,
                "{'set':'key','to':['receipt']},{'set':'same-key','to':'last'},{'set':'delivery','to':['day']}");
        assertThat(older.series()).isEmpty();
        assertThat(SeriesDefaults.kind(older)).isEqualTo(Kind.OVERLAPPING);

        DatasetContract newer = edit(editor, "{'set':'series','to':{'kind':'overlapping'}}");
        assertThat(newer.arrival().publish().sameKey()).isEmpty();
        assertThat(newer.fileRules().delivery()).isEmpty();
        assertThat(edit(editor, "{'set':'same-key','to':''}").series().map(SeriesRules::kind))
                .contains(Kind.OVERLAPPING);
        assertThatThrownBy(() -> edit(editor, "{'set':'key','to':[]}")).hasMessageContaining("choose a key");
    }

    @Test
    void proposesToReplaceFilesOnlyWhereSenderAndPeriodMadeTheDelivery() {
        assertThat(SeriesDefaults.kind(shop("delivery: [day]").contract())).isEqualTo(Kind.CUMULATIVE);
        assertThat(SeriesDefaults.kind(shop("delivery: [day, receipt]").contract()))
                .isEqualTo(Kind.ADDITIONS);
        assertThat(SeriesDefaults.kind(shop().contract())).isEqualTo(Kind.ADDITIONS);
    }

    @Test
    void addsAndRemovesTheColumnForTheDate() {
        ContractEditor editor = shop();
        DatasetContract dated =
                edit(editor, "{'set':'series','to':{'kind':'snapshots','date':'file','dateColumn':'as_of'}}");
        assertThat(dated.overview().time()).contains("as_of");
        assertThat(dated.titleOf("as_of")).isEqualTo("Date of the file");
        assertThat(Message.inEnglish(
                        EditWords.between(new Attributes(shop().document()), new Attributes(editor.document()))))
                .contains("What each file has: the state on one date; the date of a file comes from its name");
        assertThat(edit(editor, "{'set':'series','to':''}")).isEqualTo(shop().contract());
    }

    @Test
    void aRenamedSenderKeepsIdFoldersAndAnswers() {
        ContractEditor editor = shop("senders: [{name: North}]");
        edit(editor, "{'set':'senders','to':[{'name':'Nord','id':'North'}]}");
        edit(editor, "{'set':'senders','to':[{'name':'Север','folder':'North'}]}");
        Senders senders = edit(editor, "{'set':'senders','to':[{'name':'South'},{'name':'Север'}]}")
                .senders();
        for (String name : List.of("North", "Nord", "Север")) {
            assertThat(senders.idOf(name)).isEqualTo("North");
            assertThat(senders.nameOf(name)).isEqualTo("Север");
            assertThat(senders.ofPath(name + "/a.csv")).contains("Север");
        }
        Map<String, String> answers = new LastingAnswers(List.of(new LastingAnswers.Lasting(
                        "decimal@1",
                        "",
                        ",",
                        Message.NONE,
                        Optional.empty(),
                        "anna",
                        Instant.EPOCH,
                        Optional.of("Nord"))))
                .forFile("a.csv");
        assertThat(LastingAnswers.forSender(answers, Optional.of("Север"), senders))
                .containsEntry("decimal@1", ",");
        assertThat(LastingAnswers.forSender(answers, Optional.of("South"), senders))
                .isEmpty();
        assertThatThrownBy(() -> edit(editor, "{'set':'senders','to':[{'name':'Север'},{'name':'Nord'}]}"))
                .hasMessageContaining("has or had");
    }

    @Test
    void anotherSenderInTheSamePlaceInheritsNothing() {
        assertThat(edit(shop("senders: [{name: North}]"), "{'set':'senders','to':[{'name':'West'}]}")
                        .senders()
                        .named("North"))
                .isEmpty();
    }
}
