package io.landfall.contract.hdfs;

import io.landfall.contract.store.ContractFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The files of ledger and contracts, over HTTP.
 *
 * @param hdfs the file system below Landfall's root
 */
public record WebHdfsFiles(WebHdfs hdfs) implements ContractFiles {
    /**
     * The files below a root.
     *
     * @param nameNode the NameNode's HTTP address
     * @param root Landfall's root on HDFS, such as {@code hdfs://host:port/landfall}
     */
    public static WebHdfsFiles at(URI nameNode, URI root) {
        return new WebHdfsFiles(
                new WebHdfs(new JsonHttpClient(), nameNode, root.getPath().replaceAll("/+$", "")));
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return uninterrupted(
                () -> hdfs.list(folder).stream().map(WebHdfs.Entry::name).toList());
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return uninterrupted(() -> hdfs.bytes(path));
    }

    @Override
    public boolean writeNew(String path, byte[] content) throws IOException {
        return uninterrupted(() -> hdfs.writeNew(path, content));
    }

    private interface Call<T> {
        T run() throws IOException, InterruptedException;
    }

    private static <T> T uninterrupted(Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            IOException ended = new InterruptedIOException("stopped while HDFS was asked");
            ended.initCause(e);
            throw ended;
        }
    }
}
