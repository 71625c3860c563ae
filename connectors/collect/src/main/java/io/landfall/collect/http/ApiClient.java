package io.landfall.collect.http;

import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Later;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.http.PublicAddresses.NotPublicException;
import io.landfall.collect.login.Login;
import io.landfall.collect.login.Logins;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.ApiRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;

/**
 * Asks APIs. It reaches hosts on the internet and those that the admin allows, on every step of a redirection. Answers are
 * limited in size and time.
 */
public final class ApiClient implements AutoCloseable {
    private static final int LONGEST_ANSWER = 16 << 20;
    private static final int LONGEST_ERROR = 16 << 10;

    private static final int MOST_REDIRECTIONS = 5;
    private static final Message UNSAFE = Message.of("collect.unsafe").with("setting", Setting.API_HOSTS.variable());
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final Routes routes;
    private final Logins logins;
    private final Set<String> allowed;
    private final ApiSecrets secrets;
    private final Duration patience;
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("end slow answers"));

    /**
     * Opens a client.
     *
     * @param allowed hosts in private networks, as {@code host:port}
     * @param logins at schema registries
     * @param patience how long an answer may take
     */
    public ApiClient(
            Collection<String> allowed,
            ApiSecrets secrets,
            Logins logins,
            Optional<OutboundProxy> proxy,
            Duration patience) {
        this.routes = new Routes(proxy, patience.dividedBy(2));
        this.logins = logins;
        this.allowed =
                allowed.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        this.secrets = secrets;
        this.patience = patience;
    }

    /** An answer, or the address where it is. */
    private record Step(ApiAnswer answer, Optional<String> next) {
        static Step of(ApiAnswer answer) {
            return new Step(answer, Optional.empty());
        }
    }

    /**
     * Sends a request.
     *
     * @param json whether the answer must be JSON
     */
    public ApiAnswer get(ApiRequest request, boolean json) {
        return withoutSecrets(ask(request, json, false));
    }

    /** Sends a request to a schema registry, with the admin's login for its host. Requests for rows never get that login. */
    public ApiAnswer getFromRegistry(String address) {
        return withoutSecrets(ask(new ApiRequest("schema", LocalDate.EPOCH, true, address, Map.of()), false, true));
    }

    private ApiAnswer withoutSecrets(ApiAnswer answer) {
        if (answer instanceof Refused refused) {
            return new Refused(refused.status(), refused.why().mapTexts(secrets::hidden));
        }
        return answer instanceof Later later
                ? new Later(later.pause(), later.why().mapTexts(secrets::hidden))
                : answer;
    }

    private ApiAnswer ask(ApiRequest request, boolean json, boolean logsIn) {
        String host = "";
        try {
            String first = request.address().replaceFirst("(?s)^https?://([^/?]+).*", "$1");
            host = first.replaceFirst(":\\d+$", "");
            URI address = URI.create(
                    secrets.fill(request.address(), host, secret -> URLEncoder.encode(secret, StandardCharsets.UTF_8)));
            if (ApiSecrets.isIn(request.address()) && !address.getScheme().equals("https") && !isAllowed(address)) {
                return new Refused(UNSAFE);
            }
            if (address.getHost() == null) {
                return new Refused(Message.of("collect.no-host"));
            }
            for (int steps = 0; steps <= MOST_REDIRECTIONS; steps++) {
                boolean toFirst = first.equalsIgnoreCase(address.getRawAuthority())
                        && (steps == 0 || String.valueOf(address.getScheme()).equals("https"));
                Optional<Login> login = logsIn && toFirst ? logins.at(hostAndPort(address)) : Optional.empty();
                Step step = send(address, toFirst ? request.headers() : Map.of(), host, login);
                if (step.next().isEmpty()) {
                    Optional<ApiAnswer> problem = json && step.answer() instanceof Content content
                            ? ErrorText.ofJson(content.bytes())
                            : Optional.empty();
                    return problem.orElse(step.answer());
                }
                address = address.resolve(step.next().get());
                if (address.getHost() == null
                        || !String.valueOf(address.getScheme()).matches("https?")) {
                    return new Refused(Message.of("collect.bad-redirect"));
                }
            }
            return new Refused(Message.of("collect.many-redirects"));
        } catch (RefusedException e) {
            return new Refused(e.coded());
        } catch (NotPublicException e) {
            return new Refused(Message.of("collect.private-host")
                    .with("host", e.getMessage())
                    .with("setting", Setting.API_HOSTS.variable()));
        } catch (IllegalArgumentException e) {
            // The exception's message would have the secrets of the address.
            return new Refused(Message.of("collect.bad-address"));
        } catch (IOException e) {
            return new Later(
                    Duration.ZERO,
                    Message.of("collect.no-answer")
                            .with("host", named(host))
                            .with(
                                    "error",
                                    ErrorText.of(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8))));
        }
    }

    private Message named(String host) {
        return routes.proxyFor(host)
                .map(proxy ->
                        Message.of("collect.through-proxy").with("what", host).with("proxy", proxy.toString()))
                .orElse(Message.text(host));
    }

    /** Whether the admin has listed the host. */
    private boolean isAllowed(URI address) {
        return allowed.contains(hostAndPort(address));
    }

    private static String hostAndPort(URI address) {
        int port =
                address.getPort() > 0 ? address.getPort() : address.getScheme().equals("https") ? 443 : 80;
        return (address.getHost() + ":" + port).toLowerCase(Locale.ROOT);
    }

    /**
     * Whether a host may be left to the proxy, which resolves its name once more. If the name then leads to a private
     * server, that server's certificate does not match; plain HTTP has no such proof.
     */
    private static boolean isProvenPublic(URI address) throws NotPublicException {
        try {
            new PublicAddresses().resolve(address.getHost());
            return address.getScheme().equals("https");
        } catch (NotPublicException e) {
            throw e;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private Step send(URI address, Map<String, String> headers, String host, Optional<Login> login)
            throws IOException, RefusedException {
        HttpGet get = new HttpGet(address);
        for (Map.Entry<String, String> header : headers.entrySet()) {
            get.setHeader(header.getKey(), secrets.fill(header.getValue(), host, secret -> secret));
        }
        boolean isAllowed = isAllowed(address);
        login.flatMap(Login::authorization).ifPresent(value -> get.setHeader(HttpHeaders.AUTHORIZATION, value));
        boolean hasSecrets = login.isPresent() || headers.values().stream().anyMatch(ApiSecrets::isIn);
        if (hasSecrets && !isAllowed && !address.getScheme().equals("https")) {
            return Step.of(new Refused(UNSAFE));
        }
        boolean listed = isAllowed || login.isPresent();
        Optional<OutboundProxy> proxy = routes.proxyFor(address.getHost());
        if (proxy.isPresent() && !listed && !isProvenPublic(address)) {
            return Step.of(new Refused(Message.of("collect.unchecked-host")
                    .with("host", hostAndPort(address))
                    .with("setting", Setting.API_HOSTS.variable())));
        }
        // Ends an answer that goes on for ever, in its headers, its body, or what is left of that when enough is read.
        ScheduledFuture<?> end = watch.schedule(get::cancel, patience.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return routes.to(address.getHost(), listed, login).execute(get, response -> read(get, response, proxy));
        } finally {
            end.cancel(false);
        }
    }

    private Step read(HttpGet get, ClassicHttpResponse response, Optional<OutboundProxy> proxy) throws IOException {
        int status = response.getCode();
        if (status >= 300 && status < 400 && response.getFirstHeader(HttpHeaders.LOCATION) != null) {
            return new Step(
                    new Refused(Message.NONE),
                    Optional.of(response.getFirstHeader(HttpHeaders.LOCATION).getValue()));
        }
        boolean good = status >= 200 && status < 300;
        int limit = good ? LONGEST_ANSWER : LONGEST_ERROR;
        byte[] body = body(get, response.getEntity(), limit);
        if (good) {
            return Step.of(
                    body.length > limit
                            ? new Refused(Message.of("collect.long-answer").with("megabytes", limit >> 20))
                            : new Content(body, nextLink(response)));
        }
        String text = ErrorText.of(body);
        Message why = Message.of("collect.status")
                .with("status", status)
                .with("cause", Phrases.cause(Message.text(text).ifAny()));
        if (proxy.isPresent()) {
            why = Message.of("collect.through-proxy")
                    .with("what", why)
                    .with("proxy", proxy.get().toString());
        }
        boolean later = status >= 500 || status == 408 || status == 425 || status == 429;
        return Step.of(later ? new Later(pause(response), why) : new Refused(status, why));
    }

    private static Optional<String> nextLink(ClassicHttpResponse response) {
        return Arrays.stream(response.getHeaders(HttpHeaders.LINK))
                .flatMap(header -> LinkHeader.next(String.valueOf(header.getValue())).stream())
                .findFirst();
    }

    /** The body, or one byte more than the limit. */
    private byte[] body(HttpGet get, HttpEntity entity, int limit) throws IOException {
        if (entity == null) {
            return new byte[0];
        }
        long end = System.nanoTime() + patience.toNanos();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] block = new byte[64 << 10];
        try (InputStream in = entity.getContent()) {
            for (int read = in.read(block); read >= 0 && body.size() <= limit; read = in.read(block)) {
                body.write(block, 0, Math.min(read, limit + 1 - body.size()));
                if (System.nanoTime() > end) {
                    throw new IOException("the answer takes longer than " + patience.toSeconds() + " s");
                }
            }
            if (body.size() > limit) {
                get.cancel(); // or the rest would be read when the stream is closed
            }
        } catch (IOException e) {
            if (body.size() <= limit) {
                throw e;
            }
        }
        return body.toByteArray();
    }

    private static Duration pause(ClassicHttpResponse response) {
        Header header = response.getFirstHeader(HttpHeaders.RETRY_AFTER);
        String after = header == null ? "" : String.valueOf(header.getValue()).strip();
        Duration pause = Duration.ZERO;
        if (after.matches("\\d{1,9}")) {
            pause = Duration.ofSeconds(Long.parseLong(after));
        } else if (!after.isEmpty()) {
            try {
                pause = Duration.between(
                        Instant.now(),
                        ZonedDateTime.parse(after, DateTimeFormatter.RFC_1123_DATE_TIME)
                                .toInstant());
            } catch (DateTimeException e) {
                pause = Duration.ZERO; // no time that means anything
            }
        }
        return pause.isNegative() ? Duration.ZERO : pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause;
    }

    @Override
    public void close() throws IOException {
        watch.shutdownNow();
        routes.close();
    }
}
