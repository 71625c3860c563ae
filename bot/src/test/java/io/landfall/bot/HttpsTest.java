package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.bot.PublicPages.Visitor;
import io.landfall.bot.notice.service.CertificateAlarm;
import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.WebAccess;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HTTPS with certificates that OpenSSL made: served by the bot, and by Caddy or nginx in front of it. */
@Tag("heavy")
class HttpsTest {
    private static final String EC_KEY = "ecparam -name prime256v1 -genkey -out key.pem";

    @TempDir
    private Path folder;

    @Test
    void servesItsCertificateAndTakesARenewedOne() throws Exception {
        openssl(EC_KEY);
        HttpClient.Builder first = certify();
        try (PublicPages pages = new PublicPages(folder, address(), Optional.of(files("cert.pem", "key.pem")))) {
            Visitor admin = pages.visitor(first);
            assertThat(admin.choose(pages.link(Map.of()), "Anna", PublicPages.PASSWORD)
                            .headers()
                            .firstValue("Set-Cookie")
                            .orElseThrow())
                    .contains("Secure", "HttpOnly");
            FutureTask<String> answer = new FutureTask<>(
                    () -> admin.post("/datasets/climate-daily/pause").body());
            new Thread(answer).start();
            StageEvent command = pages.lone.awaitCommand();
            assertThatThrownBy(() -> answer.get(600, TimeUnit.MILLISECONDS))
                    .as("a request that waits is not taken for closed")
                    .isInstanceOf(TimeoutException.class);
            pages.lone.answer(command, any -> "paused", Outcome.DONE);
            assertThat(answer.get()).isEqualTo("paused");

            for (String key : List.of(
                    "genrsa -traditional -out key.pem 2048",
                    "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384 -out key.pem")) {
                openssl(key);
                Visitor later = pages.visitor(certify());
                assertThatThrownBy(() -> later.get("/login")).isInstanceOf(IOException.class);
                pages.server.renewCertificate();
                Files.writeString(folder.resolve("cert.pem"), "half of a renewal");
                pages.server.renewCertificate();
                assertThat(later.get("/login").statusCode()).isEqualTo(200);
            }
        }
    }

    @Test
    void namesTheFileThatCannotBeUsed() throws Exception {
        openssl(EC_KEY);
        certify();
        openssl("pkcs8 -topk8 -in key.pem -passout pass:secret -out locked.pem");
        openssl(EC_KEY);
        Map.of(
                        files("none.pem", "key.pem"),
                        "none.pem: can't be read",
                        files("key.pem", "cert.pem"),
                        "key.pem: has no line BEGIN CERTIFICATE",
                        files("cert.pem", "locked.pem"),
                        "locked.pem: has no private key without a password",
                        files("cert.pem", "key.pem"),
                        "key.pem: does not fit")
                .forEach((files, problem) -> assertThatThrownBy(() -> new WebServer(
                                List.of(), new WebAccess(Optional.empty(), "127.0.0.1", Optional.of(files)), 0))
                        .isInstanceOf(InvalidSettingsException.class)
                        .hasMessageContaining(problem));
    }

