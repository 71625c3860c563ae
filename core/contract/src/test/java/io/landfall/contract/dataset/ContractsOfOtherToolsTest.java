package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.source.TopicSource;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractsOfOtherToolsTest {
    private static final String CONTRACT = """
    apiVersion: v3.0.2
    kind: DataContract
    id: urn:example:Fuel_Stops
    version: 0.0.1
    status: development
    roles: [{role: analyst, access: read}]
    servers: [{server: store, type: snowflake, account: fleet}]
    schema:
      - name: Tank_Log
        physicalName: fleet.stops
        properties:
          - {name: plate, logicalType: string, physicalType: VARCHAR(9), primaryKey: true, partitioned: true}
          - {name: price, logicalType: number, physicalType: 'NUMERIC(8, 3)'}
          - {name: litres, logicalType: number, physicalType: DECIMAL}
          - {name: at, logicalType: timestamp, physicalType: TIMESTAMPTZ}
    """;

    private static final String V32 = CONTRACT.replace("v3.0.2", "v3.2.0");

    @Test
    void acceptsWhatOnlyDescribes() {
        DatasetContract contract = TestContracts.read(CONTRACT);
        assertThat(contract.arrival().source()).isEmpty();
        assertThat(contract.sql()).isEmpty();
        assertThat(contract.columns()).extracting(Column::required).containsExactly(true, false, false, false);
        assertThat(contract.columns())
                .extracting(Column::type)
                .containsExactly(
                        new ColumnType.Text(),
                        new ColumnType.Decimal(8, 3),
                        new ColumnType.Float64(),
                        new ColumnType.Timestamp("yyyy-MM-dd'T'HH:mm:ss", "UTC"));
    }

    @ParameterizedTest
    @CsvSource({
        "urn:example:Fuel_Stops, fuel-stops",
        "Fleet.Fuel stops, fleet-fuel-stops",
        "01234567-89ab-4def-8123-456789abcdef, tank-log",
        "a1234567-89ab-4def-8123-456789abcdef, a1234567-89ab-4def-8123-456789abcdef"
    })
    void derivesTheNameOfTheDataset(String id, String name) {
        assertThat(TestContracts.read(CONTRACT.replace("urn:example:Fuel_Stops", id))
                        .dataset())
                .isEqualTo(name);
    }

    @Test
    void findsTheSourceAndItsFormatAmongTheServers() {
        String kafka = ", {server: live, type: kafka, host: landfall, format: json}";
        String api =
                ", {server: web, type: api, location: 'https://example.org/stops', format: json, delimiter: array}";
        DatasetContract topic = TestContracts.read(CONTRACT.replace("fleet}", "fleet}" + kafka));
        assertThat(((TopicSource) topic.arrival().source().orElseThrow()).topic())
                .isEqualTo("fleet.stops");
        assertThat(topic.format()).isEqualTo(FileFormat.JSON_LINES);
        assertThat(TestContracts.read(CONTRACT.replace("fleet}", "fleet}" + api))
                        .format())
                .isEqualTo(FileFormat.JSON_ARRAY);
        assertThat(TestContracts.problems(CONTRACT.replace("fleet}", "fleet}" + kafka + api)))
                .singleElement()
                .asString()
                .contains("servers[2]: is a second");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "integer | exclusiveMinimum: -1.5, exclusiveMaximum: 10 | -1 | 9",
                "integer | minimum: 0, exclusiveMinimum: true, maximum: 5, exclusiveMaximum: false | 1 | 5",
                "integer | format: i8, minimum: -500 | -128 | 127",
                "integer | format: u16 | 0 | 65535",
                "number, physicalType: 'decimal(4,2)' | exclusiveMinimum: 0, exclusiveMaximum: 100 | 0.01 | 99.99",
                "date | exclusiveMinimum: '1970-01-01', exclusiveMaximum: '1970-02-01' | 1 | 30",
                "timestamp | defaultTimezone: UTC, exclusiveMinimum: '1970-01-01 03:00:00+03:00', exclusiveMaximum: '1970-01-02' | 1 | 86399999999"
            })
    void makesBoundsInclusive(String type, String options, BigDecimal minimum, BigDecimal maximum) {
        Column column = TestContracts.read(CONTRACT + "      - {name: x, logicalType: " + type
                        + ", logicalTypeOptions: {" + options + "}}")
                .columns()
                .get(4);
        assertThat(column.minimum()).contains(minimum);
        assertThat(column.maximum()).contains(maximum);
    }

    @Test
    void namesEachRuleThatWouldNotBeChecked() {
        String more =
                "      - {name: x, logicalType: string, logicalTypeOptions: {format: ipv6}, relationships: [{to: cars.x}]}\n  - {name: cars, physicalType: table, properties: [{name: x}]}";
        assertThat(TestContracts.problems(CONTRACT + more))
                .extracting(problem -> problem.split(": ", 3)[1])
                .containsExactly(
                        "schema[0].properties[4].logicalTypeOptions.format",
                        "schema[0].properties[4].relationships",
                        "schema[1].properties");
    }

    @Test
    void loadsAndNamesWhatIsPromisedButNotChecked() {
        String contract = CONTRACT + """
          - {name: x, logicalType: number, logicalTypeOptions: {format: f32}, quality: [{type: text}]}
          - {name: y, logicalType: string, physicalType: CHAR(2), logicalTypeOptions: {maxLength: 2}}
        quality: [{type: text, description: no stop is missing}]
    slaProperties:
      - {property: retention, value: 3, unit: y}
      - {property: frequency, value: 1, unit: d}
      - {property: latency, value: 2, unit: d, element: Tank_Log.at}
      - {property: landfall.largestFile, value: 5 MB}
    """;

        assertThat(unchecked(contract)).extracting(ContractProblem::line).containsExactly(12, 16, 16, 18, 20, 21, 22);
        assertThat(unchecked(contract + "  - {property: timeOfAvailability, value: 09:00 UTC}\n--- # sql\nSELECT 1"))
                .extracting(ContractProblem::line)
                .containsExactly(12, 16, 16, 18, 20, 22);
    }

    private static List<ContractProblem> unchecked(String contract) {
        List<ContractReader.Document> documents =
                List.of(new ContractReader.Document("a.odcs.yaml", contract.getBytes(StandardCharsets.UTF_8)));
        assertThat(ContractReader.readAll(documents)).hasSize(1);
        return ContractReader.unchecked(documents);
    }

    @Test
    void putsNamesOfColumnsIntoLowercaseAndKeepsTheirHeaders() {
        List<Column> columns = TestContracts.read(
                        CONTRACT.replace("plate", "PlateID").replace("price", "PRICE, physicalName: Euro"))
                .columns();

        assertThat(columns).extracting(Column::name).startsWith("plateid", "price");
        assertThat(columns).extracting(Column::source).startsWith("PlateID", "Euro");
        assertThat(TestContracts.problems(CONTRACT.replace("price", "PLATE")))
                .singleElement()
                .asString()
                .contains("'plate' is the name of properties[0] too");
    }

    @Test
    void readsTheEnumAndAcceptsTheDescriptionsOfV32() {
        String contract = V32.replace("status: development", "context: Stops of ${FLEET}")
                        .replace("snowflake, account: fleet", "iceberg, catalogUrl: '${CATALOG}'")
                + """
          - name: fuel
            logicalType: string
            semanticType: dimension
            synonyms: [{synonym: grade}]
            deprecated: true
            enum: [{value: diesel, label: Diesel}, {value: 95}, {value: null}]
            customProperties: [{property: owner, value: '${TEAM}', vendor: other}]
        context: {instructions: One row for each stop}
        quality: [{type: sql, query: 'SELECT count(*) FROM ${object}', mustBeLessThan: 9}]
    """;
        assertThat(TestContracts.read(contract).columns().get(4).allowed()).containsExactly("diesel", "95");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            string, enum: [] | enum: must have at least one value
            string, enum: [{value: null}] | enum: must have at least one value
            string, enum: [a] | enum[0]: is a text, must be a mapping
            integer, enum: [{value: 1.5}] | enum[0].value: '1.5' is not a 64-bit integer
            number, enum: [{value: 1.5}] | enum: is supported for string and integer only
            string, enum: [{value: a}], quality: [{metric: invalidValues, mustBe: 0, arguments: {validValues: [a]}}] | second list
            map | logicalType: 'map' must be one of
            vector | logicalType: 'vector' must be one of
            number, semanticType: measure, transformLogic: SUM(price) | semanticType: 'measure' is not supported
            string, enum: [{value: '${FUEL:-diesel}'}] | enum[0].value: has a variable
            string, quality: [{type: sql, mustBe: 0, query: "SELECT count(*) FROM object WHERE x = '${BAD}'"}] | query: has a variable
            string, customProperties: [{property: landfall.nullWords, value: ['${NONE}']}] | value[0]: has a variable
            """)
    void refusesWhatItCanNotEnforceOfV32(String column, String problem) {
        assertThat(TestContracts.problems(V32 + "      - {name: x, logicalType: " + column + "}"))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void encodingsAndVariablesHaveAMeaningOnlySinceV32() {
        String encoded = V32.replace("snowflake, account: fleet", "local, format: csv, encoding: windows-1251");
        assertThat(TestContracts.read(encoded).csv().charset()).isEqualTo("windows-1251");
        assertThat(TestContracts.problems(encoded.replace("csv", "json")))
                .singleElement()
                .asString()
                .contains("encoding: must be UTF-8");

        DatasetContract earlier = TestContracts.read(
                encoded.replace("v3.2.0", "v3.1.0").replace("name: price", "name: price, physicalName: '${NET}'"));
        assertThat(earlier.csv().charset()).isEqualTo("UTF-8");
        assertThat(earlier.columns().get(1).source()).isEqualTo("${NET}");
    }

    @Test
    void warnsThatAnEnumDoesNotCoverComputedValues() {
        assertThat(unchecked(V32 + "      - {name: x, logicalType: string, enum: [{value: a}], transformLogic: plate}"))
                .extracting(ContractProblem::line)
                .containsExactly(12, 16);
    }
}
