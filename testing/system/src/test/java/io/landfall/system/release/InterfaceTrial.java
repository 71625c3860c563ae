package io.landfall.system.release;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import io.landfall.contract.settings.Setting;
import io.landfall.local.process.FreePorts;
import io.landfall.local.system.Home;
import io.landfall.system.LocalCluster.Said;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** Asks a running system what {@code build/fixture/interface.sh} asked a release, and compares the answers. */
record InterfaceTrial(RestoredSystem system) {
    private static final String ARROW = " -> ";

    /** Where a release did not name a document's type, a later one may. */
    private static final String UNKNOWN_TYPE = "application/octet-stream";

    /** Lines such as {@code verify sales -> 0}. */
    void checkExitCodes(List<String> lines) throws Exception {
        SoftAssertions all = new SoftAssertions();
        for (String line : lines) {
            String[] sides = line.split(ARROW, 2);
            Said said = system.script().call(sides[0].split(" ", -1));
            all.assertThat(said.exitCode()).as("%s: %s", sides[0], said).isEqualTo(Integer.parseInt(sides[1]));
        }
        all.assertAll();
    }

    /** Lines such as {@code POST /reports dataset=sales -> 200 text/plain}. */
    void checkRoutes(List<String> lines) throws Exception {
        for (String line : lines) {
            // A page may know of a file or report a moment later than the test.
            if (line.startsWith("GET ")) {
                eventually(() -> checkRoute(line));
            } else {
                checkRoute(line);
            }
        }
    }

    private void checkRoute(String line) throws Exception {
        String[] sides = line.split(ARROW, 2);
        String[] request = sides[0].split(" ", 3);
        HttpResponse<String> answer = system.page(request[0], request[1], request.length > 2 ? request[2] : "");
        String late = answer.headers().firstValue("Location").orElse("");
        if (late.startsWith("/commands/")) {
            eventually(() -> assertThat(system.page("GET", late, "").headers().firstValue("Location"))
                    .isEmpty());
            answer = system.page("GET", late, "");
        }
        assertThat(answer.statusCode() + " "
                        + answer.headers().firstValue("Content-Type").orElse(""))
                .as("%s: %.200s", sides[0], answer.body())
                .startsWith(sides[1].replace(UNKNOWN_TYPE, "application/"));
    }

    /** Paths, with {@code <request>} for the hash of a request. */
    void checkOutbox(List<String> paths) throws Exception {
        for (String path : paths) {
            String glob = "glob:**/" + path.replace("<request>", "[0-9a-f]".repeat(12));
            eventually(
                    () -> assertThat(system.outbox().resolve(path).getParent()).isDirectoryContaining(glob));
        }
    }

    /** Lines with the name of a metric and those of its labels. */
    void checkMetrics(List<String> metrics) throws Exception {
        List<String> ports = new ArrayList<>(List.of(exposePublisher()));
        Stream.of(Setting.values())
                .filter(setting -> setting.variable().matches("LANDFALL_PORT_.*_METRICS"))
                .forEach(setting -> ports.add(system.cluster().setting(setting)));
        List<String> missing = new ArrayList<>(metrics);
        eventually(() -> {
            for (String port : ports) {
                system.get(URI.create("http://127.0.0.1:" + port + "/metrics"))
                        .lines()
                        .forEach(sample -> missing.removeIf(metric -> isSampleOf(metric, sample)));
            }
            assertThat(missing).as("missing metrics").isEmpty();
        });
    }

    private static boolean isSampleOf(String metric, String sample) {
        String[] names = metric.split(" ", -1);
        return (sample.startsWith(names[0] + "{") || sample.startsWith(names[0] + " "))
                && Stream.of(names).skip(1).allMatch(label -> sample.matches(".*[{,]" + label + "=.*"));
    }

    /** Gives the publisher the exporter that it has on the swarm, and returns its port. */
    private String exposePublisher() throws Exception {
        int port;
        try (FreePorts ports = new FreePorts()) {
            port = ports.next();
        }
        Home home = system.cluster().system().settings().home();
        long pid =
                system.cluster().system().table().find("publish").orElseThrow().pid();
        VirtualMachine publisher = VirtualMachine.attach(Long.toString(pid));
        try (DirectoryStream<Path> jars =
                Files.newDirectoryStream(home.lib("publish"), "jmx_prometheus_javaagent-*.jar")) {
            publisher.loadAgent(jars.iterator().next().toString(), "127.0.0.1:" + port + ":" + home.jmxExporter());
        } finally {
            publisher.detach();
        }
        return Integer.toString(port);
    }
}
