package io.landfall.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import io.landfall.guard.FlinkRoutes.Route;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.WebOptions;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.hadoop.hdfs.web.resources.GetOpParam;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Who gets an answer from which route of Flink's and Hadoop's web interfaces: through the swarm's proxy a person with the
 * password, on this machine a page of another site in a browser.
 */
@Tag("heavy")
class RoutesTest {
    private static final int FLINK = 8081;
    private static final int HDFS = 9870;
    private static final int SPARK = 8080;
    private static final int HISTORY = 18080;
    private static final int PROMETHEUS = 9090;

    /** What Flink's page asks for in order to change something. */
    private static final Set<String> CHANGES = Set.of("/jars", "/jars/*/plan", "/jobs/*/yarn-cancel");

    private static final String UPLOAD = """
            --b\r
            Content-Disposition: form-data; name="jarfile"; filename="x.jar"\r
            Content-Type: application/x-java-archive\r
            \r
            x\r
            --b--\r
            """;
    private static final String FORM = "Content-Type: multipart/form-data; boundary=b";
    private static final String LINK = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\nSec-Fetch-Dest: ";

    @TempDir
    static Path folder;

    private static GuardedHdfs hdfs;
    private static @Nullable Proxy proxy;

    @BeforeAll
    static void start() throws Exception {
        hdfs = GuardedHdfs.start(folder.resolve("hdfs"));
        if (Files.isExecutable(Proxy.NGINX)) {
            proxy = Proxy.start(folder);
        }
    }

    @AfterAll
    static void stop() {
        if (proxy != null) {
            proxy.close();
        }
        hdfs.close();
    }

    private static Proxy proxy() {
        if (proxy == null) {
            String what = Proxy.NGINX + " is missing: install the package nginx-light";
            if ("true".equals(System.getenv("CI"))) {
                fail(what);
            }
            System.out.println("SKIPPED: the proxy was not tried, for " + what);
            abort(what);
        }
        return proxy;
    }

    @Test
    void theProxyPassesOnOfFlinksRoutesWhatItsPageShows() throws Exception {
        Set<String> shown = new TreeSet<>(FlinkRoutes.askedByPage());
        assertThat(shown).containsAll(CHANGES);
        shown.removeAll(CHANGES);
        List<String> wrong = new ArrayList<>();
        List<Route> routes = FlinkRoutes.all();
        for (Route route : routes) {
            boolean isShown = route.method().equals("GET")
                    && shown.contains(route.template().replaceAll(":\\w+", "*"));
            expect(isShown ? 200 : 403, FLINK, route.method(), route.path(), wrong);
            expect(403, FLINK, route.method(), "/v1" + route.path(), wrong);
        }
        for (String file : FlinkRoutes.pageFiles()) {
            expect(200, FLINK, "GET", file, wrong);
        }

        assertThat(wrong).isEmpty();
        assertThat(routes).hasSizeGreaterThan(90).contains(new Route("GET", "/jars/:jarid/plan"));
    }

    @Test
    void theProxyPassesOnOfHadoopsServletsWhatItsPagesShow() throws Exception {
        Set<String> asked = HadoopRoutes.askedByPages();
        List<String> wrong = new ArrayList<>();
        List<String> paths = HadoopRoutes.of(hdfs.nameNode());
        for (String path : paths) {
            boolean isPage = path.equals("/") || path.matches("/static/.+");
            expect(isPage || asked.contains(path) ? 200 : 403, HDFS, "GET", path, wrong);
            expect(403, HDFS, "POST", path, wrong);
        }

        assertThat(wrong).isEmpty();
        assertThat(paths).contains("/fsck", "/jmx", "/logLevel", "/imagetransfer", "/webhdfs/v1/x");
    }

    @Test
    void theProxyPassesLinksOnWithoutAPasswordAndNeverLogsThem() throws Exception {
        assertThat(proxy().statusWithoutPassword(8000, "/send/secret-code")).isEqualTo(200);
        assertThat(proxy().status(8000, "PUT", "/send/secret-code/upload?name=a.csv"))
                .isEqualTo(200);
        for (String path : List.of("/send/broken/secret-code", "/login/broken/secret-code", "/broken/page")) {
            assertThat(proxy().statusWithoutPassword(8000, path)).isEqualTo(502);
        }

        assertThat(folder.resolve("nginx.log"))
                .content()
                .contains("/broken/page")
                .doesNotContain("secret-code");
    }

