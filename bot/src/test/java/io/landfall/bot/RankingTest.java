package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.PublicPages.Visitor;
import io.landfall.chat.Browser;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;
import org.openqa.selenium.support.ui.Select;

/** Figures of a monthly form and of its yearly targets: in the builder, on the overview and in their editor. */
class RankingTest {
    private static final String CONTRACT = Offices.CONTRACT.replace(
                    "{name: amount, physicalName: Amount, logicalType: number}",
                    String.join(
                            "\n      - ",
                            "{name: amount, physicalName: Actual, logicalType: number}",
                            "{name: plan, physicalName: Plan, logicalType: number}",
                            "{name: item, logicalType: string}",
                            "{name: code, logicalType: string}"))
            + """
              - {property: landfall.overview, value: {sums: [plan, amount]}}
              - {property: landfall.fixedForm, value: {by: [item, code], lines: ['Sales, 10', 'Costs, 20']}}
              - {property: landfall.titleUnit, value: thousand EUR}
              - property: landfall.figures
                value: [{name: <Gap>, formula: 'SUM([Actual]) - SUM([Plan])'}, {name: Goal, formula: 'SUM([targets]![Year]; "10")'}]
            """;
    private static final String TARGETS = """
            {apiVersion: v3.1.0, kind: DataContract, id: targets, name: Yearly targets, version: 1.0.0, status: active,
             customProperties: [{property: landfall.overview, value: {sums: [], last: [goal]}},
               {property: landfall.fixedForm, value: {by: [code], lines: ['10', '20'], months: 12}}],
             schema: [{name: rows, properties: [{name: code, logicalType: string}, {name: office, logicalType: string},
               {name: day, logicalType: date}, {name: goal, physicalName: Year, logicalType: number}]}]}
            """;
    private static final String SALES = "group=_sender&filter=_line&value=10";

    @TempDir
    private static Path folder;

    private static Offices offices;

    /** Each form plans sales of 100 and costs of 50, and has costs of 60. */
    @BeforeAll
    static void hasFormsAndTargets() throws Exception {
        offices = new Offices(folder, CONTRACT);
        offices.store("a.csv", "North", "2026-01-31", 2, 90);
        offices.store("b.csv", "North", "2026-02-28", 2, 100);
        offices.store("c.csv", "Юг", "2026-02-28", 2, 120);
        offices.store("d.csv", Offices.EAST, "2026-02-28", 2, 80);
        offices.sql("""
                alter table landfall.climate_daily add plan float8 default 100, add item text default 'Sales', add code text default '10';
                update landfall.climate_daily set plan = 50, amount = 60, item = 'Costs', code = '20' where _row = 2;
                create table landfall.targets (code text, office text, goal float8, _file integer default 9, _row bigserial, day date default '2026-12-31');
                insert into landfall.tables values ('targets', 'targets');
                insert into landfall.files values (9, 'targets', '2026.csv', 'f', 1, 'sealed', 3, 0, now(), now(), '1.0.0', now());
                insert into landfall.targets values ('10', 'North', 700), ('10', 'Юг', 900), ('20', 'North', 400)""");
        offices.look();
        declareBoth(offices.lone);
    }

    private static void declareBoth(LoneBot lone) throws InterruptedException {
        List<DatasetContract> both = List.of(contract(Offices.DATASET, CONTRACT), contract("targets", TARGETS));
        EventData known = new EventData.DatasetsChanged(
                2,
                both.stream()
                        .map(one -> new EventData.Dataset(one.dataset(), one.title()))
                        .toList());
        lone.take(List.of(new StageEvent(
                "both", "datasets", StageEvent.FLINK_JOB, lone.clock.instant().plusSeconds(1), 0, known)));
        lone.bot.parts.datasets.follow(both);
    }

    private static DatasetContract contract(String name, String yaml) {
        return ContractReader.read(name + ContractReader.SUFFIX, yaml.getBytes(StandardCharsets.UTF_8));
    }

    @AfterAll
    static void ends() {
        offices.close();
    }

    private static String words(String method, String path, String body) throws Exception {
        return offices.ask(method, Offices.PAGE + path, body).body().replaceAll("(<[^>]*>|\\s)+", " ");
    }

    private static String preview(String query) throws Exception {
        return words("GET", "/builder/preview?" + query, "");
    }

    private static String formula(String text) {
        return "&formula=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String typed(String text) {
        return "&figure=%3D" + formula(text);
    }

