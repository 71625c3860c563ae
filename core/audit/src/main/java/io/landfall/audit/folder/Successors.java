package io.landfall.audit.folder;

import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Searches the other files of a folder for the rows that have stopped counting. Each search is for those that are still missing. */
final class Successors {
    private final List<FolderFile> files;
    private final List<BitSet> counted;
    private final List<BitSet> passedOn;

    /** What an equal identity proves. */
    enum Proof {
        /** Any row with it is the same record. */
        KEY,
        /** Of several rows with it, each needs a successor of its own. */
        ONE_FOR_ONE,
        /** It recognises only a row that no other row of its file shares it with. */
        IF_UNIQUE,
        /** It proves nothing unless all rows of the file count elsewhere. */
        WHOLE_FILE
    }

    Successors(List<FolderFile> files) {
        this.files = files;
        this.counted = files.stream().map(any -> new BitSet()).toList();
        this.passedOn = files.stream().map(any -> new BitSet()).toList();
    }

    /** The ended rows of a file in whose place a row counts. */
    BitSet counted(int file) {
        return counted.get(file);
    }

    /** The ended rows of a file that neither count elsewhere, nor are in a later file. */
    BitSet missing(int file) {
        BitSet missing = open(file);
        missing.andNot(passedOn.get(file));
        return missing;
    }

    private BitSet open(int file) {
        BitSet open = (BitSet) files.get(file).rows().ended().clone();
        open.andNot(counted.get(file));
        return open;
    }

    private int open() {
        return IntStream.range(0, files.size())
                .map(file -> open(file).cardinality())
                .sum();
    }

    /** Whether any ended row still lacks a successor. */
    boolean areOpen() {
        return open() > 0;
    }

    void search(Function<FolderFile, long[]> identity, Proof proof) {
        int open = open();
        if (open == 0) {
            return;
        }
        List<long[]> hashes = files.stream().map(identity).toList();
        Slots sought = new Slots(open);
        for (int file = 0; file < files.size(); file++) {
            long[] own = hashes.get(file);
            open(file).stream().forEach(row -> sought.add(own[row]));
        }
        List<int[]> slots = hashes.stream().map(sought::of).toList();
        Search search = new Search(sought.size(), proof);
        for (int file = 0; file < files.size(); file++) {
            search.addCounting(slots.get(file), files.get(file).rows().ended(), 1);
        }
        for (int file = files.size() - 1; file >= 0; file--) {
            search.follow(file, slots.get(file));
        }
    }

    /** Numbers of rows, by the slot of their identity. */
    private final class Search {
        private final Proof proof;
        private final int[] counting;
        private final int[] inOneLaterFile;
        private final int[] own;
        private final int[] taken;

        Search(int slots, Proof proof) {
            this.proof = proof;
            this.counting = new int[slots];
            this.inOneLaterFile = new int[slots];
            this.own = new int[slots];
            this.taken = new int[slots];
        }

        void addCounting(int[] slots, BitSet ended, int step) {
            for (int row = ended.nextClearBit(0); row < slots.length; row = ended.nextClearBit(row + 1)) {
                if (slots[row] >= 0) {
                    counting[slots[row]] += step;
                }
            }
        }

        void follow(int file, int[] slots) {
            BitSet ended = files.get(file).rows().ended();
            int[] known = IntStream.of(slots).filter(slot -> slot >= 0).toArray();
            IntStream.of(known).forEach(slot -> own[slot]++);
            int step = proof == Proof.KEY ? 0 : 1; // without a key, a row of its own file is another record
            addCounting(slots, ended, -step);
            BitSet found = new BitSet();
            ended.stream()
                    .filter(row -> slots[row] >= 0 && (proof != Proof.IF_UNIQUE || own[slots[row]] == 1))
                    .forEach(row -> {
                        int slot = slots[row];
                        int turn = proof == Proof.KEY ? 1 : ++taken[slot];
                        found.set(row, turn <= counting[slot]);
                        if (turn <= inOneLaterFile[slot] && proof != Proof.WHOLE_FILE) {
                            passedOn.get(file).set(row);
                        }
                    });
            if (proof != Proof.WHOLE_FILE || found.cardinality() == slots.length) {
                counted.get(file).or(found);
            }
            addCounting(slots, ended, step);
            for (int slot : known) {
                inOneLaterFile[slot] = Math.max(inOneLaterFile[slot], own[slot]);
                own[slot] = 0;
                taken[slot] = 0;
            }
        }
    }
}
