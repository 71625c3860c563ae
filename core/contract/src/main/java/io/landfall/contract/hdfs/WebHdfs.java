package io.landfall.contract.hdfs;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads and changes HDFS over plain HTTP, so that the command line needs no Hadoop client. Paths are relative to Landfall's root. */
public final class WebHdfs {
    private static final int NOT_FOUND = 404;
    private static final String SNAPSHOTS = ".snapshot/";
    private static final Duration WRITE = Duration.ofSeconds(60);

    /** Bytes per second that HDFS takes at least. */
    private static final long SLOWEST = 1 << 20;

    private final JsonHttpClient http;
    private final URI nameNode;
    private final String root;

    /**
     * A reader.
     *
     * @param nameNode the NameNode's HTTP address without a path, such as {@code http://127.0.0.1:9870}
     * @param root Landfall's root on HDFS, an absolute path
     */
    public WebHdfs(JsonHttpClient http, URI nameNode, String root) {
        this.http = http;
        this.nameNode = nameNode;
        this.root = root;
    }

    /**
     * One child of a folder.
     *
     * @param name its own name
     * @param folder whether it is a folder
     * @param bytes length of a file
     * @param modified when it was last changed
     */
    public record Entry(String name, boolean folder, long bytes, Instant modified) {}

    /** The folder whose path is that of this root with an ending. */
    public WebHdfs beside(String ending) {
        return new WebHdfs(http, nameNode, root + ending);
    }

    /** Puts everything below this root in the place of another one, which must be empty. */
    public void moveTo(WebHdfs other) throws IOException, InterruptedException {
        other.delete("", false);
        if (!rename("", other)) {
            throw new IOException("HDFS can't rename " + root + " to " + other.root);
        }
    }

    /** The children of a folder; none if it does not exist. */
    public List<Entry> list(String path) throws IOException, InterruptedException {
        JsonHttpClient.Answer answer = http.get(address(path, "LISTSTATUS"));
        if (answer.status() == NOT_FOUND) {
            return List.of();
        }
        if (!answer.isOk()) {
            throw new IOException("HDFS can't list " + path + ": status " + answer.status());
        }
        List<Entry> entries = new ArrayList<>();
        for (JsonNode status : answer.json().path("FileStatuses").path("FileStatus")) {
            entries.add(new Entry(
                    status.path("pathSuffix").asText(),
                    status.path("type").asText().equals("DIRECTORY"),
                    status.path("length").asLong(),
                    Instant.ofEpochMilli(status.path("modificationTime").asLong())));
        }
        return Collections.unmodifiableList(entries);
    }

    /** When a file or folder was changed last; empty if it does not exist. */
    public Optional<Instant> modified(String path) throws IOException, InterruptedException {
        JsonHttpClient.Answer answer = http.get(address(path, "GETFILESTATUS"));
        if (answer.status() == NOT_FOUND) {
            return Optional.empty();
        }
        if (!answer.isOk()) {
            throw new IOException("HDFS can't look at " + path + ": status " + answer.status());
        }
        return Optional.of(Instant.ofEpochMilli(
                answer.json().path("FileStatus").path("modificationTime").asLong()));
    }

    /** Length of all files below a folder, each byte counted once; 0 if it does not exist. */
    public long length(String path) throws IOException, InterruptedException {
        JsonHttpClient.Answer answer = http.get(address(path, "GETCONTENTSUMMARY"));
        if (answer.status() == NOT_FOUND) {
            return 0;
        }
        if (!answer.isOk()) {
            throw new IOException("HDFS can't measure " + path + ": status " + answer.status());
        }
        return answer.json().path("ContentSummary").path("length").asLong();
    }

    /** The text of a file. */
    public String read(String path) throws IOException, InterruptedException {
        return find(path).orElseThrow(() -> new IOException("HDFS has no " + path));
    }

