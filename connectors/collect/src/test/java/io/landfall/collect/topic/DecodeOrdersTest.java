package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.collect.CollectorFixture;
import io.landfall.collect.handover.HandOver;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DecodeOrdersTest extends CollectorFixture {
    private static final String RANGE = "topic:levels/0/0-0";

    /** Schema 7, and the integer 21 in zigzag encoding. */
    private static final byte[] MESSAGE = {0, 0, 0, 0, 7, 42};

    private FileRef generation(int number) {
        return new FileRef(dataset, FileRef.idOf(dataset, RANGE), number, RANGE);
    }

    @BeforeEach
    void rejectAMessageAndOrderItsDecoding() throws Exception {
        MessageRange range = new MessageRange(0);
        range.add(0, SchemaRegistry.withoutRegistry(MESSAGE, Optional.empty()));
        RawCopy copy = RawCopy.single("raw");
        hdfs.write(copy.path(), range.content());
        UnitRef unit = UnitRef.of(generation(1));
        LedgerEntry entry = LedgerEntry.of(unit, generation(1))
                .version(range.content().length, Instant.EPOCH)
                .content(Optional.of(copy), Sha256.hex(range.content()))
                .ranges(List.of(new RangeResult(0, 0, 9, new RowCounts(1, 0, 1, 0), Map.of(), List.of())))
                .time(LedgerEntry.SEALED, Instant.EPOCH)
                .build();
        hdfs.write(Layout.ledger(unit), Ledger.lines(List.of(entry)));
        hdfs.write(Layout.decodeOrders(dataset) + "/" + generation(1).key(), new byte[0]);
        String schema = """
                {"type": "record", "name": "Level", "fields": [{"name": "level", "type": "int"}]}""";
        api.reply("/schemas/ids/7", "200 " + Json.pretty(Map.of("schema", schema)));
    }

    private void decode() throws Exception {
        SchemaRegistry registry = new SchemaRegistry(
                "http://" + api.host(), client, contract("type: kafka, host: landfall", "topic: levels"));
        new DecodeOrders(hdfs, dataset, registry, new HandOver(hdfs, dataset, job, Clock.systemUTC(), List::of))
                .carryOutIfDue();
    }

    @Test
    void handsTheRangeOverAgainWithItsMessageDecoded() throws Exception {
        decode();

        assertThat(land(1)).containsExactly(RANGE + "={\"level\":21}\n");
        assertThat(names(Layout.decodeOrders(dataset))).isEmpty();
    }

    @Test
    void leavesARangeThatHasANewerGeneration() throws Exception {
        hdfs.write(Layout.claim(UnitRef.of(generation(2))), new byte[0]);

        decode();

        assertThat(names(Layout.collected(dataset))).isEmpty();
        assertThat(names(Layout.decodeOrders(dataset))).isEmpty();
    }

    @Test
    void keepsTheOrderWhileTheRegistryIsDown() throws Exception {
        api.reply("/schemas/ids/7", "503 starting");

        assertThatThrownBy(this::decode).isInstanceOf(IOException.class).hasMessageContaining("starting");
        assertThat(names(Layout.decodeOrders(dataset))).hasSize(1);
    }
}
