package io.landfall.report.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.report.document.TimeChart;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartRendererTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1234.56789012 | 1234,57  | 1234,568
            3.0999812     | 3,100    | 3,1
            -0.012345678  | -0,01235 | -0,01235
            70.449        | 70,449   | 70,449
            300           | 300      | 300
            """)
    void anExtremeHasTheDigitsOfTheValuesBesideItsChart(double value, String asFigure, String asInAQuery) {
        ChartRenderer renderer = new ChartRenderer(Locale.forLanguageTag("ru"), 400);
        TimeChart chart = new TimeChart(
                "", "", "", TimeChart.Clock.SECONDS, List.of(), List.of(), List.of(), true, OptionalInt.empty());

        assertThat(renderer.extreme(value, chart.besideFigures())).isEqualTo(asFigure);
        assertThat(renderer.extreme(value, chart)).isEqualTo(asInAQuery);
    }
}
