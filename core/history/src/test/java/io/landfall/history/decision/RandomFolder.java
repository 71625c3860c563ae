package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.HistoryModel.Content;
import io.landfall.history.decision.HistoryModel.Kind;
import io.landfall.history.decision.HistoryModel.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Senders who make mistakes in their folders and mend them, and an owner who takes the recommended answers late or never. No model
 * can follow that, so {@link FolderAgreement} is the oracle.
 */
final class RandomFolder implements AutoCloseable {
    private static final int STEPS = 10;
    private static final int ROWS = 8;

    final List<String> story = new ArrayList<>();

    private final Random random;
    private final Kind kind;
    private final boolean isDatedByNames;
    private final PlayedDataset dataset;
    private final PlayedDataset fresh;
    private final Map<String, Content> folder = new TreeMap<>();
    private final Set<Integer> overruled = new HashSet<>();
    private int clock;
    private int today = ROWS;

    RandomFolder(HistoryWriter.Factory writers, int seed) throws IOException {
        random = new Random(seed * 0x9e3779b97f4a7c15L);
        List<Kind> kinds = List.of(Kind.ADDITIONS, Kind.SNAPSHOTS, Kind.BY_KEY, Kind.COMPLETE, Kind.CUMULATIVE);
        kind = kinds.get(seed % kinds.size());
        boolean hasKey = kind == Kind.BY_KEY || random.nextBoolean();
        isDatedByNames = kind == Kind.SNAPSHOTS && random.nextBoolean();
        dataset = new PlayedDataset(writers, "folder-" + seed, kind, hasKey, isDatedByNames);
        fresh = new PlayedDataset(writers, "fresh-" + seed, kind, hasKey, isDatedByNames);
        story.add(kind + (hasKey ? " with a key" : " without a key"));
    }

    @Override
    public void close() {
        dataset.writer.close();
        fresh.writer.close();
    }

    void play() throws Exception {
        for (int step = 0; step < STEPS; step++) {
            if (folder.isEmpty()) {
                send();
            } else {
                String name = List.copyOf(folder.keySet()).get(random.nextInt(folder.size()));
                act(name, Objects.requireNonNull(folder.get(name)));
            }
            if (random.nextInt(3) > 0) {
                answer();
            }
            assertThat(dataset.state.doubted()).allSatisfy(this::assertSaysIfItHasLeft);
            new FolderAgreement(kind, dataset).assertNoVersionCountsBesideItsSuccessor(overruled);
        }
        new FolderAgreement(kind, dataset).assertAgreesWith(fresh, folder);
    }

    private void act(String name, Content content) throws Exception {
        switch (random.nextInt(12)) {
            case 0, 1 -> send();
            case 2 -> put("change all figures of", name, repriced(content));
            case 3 -> move(name, (name.startsWith("North") ? "South" : "North") + name.substring(name.indexOf('/')));
            case 4 -> move(name, newName(content.sender(), content.last()));
            case 5 -> mendYear();
            case 6 -> mendName();
            case 7 -> deleteConflictCopy(content);
            case 8 -> editAfterAnswer(name, content);
            case 9 -> undoEdit(name, content);
            case 10 ->
                put("save the next period as", isDatedByNames ? newName("North", today) : name, next(content.sender()));
            default -> delete(name);
        }
    }

    private String newName(String sender, int day) {
        String name = "file " + (char) ('a' + ++clock / 26 % 26) + (char) ('a' + clock % 26);
        return sender + "/" + name + (isDatedByNames ? " " + HistoryModel.START.plusDays(day) : "") + ".csv";
    }

    private Content next(String sender) {
        today += kind == Kind.ADDITIONS ? 31 : 1 + random.nextInt(ROWS + 2);
        int first = kind == Kind.CUMULATIVE ? 0 : today - ROWS + 1;
        int base = sender.equals("North") || kind == Kind.SNAPSHOTS ? 10_000 : 20_000;
        List<Row> rows = IntStream.rangeClosed(first, today)
                .mapToObj(day -> kind == Kind.SNAPSHOTS
                        ? new Row(base + day - first, today, random.nextInt(9_000))
                        : new Row(base + day, day, base + day))
                .toList();
        return new Content(++clock, clock, clock, sender, rows);
    }

    private Content edited(Content content, UnaryOperator<Row> change) {
        List<Row> rows = content.rows().stream().map(change).toList();
        return new Content(content.document(), ++clock, clock, content.sender(), rows);
    }

    private Content repriced(Content content) {
        return edited(content, row -> new Row(row.id(), row.day(), row.amount() + 1 + random.nextInt(99)));
    }

