package io.landfall.contract.internal.formula;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.words.FormulaNotation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each formula is compared with one that has no comma between digits. */
class DecimalCommasTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            МАКС([x]*1,5)                 | MAX([x]*1.5)
            МАКС([x]*1,1)                 | MAX([x]*1.1)
            МАКС([x]*0,50)                | MAX([x]*0.50)
            СРЗНАЧ([x]/3,6)               | AVERAGE([x]/3.6)
            мин([x]*0,125, [y])           | MIN([x]*0.125, [y])
            ЕСЛИ([x]>1,5, КОРЕНЬ(2,5), 0) | IF([x]>1.5, SQRT(2.5), 0)
            ОКРУГЛ(ABS([x]*1,5), 2)       | ROUND(ABS([x]*1.5), 2)
            MAX(([x]*1,5), 2)             | MAX([x]*1.5, 2)
            LOG([x]*2,5; 3)               | LOG([x]*2.5, 3)
            ЕСЛИ([x]>0,1,0)               | IF([x]>0, 1, 0)
            ЕСЛИ([x]>[y],1,0)             | IF([x]>[y], 1, 0)
            ЕСЛИ([x]>1,5,2,3)             | IF([x]>1, 5, 2, 3)
            СТЕПЕНЬ([x]+1,2)              | POWER([x]+1, 2)
            ДАТА(2026,1,5)                | DATE(2026, 1, 5)
            И([x]>1,2<[y])                | AND([x]>1, 2<[y])
            AND([x]>1,2<[y])              | AND([x]>1, 2<[y])
            ROUND([x]/100,2)              | ROUND([x]/100, 2)
            ABS([x]*1,000)                | ABS([x]*1, 000)
            [x] IN (1,5)                  | [x] IN (1, 5)
            """)
    void findsTheOnlyReading(String written, String meant) {
        assertThat(shape(Parser.parse(written))).isEqualTo(shape(Parser.parse(meant)));
        assertThat(TwoReadings.of(written)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOG([x]*2,5)         | LOG([x]*2, 5)         | LOG([x]*2.5)
            ОКРУГЛ([x]/3,2)      | ОКРУГЛ([x]/3, 2)      | ОКРУГЛ([x]/3.2)
            МАКС([x]-5,0)        | МАКС([x]-5, 0)        | МАКС([x]-5.0)
            МАКС([x]-5,2)        | МАКС([x]-5, 2)        | МАКС([x]-5.2)
            СУММ([x]+1,2)        | СУММ([x]+1, 2)        | СУММ([x]+1.2)
            МИН([x]*2,255)       | МИН([x]*2, 255)       | МИН([x]*2.255)
            МАКС(0,5-[x])        | МАКС(0, 5-[x])        | МАКС(0.5-[x])
            МИН([x]/80,1)        | МИН([x]/80, 1)        | МИН([x]/80.1)
            МИН([x]*2,100)       | МИН([x]*2, 100)       | МИН([x]*2.100)
            МИН(100,2*[x])       | МИН(100, 2*[x])       | МИН(100.2*[x])
            МАКС([x]*1,5,2)      | МАКС([x]*1, 5, 2)     | МАКС([x]*1.5, 2)
            МАКС([x]*1.2-5,0)    | МАКС([x]*1.2-5, 0)    | МАКС([x]*1.2-5.0)
            СУММ(1,5*LOG([x]*2,5))| СУММ(1.5*LOG([x]*2, 5))| СУММ(1.5*LOG([x]*2.5))
            """)
    void keepsTheSeparatorAndOffersBothReadings(String written, String separated, String decimal) {
        assertThat(TwoReadings.of(written)).contains(new TwoReadings(written, separated, decimal));
        assertThat(shape(Parser.parse(written))).isEqualTo(shape(Parser.parse(separated)));
        assertThat(TwoReadings.warnings(List.of(separated, decimal, written + "+")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NOT(ISBLANK([a, 1.5]))          | НЕ(ЕПУСТО([a, 1.5]))
            if([x] > 0.5, "IF, 1.5", 1.250) | ЕСЛИ([x] > 0,5; "IF, 1.5"; 1,250)
            ROUND([x] * 1,5; 2)             | ОКРУГЛ([x] * 1,5; 2)
            [x] > 12.5 AND [x] < 1.5e3      | [x] > 12,5 И [x] < 1.5e3
            ABS([a] - [b]) <= 0.01          | ABS([a] - [b]) <= 0,01
            ROUND([x] / 3.2)                | ОКРУГЛ([x] / 3.2)
            [x] IN (1.5)                    | [x] IN (1.5)
            [x] < 1.250                     | [x] < 1.250
            MAX([x]*1,5)                    | MAX([x]*1,5)
            """)
    void theRussianNotationOfAFormulaMeansTheSame(String written, String russian) {
        assertThat(FormulaNotation.in("ru", written)).isEqualTo(russian);
        assertThat(FormulaNotation.in("en", written)).isEqualTo(written);
        assertThat(shape(Parser.parse(russian))).isEqualTo(shape(Parser.parse(written)));
    }

    private static String shape(Node node) {
        return node.text() + node.parts().stream().map(DecimalCommasTest::shape).toList();
    }
}
