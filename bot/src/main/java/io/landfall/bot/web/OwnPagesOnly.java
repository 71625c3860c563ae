package io.landfall.bot.web;

import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HandlerType;
import java.net.URI;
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

    void check(Context context) {
        String host = Optional.ofNullable(context.header("Host")).orElse("");
        if (!address.map(URI::getAuthority)
                .map(host::equals)
                .orElseGet(() -> THIS_MACHINE.matcher(host).matches())) {
            throw new ForbiddenResponse("open this page as "
                    + address.map(URI::toString).orElse("http://127.0.0.1:" + context.port() + "/"));
        }
        String scheme = address.map(URI::getScheme).orElse("http");
        // A sender's page sends no referrer, so its origin may be null. Other pages can't name its address.
        boolean changes =
                !HARMLESS.contains(context.method()) && !context.path().startsWith(Pages.OF_SENDERS);
        Optional<String> origin = Optional.ofNullable(context.header("Origin"));
        if (changes
                && origin.filter(from -> !from.equals(scheme + "://" + host)).isPresent()) {
            throw new ForbiddenResponse("this request comes from another page");
        }
    }
}
