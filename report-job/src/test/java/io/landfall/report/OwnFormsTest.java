package io.landfall.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.author.AuthorRights;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractSet;
import io.landfall.report.consolidation.TestSheets;
import io.landfall.report.job.ReportOutcome;
import io.landfall.report.job.ReportScope;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.query.source.Extent;
import io.landfall.report.spark.TestSpark;
import io.landfall.servers.RandomRuns;
import io.landfall.totals.mark.FormMistakes;
import io.landfall.totals.verdict.ResultTable;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Word or Excel file alone, from its upload to its reports. The figures are worked out by hand. */
class OwnFormsTest {

    private static final String UPLOAD = "0123456789abcdef";
    private static final String IN_DOUBT = "Figures are incomplete or in doubt: see the remarks.";

    @TempDir
    private Path folder;

    private int commands;

    private String change(String dataset, UnaryOperator<Request> arguments) throws IOException {
        Request request =
                arguments.apply(Verb.FORM.with(Argument.DATASET, dataset).with(Argument.FORM, "mine"));
        return new SaveForms(
                        TestSpark.SPARK,
                        folder.resolve("hdfs").toUri(),
                        new ContractFolder(folder),
                        Path.of("../reports"),
                        Clock.systemUTC())
                .execute("c" + ++commands, new Command("form", request.arguments(), "web"))
                .english();
    }

    private void store(String path, byte[] content) throws IOException {
        Path file = folder.resolve("hdfs").resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    private void upload(String dataset, FormArchive form, String sees) throws IOException {
        store(FormStore.uploadPath(UPLOAD), form.zip());
        change(
                dataset,
                request -> request.with(Argument.UPLOAD, UPLOAD)
                        .with(Argument.TITLE, "{{a.b}}")
                        .with(Argument.SEES, sees));
    }

    /** As the page uploads it. */
    private void upload(String name, FormArchive form, Occasion occasion) throws IOException {
        store(FormStore.uploadPath(UPLOAD), form.zip());
        change("rig", request -> on(occasion, name, request).with(Argument.UPLOAD, UPLOAD));
    }

    private static Request on(Occasion occasion, String form, Request request) {
        return request.with(Argument.FORM, form).with(Argument.SCHEDULE, Json.text(FormSchedule.NONE.on(occasion)));
    }

    /** A line with bars is a table. Each character is a run of its own. */
    private static FormArchive word(String... lines) throws IOException {
        try (XWPFDocument document = new XWPFDocument()) {
            document.createStyles();
            for (String line : lines) {
                String[] texts = line.split("\\|", -1);
                List<XWPFParagraph> places = texts.length == 1
                        ? List.of(document.createParagraph())
                        : DocumentTexts.table(document, 1, texts.length).getRow(0).getTableCells().stream()
                                .map(cell -> cell.getParagraphs().get(0))
                                .toList();
                for (int i = 0; i < texts.length; i++) {
                    for (String letter : texts[i].split("", -1)) {
                        places.get(i).createRun().setText(letter);
                    }
                }
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            document.write(bytes);
            return new FormArchive(Map.of("template.docx", bytes.toByteArray()));
        }
    }

    private static FileRef run(TestRuns runs) throws IOException {
        runs.declare(
                """
                {name: t, logicalType: integer}, {name: mode, logicalType: string}, {name: speed, logicalType: number},
                {name: p, physicalName: 'Pressure (bar)', logicalType: number}""",
                "columns: {time: t, phase: mode}",
                "{property: landfall.limits, value: [{column: p, atMost: 30, phase: idle}, {column: p, atMost: 80}]}");
        return runs.seal(
                "a.csv",
                Map.of(
                        "plan.ohms",
                        "4.10",
                        "plan.date",
                        "2026-02-03",
                        "plan.serial",
                        "0042",
                        "plan.note",
                        "{{report.title}} '"),
                """
                SELECT t::BIGINT AS t, mode, speed::DOUBLE AS speed, p::DOUBLE AS p
                FROM (VALUES (0, 'idle', 5, 20), (1, 'idle', 7, 22.5), (2, 'load', 30, 82.5), (3, 'load', 20, 60)) r(t, mode, speed, p)""",
                Map.of(ResultTable.LIMITS, """
                        (number, column_name, at_most, phase, verdict, worst, worst_row, measured_share, longest_gap_s)
                        VALUES (1, 'p', 30, 'idle', 'pass', 22.5, 2, 1, 0), (2, 'p', 80, NULL, 'fail', 82.5, 3, 0.75, 1.5)"""),
                new RunVerdict(Verdict.FAIL, 1, Message.text("too high")).note());
    }

    @Test
    void randomMarksHaveTheValuesOfColumnsAndFigures() throws IOException {
        assertThat(checkMarks(new RandomRuns(2))).isGreaterThan(10);
    }

    @Tag("long")
    @RepeatedTest(6)
    void manyRandomMarksHaveThem(RepetitionInfo repetition) throws IOException {
        assertThat(checkMarks(new RandomRuns(RandomRuns.SEED + repetition.getCurrentRepetition())))
                .isGreaterThan(10);
    }

    /** A mark shows at most six decimals, so these show millionths. */
    private int checkMarks(RandomRuns random) throws IOException {
        TestRuns runs = new TestRuns(folder);
        runs.declare(random.columns(), RandomRuns.REPORT, "");
        RandomRuns.Run run = random.runs().get(0);
        FileRef file = runs.seal(run.name(), Map.of("plan.mass", run.mass()), run.query(), Map.of());
        List<RandomRuns.Formula> formulas = random.formulas(14);
        StringBuilder row = new StringBuilder("{{each [mode]}}|{{FIRST([t]; SECONDS() = MIN(SECONDS()))}}");
        formulas.forEach(each -> row.append("|{{ROUND(1000000 * " + each.text() + "; 5)}}"));
        upload("rig", word(row.toString()), "rig");

        List<String> lines = DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))).stream()
                .filter(line -> line.contains("|"))
                .toList();

