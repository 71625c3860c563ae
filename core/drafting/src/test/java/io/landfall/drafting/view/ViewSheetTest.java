package io.landfall.drafting.view;

import static io.landfall.drafting.view.Marked.at;
import static io.landfall.drafting.view.Marked.text;
import static io.landfall.drafting.view.Marked.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.Pointing.Kind;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViewSheetTest {
    private static final byte[] STOCK =
            text("Shop: Oslo//item,unit,n/East/fig,kg,12/nut,kg,31/West/oat,kg,4/Total,,47");

    private static String drafted(byte[] file) throws IOException {
        return Reading.draft(Reading.file("any.csv", file)).yaml();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    @Test
    void showsRolesAndSumsOfPlainAndPackedTexts() throws IOException {
        for (byte[] file : List.of(STOCK, gzip(STOCK), Reading.zip(Map.of("a.csv", STOCK)))) {
            Marked marked = Marked.proposal(file);

            assertThat(marked.roles()).isEqualTo("THGDDGDS");
            assertThat(marked.view().window().columns()).containsExactly("item", "unit", "n");
            assertThat(marked.view().result().orElseThrow().columns())
                    .extracting(SheetView.ResultColumn::sum)
                    .startsWith("", "", "47");
            assertThat(marked.view().edits()).isEmpty();
        }
    }

    @Test
    void showsTheGridOfAFileThatWaitsOrIsRefused() throws IOException {
        Marked waiting = Marked.dataset(drafted(STOCK), text("item,unit,n/fig,kg,1/nut,kg,2/Total,,9"));
        Marked refused = Marked.dataset(drafted(STOCK), text("who,age/Ann,3"));

        assertThat(waiting.view().question().orElseThrow().kind()).isEqualTo(Question.Kind.TOTAL);
        assertThat(waiting.roles()).isEqualTo("HDDS");
        assertThat(refused.view().refusal()).isPresent();
        assertThat(refused.roles()).isEqualTo("UU");
        assertThat(Marked.dataset(drafted(STOCK), text("item,unit,n/fig,kg,1/nut,kg,2,7/oat,kg,5"))
                        .roles())
                .isEqualTo("HDRD");
    }

    @Test
    void showsTheFirstAndLastLinesOfALargeText() throws IOException {
        byte[] large = text("item,n/" + ("fig".repeat(300) + ",1/").repeat(6_000) + "nut,1000000");
        for (byte[] file : List.of(large, gzip(large))) {
            SheetView view = Marked.proposal(file).view();
            SheetView.Result result = view.result().orElseThrow();

            assertThat(view.window().partial()).isTrue();
            assertThat(result.stored()).isLessThan(2_000);
            assertThat(result.columns().get(1).sum()).isEqualTo(String.valueOf(999_999 + result.stored()));
        }
    }

    @Test
    void aDatasetGetsColumnsForGroupsAndTitleCells() throws IOException {
        Marked marked = Marked.dataset(
                drafted(STOCK),
                STOCK,
                at(Kind.GROUP, 4),
                new Pointing(Kind.TITLE_COLUMN, "", List.of(1L), List.of(0), ""));

        assertThat(marked.next(text("Stock//Shop: Rome/item,unit,n/Coast/tea,kg,2/Total,,2")))
                .containsExactly("tea|kg|2|Coast|Rome");
    }

    @Test
    void savedAndUnsavedMarksCanBeRemoved() throws IOException {
        byte[] file = text("item,n/fig,1/sample,5/nut,2");
        Marked marked = Marked.dataset(drafted(file), file, at(Kind.NO_DATA, 3));
        Pointing unmark = value(Kind.UNMARK, marked.view().marks().get(0).id());

        assertThat(marked.next(file)).containsExactly("fig|1", "nut|2");
        assertThat(Reading.of(marked.contract(), file, Map.of()).notes()).anyMatch(note -> note.contains("sample"));
        assertThat(Marked.dataset(marked.yaml(), file, unmark).next(file)).hasSize(3);
        assertThat(Marked.dataset(drafted(file), file, at(Kind.NO_DATA, 3), unmark)
                        .view()
                        .edits())
                .isEmpty();
    }

    @Test
    void aHeaderOfAnotherTableReplacesTheColumnsOfADataset() throws IOException {
        byte[] file = text("who,a,b/x,1,2/y,4,5/z,7,8/w,2,2//item,unit,n/fig,kg,5/nut,kg,7");
        Marked marked = Marked.dataset(drafted(text("who,a,b/x,1,2/y,4,5")), file, at(Kind.HEADER, 7));

        assertThat(marked.contract().columns()).extracting(Column::name).containsExactly("item", "unit", "n");
        assertThat(marked.next(file)).containsExactly("fig|kg|5", "nut|kg|7");
    }

    @Test
    void aTallerHeaderKeepsTheColumnsOfADataset() throws IOException {
        byte[] file = text("item,sold,kept/,2025,2026/fig,1,2/nut,4,9");
        byte[] earlier = text("item,sold,kept/oat,3,5");
        Marked marked = Marked.dataset(drafted(earlier), file, at(Kind.HEADER, 1, 2));

        assertThat(marked.contract().columns()).extracting(Column::name).containsExactly("item", "sold", "kept");
        assertThat(marked.next(file)).containsExactly("fig|1|2", "nut|4|9");
        assertThat(marked.next(earlier)).containsExactly("oat|3|5");
    }

    @Test
    void aRefusedHeaderNamesTheColumnsInTheirOrder() throws IOException {
        byte[] file = text("towar,miara,ile/fig,kg,5");

        assertThat(Marked.dataset(drafted(STOCK), file, at(Kind.HEADER, 1)).next(file))
                .containsExactly("fig|kg|5");
    }

    @Test
    void aRangeChoosesOneOfTwoTablesSideBySide() throws IOException {
        Marked marked = Marked.proposal(
                text("item,n,item,n/fig,1,tea,5/nut,2,oat,7/rye,4,,"),
                new Pointing(Kind.RANGE, "", List.of(1L, 3L), List.of(2, 3), ""));

        assertThat(marked.next(text("May/item,n,item,n/fig,1,yam,6/,,ice,8/,,oil,3")))
                .containsExactly("yam|6", "ice|8", "oil|3");
        assertThat(marked.next(new WrittenBook()
                        .sheet("A")
                        .row("", "item", "n", "item", "n")
                        .row("", "fig", 1, "yam", 6)
                        .row("", "nut", 2)
                        .as(FileFormat.XLSX)))
                .containsExactly("yam|6");
    }

    @Test
    void charsetAndDelimiterHoldUnlessAFileContradictsThem() throws IOException {
        Charset greek = Charset.forName("windows-1253");
        Marked marked = Marked.proposal(
                "item!n\nΝότος\nσύκο, a!1\nτσάι, b!2\n".getBytes(greek),
                value(Kind.CHARSET, "windows-1253"),
                value(Kind.DELIMITER, "!"),
                at(Kind.GROUP, 2));

        assertThat(marked.next("item!n\nΔύση\nρύζι!4\n".getBytes(greek))).containsExactly("ρύζι|4|Δύση");
        assertThat(marked.next(text("item,n/ρύζι,4"))).containsExactly("ρύζι|4|");
    }

    private static WrittenBook sheet(WrittenBook book, String name, String title, int amount) {
        return book.sheet(name).row(title).row("item", "n").row("fig", amount).row("nut", amount + 1);
    }

    @ParameterizedTest
    @CsvSource({"ONLY_SHEET,Two", "LEAVE_SHEET,One"})
    void aSheetIsFoundByItsTitleUnderAnotherName(Kind kind, String name) throws IOException {
        byte[] march = sheet(sheet(new WrittenBook(), "One", "Ordered in March", 1), "Two", "Sold in March", 5)
                .as(FileFormat.XLSX);
        byte[] april = sheet(sheet(new WrittenBook(), "One", "Sold in April", 7), "Other", "Ordered in April", 2)
                .as(FileFormat.XLSX);
        Marked marked = Marked.proposal(march, new Pointing(kind, name, List.of(), List.of(), ""));

        assertThat(marked.view().sheets()).extracting(SheetView.Tab::read).containsExactly(false, true);
        assertThat(marked.next(april)).containsExactly("fig|7", "nut|8");
    }

    @Test
    void anEntryOfAZipCanBeLeftOut() throws IOException {
        Marked marked = Marked.proposal(
                Reading.zip(Map.of("plan-03.csv", text("item,n/fig,1"), "sold-03.csv", text("item,n/fig,2"))),
                new Pointing(Kind.LEAVE_SHEET, "plan-03.csv", List.of(), List.of(), ""));

        assertThat(marked.next(
                        Reading.zip(Map.of("plan-04.csv", text("item,n/fig,3"), "sold-04.csv", text("item,n/fig,4")))))
                .containsExactly("fig|4");
    }

    @Test
    void aPointingThatCannotHoldIsExplained() throws IOException {
        SheetView view = Marked.proposal(
                        STOCK,
                        value(Kind.CHARSET, "no such"),
                        value(Kind.DELIMITER, "|"),
                        at(Kind.HEADER, 99),
                        at(Kind.LAST_ROW),
                        at(Kind.GROUP, 1))
                .view();

        assertThat(view.problems())
                .extracting(Message::code)
                .containsExactly(
                        "mark.wrong-charset",
                        "mark.wrong-delimiter",
                        "mark.wrong-header",
                        "mark.no-line",
                        "mark.outside");
        assertThat(view.edits()).isEmpty();
    }

    private static SheetView view(byte[] file, Optional<ProposedContract> proposal, long from, Pointing... pointings)
            throws IOException {
        SheetRequest request = new SheetRequest("any.csv", "", proposal, Map.of(), List.of(pointings), "", from, 3);
        return ViewSheet.of(Reading.file("any.csv", file), Json.read(Json.bytes(request), SheetRequest.class));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16,true"})
    @Tag("heavy")
    void theLastLinesOfALargeTextKeepTheirNumbers(String charset, boolean hasCr) throws IOException {
        byte[] large = ("item,n/" + ("čaj".repeat(300) + ",1/").repeat(6_000) + "sample,9/nut,2/")
                .replace("/", hasCr ? "\r\n" : "\n")
                .getBytes(Charset.forName(charset));
        SheetView end = view(large, Optional.empty(), 6_002, at(Kind.NO_DATA, 6_002));

        assertThat(end.window().lastLine()).isEqualTo(6_003);
        assertThat(end.window().lines())
                .map(line -> line.number() + " " + line.role() + " " + line.cells())
                .containsExactly("6002 LEFT_OUT [sample, 9]", "6003 DATA [nut, 2]");
        assertThat(end.result().orElseThrow().notes())
                .map(Message::english)
                .singleElement()
                .asString()
                .contains("6002");
        assertThat(view(large, Optional.empty(), 3_000).window().lines().get(0).number())
                .isBetween(5_000L, 6_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aProposalIsShownWithItsAnswersAndNames(int answer) throws IOException {
        byte[] file = Reading.utf8("item,day\nfig,03/04/2026\nsample,05/06/2026\nnut,01/02/2026\n");
        Map<String, String> names = Map.of("item", "ware");
        ChosenAnswers answers = new ChosenAnswers(List.of(answer), names);
        ProposedContract proposal = ContractDraft.of(
                        List.of(Reading.file("any.csv", file)), "any", CsvDialect.FIND_CHARSET, answers)
                .proposed("any.csv", answers.asked(), names, List.of())
                .withAnswered(1);

        for (SheetView view : List.of(
                view(file, Optional.of(proposal), 1), view(file, Optional.of(proposal), 1, at(Kind.NO_DATA, 3)))) {
            assertThat(view.question()).isEmpty();
            assertThat(view.result().orElseThrow().columns().get(0).name()).isEqualTo("ware");
            assertThat(view.result().orElseThrow().rows().get(0)).contains(answer == 0 ? "2026-04-03" : "2026-03-04");
        }
    }

    @Test
    void saysHowAWorkbookShowsItsCells() throws IOException {
        byte[] book = new WrittenBook()
                .sheet("Plan")
                .row("item", "amount", "done")
                .row("fig", 2119.82, new WrittenBook.Styled(1.0245, "0.0%"))
                .row("10.01", 7.5, new WrittenBook.Styled(0.5, "0.0%"))
                .as(FileFormat.XLSX);

        SheetView view = Marked.proposal(book).view();

        assertThat(view.window().lines().get(2).styles())
                .containsExactly(SheetView.Style.TEXT, SheetView.Style.VALUE, SheetView.Style.PERCENT);
        assertThat(view.result().orElseThrow().columns().get(2).type()).isEqualTo("percent");
    }

    @Test
    void droppingAColumnOfGroupsIgnoresNoHeader() throws IOException {
        ContractEditor editor = new ContractEditor(Reading.utf8(
                Marked.dataset(drafted(STOCK), STOCK, at(Kind.GROUP, 4)).yaml()));
        Edits.apply(List.of(Edit.of("category", Attribute.HEADER, "")), editor);

        assertThat(ContractReader.read("any", editor.document()).reading().ignoredColumns())
                .isEmpty();
    }
}
