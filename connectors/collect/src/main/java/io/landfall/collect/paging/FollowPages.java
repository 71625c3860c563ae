package io.landfall.collect.paging;

import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.handover.SourceWarnings;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.ApiRequest;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.Paging;
import io.landfall.contract.source.Paging.Follow;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gets the whole answer to a request. It warns if the API offers further pages that the contract does not reach. */
public final class FollowPages {
    private static final String WARNING = "pages";

    private final DatasetContract contract;
    private final ApiSource source;
    private final SourceWarnings warnings;

    public FollowPages(DatasetContract contract, SourceWarnings warnings) {
        this.contract = contract;
        this.source = (ApiSource) contract.arrival().source().orElseThrow();
        this.warnings = warnings;
    }

    /** Gets one page. */
    @FunctionalInterface
    public interface Fetch {
        /** The page, or a {@link ObstacleException} with the reason why there is none. */
        Content page(ApiRequest request) throws IOException, InterruptedException;
    }

    /** Ends the warning about an earlier contract, if this one declares its pages. */
    public void begin() throws IOException, InterruptedException {
        if (source.paging().isPresent()) {
            warnings.end(WARNING);
        }
    }

    /**
     * All pages as one document.
     *
     * @throws ObstacleException if any page is missing or unusable
     */
    public byte[] answer(ApiRequest request, Fetch fetch) throws IOException, InterruptedException {
        Optional<Paging> paging = request.paging();
        if (paging.isPresent() && paging.get().follow() != Follow.NONE) {
            return joined(request, paging.get(), fetch);
        }
        Content page = fetch.page(request);
        if (paging.isEmpty() && !hasLaterNumber(request)) {
            warnOfMore(page, fields(page, List.of()));
        }
        return page.bytes();
    }

    private byte[] joined(ApiRequest request, Paging paging, Fetch fetch) throws IOException, InterruptedException {
        JoinedPages pages = new JoinedPages(contract);
        Set<String> asked = new HashSet<>();
        String address = request.address();
        while (asked.size() < paging.max()) {
            asked.add(digest(address));
            Content page = fetch.page(request.to(address));
            boolean hasRows = pages.add(page.bytes());
            Optional<String> next = next(address, page, paging);
            boolean repeats =
                    next.map(FollowPages::digest).filter(asked::contains).isPresent();
            // Some APIs end with an empty page that repeats its cursor.
            if (next.isEmpty() || (!hasRows && next.get().equals(address))) {
                return pages.content();
            }
            if (repeats) {
                throw new ObstacleException(Message.of("collect.page-loop").with("page", asked.size()));
            }
            address = next.get();
        }
        throw new ObstacleException(Message.of("collect.many-pages").with("pages", paging.max()));
    }

    /** Cursors can be long. */
    private static String digest(String address) {
        return FileRef.idOf("page", address);
    }

    private Optional<String> next(String address, Content page, Paging paging)
            throws IOException, InterruptedException {
        PageFields fields = fields(page, List.of(paging.field(), paging.more()));
        if (fields.marksEnd(paging.more()) || fields.marksEnd(paging.field())) {
            return Optional.empty();
        }
        Optional<String> next = paging.follow() == Follow.LINK ? page.next() : fields.value(paging.field());
        if (next.isEmpty()) {
            warnOfMore(page, fields);
            return next;
        }
        return Optional.of(
                paging.follow() == Follow.CURSOR
                        ? PageAddress.withCursor(address, paging.parameter(), next.get())
                        : PageAddress.linked(address, next.get()));
    }

    private PageFields fields(Content page, List<String> wanted) throws IOException {
        return PageFields.of(contract.format() == FileFormat.JSON_ARRAY ? page.bytes() : new byte[0], wanted);
    }

    private void warnOfMore(Content page, PageFields fields) throws IOException, InterruptedException {
        if (page.next().isPresent() || fields.suggestsMore()) {
            warnings.renew(WARNING, Message.of("collect.unread-pages"));
        }
    }

    /** Whether a variable counts pages or offsets, and the request does not have its last value. */
    private boolean hasLaterNumber(ApiRequest request) {
        String[] names = request.name().substring(FileRef.API.length()).split("/", -1);
        for (int i = 0; i < source.variables().size(); i++) {
            List<ApiSource.Value> values = source.variables().get(i).values();
            if (names[i].matches("\\d+")
                    && !names[i].equals(values.get(values.size() - 1).name())) {
                return true;
            }
        }
        return false;
    }
}
