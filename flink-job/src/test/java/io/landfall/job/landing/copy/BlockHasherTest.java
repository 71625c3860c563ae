package io.landfall.job.landing.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlockHasherTest {
    private static final long SEED = 20261226;

    @Test
    void hashesReusedBlocksLikeTheWholeContent() throws Exception {
        Random random = new Random(SEED);
        byte[] content = new byte[20_000_000];
        random.nextBytes(content);
        MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        MessageDigest md5 = MessageDigest.getInstance("MD5");

        try (BlockHasher hasher = new BlockHasher(List.of(sha256, md5))) {
            int from = 0;
            while (from < content.length) {
                byte[] block = hasher.emptyBlock();
                int length = Math.min(1 + random.nextInt(block.length), content.length - from);
                System.arraycopy(content, from, block, 0, length);
                hasher.add(block, length);
                from += length;
            }
            hasher.finish();
        }

        assertThat(sha256.digest())
                .as("seed %s", SEED)
                .isEqualTo(MessageDigest.getInstance("SHA-256").digest(content));
        assertThat(md5.digest())
                .as("seed %s", SEED)
                .isEqualTo(MessageDigest.getInstance("MD5").digest(content));
    }
}
