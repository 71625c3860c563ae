package io.landfall.system.release;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Continues the work of {@code build/fixture/audit.sh}. Expected values are sums of its rows. */
record AuditedData(RestoredSystem system) {

    /** Releases before 1.4 had no statements, versions of forms or typed parameters. */
    static boolean isIn(ReleaseFixture release) {
        return release.isAtLeast("1.4.0");
    }

    void check() throws Exception {
        for (String dataset : List.of("fees", "staff", "lifts")) {
            system.succeed("verify", dataset, "--from", "2000-01-01", "--to", "2100-01-01");
        }
        checkStatement();
        checkNewLine();
        checkParameters();
    }

    /** The rows have 1,287 without their signs. April's total of 902 is not theirs, and that of March is. */
    private void checkStatement() throws Exception {
        eventually(() -> assertThat(
                        system.page("GET", "/datasets/fees/statement", "").body())
                .contains("2,674", "902", "485", "1,067"));
    }

    /** The trainees are no question any more. */
    private void checkNewLine() throws Exception {
        String form = """
                period,indicator,code,people
                2024-03-31,Clerks,110,5
                2024-03-31,Drivers,120,3
                2024-03-31,Guards,130,9
                2024-03-31,Trainees,140,1
                2024-03-31,Staff,200,18
                """;
        Path ofSouth = Files.createDirectories(system.inbox().resolve("staff/South"));
        Files.writeString(ofSouth.resolve("staff.csv"), form);
        system.awaitValue("SELECT sum(people) FROM staff WHERE code = '140'", "3");
    }

    /** The loads reach 450 of 800 and 300 of 700, and the limit is a half. */
    private void checkParameters() throws Exception {
        system.succeed("answer", "lifts", "--file", "unrated.csv", "--parameter", "Rating=700");
        system.awaitValue("SELECT string_agg(verdict, ' ' ORDER BY verdict) FROM lifts_verdict", "fail pass");
    }
}