    @Test
    void theProxyPassesTokensOn() throws Exception {
        assertThat(proxy().status(8000, "PUT", "/api/datasets/sales/files/a.csv"))
                .isEqualTo(200);
        assertThat(proxy().statusWithoutPassword(8000, "/api/datasets/sales/rows.csv"))
                .isEqualTo(401);
    }

    @Test
    void theProxyListsHdfsAndHandsOutNothing() throws Exception {
        Set<String> passed = new TreeSet<>();
        for (GetOpParam.Op operation : GetOpParam.Op.values()) {
            if (proxy().status(HDFS, "GET", "/webhdfs/v1/landfall/raw?op=" + operation) == 200) {
                passed.add(operation.name());
            }
        }

        assertThat(passed).containsExactly("GETCONTENTSUMMARY", "GETFILESTATUS", "GET_BLOCK_LOCATIONS", "LISTSTATUS");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "8081 /jars/f0_job.jar/plan?entry-class=org.example.Main&programArg=x",
                "8081 /overview/../jars/f0_job.jar/plan",
                "8081 //jars/f0_job.jar/plan",
                "8081 /%6aars/f0_job.jar/plan",
                "8081 /overview?x=/assets/a.js",
                "9870 /fsck?path=/&delete=1",
                "9870 /static/..;/fsck?path=/&delete=1",
                "9870 /static/%2e%2e/fsck?path=/&delete=1",
                "9870 /jmx;x=/../fsck?path=/&delete=1",
                "9870 /webhdfs/v1/landfall?op=LISTSTATUS&op=GETDELEGATIONTOKEN",
                "8080 /proxy/app-20260101000000-0001/jobs/job/kill/?id=1",
                "8080 /proxy/app-20260101000000-0001/stages/stage/kill/?id=1",
                "8080 /app/kill/?id=app-20260101000000-0001&terminate=true",
                "9090 /kafka/api/../actuator/env",
                "9090 /prometheus/-/quit",
                "9090 /prometheus/api/v1/admin/tsdb/snapshot",
                "9090 /prometheus/debug/pprof/profile?seconds=600"
            })
    void theProxyRefusesWhatChangesSomethingHoweverItIsWritten(String request) throws Exception {
        String[] words = request.split(" ", 2);
        int port = Integer.parseInt(words[0]);

        assertThat(proxy().status(port, "GET", words[1])).isEqualTo(403);
        assertThat(proxy().statusWithoutPassword(port, words[1])).isEqualTo(403);
    }

    /** Links and requests of the pages of Spark 4.2.0, Prometheus and Kafka UI. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "8080 /app/?appId=app-20260101000000-0001",
                "8080 /static/sorttable.js",
                "8080 /proxy/app-20260101000000-0001/jobs/job/?id=0",
                "8080 /proxy/app-20260101000000-0001/stages/stage/?id=0&attempt=0",
                "8080 /proxy/app-20260101000000-0001/SQL/execution/?id=0",
                "8080 /proxy/app-20260101000000-0001/api/v1/applications/app-20260101000000-0001/allexecutors",
                "8080 /proxy/worker-20260101000000-10.0.1.5-40001",
                "8080 /proxy/worker-20260101000000-10.0.1.5-40001/logPage/?appId=app-1&executorId=0&logType=stderr",
                "18080 /?showIncomplete=true",
                "18080 /api/v1/applications?limit=2147483647&status=completed",
                "18080 /static/historypage-template.html",
                "18080 /history/app-20260101000000-0001/jobs/",
                "9090 /kafka/",
                "9090 /kafka/api/clusters/landfall/topics?page=1",
                "9090 /prometheus/alerts",
                "9090 /prometheus/graph?g0.expr=up&g0.tab=1",
                "9090 /prometheus/api/v1/query?query=up&time=1767225600",
                "9090 /prometheus/api/v1/label/__name__/values"
            })
    void theProxyShowsThePagesOfSparkAndPrometheus(String request) throws Exception {
        String[] words = request.split(" ", 2);

        assertThat(proxy().status(Integer.parseInt(words[0]), "GET", words[1])).isEqualTo(200);
    }

    @Test
    void theProxyShowsNothingWithoutThePassword() throws Exception {
        for (int port : List.of(FLINK, HDFS, SPARK, HISTORY, PROMETHEUS, 3000)) {
            assertThat(proxy().statusWithoutPassword(port, "/"))
                    .as("port %d", port)
                    .isEqualTo(401);
            assertThat(proxy().status(port, "GET", "/")).as("port %d", port).isEqualTo(200);
        }
    }

    private static void expect(int status, int port, String method, String target, List<String> wrong)
            throws Exception {
        int answered = proxy().status(port, method, target);
        if (answered != status) {
            wrong.add(method + " " + target + " answers " + answered + ", not " + status);
        }
    }

    @Test
    @SuppressWarnings("try") // closing may be interrupted
    void pagesOfOtherSitesGetNothingFromFlink() throws Exception {
        try (MiniCluster flink = new MiniCluster(new MiniClusterConfiguration.Builder()
                .setConfiguration(flinkConfiguration())
                .setNumTaskManagers(1)
                .build())) {
            flink.start();
            int port = flink.getRestAddress().get().getPort();
            List<String> passed = new ArrayList<>();
            for (Route route : FlinkRoutes.all()) {
                passed.addAll(passed(port, route.method(), route.path()));
            }
            assertThat(passed).isEmpty();
            assertThat(RawHttp.send(port, "POST", "/jars/upload", UPLOAD, FORM, "Origin: http://evil.example"))
                    .startsWith("HTTP/1.1 403");
            assertThat(jars()).isEmpty();

            assertThat(RawHttp.send(port, "POST", "/jars/upload", UPLOAD, FORM)).startsWith("HTTP/1.1 200");
            assertThat(jars()).hasSize(1);
            assertThat(RawHttp.status(
                            port, "GET", "/overview", "Host: localhost:" + port, "Sec-Fetch-Site: same-origin"))
                    .isEqualTo(200);
            assertThat(RawHttp.status(port, "GET", "/", LINK + "document")).isEqualTo(200);
            assertThat(RawHttp.status(port, "GET", "/", LINK + "iframe")).isEqualTo(403);
        }
    }

    private Configuration flinkConfiguration() {
        Configuration configuration = new Configuration();
        configuration.set(RestOptions.BIND_ADDRESS, "127.0.0.1");
        configuration.set(RestOptions.ADDRESS, "127.0.0.1");
        configuration.set(RestOptions.BIND_PORT, "0");
        configuration.set(WebOptions.UPLOAD_DIR, folder.resolve("jars").toString());
        return configuration;
    }

    private List<Path> jars() throws IOException {
        List<Path> jars = new ArrayList<>();
        Files.walkFileTree(folder.resolve("jars"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                jars.add(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE; // Flink removes its folder for the upload meanwhile
            }
        });
        return jars;
    }

    @Test
    void pagesOfOtherSitesGetNothingFromHadoop() throws Exception {
        int nameNode = hdfs.nameNodePort();
        int dataNode = hdfs.dataNodePort();
        List<String> passed = new ArrayList<>();
        for (String path : HadoopRoutes.of(hdfs.nameNode())) {
            passed.addAll(passed(nameNode, "GET", path));
            passed.addAll(passed(nameNode, "POST", path));
            passed.addAll(passed(dataNode, "GET", path));
            passed.addAll(passed(dataNode, "POST", path));
        }
        String create = "/webhdfs/v1/made?op=MKDIRS&user.name=" + System.getProperty("user.name");
        passed.addAll(passed(nameNode, "PUT", create));
        assertThat(passed).isEmpty();
        assertThat(hdfs.files().exists(new org.apache.hadoop.fs.Path("/made"))).isFalse();

        assertThat(RawHttp.status(nameNode, "PUT", create)).isEqualTo(200);
        assertThat(hdfs.files().exists(new org.apache.hadoop.fs.Path("/made"))).isTrue();
        assertThat(RawHttp.status(nameNode, "GET", "/webhdfs/v1/made?op=LISTSTATUS", LINK + "document"))
                .isEqualTo(200);
        assertThat(RawHttp.status(nameNode, "GET", "/fsck?path=/&delete=1", LINK + "document"))
                .isEqualTo(403);
        assertThat(RawHttp.status(dataNode, "GET", "/jmx")).isEqualTo(200);
    }

    /** What a foreign page gets an answer to: by a name of its own, by its origin, or as an image or a form. */
    private static List<String> passed(int port, String method, String path) throws IOException {
        List<String> passed = new ArrayList<>();
        for (String header : List.of(
                "Host: evil.example:" + port,
                "Origin: http://evil.example",
                "Origin: null",
                "Sec-Fetch-Site: cross-site")) {
            int status = RawHttp.status(port, method, path, header);
            if (status != 403) {
                passed.add(method + " " + path + " with " + header + " answers " + status);
            }
        }
        return passed;
    }
}