    private Content withOneChange(Content content) {
        Row first = content.rows().get(0);
        return edited(content, row -> row.equals(first) ? new Row(row.id(), row.day(), row.amount() + 7) : row);
    }

    private void send() throws Exception {
        Content content = next(random.nextInt(4) == 0 ? "South" : "North");
        put("send", newName(content.sender(), content.last()), content);
    }

    private void put(String what, String name, Content content) throws Exception {
        story.add(what + " " + name + ": document " + content.document() + ", days " + content.first() + " to "
                + content.last());
        folder.put(name, content);
        dataset.put(name, content, content.modified());
    }

    private void delete(String name) throws Exception {
        story.add("delete " + name);
        folder.remove(name);
        dataset.commit(Change.Kind.FOLDER, new Step.Presence(dataset.path(name), true));
    }

    /** A scan may see the old name go before the new one comes, or afterwards. */
    private void move(String from, String to) throws Exception {
        Content content = Objects.requireNonNull(folder.get(from));
        boolean leavesFirst = random.nextBoolean();
        if (leavesFirst) {
            delete(from);
        }
        put("move to", to, content);
        if (!leavesFirst) {
            delete(from);
        }
    }

    /** A year too late, so that it would stay the latest. The model's years have 365 days. */
    private void mendYear() throws Exception {
        Content right = next("North");
        String name = newName("North", right.last());
        put("send", name, edited(right, row -> new Row(row.id(), row.day() + 365, row.amount())));
        answer();
        put("mend the year of", name, edited(right, row -> row));
    }

    private void mendName() throws Exception {
        Content content = next("North");
        String wrong = newName("North", content.last() + 60);
        put("send", wrong, content);
        move(wrong, newName("North", content.last()));
    }

    private void deleteConflictCopy(Content content) throws Exception {
        Content changed = withOneChange(content);
        String copy = newName(content.sender(), content.last());
        put(
                "send a conflict copy",
                copy,
                new Content(++clock, changed.bytes(), changed.modified(), changed.sender(), changed.rows()));
        delete(copy);
    }

    /** A later file corrects a row, and then that row is corrected in the file that had it first. */
    private void editAfterAnswer(String name, Content content) throws Exception {
        Content later = next(content.sender());
        if (kind == Kind.ADDITIONS) {
            List<Row> rows = new ArrayList<>(later.rows());
            rows.addAll(withOneChange(content).rows().subList(0, 2));
            later = new Content(later.document(), later.bytes(), later.modified(), later.sender(), rows);
        }
        put("send", newName(later.sender(), later.last()), later);
        answer();
        put("edit", name, withOneChange(withOneChange(content)));
    }

    private void undoEdit(String name, Content content) throws Exception {
        int number = dataset.changes.size();
        put("edit", name, withOneChange(content));
        if (dataset.held(name).status() == Status.ACCEPTED) {
            story.add("undo");
            dataset.commit(Change.Kind.UNDO, new Step.Undo(dataset.changes.get(number)));
        }
    }

    /** Where nothing is recommended, the owner sometimes answers at random. */
    private void answer() throws Exception {
        for (Version asked : dataset.state.doubted()) {
            Version version = dataset.state.version(asked.id()).orElseThrow();
            for (Doubt doubt : version.decision().doubt().stream().toList()) {
                if (doubt.recommendsNone() && random.nextBoolean()) {
                    continue;
                }
                Doubt.Answer answer = doubt.recommendation()
                        .orElseGet(() -> doubt.options()
                                .get(random.nextInt(doubt.options().size()))
                                .answer());
                if (doubt.recommendsNone()) {
                    overruled.add(dataset.content(version.id()).document());
                }
                story.add((doubt.recommendsNone() ? "choose " : "follow ") + answer + " for " + version.name() + ": "
                        + doubt.text().english());
                dataset.commit(
                        Change.Kind.ANSWER,
                        new Step.Reply(version.id(), doubt.question().id(), answer));
            }
        }
    }

    private void assertSaysIfItHasLeft(Version version) {
        if (version.status() == Status.WAITING) {
            Doubt doubt = version.decision().doubt().orElseThrow();
            boolean hasLeft = dataset.state.placesOf(version.id()).stream().allMatch(Place::gone);
            assertThat(doubt.text().english().matches(".*(no longer|has been overwritten) in the folder.*"))
                    .as(
                            "whether this says that its file has left: %s",
                            doubt.text().english())
                    .isEqualTo(hasLeft);
            assertThat(hasLeft
                            && doubt.recommendation()
                                    .filter(answer -> answer != Doubt.Answer.REFUSE)
                                    .isPresent())
                    .as("whether it recommends content that has left")
                    .isFalse();
        }
    }
}
