package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HandlerType;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Keeps other web pages in the same browser away: a request must name this machine, or the address of the pages, as its host, against DNS rebinding, and
 * one that changes something must come from a page of ours.
 */
final class OwnPagesOnly {
    private static final Pattern THIS_MACHINE = Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:\\d{1,5})?");

    private static final Set<HandlerType> HARMLESS = Set.of(HandlerType.GET, HandlerType.HEAD);

    private final Optional<URI> address;

    /** Knows where other machines see the pages, if they do. */
    OwnPagesOnly(Optional<URI> address) {
        this.address = address;
    }

    void checkHost(Context context) {
        String host = Optional.ofNullable(context.header("Host")).orElse("");
        if (!address.map(own -> origin(own.getAuthority()).equals(origin(host)))
                .orElseGet(() -> THIS_MACHINE.matcher(host).matches())) {
            throw new ForbiddenResponse("open this page as "
                    + address.map(URI::toString).orElse("http://127.0.0.1:" + context.port() + "/"));
        }
    }

    void checkOrigin(Context context) {
        String from = context.header("Origin");
        if (!HARMLESS.contains(context.method())
                && from != null
                && !from.equals(origin(String.valueOf(context.header("Host"))))) {
            throw new ForbiddenResponse("this request comes from another page");
        }
    }

    /** As browsers write it: in lower case, and without the scheme's usual port. */
    private String origin(String host) {
        String scheme = address.map(URI::getScheme).orElse("http");
        return scheme + "://"
                + host.toLowerCase(Locale.ROOT).replaceFirst(scheme.equals("https") ? ":443$" : ":80$", "");
    }
}
