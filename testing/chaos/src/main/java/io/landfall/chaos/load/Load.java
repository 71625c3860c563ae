package io.landfall.chaos.load;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * Work that a system gets part by part. It is made before the system starts, and knows what must have come of it in the end.
 */
public interface Load extends AutoCloseable {
    /**
     * Gives the system the next part.
     *
     * @param part its number, from 0
     * @param parts how many there will be
     */
    void feed(int part, int parts) throws IOException, InterruptedException, SQLException;

    /** Waits until everything has come through, and returns what is wrong. */
    List<String> wrong() throws IOException, InterruptedException, SQLException;

    /** How much it was, for the last line. */
    String amount();

    @Override
    void close() throws IOException;
}
