package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.PublicPages.Visitor;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.settings.WebAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadLimitsTest {
    private static final String FILE = "/inbox/climate-daily/a.csv";

    @TempDir
    private Path folder;

    @Test
    void aPersonLearnsOfTheLimitBeforeSending() throws Exception {
        try (PublicPages pages = new PublicPages(folder)) {
            Visitor anna = pages.visitor().join(pages.link(Map.of()), "Anna");
            HttpResponse<String> answer = anna.post(FILE + "?bytes=4294967297");
            assertThat(answer.statusCode()).isEqualTo(413);
            assertThat(answer.body()).containsPattern("larger than 4.?096 MB");
            assertThat(anna.ask("PUT", FILE).statusCode()).as("an empty file").isEqualTo(204);
        }
    }

    @Test
    void aFileWithoutRoomOrWithoutItsEndGetsAReason() throws Exception {
        try (LoneBot lone = new LoneBot(folder);
                WebServer server = lone.bot.pages(0)) {
            assertThat(sendThreeBytes(server, 1L << 50)).contains(" 507 ", "too little free space");
            assertThat(sendThreeBytes(server, 9)).contains(" 400 ", "The connection broke");
            assertThat(folder.resolve("inbox/climate-daily")).isEmptyDirectory();
        }
    }

    @Test
    void aRequestMayPauseForTwoMinutes() throws Exception {
        WebFeature timeout = routes -> routes.put(
                FILE,
                context -> context.result("ms "
                        + ServletContextRequest.getServletContextRequest(context.req())
                                .getConnectionMetaData()
                                .getConnection()
                                .getEndPoint()
                                .getIdleTimeout()));
        try (WebServer server =
                new WebServer(List.of(timeout), new WebAccess(Optional.empty(), "127.0.0.1", Optional.empty()), 0)) {
            assertThat(sendThreeBytes(server, 3)).contains("ms 120000");
        }
    }

    private static String sendThreeBytes(WebServer server, long announced) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            String request =
                    "PUT " + FILE + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + announced + "\r\n\r\na,b";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
