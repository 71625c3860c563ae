package io.landfall.report.xlsx;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.report.document.CategoryChart;
import io.landfall.report.document.Chart;
import io.landfall.report.document.HeatChart;
import io.landfall.report.document.SeriesColor;
import io.landfall.report.document.TimeChart;
import io.landfall.report.template.Outline;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.apache.poi.xssf.usermodel.XSSFChart;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;

class WorkbookReportTest {
    private static final int POINTS = 1000;

    @Test
    void hasAllValuesOfManyChartsButCopiesOnlyThoseOfTheFirst() throws IOException {
        try (XSSFWorkbook workbook = written(
                IntStream.range(0, 26).mapToObj(WorkbookReportTest::channel).toList())) {
            List<XSSFChart> charts =
                    workbook.getSheet("Charts").getDrawingPatriarch().getCharts();
            XSSFSheet data = workbook.getSheet("Chart data");

            assertThat(charts).hasSize(26);
            assertThat(xml(charts, "T0")).contains("'Chart data'!$B$4:$B$1003", ">999.0<");
            assertThat(xml(charts, "T25"))
                    .contains("'Chart data'!$BY$4:$BY$1003")
                    .doesNotContain(">25999.0<");
            assertThat(data.getRow(1002).getCell(76).getNumericCellValue()).isEqualTo(25_999);
            assertThat(data.getRow(4).getCell(76)).as("a gap").isNull();
        }
    }

    @Test
    void writesRemarksBelowAHeatMapThatIsItsOnlyContent() throws IOException {
        Chart map = new HeatChart(
                "%", "file", "", List.of("a.csv"), List.of("depth"), List.of(new HeatChart.Cell(0, 0, 50)));
        try (XSSFWorkbook workbook = written(List.of(map))) {
            assertThat(workbook.getNumberOfSheets()).isOne();
            assertThat(workbook.getSheetAt(0).getRow(3).getCell(1).getNumericCellValue())
                    .isEqualTo(50);
            assertThat(workbook.getSheetAt(0).getRow(5).getCell(0).getStringCellValue())
                    .isEqualTo("Not counted");
        }
    }

    @Test
    void linesHaveAGroupingAndColoursFourBytesAsTheStandardRequires() throws IOException {
        CategoryChart.Series sales =
                new CategoryChart.Series("Sales", SeriesColor.ofIndex(0), List.of(Optional.of(BigDecimal.TEN)));
        Chart lines =
                new CategoryChart("Sales", "Month", "€", CategoryChart.Shape.LINES, List.of("May"), List.of(sales));
        try (XSSFWorkbook workbook = written(List.of(lines))) {
            assertThat(xml(workbook.getSheet("Charts").getDrawingPatriarch().getCharts(), "Sales"))
                    .containsPattern("lineChart><\\w+:grouping val=\"standard\"");
            assertThat(workbook.getStylesSource().getCTStylesheet().xmlText())
                    .contains("rgb=\"FF17324D\"")
                    .doesNotContainPattern("rgb=\"\\w{6}\"");
        }
    }

    private static String xml(List<XSSFChart> charts, String title) {
        return charts.stream()
                .filter(chart -> chart.getTitleText().getString().equals(title))
                .findFirst()
                .orElseThrow()
                .getCTChart()
                .xmlText();
    }

    private static Chart channel(int number) {
        List<TimeChart.Point> points = IntStream.range(0, POINTS)
                .mapToObj(i -> new TimeChart.Point(i * 1000.0, i == 1 ? Double.NaN : number * POINTS + i))
                .toList();
        return new TimeChart(
                "T" + number,
                "Time",
                "°C",
                TimeChart.Clock.ELAPSED,
                List.of(new TimeChart.Trace("T", SeriesColor.ofIndex(0), points)),
                List.of(),
                List.of(),
                false,
                OptionalInt.empty());
    }

    private static XSSFWorkbook written(List<Chart> charts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        WorkbookReport.write("Flight", new Outline(List.of(), charts, List.of("Not counted"), false), bytes);
        return new XSSFWorkbook(OfficeSchemas.valid(bytes.toByteArray()));
    }
}
