package io.landfall.bot.page.server;

import io.javalin.Javalin;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.contract.json.Json;
import io.landfall.contract.settings.WebAccess;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the pages of all features. */
public final class WebServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
    private static final long LONGEST_FORM = 16L << 20;
    private static final Pattern ASSET = Pattern.compile("[a-z0-9][a-z0-9.-]*\\.([a-z]+)");
    private static final Map<String, ContentType> ASSET_TYPES =
            Map.of("css", ContentType.TEXT_CSS, "js", ContentType.TEXT_JS, "svg", ContentType.IMAGE_SVG);

    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);

    /** How long an upload or a download may pause. Jetty's 30 seconds are too few for a phone. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(2);

    private final Javalin server;
    private final Optional<ServerCertificate> certificate;

    /**
     * Starts the server.
     *
     * @param features the first one decides who may see the others
     * @param access where it listens, and with which certificate
     * @param port 0 for any free one
     * @throws RuntimeException if the port is in use
     */
    public WebServer(List<WebFeature> features, WebAccess access, int port) {
        Optional<ServerCertificate> tls = access.tls().map(ServerCertificate::new);
        this.certificate = tls;
        this.server = Javalin.create(config -> {
                    config.startup.showJavalinBanner = false;
                    config.startup.showOldJavalinVersionWarning = false;
                    tls.ifPresent(files -> config.jetty.addConnector((jetty, http) -> {
                        ServerConnector connector = files.connector(jetty, http);
                        connector.setHost(access.listen());
                        connector.setPort(port);
                        return connector;
                    }));
                    config.jetty.modifyHttpConfiguration(http -> http.setIdleTimeout(MAX_PAUSE.toMillis()));
                    config.http.maxRequestSize = LONGEST_FORM;
                    config.routes.get("/assets/{name}", WebServer::asset);
                    ScriptLibraries.addTo(config.routes);
                    features.forEach(feature -> feature.addTo(config.routes));
                    config.routes.error(HttpStatus.NOT_FOUND, WebServer::notFound);
                    config.routes.exception(DatabaseException.class, WebServer::failed);
                })
                .start(access.listen(), port);
    }

    /** Method and pattern of each route, such as {@code GET /files/{key}}. */
    public List<String> routes() {
        return server.unsafe.internalRouter.allHttpHandlers().stream()
                .map(route -> route.endpoint)
                .filter(route -> route.method.isHttpMethod())
                .map(route -> route.method.name() + " " + route.path)
                .toList();
    }

    /** Takes a renewed certificate; returns when to look again. */
    public Duration renewCertificate() {
        certificate.ifPresent(ServerCertificate::renew);
        return RENEWAL_INTERVAL;
    }

    /** The certificate that browsers get now, which need not be the one in the file. */
    public Optional<X509Certificate> certificate() {
        return certificate.map(ServerCertificate::served);
    }

    /** The pattern of a request's route. Unlike its path, it contains no secret. */
    static String route(Context context) {
        return Optional.ofNullable(context.endpoints().matchedHttpEndpoint())
                .map(endpoint -> endpoint.path)
                .orElse("a request");
    }

    public int port() {
        return server.port();
    }

    private static void notFound(Context context) {
        if (!context.path().startsWith(Visitors.OF_PROGRAMS)) {
            Pages.notFound(context);
        } else if (context.endpoints().matchedHttpEndpoint() == null) {
            context.contentType(ContentType.JSON)
                    .result(Json.bytes(Map.of("error", Pages.texts(context).get("tokens.no-route"))));
        }
    }

    private static void failed(DatabaseException e, Context context) {
        LOG.warn("{} is not answered: {}", route(context), e.getMessage());
        context.status(HttpStatus.SERVICE_UNAVAILABLE)
                .result(Pages.texts(context).get("no-database"));
    }

    private static void asset(Context context) throws IOException {
        String name = context.pathParam("name");
        Optional<ContentType> type =
                Optional.of(ASSET.matcher(name)).filter(Matcher::matches).map(asset -> ASSET_TYPES.get(asset.group(1)));
        if (type.isEmpty()) {
            context.status(HttpStatus.NOT_FOUND);
            return;
        }
        try (InputStream content = WebServer.class.getResourceAsStream(name)) {
            if (content == null) {
                context.status(HttpStatus.NOT_FOUND);
                return;
            }
            context.contentType(type.get()).header("Cache-Control", "no-cache").result(content.readAllBytes());
        }
    }

    @Override
    public void close() {
        server.stop();
    }
}