        assertThat(lines).hasSize(2).anyMatch(line -> line.matches("idle\\|(0|2026-05-15 02:59:55|23:59:55)\\|.*"));
        int numbers = 0;
        for (String line : lines) {
            String[] cells =
                    line.replace(",", "").replace('−', '-').replace("–", "NaN").split("\\|", -1);
            for (int i = 0; i < formulas.size(); i++) {
                numbers += random.check(formulas.get(i), 0, cells[0], Double.parseDouble(cells[i + 2]) / 1e6);
            }
        }
        return numbers;
    }

    @Test
    void printsListsWholeAndNamesWhatARunLacks() throws IOException {
        TestRuns runs = new TestRuns(folder);
        run(runs);
        String longText = "Sound. ".repeat(400).strip();
        Map<String, String> parameters = Map.of(
                "plan.conclusions.0",
                "Done.",
                "plan.conclusions.1",
                longText,
                "plan.conclusions.2.strut",
                "cracked",
                "plan.gears.left.bar",
                "2",
                "plan.gears.left.ok",
                "1",
                "plan.gears.right",
                "3",
                "plan.Объем",
                "7");
        FileRef file = runs.seal(
                "b.csv", parameters, "SELECT 0::BIGINT AS t, 'idle' AS mode, 1e0 AS speed, 1e0 AS p", Map.of());
        String conclusions = "Done. " + longText + " strut: cracked";
        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .contains("Conclusion: " + conclusions);
        upload(
                "rig",
                word(
                        "{{[conclusions]}}",
                        "{{conclusion}}",
                        "{{[conclusions.0]}} {{[gears]}}",
                        "{{[Объём]}}, {{[serial]}}, {{period}}",
                        "{{remarks}}"),
                "rig");

        Path report = runs.report(new ReportScope.FileReport(file));

        assertThat(DocumentTexts.docx(report))
                .containsExactly(
                        IN_DOUBT,
                        conclusions,
                        conclusions,
                        "Done. left: (bar: 2; ok: 1); right: 3",
                        "7, –, –",
                        "b.csv: Missing parameters: serial.");
    }

    @Test
    void aProtocolIsTheReportOfEachRun() throws IOException {
        TestRuns runs = new TestRuns(folder);
        FileRef file = run(runs);
        upload(
                "rig",
                word(
                        "Pump {{[serial]}}, {{ Period }}: {{verdict}}, {{[note]}}, No. {{texts.report_no}}, {{aim}}",
                        "{{row number}}|{{limit quantity}}|{{limit measured}}|{{limit time}}|{{limit coverage}}|{{limit gap}}|{{предел\u00a0оценка}}",
                        "{{limit measured [Pressure] «idle»}}|{{MAX([Pressure]) – МАКС([Pressure]; [mode] = „idle“)}}|{{limit requirement [Pressure]}}",
                        "{{each [mode]}}|{{MAX([speed])}}",
                        "{{each file}}|{{[serial]}}|{{COUNT()}}",
                        "{{chart [Pressure]}}",
                        "Curve|{{график [Pressure] от [speed]}}"),
                "rig");

        Path report = runs.report(new ReportScope.FileReport(file));

        assertThat(DocumentTexts.docx(report))
                .containsExactly(
                        "Pump 0042, 2026-02-03: fail, {{report.title}} ', No. ______, ____________",
                        "1|Pressure (bar)|22.5|1 s|100 %|0 s|pass",
                        "2|Pressure (bar)|82.5|2 s|75 %|1.5 s|fail",
                        "22.5|60.0|at most 80",
                        "idle|7",
                        "load|30",
                        "a.csv|0042|4",
                        "",
                        "Curve|");
        assertThat(DocumentTexts.xlsx(TestRuns.workbook(report), "Chart data"))
                .endsWith("0|20.0|5|20.0", "1|22.5|7|22.5", "2|82.5|30|82.5", "3|60.0|20|60.0");
    }

    private static List<FileRef> twoFlights(TestRuns runs) throws IOException {
        runs.declare(
                "{name: t, logicalType: integer}, {name: p, logicalType: number}",
                "columns: {time: t}, outbox: fileName",
                "");
        String rows = "SELECT t::BIGINT AS t, p::DOUBLE AS p FROM (VALUES (0, 1), (1, %d)) r(t, p)";
        List<FileRef> flights = List.of(
                runs.seal("Flight 1.zip", "2026-02-03", rows.formatted(7), Map.of()),
                runs.seal("Flight 1.5.csv.gz", "2026-02-04", rows.formatted(9), Map.of()));
        runs.commit(1, 1);
        return flights;
    }

    private static ReportScope ticked(String command, Optional<String> form, int revision, List<FileRef> files) {
        Set<String> versions = files.stream().map(FileRef::key).collect(Collectors.toSet());
        Extent extent = new Extent(Optional.empty(), Optional.empty(), Optional.empty(), revision, versions);
        return new ReportScope.PeriodReport("rig", extent, command, form);
    }

    @Test
    void aFormWithARowForEachFileIsThatOfSeveralRunsAndLeavesTheFormOfEachRun() throws IOException {
        TestRuns runs = new TestRuns(folder);
        List<FileRef> flights = twoFlights(runs);
        upload("protocol", word("Peak {{MAX([p])}}"), Occasion.STANDARD);
        upload("summary", word("{{row number}}|{{each file}}|{{MAX([p])}}"), Occasion.STANDARD);
        upload("further", word("{{each file}}|{{COUNT()}}"), Occasion.CHANGE);

        Path first = runs.report(new ReportScope.FileReport(flights.get(0)));
        Path second = runs.report(ticked("one", Optional.empty(), 1, flights.subList(1, 2)));
        assertThat(first).hasFileName("Flight 1, protocol.docx");
        assertThat(DocumentTexts.docx(first)).containsExactly("Peak 7");
        assertThat(second).hasFileName("Flight 1.5, protocol.docx");
        assertThat(DocumentTexts.docx(second)).containsExactly("Peak 9");
        for (ReportScope several : List.of(
                ticked("both", Optional.empty(), 1, flights), new ReportScope.PeriodReport("rig", Extent.ALL, "all"))) {
            assertThat(DocumentTexts.docx(runs.report(several)))
                    .containsExactly("1|Flight 1.zip|7", "2|Flight 1.5.csv.gz|9");
        }
        assertThat(forms().inForce("rig", "further").orElseThrow().schedule().occasion())
                .contains(Occasion.TIMES);

        change("rig", request -> on(Occasion.STANDARD, "summary", request));
        assertThat(forms().replacing("rig")).map(FormVersion::form).containsExactly("summary");
        assertThat(forms().summaryOf("rig")).isEmpty();
    }

    @Test
    void aFormWithoutAnOccasionKeepsItsNamesAndNoUploadTouchesContractsOrRuns() throws IOException {
        TestRuns runs = new TestRuns(folder);
        List<FileRef> flights = twoFlights(runs);
        Map<Path, FileTime> before = filesBesideForms();

        upload("rig", word("Peak {{MAX([p])}}"), "rig");

        assertThat(filesBesideForms()).isNotEmpty().isEqualTo(before);
        assertThat(runs.report(new ReportScope.FileReport(flights.get(0)))).hasFileName("{{a.b}}, Flight 1.zip.docx");
    }

    private Map<Path, FileTime> filesBesideForms() throws IOException {
        Map<Path, FileTime> found = new HashMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!file.startsWith(folder.resolve("hdfs/forms"))) {
                    found.put(file, Files.getLastModifiedTime(file));
                }
            }
        }
        return found;
    }

    @Test
    void textsThatAreTypedForARunAreInItsFurtherFormsToo() throws IOException {
        TestRuns runs = new TestRuns(folder);
        List<FileRef> flights = twoFlights(runs);
        upload("protocol", word("Peak {{MAX([p])}}"), Occasion.STANDARD);
        upload("act", word("Act: {{conclusion}}"), Occasion.CHANGE);
        Optional<String> act = Optional.of("act");
        String id = FormSchedule.COMMAND_PREFIX;
        assertThat(DocumentTexts.docx(runs.report(ticked(id + 1, act, 1, flights.subList(0, 1)))))
                .containsExactly("Act: ____________");

        runs.report(new ReportScope.AnnotatedReport(flights.get(0), 2, Map.of("conclusion", "Stop flying"), "typed"));

        Path revised = runs.report(ticked(id + 2, act, 2, flights.subList(0, 1)));
        assertThat(DocumentTexts.docx(revised)).containsExactly("Act: Stop flying");
        assertThat(revised).hasFileName("Flight 1, act, revision 2.docx");
        assertThat(DocumentTexts.docx(runs.report(ticked(id + 3, act, 1, flights.subList(1, 2)))))
                .containsExactly("Act: ____________");
        assertThat(DocumentTexts.docx(runs.report(ticked("both", act, 1, flights))))
                .containsExactly("Act: ____________");
    }

    private FormStore forms() throws IOException {
        return new FormStore(new HadoopFiles(
                TestSpark.SPARK.files(folder.toUri()),
                new org.apache.hadoop.fs.Path(folder.resolve("hdfs").toUri())));
    }

    @Test
    void aLimitOnAFigureHasItsValueAndBoundButNoTime() throws IOException {
        TestRuns runs = new TestRuns(folder);
        runs.declare("{name: t, logicalType: integer}, {name: p, logicalType: number}", "columns: {time: t}", """
                {property: landfall.figures, value: [{name: 'Mean, bar', formula: 'AVERAGE([p])'}]},
                {property: landfall.limits, value: [{figure: 'Mean, bar', atMost: '0.5 * [rated]'}]}""");
        FileRef file = runs.seal(
                "a.csv",
                "2026-02-03",
                "SELECT i AS t, (20 + i)::DOUBLE AS p FROM range(4) r(i)",
                Map.of(
                        ResultTable.LIMITS,
                        """
                        (number, column_name, at_most, at_most_formula, verdict, exceedances, worst, measured_share, longest_gap_s)
                        VALUES (1, 'Mean, bar', 20, '0.5 * [rated]', 'fail', 1, 21.5, 1, 0)""",
                        ResultTable.EXCEEDANCES,
                        "(number, column_name, peak) VALUES (1, 'Mean, bar', 21.5)"),
                new RunVerdict(Verdict.FAIL, 1, Message.text("too high")).note());

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .containsSubsequence(
                        "1|Mean, bar|at most 0.5 * [rated] = 20|21.5|–|100|0|fail|1",
                        "Mean, bar|at most 0.5 * [rated] = 20|–|–|21.5|–");

        upload(
                "rig",
                word("{{limit quantity}}|{{limit requirement}}|{{limit time}}", "{{limit measured [mean, bar]}}"),
                "rig");

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .containsExactly("Mean, bar|at most 0.5 * [rated] = 20|–", "21.5");
    }

    /** Its phases are not in the order of their names, and p has its highest value twice. */
    private static FileRef cycle(TestRuns runs) throws IOException {
        runs.declare(
                """
                {name: t, logicalType: time}, {name: mode, logicalType: string}, {name: speed, logicalType: number},
                {name: p, logicalType: number}""",
                "columns: {time: t, phase: mode}",
                "{property: landfall.limits, value: [{column: p, atMost: 80}]}");
        return runs.seal(
                "a.csv",
                "2026-02-03",
                """
                SELECT TIME '10:47:40.26' + to_seconds(s) AS t, mode, speed::DOUBLE AS speed, p::DOUBLE AS p
                FROM (VALUES (0, 'warm', 1, 10), (1, 'warm', 2, 20), (2, 'load', 3, 70.449), (3, 'load', 4, 50),
                             (4, 'load', 5, 70.449), (5, 'cool', 6, 30)) r(s, mode, speed, p)""",
                Map.of(ResultTable.LIMITS, """
                        (number, column_name, at_most, verdict, worst, worst_row) VALUES (1, 'p', 80, 'pass', 70.449, 3)"""),
                new RunVerdict(Verdict.PASS, 0, Message.NONE).note());
    }

    @Test
    void aRussianProtocolHasItsPhasesInOrderAndItsOwnFormats() throws IOException {
        TestRuns runs = new TestRuns(folder);
        FileRef file = cycle(runs);
        upload(
                "rig",
                word(
                        "Оценка: {{оценка}}.{{причины}}",
                        "{{предел время [p]}}|{{ТЕКСТ(предел время [p]; «ЧЧ:ММ:СС»)}}|{{ТЕКСТ(предел измерено [p]; „0,0“)}}",
                        "{{номер строки}}|{{каждое [mode]}}|{{ТЕКСТ(МАКС([p]) / 4; \"0,00\")}}"),
                "rig");

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .containsExactly(
                        "Оценка: пройдено.", "10:47:42,26|10:47:42|70,4", "1|warm|5,00", "2|load|17,61", "3|cool|7,50");
    }

    @Test
    void aChartShowsAPhaseOrTheSecondsAroundAnEvent() throws IOException {
        TestRuns runs = new TestRuns(folder);
        FileRef file = cycle(runs);
        upload(
                "rig",
                word(
                        "{{chart [p]; right [speed]; 1 s around MAX([p])}}",
                        "{{график [p]; 0,5 с до и 2 с после [speed] > 3,5}}",
                        "{{chart [p] against [speed]; \"Load\"}}",
                        "{{chart [p]; 2 s after MIN([p]; \"load\")}}",
                        "Never: {{chart [p]; 1 s around [speed] > 9}}"),
                "rig");

        Path report = runs.report(new ReportScope.FileReport(file));

        assertThat(DocumentTexts.xlsx(TestRuns.workbook(report), "Chart data"))
                .endsWith(
                        "-1|20.0|-1|2.0|0|50.0|3|70.449|0|50.0",
                        "0|70.449|0|3.0|1|70.449|4|50.0|1|70.449",
                        "1|50.0|1|4.0|2|30.0|5|70.449|2|30.0")
                .anyMatch(line -> line.startsWith("Time, s (0 is 10:47:42.26)|p|"));
        assertThat(DocumentTexts.docx(report))
                .endsWith("chart [p]; 1 s around [speed] > 9: the event or phase does not occur in a.csv.");
    }

    @Test
    void aWrongChartOrFormatSaysWhatIsRight() throws IOException {
        cycle(new TestRuns(folder));
        FormArchive form = word(
                "{{chart [p]; \"load\"; 2 s around MAX([p])}}",
                "{{chart [p]; 2 s around AVERAGE([p])}}",
                "{{TEXT(MAX([p]); \"0.0 bar\")}}",
                "{{TEXT(MAX([p]); \"0.0\") & \" bar\"}}");

        assertThatThrownBy(() -> upload("rig", form, "rig")).hasMessageContaining("4 mistakes");

        assertThat(Json.read(Files.readAllBytes(folder.resolve("hdfs/" + FormMistakes.path("rig"))), FormMistakes.class)
                        .mistakes())
                .map(Message::english)
                .zipSatisfy(
                        List.of(
                                "either a phase or a span",
                                "The event of a chart",
                                "not a known format",
                                "a whole mark"),
                        (mistake, reason) -> assertThat(mistake).contains(reason));
    }

    @Test
    void namesAllMistakesWithTheirPlacesAndTheNearestRightMarks() throws IOException {
        run(new TestRuns(folder));
        FormArchive form = word(
                "{{serial}}",
                "{{fields.note}}|{{MAX([Presure]) * 2}}|{{chart.Pressure}}",
                "{{limit requirement}}|{{MAX([Pressure])}}",
                "{{оценк}}",
                "{{verdict}",
                "{{limit measured}}",
                "{{limit measured [Pressure] \"idl\"}}",
                "{{#phases}}");

        assertThatThrownBy(() -> upload("rig", form, "rig")).hasMessageContaining("11 mistakes");

        assertThat(Json.read(Files.readAllBytes(folder.resolve("hdfs/" + FormMistakes.path("rig"))), FormMistakes.class)
                        .mistakes())
                .map(mistake -> mistake.english().replaceFirst("( \\(|:).*(right mark is|list of)", ""))
                .containsExactly(
                        "Paragraph 1 {{[serial]}}",
                        "Table 1, row 1, cell 1 {{[note]}}",
                        "Table 1, row 1, cell 2 {{MAX([Pressure]) * 2}}",
                        "Table 1, row 1, cell 3 {{chart [Pressure]}}",
                        "Table 2, row 1, cell 1 {{limit quantity}}",
                        "Table 2, row 1, cell 2 {{limit measured}}",
                        "Paragraph 2 {{оценка}}",
                        "Paragraph 3 {{verdict}}",
                        "Paragraph 4 marks",
                        "Paragraph 5 {{limit measured [Pressure] \"idle\"}}",
                        "Paragraph 6 marks");
        assertThat(folder.resolve("hdfs/" + FormStore.entryPath(1))).doesNotExist();
    }

    @Test
    void aWorkbookGetsARowForEachSenderAndItsFormulasFollow() throws IOException {
        OfficeSales sales = new OfficeSales(folder);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            XSSFSheet sheet = book.createSheet("A");
            sheet.createRow(0).createCell(0).setCellValue("Продажи, {{период}}: {{СУММ([amount])}}");
            sheet.createRow(1).createCell(0).setCellValue("{{каждый отправитель}}");
            sheet.getRow(1).createCell(1).setCellValue("{{СУММ([amount]) / 1000}}");
            sheet.createRow(2).createCell(1).setCellFormula("SUM(B2:B2)");
            sheet.createRow(999).createCell(0);
            sheet.getHeader().setRight("Форма 7");
            book.setPrintArea(0, "A1:B3");
            book.write(bytes);
        }
        upload("sales", new FormArchive(Map.of("template.xlsx", bytes.toByteArray())), "sales");

        Path outbox = folder.resolve("outbox");
        ReportOutcome.Ready made = (ReportOutcome.Ready) sales.warehouse()
                .job(TestSpark.SPARK, folder, outbox)
                .run(TestWarehouse.period(
                        "sales",
                        Optional.of(LocalDate.of(2026, 2, 1)),
                        Optional.of(LocalDate.of(2026, 2, 28)),
                        "february"));

        assertThat(made.report().title()).isEqualTo("{{a.b}}, февраль 2026");
        assertThat(DocumentTexts.xlsx(DocumentTexts.of(outbox, made, "xlsx"), "A"))
                .startsWith("Продажи, февраль 2026: 2\u00a0000,10", "North|1.1001", "South|0.90", "2.0001");

        ReportOutcome.Ready all =
                (ReportOutcome.Ready) sales.job().run(new ReportScope.PeriodReport("sales", Extent.ALL, "all"));
        try (XSSFWorkbook filled = new XSSFWorkbook(Files.newInputStream(DocumentTexts.of(folder, all, "xlsx")))) {
            assertThat(filled.getSheetAt(0).getHeader().getCenter())
                    .isEqualTo("Данные неполны или требуют проверки: см. примечания.");
            assertThat(filled.getSheetAt(0).getHeader().getRight()).isEqualTo("\nФорма 7");
            assertThat(filled.getSheetName(filled.getActiveSheetIndex())).isEqualTo("Примечания");
            assertThat(filled.getSheetAt(1).getRow(2).getCell(0).toString())
                    .isEqualTo("Нет файла за март 2026: South.");
            assertThat(filled.getPrintArea(0)).isEqualTo("A!A1:B4");
            assertThat(filled.getSheet("A").getFitToPage()).isTrue();
            assertThat(filled.getSheet("A").getLastRowNum()).isLessThan(10);
        }
    }

    @Test
    void fillsFootnotesAndPutsOnlyOneLineAboveTheForm() throws IOException {
        TestRuns runs = new TestRuns(folder);
        runs.rejectARow();
        run(runs);
        runs.claim("b.csv");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (XWPFDocument form = new XWPFDocument()) {
            form.createStyles();
            form.createParagraph().createRun().setText("Signed");
            form.createFootnote().createParagraph().createRun().setText("Pump {{[serial]}}");
            form.write(bytes);
        }
        upload("rig", new FormArchive(Map.of("template.docx", bytes.toByteArray())), "rig");

        Path report = runs.report(new ReportScope.PeriodReport("rig", Extent.ALL, "all", Optional.of("mine")));

        assertThat(DocumentTexts.docx(report))
                .startsWith(IN_DOUBT, "Signed", "Remarks")
                .anyMatch(line -> line.contains("rejected") && line.contains("a.csv"))
                .anyMatch(line -> line.endsWith("lacks their verdicts: b.csv."));
        try (XWPFDocument filled = new XWPFDocument(Files.newInputStream(report))) {
            assertThat(filled.getFootnotes().get(0).getParagraphs().get(0).getText())
                    .endsWith("Pump 0042");
            assertThat(filled.getParagraphs().get(2).getCTPPr().isSetPageBreakBefore())
                    .isTrue();
        }
    }

    @Test
    void theRemarksStandAtTheirMarkUnlessTheyAreTooLong() throws IOException {
        OfficeSales sales = new OfficeSales(folder);
        upload("sales", word("Memo", "Notes: {{remarks}}", "Signed"), "sales");

        assertThat(sales.report(new ReportScope.PeriodReport("sales", Extent.ALL, "few")))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo(IN_DOUBT),
                        line -> assertThat(line).isEqualTo("Memo"),
                        line -> assertThat(line).startsWith("Notes: ").contains("South", "north-03.csv"),
                        line -> assertThat(line).isEqualTo("Signed"));

        for (int i = 0; i < 8; i++) {
            sales.send("long name ".repeat(12) + i + ".csv", "North", 1, "'2026-03-01', 'Tea', 1, 1");
        }
        assertThat(sales.report(new ReportScope.PeriodReport("sales", Extent.ALL, "many")))
                .startsWith(IN_DOUBT, "Memo", "Notes: See the last page or sheet.", "Signed", "Remarks")
                .anyMatch(line -> line.contains("name 7.csv"));
        assertThatThrownBy(() -> upload("sales", word("{{each sender}}|{{примечания}}"), "sales"))
                .hasMessageContaining("can't stand in a header, a footer, a note or a repeated row");
    }

    @Test
    void aRemarkThatOnlyExplainsLeavesThePageAsItIs() throws IOException {
        TestHistory history =
                new TestHistory(folder, TestHistory.contract("snapshots").replace(", {name: South}, {name: East}", ""));
        history.accept("first.csv", 1, "North", "2026-03-09T08:00", "'Jam', 7, 1");
        history.accept("second.csv", 1, "North", "2026-03-10T08:00", "'Jam', 5, 1");
        upload("stock", word("In stock: {{SUM([quantity])}}"), "stock");

        ReportOutcome.Ready made = (ReportOutcome.Ready) history.warehouse()
                .job(TestSpark.SPARK, folder, folder)
                .run(new ReportScope.PeriodReport("stock", Extent.ALL, "all"));

        assertThat(DocumentTexts.docx(DocumentTexts.of(folder, made, "docx")))
                .containsExactly(
                        "In stock: 5", "Remarks", Message.of("totals.snapshots").english());
    }

    @Test
    void cellsShowTheDigitsOfThePageAndAddUpUnrounded() throws IOException {
        FileRef file = run(new TestRuns(folder));
        byte[] form = TestSheets.xlsx("{{MAX([Pressure]) / 7}}|{{[ohms]}}|{{[serial]}}|=ROUND(SUM(A1:B1),4)");
        upload("rig", new FormArchive(Map.of("template.xlsx", form)), "rig");

        ReportOutcome.Ready made = (ReportOutcome.Ready) new TestWarehouse(folder.resolve("hdfs"))
                .job(TestSpark.SPARK, folder, folder)
                .run(new ReportScope.FileReport(file));

        assertThat(TestSheets.lines(Files.readAllBytes(DocumentTexts.of(folder, made, "xlsx")), 0))
                .containsExactly("11.79|4.10|0042|15.8857=ROUND(SUM(A1:B1),4)");
    }

    @Test
    void aRussianTextHasDecimalCommasButNotInVersions() throws IOException {
        TestRuns runs = new TestRuns(folder);
        runs.declare(
                "{name: t, logicalType: integer}, {name: p, logicalType: number}",
                "columns: {time: t}, language: ru",
                "");
        FileRef file = runs.seal(
                "a.csv",
                Map.of("plan.ohms", "4.10", "plan.mass", "1.5 кг.", "plan.firmware", "2.10", "plan.day", "3.02.2026"),
                "SELECT 0::BIGINT AS t, 1::DOUBLE AS p",
                Map.of());
        upload("rig", word("Насос|{{[ohms]}}|{{[mass]}}|{{[firmware]}}|{{[day]}}"), "rig");

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .contains("Насос|4,10|1,5 кг.|2.10|3.02.2026");
    }

    @Test
    void aValueHasTheSameDigitsAndSignInFiguresLimitsAndJoinedTexts() throws IOException {
        TestRuns runs = new TestRuns(folder);
        runs.declare(
                """
                {name: t, logicalType: integer},
                {name: p, physicalName: F/kN, logicalType: number, customProperties: [{property: landfall.unit, value: kN}]}""",
                "columns: {time: t}, language: ru",
                "{property: landfall.limits, value: [{column: p, atMost: 200}, {column: p, atMost: 123.45}, {column: p, atLeast: 123.454}]}");
        FileRef file = runs.seal(
                "a.csv",
                Map.of("plan.ohms", "4.10", "plan.firmware", "2.10"),
                "SELECT t::BIGINT AS t, 123.45432198::DOUBLE AS p FROM range(2) AS times(t)",
                Map.of(ResultTable.LIMITS, """
                        (number, column_name, at_least, at_most, verdict, worst, worst_row)
                        VALUES (1, 'p', NULL, 200, 'pass', 123.45432198, 1), (2, 'p', NULL, 123.45, 'fail', 123.45432198, 1),
                               (3, 'p', 123.454, NULL, 'pass', 123.45432198, 1)"""));
        upload(
                "rig",
                word(
                        "Наибольшая сила|{{MAX([p]) & \" кН, п. 3.1\"}}|{{[ohms] & \" Ом, \" & [firmware]}}",
                        "Сравнение текстов|{{IF(1.5 & \"\" = \"1.5\"; \"равны\"; \"нет\")}}",
                        "Результат по каждому из пределов|{{limit quantity}}|{{limit measured}}"),
                "rig");

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .containsSubsequence(
                        "Наибольшая сила|123,45 кН, п. 3.1|4,10 Ом, 2.10",
                        "Сравнение текстов|равны",
                        "Результат по каждому из пределов|F/kN|123,45",
                        "Результат по каждому из пределов|F/kN|123,454",
                        "Результат по каждому из пределов|F/kN|123,454");
    }

    @Test
    void aNegativeNumberInASentenceHasASignThatNoLineEndsWith() throws IOException {
        TestRuns runs = new TestRuns(folder);
        FileRef file = run(runs);
        upload("rig", word("Down to {{-MAX([p])}} bar|{{-MAX([p])}}|{{\"from -2.5 (-3), 4-5, a -1.csv\"}}"), "rig");

        assertThat(DocumentTexts.docx(runs.report(new ReportScope.FileReport(file))))
                .contains("Down to −82.5 bar|-82.5|from −2.5 (−3), 4-5, a -1.csv");
    }

    @Test
    void aMarkInAShapeIsAMistake() throws IOException {
        new OfficeSales(folder);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            book.createSheet()
                    .createDrawingPatriarch()
                    .createTextbox(new XSSFClientAnchor())
                    .setText("For {{period}}");
            book.write(bytes);
        }

        assertThatThrownBy(
                        () -> upload("sales", new FormArchive(Map.of("template.xlsx", bytes.toByteArray())), "sales"))
                .hasMessageContaining("1 mistake. Shape, chart or comment: {{period}}");
    }

    @Test
    void readsNoDatasetThatItsAuthorOrRestorerMayNotSee() throws IOException {
        OfficeSales sales = new OfficeSales(folder);
        run(new TestRuns(folder));
        store(
                Layout.contractSet(1),
                Json.bytes(new ContractSet(
                        1,
                        Instant.EPOCH,
                        "test",
                        List.of(),
                        Map.of("rig", new ContractFolder(folder).of("rig").sha256()),
                        Optional.empty())));
        FormArchive form = word("Peak {{MAX([Rig]![Pressure])}}");
        FormStore forms = forms();

        assertThatThrownBy(() -> upload("sales", form, "sales")).hasMessageContaining("1 mistake");
        upload("sales", form, "sales,rig");
        change("sales", request -> request.with(Argument.REMOVE, true));
        assertThatThrownBy(() -> change(
                        "sales", request -> request.with(Argument.VERSION, 1).with(Argument.SEES, "sales")))
                .hasMessageContaining("1 mistake");
        assertThat(forms.reportOf("sales")).isEmpty();
        change("sales", request -> request.with(Argument.VERSION, 1));

        assertThat(forms.reportOf("sales").flatMap(FormVersion::sees)).contains(List.of("sales", "rig"));
        assertThat(sales.report(new ReportScope.PeriodReport("sales", Extent.ALL, "all")))
                .contains("Peak 82.5");

        store(AuthorRights.PATH, Json.bytes(new AuthorRights(Map.of("web", List.of("sales")))));
        assertThat(sales.warehouse()
                        .job(TestSpark.SPARK, folder, folder.resolve("outbox"))
                        .run(new ReportScope.PeriodReport("sales", Extent.ALL, "revoked")))
                .isInstanceOf(ReportOutcome.Refused.class)
                .asString()
                .contains("MAX([Rig]![Pressure])");
    }
}
