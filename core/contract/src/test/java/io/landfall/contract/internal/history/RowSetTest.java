package io.landfall.contract.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.json.Json;
import java.util.BitSet;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowSetTest {
    private static final int ROWS = 400;

    @Test
    void combinesAsBitSetsDoAndSurvivesJson() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            BitSet one = new BitSet();
            BitSet other = new BitSet();
            random.ints(round, 0, ROWS).forEach(one::set);
            random.ints(random.nextInt(ROWS), 0, ROWS).forEach(other::set);
            assertThat(bits(set(one).plus(set(other)))).isEqualTo(changed(one, bits -> bits.or(other)));
            assertThat(bits(set(one).minus(set(other)))).isEqualTo(changed(one, bits -> bits.andNot(other)));
            assertThat(set(one).intersect(set(other))).isEqualTo(set(changed(one, bits -> bits.and(other))));
            RowSet rest = RowSet.ALL.minus(set(one));
            assertThat(rest.sizeAmong(ROWS)).isEqualTo(ROWS - one.cardinality());
            assertThat(Json.read(Json.bytes(rest), RowSet.class).plus(set(one))).isEqualTo(RowSet.ALL);
            assertThat(Json.read(Json.bytes(set(one)), RowSet.class)).isEqualTo(set(one));
        }
    }

    private static RowSet set(BitSet bits) {
        return RowSet.of(bits.stream().asLongStream().toArray());
    }

    private static BitSet bits(RowSet set) {
        return IntStream.rangeClosed(0, ROWS).filter(set::contains).collect(BitSet::new, BitSet::set, BitSet::or);
    }

    private static BitSet changed(BitSet bits, Consumer<BitSet> change) {
        BitSet copy = (BitSet) bits.clone();
        change.accept(copy);
        return copy;
    }
}