    /** The text of a file that may be gone. */
    public Optional<String> find(String path) throws IOException, InterruptedException {
        return bytes(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** The bytes of a file that may be gone. */
    public Optional<byte[]> bytes(String path) throws IOException, InterruptedException {
        return http.bytes(address(path, "OPEN"));
    }

    /** At most so many bytes from an offset on, of a file that may be gone. */
    public Optional<byte[]> bytes(String path, long offset, int length) throws IOException, InterruptedException {
        return http.bytes(address(path, "OPEN&offset=" + offset + "&length=" + length));
    }

    /** Copies a file to this machine. */
    public void download(String path, Path copy) throws IOException, InterruptedException {
        http.download(address(path, "OPEN"), copy);
    }

    /** Writes a new file with the folders above it; one that is there is replaced. */
    public void write(String path, byte[] content) throws IOException, InterruptedException {
        write(path, BodyPublishers.ofByteArray(content));
    }

    /** Writes a new file with the folders above it from one of this machine; one that is there is replaced. */
    public void write(String path, Path file) throws IOException, InterruptedException {
        write(path, BodyPublishers.ofFile(file));
    }

    /** The NameNode names a DataNode, which takes the bytes. */
    private void write(String path, HttpRequest.BodyPublisher content) throws IOException, InterruptedException {
        JsonHttpClient.Answer named =
                put(changing(path, "CREATE", "overwrite=true&noredirect=true"), BodyPublishers.noBody(), path);
        URI dataNode = URI.create(named.json().path("Location").asText());
        Duration patience = WRITE.plusSeconds(Math.max(0, content.contentLength()) / SLOWEST);
        check(http.send(HttpRequest.newBuilder(dataNode).PUT(content), patience), path);
    }

    /**
     * Writes a file if there is none of its name.
     *
     * @return whether it was written
     */
    public boolean writeNew(String path, byte[] content) throws IOException, InterruptedException {
        return writeNew(path, BodyPublishers.ofByteArray(content));
    }

    /**
     * Copies a file of this machine if there is none of its name.
     *
     * @return whether it was written
     */
    public boolean writeNew(String path, Path file) throws IOException, InterruptedException {
        return writeNew(path, BodyPublishers.ofFile(file));
    }

    private boolean writeNew(String path, HttpRequest.BodyPublisher content) throws IOException, InterruptedException {
        String temporary = temporary(path);
        write(temporary, content);
        boolean written = rename(temporary, path);
        if (!written) {
            delete(temporary);
        }
        return written;
    }

    /** Puts a whole file in the place of one; for a moment there may be none, but never a part of one. */
    public void replace(String path, byte[] content) throws IOException, InterruptedException {
        String temporary = temporary(path);
        write(temporary, content);
        delete(path);
        rename(temporary, path);
    }

    private static String temporary(String path) {
        int name = path.lastIndexOf('/') + 1;
        return path.substring(0, name) + "." + path.substring(name) + "." + UUID.randomUUID() + ".tmp";
    }

    /** Renames a file; false if there is one of that name already, or none of the old. */
    public boolean rename(String path, String newPath) throws IOException, InterruptedException {
        return rename(path, new WebHdfs(http, nameNode, root + "/" + newPath));
    }

    private boolean rename(String path, WebHdfs target) throws IOException, InterruptedException {
        return put(changing(path, "RENAME", "destination=" + target.root), BodyPublishers.noBody(), path)
                .json()
                .path("boolean")
                .asBoolean();
    }

    /** Sets when a file was changed last. */
    public void setModified(String path, Instant modified) throws IOException, InterruptedException {
        put(changing(path, "SETTIMES", "modificationtime=" + modified.toEpochMilli()), BodyPublishers.noBody(), path);
    }

    /**
     * Keeps everything below Landfall's root readable as it is now, under the path that is returned, until
     * {@link #deleteSnapshot}. One of that name that was left behind is replaced.
     */
    public String createSnapshot(String name) throws IOException, InterruptedException {
        deleteSnapshot(name);
        put(changing("", "ALLOWSNAPSHOT", "noredirect=true"), BodyPublishers.noBody(), "");
        put(changing("", "CREATESNAPSHOT", "snapshotname=" + name), BodyPublishers.noBody(), "");
        return SNAPSHOTS + name;
    }

    /** Gives up what {@link #createSnapshot} kept, if there is such a thing. */
    public void deleteSnapshot(String name) throws IOException, InterruptedException {
        if (modified(SNAPSHOTS + name).isPresent()) {
            URI address = changing("", "DELETESNAPSHOT", "snapshotname=" + name);
            check(http.send(HttpRequest.newBuilder(address).DELETE()), "");
        }
    }

    /** Deletes a file or a folder with everything in it, if it is there. */
    public void delete(String path) throws IOException, InterruptedException {
        delete(path, true);
    }

    private void delete(String path, boolean withContent) throws IOException, InterruptedException {
        URI address = changing(path, "DELETE", "recursive=" + withContent);
        check(http.send(HttpRequest.newBuilder(address).DELETE()), path);
    }

    private JsonHttpClient.Answer put(URI address, HttpRequest.BodyPublisher content, String path)
            throws IOException, InterruptedException {
        return check(http.send(HttpRequest.newBuilder(address).PUT(content), WRITE), path);
    }

    private static JsonHttpClient.Answer check(JsonHttpClient.Answer answer, String path) throws IOException {
        if (!answer.isOk()) {
            throw new IOException("HDFS can't change " + path + ": status " + answer.status() + " " + answer.body());
        }
        return answer;
    }

    private URI changing(String path, String operation, String more) {
        return address(path, operation + "&" + more + "&user.name=" + System.getProperty("user.name"));
    }

    /** The address that lists a folder in a browser. */
    public URI address(String path) {
        return address(path, "LISTSTATUS");
    }

    /**
     * Returns if the NameNode serves requests and at least one DataNode is live.
     *
     * @throws IOException if not
     */
    public void checkLive(boolean withDataNode) throws IOException, InterruptedException {
        State state = state();
        if (state.mode().isEmpty()) {
            throw new IOException("the NameNode has not loaded its image");
        }
        if (!withDataNode) {
            return;
        }
        if (state.dataNodes() < 1) {
            throw new IOException("no DataNode has reported to the NameNode");
        }
        if (!state.takesFiles()) {
            throw new IOException("HDFS is in safe mode: blocks are missing");
        }
    }

    /**
     * How HDFS is.
     *
     * @param mode in the NameNode's word; empty until it has loaded its image
     * @param dataNodes how many are there
     * @param freeBytes on all of them together
     */
    public record State(String mode, int dataNodes, long freeBytes) {
        /** Whether files can be written. In safe mode they can only be read. */
        public boolean takesFiles() {
            return mode.equals("Operational");
        }
    }

    public State state() throws IOException, InterruptedException {
        JsonNode state = http.getJson(URI.create(nameNode + "/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState"))
                .path("beans")
                .path(0);
        return new State(
                state.path("FSState").asText(),
                state.path("NumLiveDataNodes").asInt(),
                state.path("CapacityRemaining").asLong());
    }

    private URI address(String path, String operation) {
        try {
            String full = "/webhdfs/v1" + root + (path.isEmpty() ? "" : "/" + path);
            return new URI("http", null, nameNode.getHost(), nameNode.getPort(), full, "op=" + operation, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("not a path: " + path, e);
        }
    }
}
