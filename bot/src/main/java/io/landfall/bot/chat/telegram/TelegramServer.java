package io.landfall.bot.chat.telegram;

import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.Interceptor;
import okhttp3.MultipartBody;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.telegram.telegrambots.meta.TelegramUrl;

/**
 * Where the Bot API is, and the way to it.
 *
 * @param address may have a path
 * @param files the folder of a server that runs with {@code --local}, as this process sees it
 * @param uploadTimeout how long an upload may make no progress
 */
public record TelegramServer(URI address, Optional<OutboundProxy> proxy, Optional<Path> files, Duration uploadTimeout) {
    /** Also covers the wait for the answer, while a proxy or an own server passes the document on. */
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(5);

    private static final String PROXY_LOGIN = "Proxy-Authorization";

    /** A server that is reached directly. */
    public static TelegramServer at(URI address) {
        return new TelegramServer(address, Optional.empty(), Optional.empty(), UPLOAD_TIMEOUT);
    }

    public static TelegramServer of(Settings settings) {
        URI address = settings.uri(Setting.TELEGRAM_API);
        return new TelegramServer(
                address,
                OutboundProxy.of(settings).filter(proxy -> proxy.isUsedFor(String.valueOf(address.getHost()))),
                Optional.of(settings.text(Setting.TELEGRAM_FILES))
                        .filter(folder -> !folder.isEmpty())
                        .map(Path::of),
                UPLOAD_TIMEOUT);
    }

    /** The largest file that it gives. With {@code --local} it has no limit. */
    public long maxFileBytes() {
        return files.isPresent() ? Long.MAX_VALUE : 20L << 20;
    }

    /** The address as telegrambots takes it, which is without a path. */
    TelegramUrl url() {
        int usual = "https".equals(address.getScheme()) ? 443 : 80;
        return new TelegramUrl(
                address.getScheme(), address.getHost(), address.getPort() >= 0 ? address.getPort() : usual, false);
    }

    /** A client that adds the path. A request may take any time, but may not be silent for longer than {@code timeout}. */
    OkHttpClient client(Duration timeout) {
        OkHttpClient.Builder client = new OkHttpClient.Builder()
                .readTimeout(timeout)
                .writeTimeout(timeout)
                .addInterceptor(this::proceed);
        proxy.map(OutboundProxy::forSockets).ifPresent(client::proxy);
        proxy.flatMap(OutboundProxy::authorization)
                .ifPresent(login -> client.proxyAuthenticator(
                        (route, refusal) -> refusal.request().header(PROXY_LOGIN) == null
                                ? refusal.request()
                                        .newBuilder()
                                        .header(PROXY_LOGIN, login)
                                        .build()
                                : null));
        return client.build();
    }

    private Response proceed(Interceptor.Chain chain) throws IOException {
        Request asked = chain.request();
        // Other libraries want the address with /bot at its end.
        String prefix = address.getRawPath().replaceFirst("/bot$|/+$", "");
        Request.Builder request = asked.newBuilder()
                .url(asked.url()
                        .newBuilder()
                        .encodedPath(prefix + asked.url().encodedPath())
                        .build());
        if (!asked.isHttps()) { // without a tunnel, a document would be sent once more after the proxy's question
            proxy.flatMap(OutboundProxy::authorization).ifPresent(login -> request.header(PROXY_LOGIN, login));
        }
        int millis = (int) uploadTimeout.toMillis();
        // A server with --local answers only when it has the whole file.
        boolean fetches = files.isPresent() && asked.url().encodedPath().matches("(?i).*/getFile");
        Interceptor.Chain timed = fetches || asked.body() instanceof MultipartBody
                ? chain.withWriteTimeout(millis, TimeUnit.MILLISECONDS).withReadTimeout(millis, TimeUnit.MILLISECONDS)
                : chain;
        Response answer = timed.proceed(request.build());
        if (!answer.isSuccessful()
                && !String.valueOf(answer.header("Content-Type")).contains("json")) {
            answer.close(); // a proxy's error page may repeat the address, which has the token
            throw new IOException("status " + answer.code()
                    + ", which is no answer of the Bot API; check LANDFALL_TELEGRAM_API and LANDFALL_PROXY");
        }
        return answer;
    }

    /**
     * Opens a file that the server names by its path on disk. That path contains the token, so no message has it.
     *
     * @throws UndeliverableException if it can't be read below {@link #files}
     */
    InputStream openLocal(String path, String token) throws UndeliverableException {
        Path folder = files.orElseThrow(
                () -> new UndeliverableException(
                        "the Bot API server keeps files on its disk (--local); an admin must set LANDFALL_TELEGRAM_FILES to its folder"));
        // The server may see its folder at another path. Where names can't have a colon, it writes a tilde.
        int own = Math.max(path.indexOf("/" + token + "/"), path.indexOf("/" + token.replace(':', '~') + "/"));
        String problem =
                "the file can't be read in LANDFALL_TELEGRAM_FILES; an admin must check that folder and its permissions";
        try {
            Path file = folder.resolve(path.substring(own + 1)).toRealPath();
            if (!file.startsWith(folder.toRealPath()) || !Files.isRegularFile(file)) {
                throw new UndeliverableException(problem);
            }
            return Files.newInputStream(file);
        } catch (IOException | InvalidPathException e) {
            throw new UndeliverableException(problem + " (" + e.getClass().getSimpleName() + ")");
        }
    }

    @Override
    public String toString() {
        return address + proxy.map(used -> " through " + used).orElse("");
    }
}