    @Test
    void worksBehindCaddyWhoseLogHasNoLink() throws Exception {

        openssl(EC_KEY);
        HttpClient.Builder client = certify();
        try (PublicPages pages = new PublicPages(folder, address(), Optional.empty())) {
            Files.writeString(
                    folder.resolve("Caddyfile"),
                    Files.readString(Path.of("../deploy/caddy/Caddyfile"))
                            .replace(
                                    "landfall.example.org {",
                                    pages.address + " {\nbind 127.0.0.1\ntls cert.pem key.pem")
                            .replace("18092", Integer.toString(pages.server.port()))
                            .replace("\n{\n", "\n{\nadmin off\nauto_https off\n"));
            try (ServerProcess caddy =
                    ServerProcess.start(folder, pages.address.getPort(), "caddy", "run", "--config", "Caddyfile")) {
                Visitor admin = pages.visitor(client).join(pages.link(Map.of()), "Anna");
                assertThat(pages.visitor(client).logIn("Anna", PublicPages.PASSWORD))
                        .isEqualTo(303);
                Files.createDirectories(folder.resolve("inbox"));
                assertThat(admin.ask("PUT", "/inbox/climate-daily/a.csv", "a", "1")
                                .statusCode())
                        .isEqualTo(204);
                String link = admin.invite("role", "viewer");
                String token = PublicPages.find("lf_[\\w-]+", admin.post(Offices.PAGE + "/tokens", "name", "Excel"));
                HttpRequest withToken = HttpRequest.newBuilder(pages.address.resolve("/api/datasets/other/rows.csv"))
                        .header("Authorization", "Bearer " + token)
                        .build();
                assertThat(admin.client()
                                .send(withToken, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains("only reads the rows of climate-daily");
                pages.server.close();
                assertThat(admin.get(link).statusCode()).isEqualTo(502);
                Eventually.holds(() -> caddy.log().contains("\"status\":502"));
                assertThat(caddy.log()).doesNotContain(link.substring(link.lastIndexOf('/') + 1), "session");
            }
        }
    }

    @Test
    void worksBehindNginxWhoseLogsHaveNoLink() throws Exception {
        openssl(EC_KEY);
        HttpClient.Builder client = certify();
        try (PublicPages pages = new PublicPages(folder, address(), Optional.empty());
                ServerProcess nginx = Nginx.start(
                        folder,
                        pages.address.getPort(),
                        Files.readString(Path.of("../deploy/nginx/landfall.conf"))
                                .replace("18092", Integer.toString(pages.server.port()))
                                .replace("listen 443", "listen 127.0.0.1:" + pages.address.getPort())
                                .replace("/etc/ssl/landfall/fullchain", "cert")
                                .replace("/etc/ssl/landfall/privkey", "key"))) {
            Visitor admin = pages.visitor(client).join(pages.link(Map.of()), "Anna");
            admin.ask("PUT", "/inbox/climate-daily/a.csv", "a", "1".repeat(2_000_000));
            assertThat(folder.resolve("inbox/climate-daily/a.csv")).hasSize(2_000_002);
            String link = admin.invite("role", "viewer");
            pages.server.close();
            assertThat(admin.get(link).statusCode()).isEqualTo(502);
            assertThat(admin.get("/health").statusCode()).isEqualTo(502);
            assertThat(nginx.log() + Files.readString(folder.resolve("access.log")))
                    .contains("/health", "a.csv")
                    .doesNotContain("/login/");
        }
    }

    @Test
    void takesFilesFromWindowsAndWarnsOnceBeforeTheyExpire() throws Exception {
        openssl(EC_KEY);
        HttpClient.Builder client = certify(); // for 30 days
        WebAccess.PemFiles files = files("cert.pem", "key.pem");
        Files.writeString(
                files.certificate(),
                "\uFEFF" + Files.readString(files.certificate()).replace("\n", "\r\n"));
        Files.writeString(files.key(), "\uFEFF" + Files.readString(files.key()), StandardCharsets.UTF_16LE);
        try (PublicPages pages = new PublicPages(folder, address(), Optional.of(files))) {
            Visitor monitor = pages.visitor(client);
            CertificateAlarm alarm = new CertificateAlarm(pages.lone.database, pages.lone.bot.parts.events);
            List<StageEvent> events = new ArrayList<>();
            List<String> health = new ArrayList<>();
            for (int day : List.of(20, 24, 25, 31, 32)) {
                Instant now = Instant.now().plus(Duration.ofDays(day));
                if (day < 32) {
                    alarm.check(pages.server.certificate(), now);
                } else { // after a start without a certificate
                    new CertificateAlarm(pages.lone.database, pages.lone.bot.parts.events).check(Optional.empty(), now);
                }
                pages.lone.bot.publishEvents(events::add).publishWaiting();
                pages.lone.take(events);
                health.add(monitor.ask("HEAD", "/health").statusCode() + " "
                        + monitor.get("/health").body().strip());
            }
            assertThat(health).containsExactly("200 ok", "200 warning", "200 warning", "503 down", "200 ok");
            assertThat(events).hasSize(3);
            assertThat(((ServiceChanged) events.get(0).data()).detail()).contains("LANDFALL_WEB_CERTIFICATE");
        }
    }

    private static URI address() throws IOException {
        return URI.create("https://localhost:" + ServerProcess.freePort());
    }

    private WebAccess.PemFiles files(String certificate, String key) {
        return new WebAccess.PemFiles(folder.resolve(certificate), folder.resolve(key));
    }

    /** Makes a certificate for the key; returns a client that trusts only it. */
    private HttpClient.Builder certify() throws Exception {
        openssl("req -x509 -key key.pem -subj /CN=localhost -addext subjectAltName=DNS:localhost -out cert.pem");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(folder.resolve("cert.pem"))) {
            store.setCertificateEntry(
                    "page", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(tls);
    }

    private void openssl(String arguments) throws Exception {
        Process openssl = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.waitFor()).as(output).isZero();
    }
}
