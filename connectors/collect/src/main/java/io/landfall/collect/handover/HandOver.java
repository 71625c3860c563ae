package io.landfall.collect.handover;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.source.CollectedInputs;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Hands what was fetched for a dataset to the streaming job: its contents lie on HDFS, and some inputs together make a list,
 * which the job lands. Lists that have landed say what needs not be fetched again.
 */
public final class HandOver {
    private static final int MOST_TOGETHER = 500;
    private static final long MOST_BYTES = 32L << 20;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(5);
    private static final int MOST_LISTS = 100;
    private static final String JSON = ".json";

    private final WebHdfs hdfs;
    private final String dataset;
    private final JobCommands job;
    private final Clock clock;
    private final Supplier<Collection<CollectedInput>> remembered;
    private final List<CollectedInput> open = new ArrayList<>();
    private Instant openSince = Instant.MAX;
    private Set<String> waiting = new TreeSet<>();
    private Instant nextLook = Instant.MIN;
    private int lists;

    /**
     * Hands inputs over.
     *
     * @param remembered inputs that matter for what is fetched next
     */
    public HandOver(
            WebHdfs hdfs,
            String dataset,
            JobCommands job,
            Clock clock,
            Supplier<Collection<CollectedInput>> remembered) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.job = job;
        this.clock = clock;
        this.remembered = remembered;
    }

    /**
     * What is there at the beginning.
     *
     * @param listed all inputs of the lists
     * @param others names of contents that no list names
     */
    public record Found(List<CollectedInput> listed, Set<String> others) {}

    /** Reads what is there, and has everything landed that is not. */
    public Found find() throws IOException, InterruptedException {
        Set<String> contents = contents();
        List<CollectedInput> listed = new ArrayList<>();
        for (Map.Entry<String, List<CollectedInput>> list : lists().entrySet()) {
            boolean landed = true;
            for (CollectedInput input : list.getValue()) {
                listed.add(input);
                landed &= !input.changed() || !contents.remove(contentName(input));
            }
            if (!landed) {
                job.land(dataset, list.getKey(), "land-" + list.getKey() + "-" + clock.millis());
            }
        }
        return new Found(listed, contents);
    }

    /** Names of the contents that have not landed. */
    private Set<String> contents() throws IOException, InterruptedException {
        Set<String> contents = new TreeSet<>();
        for (WebHdfs.Entry entry : hdfs.list(Layout.collected(dataset))) {
            if (entry.name().matches("[0-9a-f]{16}-\\d+")) {
                contents.add(entry.name());
            }
        }
        return contents;
    }

    private String contentName(CollectedInput input) {
        return FileRef.idOf(dataset, input.name()) + "-" + input.fetchedAt().toEpochMilli();
    }

    private Map<String, List<CollectedInput>> lists() throws IOException, InterruptedException {
        Map<String, List<CollectedInput>> all = new HashMap<>();
        for (WebHdfs.Entry entry : hdfs.list(Layout.collectedLists(dataset))) {
            if (entry.name().matches("[0-9a-f]{16}\\.json")) {
                String id = entry.name().replace(JSON, "");
                Optional<byte[]> json = hdfs.bytes(Layout.collectedList(dataset, id));
                if (json.isPresent()) {
                    all.put(id, Json.read(json.get(), CollectedInputs.class).inputs());
                }
            }
        }
        lists = all.size();
        return all;
    }

    public void store(CollectedInput input, byte[] content) throws IOException, InterruptedException {
        hdfs.writeNew(Layout.collected(dataset) + "/" + contentName(input), content);
    }

    /** The content that was put there under a name. */
    public Optional<byte[]> stored(String name) throws IOException, InterruptedException {
        return hdfs.bytes(Layout.collected(dataset) + "/" + name);
    }

    /** Removes a content that no list names. */
    public void remove(String name) throws IOException, InterruptedException {
        hdfs.delete(Layout.collected(dataset) + "/" + name);
    }

    public void add(CollectedInput input) throws IOException, InterruptedException {
        if (open.stream().anyMatch(other -> other.name().equals(input.name()))) {
            close();
        }
        openSince = open.isEmpty() ? SteadyTime.now() : openSince;
        open.add(input);
        if (open.size() == MOST_TOGETHER
                || open.stream().mapToLong(CollectedInput::bytes).sum() > MOST_BYTES) {
            close();
        }
    }

    /** Has the open list landed if it has waited for some seconds. */
    public void closeIfDue() throws IOException, InterruptedException {
        landAgainIfDue();
        if (!open.isEmpty() && !SteadyTime.now().isBefore(openSince.plus(LONGEST_WAIT))) {
            close();
        }
    }

    /** What lies here for minutes was refused, such as while its contract could not be read. */
    private void landAgainIfDue() throws IOException, InterruptedException {
        Instant now = SteadyTime.now();
        if (now.isBefore(nextLook)) {
            return;
        }
        nextLook = now.plus(BETWEEN_LOOKS);
        Set<String> contents = contents();
        waiting.retainAll(contents);
        if (!waiting.isEmpty()) {
            find();
        }
        waiting = contents;
    }

    /** Has the open list landed. */
    public void close() throws IOException, InterruptedException {
        if (open.isEmpty()) {
            return;
        }
        String id = FileRef.idOf(dataset, contentName(open.get(0)));
        hdfs.writeNew(Layout.collectedList(dataset, id), Json.bytes(new CollectedInputs(open)));
        boolean anyChanged = open.stream().anyMatch(CollectedInput::changed);
        open.clear();
        if (anyChanged) {
            job.land(dataset, id, "land-" + id);
        }
        lists++;
        if (lists > MOST_LISTS) {
            join();
        }
    }

    /** Makes one list of those that have landed, with what matters of them. */
    private void join() throws IOException, InterruptedException {
        Map<String, List<CollectedInput>> all = lists();
        Set<String> contents = contents();
        Set<String> landed = new TreeSet<>();
        Set<String> names = new TreeSet<>();
        all.forEach((id, inputs) -> {
            if (inputs.stream().noneMatch(input -> input.changed() && contents.contains(contentName(input)))) {
                landed.add(id);
                inputs.forEach(input -> names.add(contentName(input)));
            }
        });
        List<CollectedInput> joined = remembered.get().stream()
                .filter(input -> !input.changed() || names.contains(contentName(input)))
                .map(HandOver::asLanded)
                .toList();
        String id = FileRef.idOf(dataset, "joined " + clock.instant());
        hdfs.writeNew(Layout.collectedList(dataset, id), Json.bytes(new CollectedInputs(joined)));
        for (String each : landed) {
            hdfs.delete(Layout.collectedList(dataset, each));
        }
        lists -= landed.size() - 1;
    }

    private static CollectedInput asLanded(CollectedInput input) {
        return new CollectedInput(
                input.name(),
                input.bytes(),
                input.fetchedAt(),
                input.sha256(),
                input.asked(),
                input.day(),
                input.complete(),
                false);
    }
}
