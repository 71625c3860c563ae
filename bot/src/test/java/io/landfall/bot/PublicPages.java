package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.settings.WebAccess;
import io.landfall.contract.text.SecretCode;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A bot whose pages need a login, and people who visit them. */
final class PublicPages implements AutoCloseable {
    static final String PASSWORD = "три ёлки and a fox";

    final LoneBot lone;
    final WebServer server;
    final URI address;
    private final NameNodeStub hdfs = new NameNodeStub();

    PublicPages(Path folder) throws IOException {
        this(folder, URI.create("http://127.0.0.1:" + ServerProcess.freePort()), Optional.empty());
    }

    /** With an HTTPS address and no certificate, it leaves the port of the address to a proxy. */
    PublicPages(Path folder, URI address, Optional<WebAccess.PemFiles> tls) throws IOException {
        WebAccess access = new WebAccess(Optional.of(address), "127.0.0.1", tls);
        this.address = address;
        this.lone = new LoneBot(folder, hdfs.address(), access, new RowsDatabase("", ""), LoneBot.MAIL);
        this.server = lone.bot.pages(access.isHttps() && tls.isEmpty() ? 0 : address.getPort());
    }

    /** Stands for {@code ./landfall login}: returns the link, or why there is none. */
    String link(Map<String, String> more) throws InterruptedException {
        SecretCode code = SecretCode.random();
        Map<String, String> arguments = new HashMap<>(Map.of("codeSha256", code.sha256(), "until", "9999999999"));
        arguments.putAll(more);
        lone.bot
                .takeEvents()
                .take(new StageEvent(
                        code.sha256(),
                        "login",
                        "/landfall/cli",
                        lone.clock.instant(),
                        0,
                        new EventData.Command("login", arguments, "cli:admin")));
        List<StageEvent> answers = new ArrayList<>();
        lone.bot.publishEvents(answers::add).publishWaiting();
        CommandResult result = (CommandResult) answers.get(0).data();
        return result.outcome() == Outcome.DONE ? result.coded().values().get("start") + code.text() : result.message();
    }

    Visitor visitor() {
        return visitor(HttpClient.newBuilder());
    }

    Visitor visitor(HttpClient.Builder client) {
        return new Visitor(address, client.cookieHandler(new CookieManager()).build());
    }

    /** Someone with a browser of their own. */
    record Visitor(URI address, HttpClient client) {
        HttpResponse<String> get(String path) throws Exception {
            return ask("GET", path);
        }

        HttpResponse<String> post(String path, String... fields) throws Exception {
            return ask("POST", path, fields);
        }

        /** Sends a form of names and values in turn. */
        HttpResponse<String> ask(String method, String path, String... fields) throws Exception {
            String form = IntStream.range(0, fields.length / 2)
                    .mapToObj(i -> fields[2 * i] + "=" + URLEncoder.encode(fields[2 * i + 1], StandardCharsets.UTF_8))
                    .collect(Collectors.joining("&"));
            return client.send(
                    HttpRequest.newBuilder(address.resolve(path))
                            .header("Origin", address.toString())
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .method(method, HttpRequest.BodyPublishers.ofString(form))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        HttpResponse<String> choose(String link, String name, String password) throws Exception {
            return post(link, "name", name, "password", password, "again", password);
        }

        Visitor join(String link, String name) throws Exception {
            assertThat(choose(link, name, PASSWORD).statusCode()).isEqualTo(303);
            return this;
        }

        int logIn(String name, String password) throws Exception {
            return post("/login", "name", name, "password", password).statusCode();
        }

        boolean isLoggedIn() throws Exception {
            return get("/account").statusCode() == 200;
        }

        String invite(String... fields) throws Exception {
            return find("http[^<]+/login/join/[\\w-]+", post("/people/invite", fields));
        }
    }

    static String find(String pattern, HttpResponse<String> page) {
        Matcher found = Pattern.compile(pattern).matcher(page.body());
        assertThat(found.find()).as("%s in %s", pattern, page.body()).isTrue();
        return found.group();
    }

    @Override
    public void close() {
        server.close();
        lone.close();
        hdfs.close();
    }
}