    @Test
    void ranksByAFigureWithSharedPlacesAndNoPlaceWithoutAValue() throws Exception {
        String figures = SALES
                + typed("SUM([Actual]) / SUM([Plan])")
                + typed("SUM([Plan])")
                + typed("SUM([Yearly targets]![Year])");

        assertThat(preview(figures + "&sort=1&rank=on"))
                .contains(
                        "is: Sales, 10 Amounts in thousand EUR",
                        "1. Юг 1.20 100.00 900.00 2. North 0.95 200.00 700.00 3. &lt;b&gt;East",
                        "All together 0.975 400.00 1,600.00");
        assertThat(preview(figures + "&sort=2&order=rising&rank=on"))
                .contains("1. &lt;b&gt;East", "– 1. Юг 1.20 100.00 900.00 3. North");
        assertThat(preview(figures + "&sort=3&order=rising&rank=on"))
                .contains("700.00 2. Юг 1.20 100.00 900.00 &lt;b&gt;East");
        assertThat(preview(figures + "&sort=4")).contains("no such figure to sort by");
        assertThat(preview(SALES + typed("SUM([Actal])"))).contains("Actal", "Actual");
    }

    @Test
    void namesEachLineOfAFormOnceAndNeverAddsLines() throws Exception {
        assertThat(preview("group=item&figure=SUM:amount")).endsWith("total Sales, 10 390.00 Costs, 20 240.00 ");
        assertThat(preview("group=_line&group=_month&layout=across&figure=SUM:amount"))
                .endsWith("Sales, 10 90.00 300.00 390.00 Costs, 20 60.00 180.00 240.00 ");
    }

    @Test
    void theOverviewAndTheEditorShowValuesByMonth() throws Exception {
        assertThat(words("GET", "/figures", ""))
                .contains(
                        "All periods January 2026 February 2026 &lt;Gap&gt;: Sales, 10 -10 -10 0 &lt;Gap&gt;: Costs, 20 40 10 30 Goal 1,600 1,600 1,600");
        assertThat(words("POST", "/formulas/preview", "kind=figure&figure=Best" + formula("MAX([Actual]; \"10\")")))
                .contains("Best 120 90 120");
        assertThat(words("POST", "/formulas", "kind=figure&figure=Loop" + formula("[Loop] + 1")))
                .contains("from itself");
    }

    @Test
    void aFigureReadsOnlyDatasetsThatThePersonSees(@TempDir Path other) throws Exception {
        try (PublicPages pages = new PublicPages(other)) {
            Visitor admin = pages.visitor().join(pages.link(Map.of()), "Anna");
            Visitor limited =
                    pages.visitor().join(admin.invite("role", "sender", "datasets", Offices.DATASET), "Boris");
            declareBoth(pages.lone);

            assertThat(admin.get(Offices.PAGE + "/builder").body()).contains("Yearly targets");
            assertThat(limited.get(Offices.PAGE + "/builder").body())
                    .contains("Goal")
                    .doesNotContain("Yearly targets");
            assertThat(limited.get(Offices.PAGE + "/figures").body()).contains("that you may see");
            for (String text : List.of("[Goal]", "SUM([Yearly targets]![Year])", "SUM([targets]![Year])")) {
                assertThat(limited.get(Offices.PAGE + "/builder/preview?" + SALES + typed(text))
                                .body())
                        .contains("that you may see");
                assertThat(limited.post(Offices.PAGE + "/forms/mine", "group", "_sender", "figure", "=" + text)
                                .body())
                        .contains("that you may see");
            }
        }
    }

    @Test
    @Tag("heavy")
    void theBuilderBeginsWithTheRankingAndFormulasAreCompleted() throws Exception {
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            browser.driver().get(offices.address(Offices.PAGE + "/builder"));
            browser.driver().manage().addCookie(new Cookie("language", "ru"));
            browser.driver().navigate().refresh();
            browser.await("#sheet", "2. North 200,00 190,00 95,00");
            new Select(browser.all("[name=figure]").get(3)).selectByVisibleText("Yearly targets: Year");
            new Select(browser.all("[name=figure]").get(4)).selectByValue("=");
            browser.all("[name=formula]").get(4).sendKeys("макс", Keys.TAB, "act", Keys.TAB, ")", Keys.ENTER);
            browser.await("#sheet[aria-busy=false]", "95,00 700,00 100,00");
            assertThat(PageFit.problems(browser, "ranking")).isEmpty();

            browser.driver().get(offices.address(Offices.PAGE + "/overview"));
            browser.await("#figures", "Goal");
            assertThat(PageFit.problems(browser, "figures")).isEmpty();
        }
    }
}
