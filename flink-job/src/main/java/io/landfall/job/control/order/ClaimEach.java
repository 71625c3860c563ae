package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.ReadAgain;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Claims new generations of many files side by side. A file that can't have one does not hold up the others. */
public final class ClaimEach {
    private final Hdfs hdfs;
    private final ExecutorService workers;

    public ClaimEach(Hdfs hdfs, ExecutorService workers) {
        this.hdfs = hdfs;
        this.workers = workers;
    }

    /** Claims one file. */
    public interface Step<T> {
        Claim claim(T file) throws IOException, RefusedException;
    }

    /** The files that are on their way, and why the others are not. */
    public record Claimed(List<Claim> claims, List<Message> problems) {
        /** Says what was done, and what was not. */
        public Answer answer(Message done) {
            Message message = problems.isEmpty()
                    ? done
                    : Message.of("reprocess.partly")
                            .with("done", done)
                            .with("files", problems.size())
                            .with("reasons", Words.first(problems));
            return new Answer(
                    claims.isEmpty() && !problems.isEmpty() ? Outcome.REFUSED : Outcome.DONE,
                    message,
                    claims,
                    List.of());
        }

        public static Claimed all(List<Claimed> each) {
            return new Claimed(
                    each.stream().flatMap(one -> one.claims().stream()).toList(),
                    each.stream().flatMap(one -> one.problems().stream()).toList());
        }
    }

    /** Has sources {@linkplain ReadAgain read again}. */
    public Claimed again(Order order, List<FileRef> sources, Function<LedgerEntry, Terms> terms) throws IOException {
        return again(order, sources, List.of(), terms);
    }

    /**
     * Those of one path get their generations in the order of the list.
     *
     * @param following the paths whose unread generation the caller claims afterwards
     */
    public Claimed again(Order order, List<FileRef> sources, List<String> following, Function<LedgerEntry, Terms> terms)
            throws IOException {
        String dataset = order.required(Argument.DATASET);
        Set<FileRef> wanted = Set.copyOf(sources);
        Map<FileRef, String> paths = Commits.of(hdfs)
                .read(
                        dataset,
                        state -> state.versions().stream()
                                .filter(version ->
                                        wanted.contains(version.stored().file()))
                                .collect(Collectors.toMap(
                                        version -> version.stored().file(), Version::path, (one, other) -> one)));
        Set<String> unread = new HashSet<>(following);
        sources.stream().filter(source -> !paths.containsKey(source)).forEach(source -> unread.add(source.fileId()));
        Map<String, List<FileRef>> byPath = sources.stream()
                .collect(Collectors.groupingBy(
                        source -> paths.getOrDefault(source, source.fileId()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        ReadAgain reading = new ReadAgain(hdfs, order.id());
        return sideBySide(
                dataset,
                byPath.values(),
                source -> reading.claim(
                        source, unread::contains, entry -> terms.apply(entry).askedBy(order.person())));
    }

    public <T> Claimed claim(String dataset, List<T> files, Step<T> step) throws IOException {
        return sideBySide(dataset, files.stream().map(List::of).toList(), step);
    }

    private <T> Claimed sideBySide(String dataset, Collection<List<T>> groups, Step<T> step) throws IOException {
        List<Callable<Claimed>> tasks = new ArrayList<>();
        groups.forEach(group -> tasks.add(() -> inOrder(group, step)));
        List<Claimed> results = new ArrayList<>();
        try {
            for (Future<Claimed> task : workers.invokeAll(tasks)) {
                results.add(task.get());
            }
        } catch (ExecutionException e) {
            // These would be there at every try: the one who asked must know.
            if (e.getCause() instanceof RuntimeException defect) {
                throw defect;
            }
            if (e.getCause() instanceof FileNotFoundException missing) {
                throw missing;
            }
            throw new IOException("claiming files of " + dataset + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the job ended while files of " + dataset + " were claimed", e);
        }
        return Claimed.all(results);
    }

    private static <T> Claimed inOrder(List<T> files, Step<T> step) throws IOException {
        List<Claim> claims = new ArrayList<>();
        List<Message> problems = new ArrayList<>();
        for (T file : files) {
            try {
                claims.add(step.claim(file));
            } catch (RefusedException e) {
                problems.add(e.coded());
            }
        }
        return new Claimed(claims, problems);
    }
}
