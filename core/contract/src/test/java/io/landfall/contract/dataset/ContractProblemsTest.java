package io.landfall.contract.dataset;

import static io.landfall.contract.dataset.TestContracts.problems;
import static io.landfall.contract.dataset.TestContracts.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ContractProblemsTest {

    static Stream<Arguments> mistakesOfTheContract() {
        return Stream.of(
                mistake("v3.1.0", "v2.2.2", "apiVersion: 'v2.2.2' must be v3.2.0, v3.1.0"),
                mistake("id: boiler-room", "id: Boiler/Room", "id: 'Boiler/Room' must be the dataset's name"),
                mistake("id: boiler-room\n", "", "id: is missing; must be the dataset's name"),
                mistake("version: '1.2'", "version: 1.2", "version: is a number, must be a text; write it in"),
                mistake("status: active", "status: retired", "status: 'retired' must be proposed, draft, active"),
                mistake("status: active", "statuss: active", "statuss: is not a key", "did you mean status?"),
                expectation("landfall.files", "'{yyyy-MM-dd}.csv'", "slaProperties[0]: needs timeOfAvailability"),
                expectation("timeOfAvailability", "'9 Uhr'", "slaProperties[0].value: '9 Uhr' must be a time of day"),
                expectation("timeOfAvailability", "09:00 Europe/Moskau", "must be a time of day with a time zone"),
                expectation("landfall.largestFile", "big", "slaProperties[0].value: 'big' must be an amount of space"),
                expectation("landfall.file", "a.csv", "did you mean landfall.files?"),
                mistake(
                        "status: active",
                        "status: active\nservers: [{server: a, type: kafak}]",
                        "must be api or kafka"),
                mistake("onSeal: false", "schedule: daily", "schedule: 'daily' must be a cron expression"),
                mistake("onSeal: false", "schedule: 0 25 * * * UTC", "such as 0 8 1 * * Europe/Moscow: "),
                mistake("onSeal: false", "onDelivery: true", "onDelivery: needs slaProperties"),
                mistake(
                        "id: boiler-room",
                        "id: no-dataset",
                        "id: 'no-dataset' is reserved for files without a contract"));
    }

    static Stream<Arguments> mistakesOfColumns() {
        return Stream.of(
                mistake("- name: load", "- name: Lo-d", "schema[0].properties[3].name: 'Lo-d' must be a clean"),
                mistake("- name: load", "- name: _load", "properties[3].name: '_load' must be a clean name"),
                mistake("- name: alarm", "- name: boiler", "'boiler' is the name of properties[1] too"),
                mistake(
                        "- name: alarm",
                        "- name: alarm\n        physicalName: P (бар)",
                        "is read by properties[2] too"),
                mistake(
                        "logicalType: boolean",
                        "logicalType: array",
                        "must be one of string, integer, number, boolean"),
                mistake(
                        "logicalType: boolean",
                        "primaryKey: true\n        required: false\n        logicalType: boolean",
                        "primaryKey: needs required: true"),
                mistake(
                        "month: inspected",
                        "month: alarm",
                        "month: 'alarm' must be a column with the logicalType date or timestamp"),
                mistake("month: inspected", "sameKey: last", "sameKey: needs a key: columns with primaryKey: true"),
                mistake("logicalType: boolean", "encryptedName: a\n        logicalType: boolean", "encrypts nothing"),
                mistake(
                        "logicalType: boolean",
                        "logicalType: time\n        logicalTypeOptions: {format: 'dd.MM.yyyy HH:mm'}",
                        "'dd.MM.yyyy HH:mm' is not a format of a time of day; it needs an hour and no date"),
                mistake(
                        "logicalType: boolean",
                        "logicalType: time\n        logicalTypeOptions: {minimum: '06:30', maximum: '6'}",
                        "maximum: '6' must be a time of day, such as '06:30'"),
                mistake("decimal(5,2)", "decimal(19,2)", "decimal(19,2) needs 1 <= precision <= 18"),
                mistake("decimal(5,2)", "decimal(2,5)", "decimal(2,5) needs 1 <= precision <= 18 and 0 <= scale"),
                mistake("decimal(5,2)", "decimal(5.2)", "'decimal(5.2)' must be decimal(precision,scale)"),
                mistake(
                        "logicalType: boolean",
                        "logicalType: boolean\n        physicalType: decimal(1,0)",
                        "number only"),
                mistake(
                        "required: true\n        logical",
                        "reqired: true\n        logical",
                        "schema[0].properties[0].reqired: ",
                        "mean required?"),
                mistake(
                        "required: true\n        logical",
                        "required: yes\n        logical",
                        "is a text, must be true or false"));
    }

    static Stream<Arguments> mistakesOfRules() {
        return Stream.of(
                mistake(
                        "minimum: 0\n          maximum",
                        "minimum: 17\n          maximum",
                        "17 is more than the maximum 16.5"),
                mistake(
                        "maximum: 16.5",
                        "maximum: 1650",
                        "1650 does not fit decimal(5,2), which holds -999.99 to 999.99"),
                mistake("maximum: 16.5", "exclusiveMaximum: 0", "no value could hold both"),
                mistake("maximum: 16.5", "maximum: '16,5'", "is a text, must be a number"),
                mistake("'[A-Z]\\d+'", "'[A-Z'", "is not a regular expression: missing closing ]"),
                mistake("'[A-Z]\\d+'", "'(?!X)[A-Z]\\d+'", "RE2 has no look-ahead, look-behind, back references"),
                mistake("'[A-Z]\\d+'", "'([A-Z])\\1'", "is not a regular expression of RE2: invalid escape sequence"),
                mistake("'[A-Z]\\d+'", "'((a{99}){99}){99}'", "repeats repetitions too often; use * or +"),
                mistake(
                        "pattern: '[A-Z]\\d+'",
                        "minimum: 5",
                        ".minimum: is not an option of string, which has pattern"),
                mistake("pattern: '[A-Z]", "maxLength: '[A-Z]", ".maxLength: is a text, must be an integer"),
                mistake("- metric: nullValues", "- metric: rowCount", "metric: 'rowCount' is not supported"),
                mistake("mustBe: 0\n          - type", "unit: rows\n          - type", "a rule needs one of"),
                mistake(
                        "mustBe: 0\n          - type",
                        "mustBe: 0\n            mustBeLessThan: 3\n          - type",
                        "has a second limit"),
                mistake("- type: library", "- type: custom", "'custom' is not supported: Landfall has no other"),
                mistake("[K1, K2]", "[K1, K1]", "'K1' stands in the list twice"),
                mistake("[K1, K2]", "[]", "must be a list of at least one"),
                mistake("validValues: [K1, K2]", "validvalues: [K1]", "did you mean validValues?"),
                mistake("validValues: [K1, K2]", "pattern: x", "is the column's second pattern; keep one"));
    }

    static Stream<Arguments> mistakesOfTypes() {
        return Stream.of(
                mistake("format: dd.MM.yyyy HH:mm", "format: yyyy-MM-ddTHH:mm", "(Unknown pattern letter: T)"),
                mistake("format: dd.MM.yyyy HH:mm", "format: dd.MM.yyyy hh:mm", "is not a timestamp format"),
                mistake("format: dd.MM.yyyy HH:mm", "format: dd.MM.yyyy", "is not a timestamp format"),
                mistake("timezone: false", "timezone: true", "is true, but the format has no zone"),
                mistake(
                        "HH:mm\n          timezone: false",
                        "HH:mmX\n          timezone: false",
                        "but the format has a zone"),
                mistake("Europe/Moscow", "Europe/Mosow", "'Europe/Mosow' is not a time zone"),
                mistake("format: dd.MM.yyyy\n", "format: dd.MM.YYYY\n", "is not a date format"),
                mistake("format: dd.MM.yyyy\n", "format: dd.MM.yyyy HH\n", "for a time use logicalType: timestamp"),
                mistake("format: dd.MM.yyyy\n", "format: dd.MM\n", "it needs a year"),
                mistake("format: dd.MM.yyyy\n", "format: dd.MM.yyyy | HH:mm\n", "'HH:mm' is not a date format"),
                mistake("format: dd.MM.yyyy\n", "format: d MMMMM yyyy\n", "one letter, which several names share"),
                mistake("format: dd.MM.yyyy\n", "minimum: 1990\n", "is a number, must be a day, such as '2024-01-31'"),
                mistake("format: dd.MM.yyyy\n", "minimum: 1990-13-01\n", "'1990-13-01' must be a day, such as"),
                mistake(
                        "format: dd.MM.yyyy\n",
                        "format: dd.MM.yy\n          maximum: 01.01.90\n",
                        "'01.01.90' must be a day",
                        "years with four digits"),
                mistake(
                        "format: dd.MM.yyyy\n",
                        "minimum: 2024-02-01\n          maximum: 2024-01-31\n",
                        "2024-02-01 is more than the maximum 2024-01-31"),
                mistake("timezone: false", "minimum: today", "'today' must be a day or time, such as"));
    }

    static Stream<Arguments> mistakesOfCustomProperties() {
        return Stream.of(
                mistake("landfall.unit", "landfall.units", "did you mean landfall.unit?"),
                mistake(
                        "property: landfall.unit\n            value: bar",
                        "property: landfall.language\n            value: ru",
                        "is supported for date and timestamp only"),
                mistake(
                        "format: dd.MM.yyyy\n",
                        "format: dd.MM.yyyy\n        customProperties: [{property: landfall.language, value: ru}]\n",
                        "is of no use: the format 'dd.MM.yyyy' has no names of months or days"),
                mistake(
                        "format: dd.MM.yyyy\n",
                        "format: dd.MM.yyyy\n        customProperties: [{property: landfall.firstYear, value: 1930}]\n",
                        "is of no use: the format 'dd.MM.yyyy' has no year of two digits"),
                mistake(
                        "format: dd.MM.yyyy\n",
                        "format: dd.MM.yy\n        customProperties: [{property: landfall.firstYear, value: 30}]\n",
                        "'30' must be the first of the hundred years that two digits mean, such as 1930"),
                mistake("landfall.csv", "landfal.csv", "did you mean landfall.csv?"),
                mistake(
                        "landfall.csv",
                        "landfall.dialect",
                        "it supports landfall.after, landfall.answers, landfall.checksum"),
                mistake("landfall.csv", "landfall.report", "landfall.report is declared twice; keep one"),
                mistake("'**/room-*.csv'", "'[room'", "'[room' is not a glob: "),
                mistake("'**/room-*.csv'", "'../*.csv'", "must match paths below the dataset's folder"),
                mistake("windows-1251", "windows-12511", "'windows-12511' is not a charset of this Java"),
                mistake("windows-1251", "windows 1251", "'windows 1251' is not a charset's name"),
                mistake("windows-1251", "UTF-32", "'UTF-32' can't be split at line breaks"),
                mistake("windows-1251", "GBK", "'GBK' can't be split at line breaks"),
                mistake("windows-1251", "IBM037", "'IBM037' can't be split at line breaks"),
                mistake("delimiter: ;", "delimiter: ;;", "';;' must be one ASCII sign"),
                mistake("delimiter: ;", "delimiter: a", "'a' must be one ASCII sign"),
                mistake("delimiter: ;", "delimiter: \"'\"", "is the delimiter too; they must differ"),
                mistake("quote: \"'\"", "quote: ','", "is the quote too; they must differ"),
                mistake("delimiter: ;\n      quote: \"'\"", "delimiter: ','", "is the delimiter too; give the files'"),
                mistake("decimalSeparator: ','", "decimalSeparator: ' '", "' ' must be one of ., ,"),
                mistake("skipLines: 2", "skipLines: -1", "'-1' must be an integer from 0 to 1000"),
                mistake("skipLines: 2", "skipLnes: 2", "did you mean skipLines?"),
                mistake("['n/a', '---']", "[-999]", "is a number, must be a text; write it in quotes"),
                mistake("column: load", "column: laod", "'laod' is not a column of this contract; did you mean load?"),
                mistake("column: load", "column: pressure", "is of another type; the step needs a number without"),
                mistake("column: boiler", "column: load", "is of another type; the step needs a string"),
                mistake("factor: 0.01", "factor: 0", "must not be 0"),
                mistake("step: scale", "step: scael", "'scael' must be one of skipRows, scale"),
                mistake("equalTo: K2", "equals: K2", "equals: is not a key that Landfall supports here"),
                mistake("onSeal: false", "onSeal: never", "is a text, must be true or false"));
    }

    static Stream<Arguments> mistakesOfReports() {
        return Stream.of(
                mistake(
                        "form: recording-summary",
                        "form: ../other",
                        "value.form: '../other' is not a form; a form is a folder in reports/"),
                mistake("form: recording-summary", "form: 7", "value.form: is a number, must be a text"),
                mistake("time: time", "time: tim", "'tim' is not a column of this contract; did you mean time?"));
    }

    private static Arguments expectation(String property, String value, String... expected) {
        return mistake(
                "status: active",
                "status: active\nslaProperties: [{property: " + property + ", value: " + value + "}]",
                expected);
    }

    private static Arguments mistake(String piece, String replacement, String... expected) {
        return arguments(piece, replacement, List.of(expected));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource({
        "mistakesOfTheContract",
        "mistakesOfColumns",
        "mistakesOfRules",
        "mistakesOfTypes",
        "mistakesOfCustomProperties",
        "mistakesOfReports"
    })
    void reportsTheMistakeWithItsPlaceAndRemedy(String piece, String replacement, List<String> expected) {
        List<String> problems = problems(with(piece, replacement));

        assertThat(problems).anySatisfy(problem -> {
            assertThat(problem).matches("test\\.odcs\\.yaml:\\d+:\\d+: [^\\n]+");
            assertThat(problem).contains(expected);
        });
    }

    @Test
    void acceptsTheFinalLineBreakOfABlockScalar() {
        assertThat(problems(with("name: Boiler room", "name: >\n  Boiler room")))
                .isEmpty();
        assertThat(problems(with("version: '1.2'", "version: |\n  1.2"))).isEmpty();
    }

    @Test
    void reportsTheRepeatedItemsOfAListOnce() {
        assertThat(problems(with("[xlsx, csv]", "[csv, csv, csv]")))
                .singleElement()
                .asString()
                .contains("files");
    }

    @Test
    void reportsNothingAboutARightContract() {
        assertThat(problems(TestContracts.COMPLETE)).isEmpty();
    }

    /** Finds the text at the reported line and column by counting lines, not with a YAML parser. */
    @ParameterizedTest(name = "{1}")
    @MethodSource("places")
    void pointsAtTheVeryPlace(String piece, String replacement, String standsThere) {
        String yaml = with(piece, replacement);

        assertThat(problems(yaml)).hasSize(1);
        String[] expected = problems(yaml).get(0).split(":", 4);
        String line = yaml.lines().toList().get(Integer.parseInt(expected[1]) - 1);
        assertThat(line.substring(Integer.parseInt(expected[2]) - 1)).startsWith(standsThere);
    }

    static Stream<Arguments> places() {
        return Stream.of(
                arguments("v3.1.0", "v2.2.2", "v2.2.2"),
                arguments("- name: alarm", "- name: Alarm-1", "Alarm-1"),
                arguments("required: true\n        logical", "reqired: true\n        logical", "reqired"),
                arguments("logicalType: boolean", "encryptedName: a\n        logicalType: boolean", "encryptedName"),
                arguments("decimal(5,2)", "decimal(19,2)", "decimal(19,2)"),
                arguments("'[A-Z]\\d+'", "'[A-Z'", "'[A-Z'"),
                arguments("[K1, K2]", "[K1, 'K2', K1]", "K1]"),
                arguments("column: load", "column: laod", "laod"),
                arguments("equalTo: K2", "equalTo: 2", "2"),
                arguments("\n        equalTo: K2", "", "step: skipRows"),
                arguments("skipLines: 2", "skipLines: -2", "-2"));
    }

    @Test
    void reportsAllMistakesOfAContractInTheOrderOfTheFile() {
        String wrong = with("status: active", "status: retired")
                .replace("decimal(5,2)", "decimal(0,0)")
                .replace("column: load", "column: laod")
                .replace("skipLines: 2", "skipLines: many");

        assertThat(problems(wrong))
                .extracting(problem -> problem.split(": ", 3)[1])
                .containsExactly(
                        "status",
                        "schema[0].properties[2].physicalType",
                        "customProperties[1].value.skipLines",
                        "customProperties[2].value[1].column");
    }

    @Test
    void doesNotSayThatAColumnIsMissingWhenOnlyItsTypeIsWrong() {
        assertThat(problems(with("logicalType: timestamp", "logicalType: stamp")))
                .singleElement()
                .asString()
                .contains("'stamp' must be one of");
    }

    @Test
    void letsAnExplicitQuoteStandForQuotedDecimalCommas() {
        assertThat(problems(with("delimiter: ;", "delimiter: ','"))).isEmpty();
    }
}
