package io.landfall.contract.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.message.Message;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditsTest {
    private static final String SHOP = """
            # Kept by the office
            apiVersion: v3.1.0
            kind: DataContract
            id: shop
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: receipt, logicalType: string, primaryKey: true, required: true}
                  - {name: day, logicalType: date, logicalTypeOptions: {format: dd.MM.yyyy}}
                  - name: pieces
                    physicalName: Штук
                    logicalType: integer # 1 to 40
                    logicalTypeOptions: {minimum: 1}
                    quality: [{metric: nullValues, mustBe: 0}]
                  - {name: item, logicalType: string}
            customProperties:
              - {property: landfall.publish, value: {files: [xlsx], month: day}}
              - {property: landfall.report, value: {form: table-summary, columns: {time: day, category: item}}}
            """;

    private static byte[] edited(byte[] document, String edits) {
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(Edit.parse("[" + edits.replace('\'', '"') + "]"), editor);
        return editor.document();
    }

    private static byte[] shop() {
        return SHOP.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'set':'title','to':'Shop: #1'} | Name: Shop: #1
            {'column':'pieces','set':'title','to':'no'} | 'Штук' · Name: no
            {'column':'pieces','set':'type','to':'decimal(18,3)'} | 'Штук' · Type: number, 3 decimal places
            {'column':'pieces','set':'type','to':'string'} | 'Штук' · Type: text; 'Штук' · At least: no
            {'column':'pieces','set':'required','to':false} | 'Штук' · A value is required: no
            {'column':'pieces','set':'maximum','to':'100'} | 'Штук' · At most: 100
            {'column':'item','set':'allowed','to':['007','','a, b','007']} | 'item' · Allowed values: 007, a, b
            {'column':'item','set':'aliases','to':['Товар']} | 'item' · Other headers: Товар
            {'column':'till','set':'header','to':'Касса'} | New column 'Касса'; 'Касса' · Type: text
            {'column':'item','set':'header','to':''} | The column 'item' is dropped; Columns that are left out: item
            {'set':'key','to':['item']} | Key: item; 'item' · A value is required: yes
            {'column':'pieces','set':'replacements','to':[{'value':'?','by':''}]} | 'Штук' · Replacements: '?' → ''
            {'set':'delivery','to':['item','day']} | What identifies a delivery: item, day
            {'set':'unusual','to':'hold'} | If a file looks unusual: hold it until someone decides
            {'set':'after','to':'archive'} | When a file is stored, its source in the inbox: is moved to the folder .archive
            {'set':'after','to':'delete'} | When a file is stored, its source in the inbox: is deleted; Landfall keeps its copy
            {'set':'same-key','to':'last'} | If two files have the same key: the newer row counts
            {'set':'month','to':''} | Monthly workbooks, by the column: no
            {'set':'senders','to':[{'name':'Юг','column':'receipt','startsWith':'Ю-'}]} | Senders: Юг
            """)
    void changesOneThingAndKeepsTheComments(String edits, String words) {
        byte[] after = edited(shop(), edits);

        assertThat(Message.all(EditWords.between(new Attributes(shop()), new Attributes(after)))
                        .english())
                .isEqualTo(words);
        assertThat(after).asString(StandardCharsets.UTF_8).contains("# Kept by the office", "# 1 to 40");
        assertThat(edited(after, edits)).isEqualTo(after);
    }

    @Test
    void setsAndRemovesASignAndKeepsItsColumnOfWords() {
        byte[] signed = edited(
                shop(), "{'column':'pieces','set':'sign','to':{'column':'item','negative':['out'],'positive':['in']}}");

        assertThat(Message.all(EditWords.between(new Attributes(shop()), new Attributes(signed)))
                        .english())
                .isEqualTo("'Штук' · Sign from another column: negative where item is out, positive where it is in");
        ContractEditor again = new ContractEditor(shop());
        Edits.apply(new Attributes(signed).since(new Attributes(shop())), again);
        assertThat(again.document()).isEqualTo(signed);
        assertThat(edited(signed, "{'column':'pieces','set':'sign','to':false}"))
                .isEqualTo(shop());
        assertThat(new ContractEditor(edited(signed, "{'column':'pieces','set':'type','to':'string'}"))
                        .contract()
                        .get(ContractKeys.SIGN))
                .isEmpty();
        for (String edit : List.of("'header','to':''", "'type','to':'integer'")) {
            assertThatThrownBy(() -> edited(signed, "{'column':'item','set':" + edit + "}"))
                    .hasMessageContaining("item gives Штук its sign");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pieces  | day  | in   | must stay a column of texts
            pieces  | none | in   | must name a column of the type string
            pieces  | item | OUT. | is negative too
            receipt | item | in   | is for a column of numbers
            """)
    void refusesASignThatCannotWork(String amount, String side, String positive, String problem) {
        String edit = "{'column':'%s','set':'sign','to':{'column':'%s','negative':['out'],'positive':['%s']}}"
                .formatted(amount, side, positive);

        assertThatThrownBy(() -> new ContractEditor(edited(shop(), edit)).contract())
                .hasMessageContaining(problem);
    }

    @Test
    void addsUpTheChosenColumnsAsLongAsTheyAreNumbers() {
        ContractEditor editor = new ContractEditor("""
                apiVersion: v3.1.0
                kind: DataContract
                id: sales
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: boxes, logicalType: integer}
                      - {name: amount, logicalType: number}
                """.getBytes(StandardCharsets.UTF_8));
        Edits.apply(List.of(Edit.of("", Attribute.SUMS, List.of("boxes", "amount"))), editor);
        assertThat(editor.contract().overview().sums()).containsExactly("amount", "boxes");
        Edits.apply(
                List.of(Edit.of("boxes", Attribute.TYPE, "string"), Edit.of("", Attribute.CATEGORY, "boxes")), editor);
        assertThat(editor.contract().overview())
                .isEqualTo(new OverviewColumns(Optional.empty(), List.of("amount"), Optional.of("boxes")));
        Edits.apply(
                List.of(Edit.of("", Attribute.SUMS, List.of()), Edit.of("", Attribute.REPORT_LANGUAGE, "ru")), editor);
        assertThat(editor.contract().overview().sums()).isEmpty();
        assertThat(editor.contract().report().orElseThrow().language()).contains("ru");
    }

    @Test
    void expectsFilesAndStopsExpectingThem() {
        byte[] after = edited(
                shop(), "{'set':'expected','to':{'every':'month','days':'5','time':'18:00','zone':'Europe/Moscow'}}");

        assertThat(new ContractEditor(after)
                        .contract()
                        .arrival()
                        .deliveries()
                        .orElseThrow()
                        .on(LocalDate.of(2026, 2, 10))
                        .due())
                .isEqualTo("2026-03-05T15:00:00Z");
        assertThat(edited(after, "{'set':'expected','to':''}")).isEqualTo(shop());
    }

    @Test
    void takesAColumnWithoutDatesOutOfReportsAndMonths() {
        assertThat(edited(shop(), "{'column':'day','set':'type','to':'string'}"))
                .asString(StandardCharsets.UTF_8)
                .contains("{name: day, logicalType: string}", "{files: [xlsx]}", "columns: {category: item}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            null | must be a JSON list
            {'set':'title'} | must be a JSON list
            {'set':'type','to':'date'} | must be a JSON list
            {'set':'title','to':['a']} | 'title' can't be
            {'set':'senders','to':[1]} | needs a name
            {'set':'key','to':['gone']} | no column 'gone'
            {'set':'month','to':'item'} | has no dates
            {'column':'item','set':'required','to':'maybe'} | 'required' can't be
            {'column':'receipt','set':'header','to':''} | is in the key
            {'column':'receipt','set':'required','to':false} | is in the key
            {'column':'item','set':'aliases','to':['штук']} | belongs to the column 'Штук'
            {'column':'pieces','set':'maximum','to':'1,200'} | must be a number
            {'column':'pieces','set':'maximum','to':'0'} | above the largest
            {'column':'pieces','set':'type','to':'money'} | Штук:
            """)
    void saysWhatIsWrong(String edits, String reason) {
        assertThatThrownBy(() -> edited(shop(), edits))
                .isInstanceOf(InvalidEditException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"2,5|decimal(18,3)", "1 200.1234|decimal(18,4)", "0.123456789|number", "ten|", "2 kg|"})
    void proposesAWiderTypeOnlyForNumbers(String value, String type) {
        Message reason = Message.of("row.integer").with("column", "Штук").with("value", value);
        assertThat(FileHints.widerTypes(List.of(reason)).get("Штук")).isEqualTo(type);
    }

    @Test
    void changesTheAllowedValuesInAnEnumAndKeepsItsLabels() {
        byte[] before = SHOP.replace("v3.1.0", "v3.2.0")
                .replace("{name: item,", "{name: item, enum: [{value: tea, label: Green}, {value: salt}],")
                .getBytes(StandardCharsets.UTF_8);
        byte[] after = edited(before, "{'column':'item','set':'allowed','to':['tea','007']}");

        assertThat(ContractReader.read("shop.odcs.yaml", after).columns().get(3).allowed())
                .containsExactly("tea", "007");
        assertThat(after).asString(StandardCharsets.UTF_8).contains("Green");
        assertThat(edited(after, "{'column':'item','set':'allowed','to':[]}"))
                .asString(StandardCharsets.UTF_8)
                .doesNotContain("enum");
    }
}
